// Routing by URL fragment: #/PAGE/ARGUMENT/…?QUERY. Browsers never send the
// fragment to a server.
import { recall, remember } from "./storage.js";

/** @typedef {{name: string, args: string[], query: URLSearchParams,
 *	tab: string}} Route */

/** Each file of pages/, under the tab that leads to it. */
const PAGES = {
	home: ["home"],
	proposals: ["proposals", "proposal", "voters", "minutes", "propose", "reminders"],
	power: ["power", "wallet", "delegates", "delegate", "ballots", "receipt"],
	more: [
		"more",
		"account",
		"key",
		"rekey",
		"join",
		"guardians",
		"lost",
		"recover",
		"members",
		"member",
		"register",
		"act",
		"registrar",
		"slips",
		"privacy",
		"council",
		"offices",
		"treasury",
		"calendar",
	],
};

export const navigation = new EventTarget();
let message = "";
/** The arguments of an invitation's link, which outlive a reload of this tab.
 * @type {string[]} */
let invitation = recall("invitation", "sessionStorage") ?? [];

export const heldInvitation = () => invitation;

/** @param {string[]} args */
export function holdInvitation(args) {
	invitation = args;
	remember("invitation", args, "sessionStorage");
}

/** Parses the current URL, and removes an invitation's secret from the
 * address bar.
 * @returns {Route} */
export function currentRoute() {
	const [path, query] = location.hash.slice(1).split("?");
	const [name = "home", ...args] = path
		.toLowerCase()
		.replace(/[.,;)]+$/, "")
		.split("/")
		.filter(Boolean);
	if (name === "join" && args.length) {
		holdInvitation(args);
		history.replaceState(null, "", "#/join");
	}
	const tab = Object.entries(PAGES).find(([, names]) => names.includes(name));
	return {
		name: tab ? name : "missing",
		tab: tab?.[0] ?? "",
		args: name === "join" ? invitation : args,
		query: new URLSearchParams(query),
	};
}

/** @param {string} path @param {string} [told] shown once, above the page */
export function go(path, told) {
	if (location.hash !== `#${path}`) history.pushState(null, "", `#${path}`);
	reload(told);
}

export function reload(told = "") {
	message = told;
	navigation.dispatchEvent(new Event("go"));
}

export function takeMessage() {
	const told = message;
	message = "";
	return told;
}

/** An absolute URL, for sharing.
 * @param {string} path */
export const fullLink = (path) =>
	`${location.origin}${location.pathname}#${path}`;

/** @param {string | undefined} text */
export const isKey = (text) => /^[0-9a-f]{64}$/.test(text ?? "");
