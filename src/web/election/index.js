// The exports that `loadElections` in lib/elections.js returns.
export { electionFormat } from "./ballot.js";
export { electionCards, electionRecord, nominationPrompts, separateOutcome } from "./cards.js";
export { consentPrompts } from "./consent.js";
export { optionText } from "./details.js";
export { electionEditor, purposeMenu } from "./editor.js";
export { marksInline, marksList, marksText } from "./marks.js";
export { completeOptions, electionPreview } from "./preview.js";
