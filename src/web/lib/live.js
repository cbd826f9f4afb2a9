// The one stream of events. Tallies arrive whole and cost the node nothing
// more. Any other event makes the page stale, and all open pages hear of it at
// once, so each waits for a random part of a time that grows with the network.
import { session } from "./session.js";

/** @import { Tally } from "./answers.js" */

/** Events that name an account are wanted of the member's own alone, unless
 * `everybody` is set.
 * @typedef {{types: string[], proposal?: number,
 *	everybody?: boolean}} Interest */

const SPREAD_MS_PER_VOTER = 10;
const SPREAD_MAX_MS = 120_000;
/** For what no event tells a member, such as a delegate's ballot. */
const POLL_MS = 600_000;
/** Streams reconnect now and then; that is no news. */
const LOST_AFTER_MS = 4000;
const OPENING_MS = 1000;

/** Tells "tally", "stale", "open" and "lost". */
export const news = new EventTarget();

/** @param {string} type */
const tell = (type) => news.dispatchEvent(new Event(type));

/** Calls that come before `work` has run count as one.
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
let allActs = false;
let lostTimer = 0;
/** Whether events may have passed unheard. */
let gap = false;
/** The last one of this stream, for a page that was still loading then.
 * @type {Tally | undefined} */
export let lastTally;

/** @param {boolean} live */
function onState(live) {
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

/** Resolves when it is open: what is read from then on misses no change. */
async function reopen() {
	stop?.();
	stop = lastTally = undefined;
	// A hidden tab has none, since a browser allows six connections to a host.
	if (document.hidden || !filter.types.length) return;
	stop = session.client.events(filter, onEvent, onState);
	gap = await new Promise((resolve) => {
		news.addEventListener("open", () => resolve(false), { once: true });
		setTimeout(resolve, OPENING_MS, true);
	});
}

/** Every page hears of proposals and of acts about the member's own key.
 * @param {Interest} interest what this one needs besides */
export async function listen({ types, proposal, everybody } = { types: [] }) {
	// The event that ends a replacement names the new key.
	const narrow = !everybody && !session.me?.acts.length;
	const own = session.entry ? ["register"] : [];
	const next = {
		types: [...new Set(["proposal", ...own, ...types])],
		proposal,
		account: narrow ? session.me?.account : undefined,
	};
	allActs = types.includes("register");
	if (JSON.stringify(next) !== JSON.stringify(filter)) {
		filter = next;
		await reopen();
	}
}

document.addEventListener("visibilitychange", async () => {
	await reopen();
	if (!document.hidden) tell("stale");
});
setInterval(markStale, POLL_MS);
