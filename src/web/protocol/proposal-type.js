// The type that a proposal's actions need. The node is queried, because the type also depends on
// the main chain and on the network's own contracts.
import { encodeActions, isCall } from "./actions.js";
import { Refusal } from "./errors.js";

/** @import { Client } from "./client.js" */
/** @typedef {{kind: string, [field: string]: any}} Action */

/** Emergency votes have no notice, so a node cannot make a proposal one. */
const PREFERRED = ["standard", "parameter", "technical", "treasury", "crosschain", "constitutional"];
const IN_EVERY_TYPE = ["text", "reputation"];

/** One action for each set of permitted types, so that a budget needs few requests. The fields
 * that a simulation fills in later get placeholders.
 * @param {Action[]} actions @returns {Action[]} */
function samples(actions) {
	const all = actions.flatMap((action) => action.kind === "election" ?
		action.options.flatMap((/** @type {{actions?: Action[]}} */ option) => option.actions ?? []) : action);
	const distinct = new Map(all.filter(({ kind }) => !IN_EVERY_TYPE.includes(kind)).map((each, i) =>
		[["transfer", "treasury-call"].includes(each.kind) ? `${each.chain} ${each.target}` : i, each]));
	return [...distinct.values()].map((each) => isCall(each) ?
		{ ...each, gas: each.gas || 100_000, code_hash: each.code_hash || "0".repeat(64) } : each);
}

/** @param {Client} client @param {string} type @param {Action[]} actions */
async function permits(client, type, actions) {
	for (const action of actions) {
		const { error } = await client.call("proposal.preview", { type, actions: encodeActions([action]) });
		if (error?.name === "action_not_allowed")
			return false;
	}
	return true;
}

/** Returns `wanted` if it permits the actions, and otherwise the most ordinary type that does.
 * @param {Client} client @param {Action[]} actions */
export async function proposalType(client, actions = [], wanted = "standard") {
	const office = actions[0]?.kind === "election" && actions[0].office;
	if (office)
		return ["council", "registrars"].includes(office) ? "constitutional" : "standard";
	const probes = samples(actions);
	for (const type of new Set([wanted, ...PREFERRED]))
		if (await permits(client, type, probes))
			return type;
	throw new Refusal("action_not_allowed", "no proposal type permits these actions");
}

/** Completes a submission that names no type.
 * @param {Client} client @param {import("./tx.js").Payload} payload */
export async function withType(client, payload) {
	const { submit } = payload;
	return submit && submit.type === undefined ?
		{ ...payload, submit: { ...submit, type: await proposalType(client, submit.actions) } } : payload;
}
