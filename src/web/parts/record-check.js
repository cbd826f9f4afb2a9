// The download of a vote's record, with notices on its ballots and signatures. Loaded on demand.
import { h } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { failedImport } from "../lib/on-demand.js";
import { session } from "../lib/session.js";
import { loadPhrases, t } from "../lib/words.js";
import { voteRecord } from "../protocol/vote-record.js";
import { notice, quiet } from "./basics.js";

export const loadStatusPhrases = () => loadPhrases("status").catch(failedImport);

/** @param {"status.signedBallots" | "status.signedProxies"} phrase @param {number} signed @param {number} all */
const signedShare = (phrase, signed, all) =>
	all > 0 && notice(signed < all ? "warn" : "good", h("p", "", t(phrase, { signed, all }), signed < all && ` ${t("status.lacksSignatures")}`));

/** @param {number} proposal @param {string} id */
export async function checkRecord(proposal, id) {
	const [{ file, count, named, time_ms, signatures }] = await Promise.all([voteRecord(session.client, proposal, id), loadStatusPhrases()]);
	const notices = [
		notice("good", t("record.checked", { count, time: moment(time_ms) })),
		signedShare("status.signedBallots", signatures.signed_ballots, signatures.ballots),
		signedShare("status.signedProxies", signatures.signed_delegations, signatures.delegations),
		signatures.other_keys.length > 0 && quiet(t("status.otherKeys", { number: signatures.other_keys.length })),
	];
	return { file, named, notices };
}
