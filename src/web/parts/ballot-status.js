// Notices on whether a ballot was counted, for receipts and for a member who returns.
// Loaded on demand.
import { keptBallots, storeBallots } from "../lib/cast-ballots.js";
import { h } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { session } from "../lib/session.js";
import { loadPhrases, rich, t } from "../lib/words.js";
import { ballotStatuses, hasNoResult, VoteBallots } from "../protocol/ballot-status.js";
import { toHex } from "../protocol/bytes.js";
import { button, notice, row, said } from "./basics.js";

/** @import { Kept } from "../lib/cast-ballots.js" */
/** @import { BallotStatus } from "../protocol/ballot-status.js" */

/** The ballots of a larger ended vote are downloaded only on request. */
const DOWNLOAD_MAX = 20_000;
const BALLOTS_A_PROOF = 128;
/** A restore can reopen an ended vote, so its ballots are checked for this much longer. */
const WATCH_MS = 30 * 86_400_000;

/** @param {BallotStatus} status */
function statusNotice({ status, cause }) {
	if (!cause) return status === "replaced" && notice("warn", t("status.replaced"));
	return notice(
		status === "unknown" ? "warn" : "bad",
		h("strong", "", t(`status.${status === "unknown" ? status : "not-counted"}`)),
		h("p", "", t(`status.${cause}`)),
	);
}

/** @param {import("../protocol/receipt.js").CastBallot[]} ballots @param {boolean} isUnlimited */
export async function receiptStatuses(ballots, isUnlimited) {
	const [statuses] = await Promise.all([
		ballotStatuses(session.client, ballots, isUnlimited ? Infinity : DOWNLOAD_MAX),
		loadPhrases("status"),
	]);
	return statuses.map((each) => ({ ...each, note: statusNotice(each) }));
}

/** An account's proven ballot, for which the node no longer has a receipt.
 * @param {import("../lib/answers.js").Proposal} shown @param {string} account */
export async function prunedBallot({ proposal, id }, account) {
	const [read] = await Promise.all([new VoteBallots(session.client, proposal, account).open(), loadPhrases("status")]);
	await read.read([{}], DOWNLOAD_MAX);
	const ballot = read.held?.get(read.signer);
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
	await loadPhrases("status");
	const [{ proposal, id, title, time_ms }] = lost;
	// A page that stayed open during a restore still shows the confirmation.
	for (const each of lost) document.querySelector(`[data-confirms="${id} ${each.time_ms}"]`)?.remove();
	const isOwn = read.signer === null || lost.some((each) => read.voterOf(each) === read.signer);
	const element = statusNotice(read.statusOf(lost[0])) || notice("bad");
	const words = { title: said(title), time: moment(time_ms), count: lost.length };
	element.firstChild?.after(h("p", "", rich(isOwn ? "status.yours" : "status.proxied", words)));
	element.append(
		row(
			read.vote?.id === id &&
				read.vote?.state === "voting" &&
				button(t("status.voteAgain"), () => voteAgain(proposal), "primary"),
			button(t("status.dismiss"), () => {
				update(lost, () => []);
				element.remove();
			}),
		),
	);
	return element;
}

/** @param {Kept[]} ballots all for the same proposal */
async function review(ballots) {
	const read = await new VoteBallots(session.client, ballots[0].proposal, ballots[0].account).open();
	const rootOf = () => (read.closed ? toHex(read.closed.root) : undefined);
	if (!read.closed || ballots.some(({ root }) => root !== rootOf())) {
		await read.read(ballots, DOWNLOAD_MAX);
		const lost = ballots.filter((each) => ![undefined, "large-vote"].includes(read.statusOf(each).cause));
		if (lost.length) return lossNotice(read, lost);
	}
	if (read.closed && read.vote) {
		const isOld = read.timeMs > read.vote.voting_end_ms + WATCH_MS;
		update(ballots, (each) => (isOld ? [] : [{ ...each, root: rootOf() }]));
	}
	return null;
}

/** Checks the stored ballots, and returns a notice for each vote that lacks some.
 * @param {string} account */
export async function lossNotices(account) {
	const kept = keptBallots(account);
	const notices = [];
	const errors = [];
	for (const vote of new Set(kept.map(({ id }) => id))) {
		const ballots = kept.filter(({ id }) => id === vote);
		while (ballots.length)
			try {
				notices.push(await review(ballots.splice(0, BALLOTS_A_PROOF)));
			} catch (error) {
				errors.push(error);
			}
	}
	// A failed check must not hide the loss of another ballot.
	if (errors.length && !notices.some(Boolean)) throw errors[0];
	return notices;
}
