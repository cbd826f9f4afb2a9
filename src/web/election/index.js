// The exports that `loadElections` in lib/elections.js returns.
export { electionCards, electionRecord } from "./cards.js";
export { electionEditor, purposeMenu } from "./editor.js";
export { completeOptions, electionPreview } from "./preview.js";
export * from "./voting.js";
