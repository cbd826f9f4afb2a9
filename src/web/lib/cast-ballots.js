// The ballots that this device has cast. They are checked when the member returns, because
// a server that was restored from a backup may have lost them. A hidden ballot is stored
// only as its published ciphertext.
import { voterOf } from "../protocol/tx.js";
import { byId, fill } from "./dom.js";
import { news } from "./live.js";
import { failedImport } from "./on-demand.js";
import { session } from "./session.js";
import { recall, remember } from "./storage.js";
import { language } from "./words.js";

/** `root` identifies the closed vote in which the ballot was last found, at `checked_ms` by this
 * device's clock. The ballot is kept until the block time `until_ms`.
 * @typedef {import("../protocol/receipt.js").CastBallot & {title: string, root?: string,
 *   checked_ms?: number, until_ms?: number}} Kept */

const KEPT_MAX = 1000;
/** A restore can reopen an ended vote, so its ballots are checked for this much longer. */
export const WATCH_MS = 30 * 86_400_000;

export const loadBallotStatus = () => import("../parts/ballot-status.js").catch(failedImport);

/** @param {string} [account] @returns {Kept[]} */
export const keptBallots = (account) => recall(`ballots ${account}`) ?? [];

/** @param {string} account @param {Kept[]} ballots */
export const storeBallots = (account, ballots) =>
	remember(`ballots ${account}`, ballots.length ? ballots.slice(-KEPT_MAX) : null);

/** Returns the member's keys that have ballots on this device. It also stores that list, so that
 * the member's next key finds them. @returns {string[]} */
export function votingKeys() {
	const member = session.me ?? session.pending;
	const name = member && `voting keys ${session.client.genesisHash} ${member.index}`;
	const keys = [...new Set([session.entry?.account, ...((name && recall(name)) || [])])].filter((key) => keptBallots(key).length);
	if (name) remember(name, keys.length ? keys : null);
	return keys;
}

/** The key and language of the last check, or "" if another check is due. */
let reviewed = "";
let reviews = 0;

export async function reviewBallots() {
	const account = session.client && session.entry?.account;
	if (reviewed === account + language) return;
	reviewed = account + language;
	const review = ++reviews;
	try {
		const keys = account ? votingKeys() : [];
		const notices = keys.length > 0 && (await (await loadBallotStatus()).lossNotices(...keys));
		if (review === reviews) fill(byId("lost-ballots"), notices);
	} catch {
		reviewed = "";
	}
}

/** @param {string} account @param {Kept[]} ballots */
export function keepBallots(account, ballots) {
	const others = (/** @type {string} */ key) =>
		keptBallots(key).filter((old) => !ballots.some((each) => each.id === old.id && Object.is(voterOf(each), voterOf(old))));
	storeBallots(account, [...others(account), ...ballots]);
	// A late receipt can arrive after another member has signed in.
	if (account === session.entry?.account) for (const key of votingKeys().slice(1)) storeBallots(key, others(key));
	reviewNotices();
}

/** A new ballot, also from another tab, may replace a ballot that is shown as lost. */
export function reviewNotices() {
	if (!byId("lost-ballots").firstChild) return;
	reviewed = "";
	reviewBallots();
}

news.addEventListener("lost", () => (reviewed = ""));
document.addEventListener("visibilitychange", () => (reviewed = ""));
