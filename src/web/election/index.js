// The exports that `loadElections` in lib/elections.js returns.
export * from "./voting.js";
