// Live updates from the tab's single event stream. Tallies, their proofs and the
// node's status arrive complete, so they need no request. Other events mark the
// page as stale.
import { isDenied } from "../protocol/access.js";
import { listen as openStream } from "../protocol/events.js";
import { access } from "./access.js";
import { forgetReads } from "./reading.js";
import { session } from "./session.js";
import { recall } from "./storage.js";
import { delayed } from "./timers.js";

/** @import { Tally } from "./answers.js" */
/** @import { Status } from "./session.js" */

/** The events that a page needs. Events about an account are limited to the
 * member's own, unless `everybody` is set. `isMeeting` omits the tallies before a countdown,
 * and the steps between the end of voting and the result.
 * @typedef {{types: string[], proposal?: number,
 *	everybody?: boolean, isMeeting?: boolean}} Interest */

/** By then, a step's other events have arrived, and a checkpoint covers them: SPEC ledger 6. */
const SETTLE_MS = 300;
/** Any member can cause these events, so they refresh a page at most once in this interval. */
const FREQUENT = ["office", "register", "delegation", "alert"];
const FREQUENT_MS = 3000;
/** Some changes have no event, such as a treasury's balance. Data of this age is
 * read again when the member uses the page. */
const OLD_MS = 600_000;
/** The limit of the stream's parameter `voters`. */
const VOTERS_MAX = 8;
/** Short reconnections are normal and are not reported as a lost connection. */
const LOST_AFTER_MS = 4000;
const OPENING_MS = 1000;
/** A page that is already shown can wait longer, which saves a second refresh in a crowd. */
const REOPENING_MS = 4000;

/** Dispatches "tally", "status", "stale", "refreshed", "open", "lost", and "filter" if a
 * stream opens without a refresh. The `detail` of "proof" and
 * "ballot" is the stream's event. */
export const news = new EventTarget();

/** @param {string} type @param {Told} [detail] */
const tell = (type, detail) => news.dispatchEvent(new CustomEvent(type, { detail }));

const tellStale = () => document.hidden || tell("stale");
export const markStale = delayed(tellStale, () => SETTLE_MS);

let frequentAtMs = -Infinity;
const markStaleRarely = delayed(() => {
	frequentAtMs = performance.now();
	markStale();
}, () => Math.max(frequentAtMs + FREQUENT_MS - performance.now(), 0));

/** @type {Interest} */
let interest = { types: [] };
/** Whether the page shows a live tally that its interest did not foresee. */
let showsTally = false;
/** The member's delegates in open votes. @type {Set<string>} */
const delegates = new Set();
/** @type {import("../protocol/events.js").Filter & {types: string[]}} */
let filter = { types: [] };
/** @type {(() => void) | undefined} */
let stop;
let opening = Promise.resolve();
/** @type {(() => void) | undefined} */
let endOpening;
let lostTimer = 0;
let readAtMs = Date.now();
/** Whether events may have been missed. */
let gap = false;
/** The open connection with its latest status and its `newsHeight`. Each connection has a new object.
 * @type {{status?: Status, height?: bigint} | undefined} */
export let stream;
/** The stream's latest tally, for a page that was still loading when it
 * arrived.
 * @type {Tally | undefined} */
export let lastTally;

/** @param {boolean} live @param {unknown} [error] */
function onState(live, error) {
	if (isDenied(error)) markStale();
	stream = live ? {} : undefined;
	if (live) {
		clearTimeout(lostTimer);
		lostTimer = 0;
		forgetReads();
		if (gap) markStale();
		else tell("filter");
		tell("open");
	} else {
		lastTally = undefined;
		lostTimer ||= setTimeout(() => tell("lost"), LOST_AFTER_MS);
	}
	gap = !live;
	if (!live) endOpening?.();
}

/** @typedef {{type: string, tally?: Tally, account?: string, act?: number,
 *	proposal?: number, tx?: string, proof?: object, height?: string, state?: string, reason?: string}} Told */

/** @param {Told} event of the register */
const isAboutMe = ({ account, act }) =>
	[session.entry?.account, session.entry?.replaces].includes(account) ||
	(session.me ?? session.pending)?.acts.some((each) => each.act === act);

/** @param {Told} event */
const isCounting = ({ type, state, reason }) =>
	type === "proposal" && (state === "counting" || (state === "decrypting" && Boolean(reason)));

/** @param {Told} event */
function onChange(event) {
	if (interest.isMeeting && isCounting(event)) return;
	if (stream && event.height) stream.height = BigInt(event.height);
	if (FREQUENT.includes(event.type) && !(event.account && isAboutMe(event))) markStaleRarely();
	else markStale();
}

