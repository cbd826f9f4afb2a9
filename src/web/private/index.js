// The parts of the app that only a members-only site needs.
export { lockedPage, unlock } from "./locked.js";
export { hasAnswered, isLostLink, lostLinkCard, lostLinkOffer, lostLinkPage } from "./lost.js";
export { feedPass, passes, signAhead } from "./passes.js";
export { signOut, signOutWarning } from "./sign-out.js";
