// From a choice to a checked receipt.
import { CheckFailed, Refusal } from "../protocol/errors.js";
import { provenProposal } from "../protocol/proven.js";
import { hasRegister, send, session } from "./session.js";

/** @import { Proposal } from "./answers.js" */

/** @typedef {{shown: Proposal, choice: string, reason: string}} Marked */

/** Its id is computed from the very texts and actions that it holds.
 * @param {number | string} number @returns {Promise<Proposal>} */
export async function readProposal(number) {
	if (!/^\d{1,9}$/.test(`${number}`))
		throw new Refusal("not_found", "that is no number of a proposal");
	return session.client.proposal(Number(number));
}

/** An older network takes ballots without an id. There a proof has to tie the
 * number to the text. And no id tells whether it is a ratification, whose
 * actions run when it is rejected. @param {Proposal} shown */
export async function proveText(shown) {
	const { value } = await provenProposal(
		session.client,
		shown.proposal,
		BigInt(shown.snapshot_height),
	);
	if (value?.id !== shown.id || value.state === "draft")
		throw new CheckFailed("proposal", "the ledger has another text");
	if ((value.ratifies || null) !== shown.ratifies)
		throw new CheckFailed("proposal", "the ledger ratifies otherwise");
}

/** @param {Marked[]} marked @returns {Promise<string>} the transaction */
export async function cast(marked) {
	await Promise.all(
		marked
			.filter(({ shown }) => !hasRegister() || shown.actions.length)
			.map(({ shown }) => proveText(shown)),
	);
	const ballots = marked.map(({ shown, choice, reason }) => ({
		proposal: shown.proposal,
		id: shown.id,
		choice,
		reason,
	}));
	return (await send({ vote: { ballots } })).tx;
}

/** Whether a receipt, checked here, proves that the ballots were taken.
 * False: there is no such proof yet.
 * @param {string} tx of which the node has said that it succeeded */
export async function isCounted(tx) {
	const receipt = await session.client.receipt(tx).catch((error) => {
		if (error instanceof CheckFailed) throw error;
	});
	if (receipt?.proven.code)
		throw new CheckFailed("result", "the ledger refused the ballot");
	return receipt?.proven.code === 0;
}
