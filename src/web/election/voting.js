// Ballots and consent in elections.
export { electionBallot, electionFormat } from "./ballot.js";
export { consentCard, consentPrompts } from "./consent.js";
export { marksList, marksText } from "./marks.js";
export { voterOrder } from "./order.js";
