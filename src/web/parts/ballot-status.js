// Notices on whether a ballot was counted, for receipts and for a member who returns.
// Loaded on demand.
import { standingIn } from "../lib/agenda.js";
import { scoped } from "../lib/base.js";
import { keptBallots, reviewNotices, storeBallots, WATCH_MS } from "../lib/cast-ballots.js";
import { h } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { loadStatusPhrases } from "../lib/on-demand.js";
import { session } from "../lib/session.js";
import { rich, t } from "../lib/words.js";
import { ballotStatuses, hasNoResult, latestReader, VoteBallots } from "../protocol/ballot-status.js";
import { toHex } from "../protocol/bytes.js";
import { decodeClosed, recordKey } from "../protocol/records.js";
import { SharedReader } from "../protocol/shared-reader.js";
import { button, notice, row, said } from "./basics.js";

// In a script of its own, the code that the minutes share with this module would cost a returning member a request.
export { readClosed } from "../protocol/closed-ballots.js";

/** @import { Kept } from "../lib/cast-ballots.js" */
/** @import { BallotStatus } from "../protocol/ballot-status.js" */

const VOTES_AT_ONCE = 16;
const BALLOTS_A_PROOF = 128;
const RECHECK_MS = 86_400_000;

/** @param {BallotStatus} status */
function statusNotice({ status, cause, unproven, unordered }) {
	if (unproven) return notice("warn", h("strong", "", t("status.unproven")), h("p", "", t(unordered ? "status.other-ballot" : "status.unsigned")));
	if (!cause) return status === "replaced" && notice("warn", t("status.replaced"));
	return notice(
		status === "unknown" ? "warn" : "bad",
		h("strong", "", t(`status.${status === "unknown" ? status : "not-counted"}`)),
		h("p", "", t(`status.${cause}`)),
	);
}

/** @param {import("../protocol/receipt.js").CastBallot[]} ballots */
export async function receiptStatuses(ballots) {
	const [statuses] = await Promise.all([
		ballotStatuses(session.client, ballots, session.entry?.replaces),
		loadStatusPhrases(),
	]);
	return statuses.map((each) => ({ ...each, note: statusNotice(each) }));
}

/** An account's proven ballot, for which the node no longer has a receipt.
 * @param {import("../lib/answers.js").Proposal} shown @param {string} account */
export async function prunedBallot({ proposal, id }, account) {
	const [state] = await Promise.all([latestReader(session.client), loadStatusPhrases()]);
	const read = await new VoteBallots(session.client, proposal, account, state).read([{}]);
	const ballot = read.held.get(read.signer);
	if (!ballot || read.vote?.id !== id) return null;
	const note = hasNoResult(read.vote)
		? statusNotice({ status: "not-counted", cause: "no-result" })
		: notice("good", t("status.pruned"));
	return { ballot, note };
}

/** Changes stored ballots, unless another tab has replaced them in the meantime.
 * @param {Kept[]} ballots @param {(ballot: Kept) => Kept[]} change */
function update(ballots, change) {
	const [{ account }] = ballots;
	const isMeant = (/** @type {Kept} */ { id, time_ms, hidden }) =>
		ballots.some((each) => each.id === id && each.time_ms === time_ms && each.hidden === hidden);
	storeBallots(account, keptBallots(account).flatMap((each) => (isMeant(each) ? change(each) : [each])));
}

/** A reload discards the nonces and checkpoints of the lost history. @param {number} proposal */
function voteAgain(proposal) {
	history.pushState(null, "", `#/proposal/${proposal}`);
	location.reload();
}

/** @param {VoteBallots} read @param {Kept[]} lost */
async function lossNotice(read, lost) {
	await loadStatusPhrases();
	const [{ proposal, id, title, time_ms }] = lost;
	// A page that stayed open during a restore still shows the confirmation.
	for (const each of lost) document.querySelector(`[data-confirms="${id} ${each.time_ms}"]`)?.remove();
	const isOwn = read.signer === null || lost.some((each) => read.voterOf(each) === read.signer);
	const status = read.statusOf(lost[0]);
	const standing = read.vote?.id === id && read.vote?.state === "voting" ? await standingIn(proposal) : undefined;
	const element =
		((status.cause || status.unproven) && statusNotice(status)) ||
		notice("warn", h("strong", "", t("status.replaced")), h("p", "", t("status.elsewhere"), session.me && ` ${t("status.rekey")}`));
	const words = { title: said(title), time: moment(time_ms), count: lost.length };
	element.firstChild?.after(h("p", "", rich(isOwn ? "status.yours" : "status.proxied", words)));
	element.append(
		row(
			standing?.may_vote && button(t("status.voteAgain"), () => voteAgain(proposal), "primary"),
			button(t("status.dismiss"), () => {
				update(lost, () => []);
				element.remove();
			}),
		),
	);
	return element;
}

