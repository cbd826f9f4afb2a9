// Operator actions of the dashboard. Each action needs confirmation in a
// dialog. The node, not this page, checks that the caller is authorised.
import { byId, fill, h } from "../lib/dom.js";
import { isRefusal } from "../protocol/errors.js";
import { button, notice, said } from "../parts/basics.js";
import { messageOf } from "./nodes.js";

/** @import { Watched } from "./nodes.js" */
/** @typedef {{name: string, label: string, choices?: Record<string, string>}} Field */

/** @type {Record<string, {verb: string, effect: string, field?: Field, whom?: string,
 *	grave?: boolean}>} */
const ACTIONS = {
	"peer.add": {
		verb: "Add a peer",
		effect: "The node adds the peer to its address book and connects to it.",
		field: { name: "address", label: "PUBKEY@host:port" },
	},
	"peer.ban": {
		verb: "Ban",
		whom: " this peer",
		effect: "The node disconnects from this peer and refuses its connections.",
		field: {
			name: "for_ms",
			label: "Duration",
			choices: { "An hour": "3600000", "A day": "86400000", "Permanently": "" },
		},
		grave: true,
	},
	"peer.unban": {
		verb: "Unban",
		whom: " this peer",
		effect: "The node accepts connections from this peer again.",
	},
	"log.level": {
		verb: "Set the log level",
		effect: "The new level applies until the node restarts.",
		field: { name: "level", label: "error, warn, info, debug or SUBSYSTEM=LEVEL" },
	},
	"db.compact": {
		verb: "Compact the store",
		effect: "The node keeps running while it frees unused disk space.",
	},
	"execution.retry": {
		verb: "Retry",
		whom: " this execution",
		effect: "The node submits the chain batch now. Its payer account pays the fee.",
	},
	"node.stop": {
		verb: "Stop the node",
		effect: "You cannot restart the node from this page.",
		grave: true,
	},
};

/** @param {string} method @param {Record<string, string>} params */
export const actionButton = (method, params = {}) =>
	h(
		"button",
		{
			type: "button",
			class: ACTIONS[method].grave ? "danger" : undefined,
			"data-method": method,
			"data-params": JSON.stringify(params),
		},
		ACTIONS[method].verb,
	);

/** @param {Field} field */
const control = ({ choices }) =>
	choices
		? h(
				"select",
				{ id: "field" },
				Object.entries(choices).map(([words, value]) =>
					h("option", { value }, words),
				),
			)
		: h("input", { id: "field", required: true, spellcheck: "false" });

/** A warning if the action stops or bans a validator.
 * @param {Watched} node @param {string} method
 * @param {Record<string, string>} params */
function stakes({ overview }, method, params) {
	const key = method === "node.stop" ? overview?.node_id : params.node_id;
	const margin = overview?.lines.find(({ topic }) => topic === "margin");
	const validator = overview?.validators.find(({ node_id }) => node_id === key);
	if (!ACTIONS[method].grave || !validator) return null;
	if (margin?.answer !== "None" || validator.presence !== "online")
		return notice("warn", `This is a validator. ${margin?.question} ${margin?.answer}.`);
	const step = method === "node.stop" ? "Stopping" : "Banning";
	return notice("bad", `This is a validator, and no more can fail. ${step} it can halt the network, and with it all voting.`);
}

/** @param {Watched} node @param {string} method
 * @param {Record<string, string>} params */
export function confirmAction(node, method, params) {
	const dialog = /** @type {HTMLDialogElement} */ (byId("dialog"));
	const { verb, effect, field, grave } = ACTIONS[method];
	const input = field && control(field);
	const outcome = h("div", { role: "alert" });
	const cancel = button("Cancel", () => dialog.close());
	const go = h("button", { class: grave ? "danger" : "primary" }, verb);

	/** @param {Event} event */
	async function onsubmit(event) {
		event.preventDefault();
		const value = input?.value.trim();
		go.disabled = true;
		try {
			await node.ask(method, { ...params, ...(field && value && { [field.name]: value }) });
			fill(outcome, notice("good", "Done."));
			go.hidden = true;
			fill(cancel, "Close").focus();
		} catch (error) {
			const unsure = isRefusal(error, "timeout", "unreachable");
			const words = unsure ? "Outcome unknown; check before you retry: " : "Failed: ";
			fill(outcome, notice("bad", h("p", "", words, said(messageOf(error)))));
			go.disabled = false;
		}
	}

	fill(
		dialog,
		h(
			"form",
			{ onsubmit },
			h("h2", { id: "question" }, said(node.name), `: ${verb.toLowerCase()}${ACTIONS[method].whom ?? ""}?`),
			Object.entries({ node: node.label, ...params }).map(([name, value]) =>
				h("p", "quiet", `${name === "node_id" ? "peer" : name} `, h("code", "", value)),
			),
			h("p", "", effect),
			stakes(node, method, params),
			field && h("div", "field", h("label", { for: "field" }, field.label), input),
			outcome,
			h("div", "row", cancel, go),
		),
	);
	dialog.showModal();
}
