// What an operator can do. Each is asked for once more, and the node decides.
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
		effect: "The node puts it into its address book and dials it.",
		field: { name: "address", label: "PUBKEY@host:port" },
	},
	"peer.ban": {
		verb: "Ban",
		whom: " this peer",
		effect: "The node closes its link to this peer and refuses it.",
		field: {
			name: "for_ms",
			label: "For how long",
			choices: { "An hour": "3600000", "A day": "86400000", "For good": "" },
		},
		grave: true,
	},
	"peer.unban": {
		verb: "Unban",
		whom: " this peer",
		effect: "The node takes it again.",
	},
	"log.level": {
		verb: "Set the log level",
		effect: "It holds until the node starts again.",
		field: { name: "level", label: "error, warn, info, debug or SUBSYSTEM=LEVEL" },
	},
	"db.compact": {
		verb: "Compact the store",
		effect: "The node goes on running while it gives unused space back.",
	},
	"execution.retry": {
		verb: "Retry",
		whom: " this execution",
		effect: "The node sends it to the chain now, and its payer pays the fee.",
	},
	"node.stop": {
		verb: "Stop the node",
		effect: "This page cannot start it again.",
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

/** What the node would go without. @param {Watched} node @param {string} method
 * @param {Record<string, string>} params */
function stakes({ overview }, method, params) {
	const key = method === "node.stop" ? overview?.node_id : params.node_id;
	const margin = overview?.lines.find(({ topic }) => topic === "margin");
	return (
		ACTIONS[method].grave &&
		overview?.validators.some(({ node_id }) => node_id === key) &&
		notice("warn", `This is a validator. ${margin?.question} ${margin?.answer}.`)
	);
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
			const words = unsure ? "It may or may not be done: " : "Not done: ";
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
