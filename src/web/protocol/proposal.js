// A proposal's id, from what a member reads: SPEC governance 7.
import { decodeActions } from "./actions.js";
import { blob, fixed, fromHex, toHex, utf8 } from "./bytes.js";
import { checking, demand } from "./errors.js";
import { hash } from "./hash.js";
import * as pb from "./protobuf.js";

/**
 * All that the id covers.
 * @typedef {object} Content
 * @property {string} proposer_key The key it had then: SPEC members 6.4.
 * @property {string} nonce
 * @property {string} type
 * @property {string} title
 * @property {string} description
 * @property {string} actions_layout
 */

export const TYPES = ["standard", "technical", "emergency", "constitutional",
	"treasury", "parameter", "crosschain"];
export const CHOICES = /** @type {const} */ (["for", "against", "abstain"]);

/** @param {Content} answer Of proposal.get. @returns {Content} */
export function contentOf(
	{ proposer_key, nonce, type, title, description, actions_layout }) {
	return { proposer_key, nonce, type, title, description, actions_layout };
}

/** @param {Content} content @param {string} genesisHash */
export function proposalId(content, genesisHash) {
	const { title, description } = content;
	demand(typeof title === "string" && typeof description === "string",
		"the text is missing");
	return toHex(hash("bcai-gov/proposal/1", fromHex(genesisHash, 32),
		fromHex(content.proposer_key, 32), fixed(content.nonce, 8),
		fixed(pb.named(TYPES).encode(content.type), 1),
		hash("bcai-gov/actions/1", fromHex(content.actions_layout || "00")),
		hash("bcai-gov/text/1", blob(utf8(title)), blob(utf8(description)))));
}

/**
 * What a vote may carry in place of its ballots' ids: SPEC members 1.1.
 * @param {string[]} ids In the ballots' order.
 */
export function idsHash(ids) {
	return toHex(hash("bcai-gov/proposal-ids/1",
		...ids.map((id) => fromHex(id, 32))));
}

/**
 * A node may still make up a text together with its id. A ballot that names
 * this id is then refused by the network, rather than counted for another text.
 * @param {any} answer Of proposal.get.
 * @param {number} number The proposal that was asked for.
 * @param {string} genesisHash
 * @returns {Promise<any>} The answer, with the actions that the id covers.
 */
export function checkProposal(answer, number, genesisHash) {
	return checking("proposal", () => {
		demand(answer.proposal === number, "it is another proposal");
		demand(answer.id === proposalId(answer, genesisHash),
			"text and actions are not those of its id");
		return { ...answer, actions: decodeActions(answer.actions_layout) };
	});
}
