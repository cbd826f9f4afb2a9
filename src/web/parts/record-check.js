// The download of a vote's record, with notices on its ballots and signatures. Loaded on demand.
import { h } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { failedImport } from "../lib/on-demand.js";
import { session } from "../lib/session.js";
import { loadPhrases, t } from "../lib/words.js";
import { voteRecord } from "../protocol/vote-record.js";
import { notice } from "./basics.js";

export const loadStatusPhrases = () => loadPhrases("status").catch(failedImport);

/** The signatures and proofs of a larger vote could exhaust a phone's memory. */
const NAMED_MAX = 10000;

/** @param {"status.signedBallots" | "status.validBallots" | "status.signedProxies"} phrase
 * @param {number} signed @param {number} all @param {string} tone if none is missing */
const signedShare = (phrase, signed, all, tone) =>
	all > 0 && notice(signed < all ? "warn" : tone, h("p", "", t(phrase, { signed, all }), signed < all && ` ${t("status.lacksSignatures")}`));

/** @param {number} proposal @param {string} id */
export async function checkRecord(proposal, id) {
	const [{ file, count, named, time_ms, signatures }] = await Promise.all([voteRecord(session.client, proposal, id, NAMED_MAX), loadStatusPhrases()]);
	const others = signatures.other_keys.length;
	const tone = others ? "info" : "good";
	const notices = [
		notice("good", t("record.checked", { count, time: moment(time_ms) })),
		named
			? signedShare(others ? "status.validBallots" : "status.signedBallots", signatures.signed_ballots, signatures.ballots, tone)
			: notice("warn", t("status.tooMany")),
		named && signedShare("status.signedProxies", signatures.signed_delegations, signatures.delegations, tone),
		others > 0 && notice("warn", t("status.otherKeys", { number: others })),
	];
	return { file, named, notices };
}
