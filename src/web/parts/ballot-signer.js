// The check of who has signed a ballot that this device did not cast. Loaded on demand.
import { fill } from "../lib/dom.js";
import { loadStatusPhrases } from "../lib/on-demand.js";
import { ask, session } from "../lib/session.js";
import { proveAccepted } from "../lib/voting.js";
import { t } from "../lib/words.js";
import { castBallots } from "../protocol/receipt.js";

/** The signers that receipts have proven, by account, proposal and height. @type {Map<string, string>} */
const signers = new Map();

/** The key that has signed the member's ballot of that block, or undefined if no receipt proves it.
 * @param {number} proposal @param {string} height */
async function signerOf(proposal, height) {
	const account = (session.me ?? session.pending ?? session.replaced)?.account;
	const id = `${account} ${proposal} ${height}`;
	if (!signers.has(id)) {
		const proven = await ask("vote.get", { proposal, account, proof: false })
			.then(({ tx }) => (tx ? proveAccepted(tx) : null))
			.catch(() => null);
		const ballot = proven && castBallots(proven).find((each) => each.proposal === proposal && BigInt(each.height) >= BigInt(height));
		if (ballot) signers.set(id, ballot.account);
	}
	return signers.get(id);
}

/** Fills the note on a ballot from another device, unless the key in use has signed it.
 * @param {HTMLElement} note @param {number} proposal @param {string} height */
export async function explainSigner(note, proposal, height) {
	const [signer] = await Promise.all([signerOf(proposal, height), loadStatusPhrases()]);
	if (signer === session.entry?.account) note.toggleAttribute("data-signed", true);
	else fill(note, t(signer ? "status.otherKey" : "status.noSignature")).hidden = false;
}
