// The functions through which the app uses voting power from a token.
export { holderEntrance } from "./entrance.js";
export { holderGate } from "./gate.js";
export { holderAccount, replacementView } from "./pages.js";
export { ballotNote } from "./power-note.js";
export { provenVoter, readingLine } from "./proofs.js";
export { reviewSession } from "./session.js";
export { holderStandings, isHolder, proposerPower } from "./standing.js";
export { awaitPower } from "./waiting.js";
