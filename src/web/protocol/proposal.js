// Computation of a proposal's id from the content that a member reads: SPEC
// governance 7.
import { decodeActions } from "./actions.js";
import { blob, fixed, fromHex, toHex, utf8 } from "./bytes.js";
import { checking, decodeVerified, demand } from "./errors.js";
import { hash } from "./hash.js";
import * as pb from "./protobuf.js";

/**
 * The fields that the id covers.
 * @typedef {object} Content
 * @property {string} proposer_key The key at submission: SPEC members 6.4.
 * @property {string} nonce
 * @property {string} type
 * @property {string} title
 * @property {string} description
 * @property {string} actions_layout
 * @property {string} [privacy] Absent if the vote is public.
 */

export const TYPES = ["standard", "technical", "emergency", "constitutional",
	"treasury", "parameter", "crosschain"];
export const CHOICES = /** @type {const} */ (["for", "against", "abstain"]);
/** With the choice of an encrypted ballot. */
export const RECORDED_CHOICES = [...CHOICES, "hidden"];
/** By number: SPEC hidden-votes 1. */
export const PRIVACY_MODES = ["public", "sealed", "secret"];

/** @type {pb.Kind} */
export const PRIVACY = {
	isVarint: true,
	isOptional: true,
	encode: (name) => pb.named(PRIVACY_MODES).encode(name) - 1n,
	decode: (wire) => pb.named(PRIVACY_MODES).decode(wire + 1n),
};

/** @param {Content} answer From proposal.get. @returns {Content} */
export function contentOf(
	{ proposer_key, nonce, type, title, description, actions_layout, privacy }) {
	return { proposer_key, nonce, type, title, description, actions_layout,
		...privacy && { privacy } };
}

/** @param {string} title @param {string} description */
export const textHash = (title, description) =>
	hash("bcai-gov/text/1", blob(utf8(title)), blob(utf8(description)));

/** @param {Content} content @param {string} genesisHash */
export function proposalId(content, genesisHash) {
	const { title, description } = content;
	demand(typeof title === "string" && typeof description === "string",
		"the text is missing");
	const mode = Number(PRIVACY.encode(content.privacy ?? "public"));
	return toHex(hash("bcai-gov/proposal/1", fromHex(genesisHash, 32),
		fromHex(content.proposer_key, 32), fixed(content.nonce, 8),
		fixed(pb.named(TYPES).encode(content.type), 1),
		hash("bcai-gov/actions/1", fromHex(content.actions_layout || "00")),
		textHash(title, description),
		mode ? [mode] : []));
}

/**
 * The hash that a vote may contain instead of one id per ballot: SPEC
 * members 1.1.
 * @param {string[]} ids In the ballots' order.
 */
export function idsHash(ids) {
	return toHex(hash("bcai-gov/proposal-ids/1",
		...ids.map((id) => fromHex(id, 32))));
}

/**
 * Checks that a proposal's id matches its content. A node could still forge
 * both together, but the network refuses a ballot with a forged id, so the
 * ballot is never counted for another text.
 * @param {any} answer From proposal.get.
 * @param {number} number The proposal that was asked for.
 * @param {string} genesisHash
 * @returns {Promise<any>} The answer, with the actions that the id covers. An
 *   election also has `candidate_names`, by account, which are not verified.
 */
export function checkProposal(answer, number, genesisHash) {
	return checking("proposal", () => {
		demand(answer.proposal === number, "the node returned another proposal");
		demand(answer.id === proposalId(answer, genesisHash),
			"the text and actions do not match the proposal id");
		const options = answer.actions?.[0]?.options;
		const names = Array.isArray(options) && { candidate_names: Object.fromEntries(
			options.filter((each) => each?.account).map(({ account, name }) => [account, name])) };
		return { ...answer, ...names, actions: decodeVerified(() => decodeActions(answer.actions_layout)) };
	});
}
