// Ballots and consent in elections.
export { electionFormat } from "./ballot.js";
export { consentPrompts } from "./consent.js";
export { marksList, marksText } from "./marks.js";