/** A member may overrule their proxy, and this device may have voted again during the check.
 * @param {VoteBallots} read @param {Kept} ballot */
function needsNotice(read, ballot) {
	const { status, cause, unproven } = read.statusOf(ballot);
	if (status !== "replaced") return Boolean(cause);
	// old-key.js reports that ballot, together with the step against it.
	if (!unproven && read.ownKey && read.signed.get(read.voterOf(ballot))?.account === read.ownKey) return false;
	const signer = read.held.get(read.voterOf(ballot))?.signer_index ?? read.signer;
	const isLatest = keptBallots(ballot.account).some(({ id, time_ms }) => id === ballot.id && time_ms === ballot.time_ms);
	return isLatest && (unproven || signer === read.signer);
}

/** @param {Kept[]} ballots all for the same proposal @param {SharedReader} state
 * @param {Promise<unknown>} earlier the check of the earlier votes, which must succeed before this vote's root is stored */
async function review(ballots, state, earlier) {
	const [{ proposal, account }] = ballots;
	const read = await new VoteBallots(session.client, proposal, account, state, session.entry?.replaces).check(ballots);
	const findLost = () => ballots.filter((each) => needsNotice(read, each));
	if (findLost().length) {
		// The checkpoint may only be lagging.
		read.state = await latestReader(session.client);
		await read.check(ballots);
	}
	const lost = findLost();
	if (lost.length) return lossNotice(read, lost);
	if (!read.closed || !read.vote) return null;
	const found = { root: toHex(read.closed.root), checked_ms: Date.now(), until_ms: read.vote.voting_end_ms + WATCH_MS };
	await earlier;
	update(ballots, (each) => (read.timeMs > found.until_ms ? [] : [{ ...each, ...found }]));
	return null;
}

/** @param {Kept[]} kept @param {SharedReader} state @param {Promise<unknown>} earlier */
async function reviewEach(kept, state, earlier) {
	const groups = [];
	for (const vote of new Set(kept.map(({ id }) => id))) {
		const ballots = kept.filter(({ id }) => id === vote);
		while (ballots.length) groups.push(ballots.splice(0, BALLOTS_A_PROOF));
	}
	const results = [];
	while (groups.length)
		results.push(...(await Promise.allSettled(groups.splice(0, VOTES_AT_ONCE).map((each) => review(each, state, earlier)))));
	return results;
}

/** Returns the ballots that need a full check again. A restore that loses a ballot also loses all later
 * ballots, so comparing the root of the last ballot's vote is enough. The other roots are compared once a day.
 * @param {Kept[]} counted @param {SharedReader} state */
async function findDoubtful(counted, state) {
	const lastMs = Math.max(...counted.map(({ time_ms }) => time_ms));
	const due = counted.filter(({ time_ms, checked_ms = 0 }) => time_ms === lastMs || Math.abs(Date.now() - checked_ms) > RECHECK_MS);
	if (!due.length) return [];
	const reads = await Promise.all(due.map(({ proposal }) => state.read([recordKey("b", proposal)])));
	if (reads.every(({ records: [closed] }, i) => closed && toHex(decodeClosed(closed).root) === due[i].root)) {
		update(due, (each) => (reads[0].time_ms > Number(each.until_ms) ? [] : [{ ...each, checked_ms: Date.now() }]));
		return [];
	}
	update(counted, (each) => [{ ...each, root: undefined }]);
	return counted;
}

/** @param {Kept} ballot */
const wasCounted = ({ root, until_ms }) => Boolean(root && until_ms);

/** @param {string} account @param {SharedReader} state */
async function reviewKey(account, state) {
	const kept = keptBallots(account);
	const doubtful = findDoubtful(kept.filter(wasCounted), state);
	return (
		await Promise.all([
			reviewEach(kept.filter((each) => !wasCounted(each)), state, doubtful),
			doubtful.then((ballots) => reviewEach(ballots, state, doubtful), () => Promise.allSettled([doubtful.then(() => null)])),
		])
	).flat();
}

/** Checks the stored ballots of these keys, and returns a notice for each vote that lacks some.
 * @param {string[]} keys */
export async function lossNotices(...keys) {
	const state = new SharedReader(session.client);
	const results = (await Promise.all(keys.map((key) => reviewKey(key, state)))).flat();
	const notices = results.map((each) => each.status === "fulfilled" && each.value);
	const failure = results.find((each) => each.status === "rejected");
	// A failed check must not hide the loss of another ballot.
	if (failure && !notices.some(Boolean)) throw failure.reason;
	return notices;
}

/** @param {string | null} stored */
const timesOf = (stored) => `${JSON.parse(stored ?? "[]").map((/** @type {Kept} */ each) => each.time_ms)}`;

// Checks also write to this list, and must not start each other.
addEventListener("storage", ({ key, oldValue, newValue }) => {
	if (key === scoped(`ballots ${session.entry?.account}`) && timesOf(oldValue) !== timesOf(newValue)) reviewNotices();
});
