// The exports that `loadElections` in lib/elections.js returns.
export { electionFormat } from "./ballot.js";
export { electionCards, electionRecord } from "./cards.js";
export { consentPrompts } from "./consent.js";
export { electionEditor, purposeMenu } from "./editor.js";
export { marksInline, marksList, marksText } from "./marks.js";
export { completeOptions, electionPreview } from "./preview.js";