/** @param {Told & Status} event */
function onEvent(event) {
	const { type } = event;
	if (type === "status" && stream) {
		stream.status = event;
		endOpening?.();
		tell(type);
	} else if (type === "tally") {
		lastTally = event.tally;
		tell(type);
		if (!filter.voters) tell("ballot", event);
	} else if (type === "proof" || (type === "ballot" && interest.everybody)) {
		tell(type, event);
	} else if (type !== "register" || interest.types.includes(type) || isAboutMe(event)) {
		onChange(event);
	}
}

/** Reopens the stream. Data read after it has opened misses no change. */
async function reopen(limitMs = OPENING_MS) {
	stop?.();
	endOpening?.();
	stop = stream = lastTally = undefined;
	// A hidden tab has no stream, because a browser allows only six connections
	// to a host.
	if (document.hidden || !filter.types.length) return;
	// The page reloads after each gap, so the stream need not resume. After a
	// rollback, its old position would hide new events.
	stop = openStream(access, filter, onEvent, onState, false);
	await new Promise((resolve) => {
		endOpening = () => resolve(null);
		setTimeout(resolve, limitMs);
	});
	gap = !stream;
}

/** Closes the stream until the next `listen`. */
export function stopListening() {
	clearTimeout(lostTimer);
	lostTimer = 0;
	filter = { types: [] };
	opening = reopen();
}

/** The key in use. Until the session has loaded, it is a guess.
 * @returns {string | undefined} */
export const expectedKey = () =>
	session.client ? (session.entry?.holder ?? session.entry?.account) : (recall("holder") ?? recall("account"));

/** The accounts whose ballots concern the member, unless the stream cannot select them.
 * @param {string} key */
function followedVoters(key) {
	const voters = new Set([key, (session.me ?? session.replaced ?? session.pending)?.account ?? key, ...delegates]);
	return voters.size > VOTERS_MAX ? undefined : [...voters];
}

/** Every page receives the status, and events about proposals, about the member's own key and
 * ballots, and about halts, which move all deadlines. */
function wantedFilter() {
	const key = expectedKey();
	const voters = key ? followedVoters(key) : undefined;
	// The event that ends a replacement names the new key.
	const account = interest.everybody || session.me?.acts.length ? undefined : session.me?.account;
	const types = new Set(["proposal"]);
	if (key) types.add("register");
	types.add("halt");
	for (const type of interest.types) types.add(type);
	if (voters || account) types.add("ballot");
	// Without ballot events, any tally may be due to the member's ballot.
	else if (key) types.add("tally");
	if (showsTally) types.add("tally").add("proof");
	types.add("status");
	const closing = interest.isMeeting && Boolean(voters || !key);
	return { types: [...types], proposal: interest.proposal, account, voters, closing };
}

const isFilterOutdated = () => JSON.stringify(wantedFilter()) !== JSON.stringify(filter);

/** Sets the event filter. @param {Interest} wanted the additional events of this page */
export async function listen(wanted = { types: [] }) {
	if (JSON.stringify(wanted) !== JSON.stringify(interest)) showsTally = false;
	interest = wanted;
	readAtMs = Date.now();
	if (isFilterOutdated()) {
		filter = wantedFilter();
		opening = reopen();
	}
	await opening;
}

/** A refresh applies the new filter, and then reads what the old filter has missed. */
function widen() {
	if (filter.types.length && isFilterOutdated()) tell("stale");
}

/** Adds the tallies and proofs of the page's proposal to the stream, or else those of all proposals. */
export function followTally(ofAll = false) {
	if (showsTally || !(interest.proposal || ofAll)) return;
	showsTally = true;
	widen();
}

/** Removes them again at the next refresh. */
export function unfollowTally() {
	showsTally = false;
}

/** Adds the ballots of the member's delegates to the stream. @param {string[]} accounts */
export function followDelegates(accounts) {
	const { size } = delegates;
	for (const account of accounts) delegates.add(account);
	if (delegates.size > size) widen();
}

/** The open connection, if it delivers proofs. */
export const provingStream = () => (filter.types.includes("proof") ? stream : undefined);

document.addEventListener("visibilitychange", async () => {
	gap = true;
	await reopen(REOPENING_MS);
	if (!stream) tellStale();
});
for (const type of ["focus", "click", "scroll"])
	addEventListener(type, () => {
		if (Date.now() - readAtMs < OLD_MS) return;
		readAtMs = Date.now();
		markStale();
	});
