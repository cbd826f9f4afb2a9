// Routing by URL fragment: #/PAGE/ARGUMENT/…?QUERY. Browsers never send the
// fragment to a server.
import { recall, remember } from "./storage.js";

/** @typedef {{name: string, args: string[], query: URLSearchParams,
 *	tab: string}} Route */

/** The tab of each file in pages/. @type {Record<string, string>} */
const PAGES = {
	// The community
	home: "home",
	propose: "home",
	treasury: "home",

	// Votes and meetings
	proposal: "home",
	details: "home",
	voters: "home",
	meeting: "home",
	minutes: "home",

	// Members
	people: "people",
	act: "people",
	recover: "people",
	reminders: "people",

	// Elected bodies
	offices: "people",
	council: "people",

	// Access
	me: "me",
	join: "me",
	lost: "me",

	// Voting power and receipts
	power: "me",
	wallet: "me",
	receipt: "me",
};

/** The targets of links from earlier releases. Arguments and the query are appended.
 * @type {Record<string, string>} */
const REDIRECTS = {
	proposals: "/home?all",
	together: "/",
	agenda: "/meeting",
	more: "/me",
	delegate: "/power",

	members: "/people",
	member: "/people",
	delegates: "/people?show=delegates",
	register: "/people?show=history",
	registrar: "/people",
	slips: "/people/slips",

	account: "/me",
	key: "/me/sign-in",
	rekey: "/me/rekey",
	guardians: "/me/guardians",
	ballots: "/me/ballots",
	calendar: "/me/reminders",
	privacy: "/me/privacy",
};

/** Replaces an outdated address, without a new entry in the history.
 * @param {string} target @param {string[]} args @param {string} [query] */
function redirect(target, args, query) {
	const [path, preset] = target.split("?");
	const parts = [...path.split("/"), ...args].filter(Boolean);
	const search = [preset, query].filter(Boolean).join("&");
	history.replaceState(history.state, "", `#/${parts.join("/")}${search && `?${search}`}`);
	return currentRoute();
}

export const navigation = new EventTarget();
/** @type {string | HTMLElement} */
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

/** Parses the current URL.
 * @returns {Route} */
export function currentRoute() {
	const [path, query] = location.hash.slice(1).split("?");
	const [name = "home", ...args] = path
		.toLowerCase()
		.replace(/[.,;)]+$/, "")
		.split("/")
		.filter(Boolean);
	if (name === "join" && args.length) holdInvitation(args);

	const isPage = Object.hasOwn(PAGES, name);
	if (!isPage && Object.hasOwn(REDIRECTS, name)) return redirect(REDIRECTS[name], args, query);
	if (name === "minutes" && !args.length) return redirect("/", []);
	return {
		name: isPage ? name : "missing",
		tab: isPage ? PAGES[name] : "",
		args: name === "join" ? invitation : args,
		query: new URLSearchParams(query),
	};
}

/** @param {string} path @param {string | HTMLElement} [told] shown once, above the page */
export function go(path, told) {
	if (location.hash !== `#${path}`) history.pushState(null, "", `#${path}`);
	reload(told);
}

/** @param {string | HTMLElement} [told] a confirmation, or a complete notice */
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
