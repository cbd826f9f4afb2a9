// The parts of the app that only a members-only site needs.
export { lockedPage, resume, unlock } from "./admission.js";
export { feedPass, passes, signAhead } from "./passes.js";
export { signOut, signOutWarning } from "./sign-out.js";
