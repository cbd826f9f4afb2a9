// Live updates from the tab's single event stream. A tally event contains the
// complete tally, so it needs no further request. Any other event marks the
// page as stale. All clients receive it at the same time, so each reloads after
// a random delay whose range grows with the number of voters.
import { isDenied } from "../protocol/access.js";
import { listen as openStream } from "../protocol/events.js";
import { access } from "./access.js";
import { hasHaltExtension, session } from "./session.js";
import { recall } from "./storage.js";

/** @import { Tally } from "./answers.js" */

/** The events that a page needs. Events about an account are limited to the
 * member's own, unless `everybody` is set.
 * @typedef {{types: string[], proposal?: number,
 *	everybody?: boolean}} Interest */

const SPREAD_MS_PER_VOTER = 10;
const SPREAD_MAX_MS = 120_000;
/** Poll interval for changes without an event, such as a delegate's ballot. */
const POLL_MS = 600_000;
/** Short reconnections are normal and are not reported as a lost connection. */
const LOST_AFTER_MS = 4000;
const OPENING_MS = 1000;

/** Dispatches "tally", "stale", "open" and "lost". */
export const news = new EventTarget();

/** @param {string} type */
const tell = (type) => news.dispatchEvent(new Event(type));

/** Wraps `work` with a random delay. Calls made during the delay are
 * coalesced.
 * @param {() => unknown} work */
export function staggered(work, leastMs = 250) {
	let timer = 0;
	return () => {
		const spread = Math.min(
			session.voters * SPREAD_MS_PER_VOTER,
			SPREAD_MAX_MS,
		);
		timer ||= setTimeout(
			() => {
				timer = 0;
				work();
			},
			leastMs + Math.random() * spread,
		);
	};
}

export const markStale = staggered(() => document.hidden || tell("stale"));

/** @type {Interest & {account?: string}} */
let filter = { types: [] };
/** @type {(() => void) | undefined} */
let stop;
let opening = Promise.resolve();
let allActs = false;
let lostTimer = 0;
/** Whether events may have been missed. */
let gap = false;
/** The stream's latest tally, for a page that was still loading when it
 * arrived.
 * @type {Tally | undefined} */
export let lastTally;

/** @param {boolean} live @param {unknown} [error] */
function onState(live, error) {
	if (isDenied(error)) markStale();
	if (live) {
		clearTimeout(lostTimer);
		lostTimer = 0;
		if (gap) markStale();
		tell("open");
	} else {
		lastTally = undefined;
		lostTimer ||= setTimeout(() => tell("lost"), LOST_AFTER_MS);
	}
	gap = !live;
}

/** @typedef {{type: string, tally?: Tally, account?: string,
 *	act?: number}} Told */

/** @param {Told} event of the register */
const isAboutMe = ({ account, act }) =>
	[session.entry?.account, session.entry?.replaces].includes(account) ||
	session.me?.acts.some((each) => each.act === act);

/** @param {Told} event */
function onEvent(event) {
	if (event.type === "tally") {
		lastTally = event.tally;
		tell("tally");
	} else if (event.type !== "register" || allActs || isAboutMe(event)) {
		markStale();
	}
}

/** Reopens the stream. Data read after it has opened misses no change. */
async function reopen() {
	stop?.();
	stop = lastTally = undefined;
	// A hidden tab has no stream, because a browser allows only six connections
	// to a host.
	if (document.hidden || !filter.types.length) return;
	// The page reloads after each gap, so the stream need not resume. After a
	// rollback, its old position would hide new events.
	stop = openStream(access, filter, onEvent, onState, false);
	gap = await new Promise((resolve) => {
		news.addEventListener("open", () => resolve(false), { once: true });
		setTimeout(resolve, OPENING_MS, true);
	});
}

/** Closes the stream until the next `listen`. */
export function stopListening() {
	clearTimeout(lostTimer);
	lostTimer = 0;
	filter = { types: [] };
	opening = reopen();
}

/** Sets the event filter. Every page receives events about proposals, about
 * acts on the member's own key, and about halts, which move all deadlines. If the
 * filter is limited to the member, it also includes their ballots.
 * @param {Interest} interest the additional events of this page */
export async function listen({ types, proposal, everybody } = { types: [] }) {
	// The event that ends a replacement names the new key.
	const narrow = !everybody && !session.me?.acts.length;
	// Before the session has loaded, the filter is a guess that a later call corrects.
	const early = !session.client;
	const own = (early ? recall("account") : session.entry) ? ["register"] : [];
	if (narrow && session.me) own.push("ballot");
	// Older nodes refuse a filter with this type.
	const halts = early || hasHaltExtension() ? ["halt"] : [];
	const next = {
		types: [...new Set(["proposal", ...own, ...halts, ...types])],
		proposal,
		account: narrow ? session.me?.account : undefined,
	};
	allActs = types.includes("register");
	if (JSON.stringify(next) !== JSON.stringify(filter)) {
		filter = next;
		opening = reopen();
	}
	await opening;
}

document.addEventListener("visibilitychange", async () => {
	await reopen();
	if (!document.hidden) tell("stale");
});
setInterval(markStale, POLL_MS);
