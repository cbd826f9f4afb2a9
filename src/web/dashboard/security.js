// What the detectors found, who signed what it must not, what the council did, and
// which calls the node refused.
import { h } from "../lib/dom.js";
import { TOKEN_PLACES, decimal, moment, percent } from "../lib/format.js";
import { quiet, said } from "../parts/basics.js";
import { keyOf, state, table, who } from "./shapes.js";

/** @import { Panel } from "./views.js" */

const NEWEST = { limit: 20 };
const AUDITED = 200;

/** @param {string[]} keys @param {(string | null)[]} names */
const people = (keys, names) => keys.map((key, i) => [i > 0 && ", ", who(key, names[i])]);

/** @param {unknown} cursor @param {string} command */
const more = (cursor, command) =>
	cursor ? quiet("There are older ones: ", h("code", "", `bcai-gov ${command}`)) : null;

/** As `bcai-gov alerts` writes it. @param {[string, string]} figure */
function figure([name, value]) {
	const shown = name.endsWith("_bp")
		? percent(value)
		: decimal(value, name.startsWith("tokens") ? TOKEN_PLACES : 0);
	return h("li", "", `${name.replace(/_bp$/, "").replaceAll("_", " ")} `, h("strong", "", shown));
}

/** @param {any} alert */
const finding = (alert) =>
	h(
		"li",
		"stack",
		h(
			"div",
			"row spread",
			state("warning", alert.kind),
			h(
				"small",
				"",
				[
					alert.proposal && `proposal #${alert.proposal}`,
					alert.delayed && "the vote was prolonged",
					alert.time_ms && `height ${decimal(alert.height)}, ${moment(alert.time_ms)}`,
				]
					.filter(Boolean)
					.join(" · "),
			),
		),
		h("p", "sentence", said(alert.says), alert.finding && [": ", said(alert.finding)]),
		h(
			"ul",
			"chips",
			Object.entries(alert.figures ?? {})
				.filter(([name]) => name !== "finding")
				.map(figure),
		),
		alert.accounts.length > 0 && quiet("Accounts: ", people(alert.accounts, alert.accounts_names)),
	);

/** @type {Panel[]} */
export const SECURITY = [
	{
		title: "Detectors' alerts",
		method: "alert.list",
		params: NEWEST,
		draw: ({ alerts, cursor }) => [
			alerts.length ? h("ul", "lines", alerts.map(finding)) : quiet("The detectors have found nothing."),
			more(cursor, "alerts"),
		],
	},
	{
		title: "Equivocation",
		method: "evidence.list",
		params: { limit: 200 },
		draw: ({ evidence, cursor }) => [
			table(evidence, "This node knows of no validator that signed what it must not.", {
				Validator: (e) => state("critical", keyOf(e.signer)),
				Kind: (e) => e.kind.replaceAll("_", " "),
				"Epoch, view or batch": (e) => `${e.epoch}, ${e.view}`,
				"In block": (e) => e.height !== "0" && decimal(e.height),
				"Out from epoch": (e) => e.out_epoch && `${e.out_epoch}`,
				Evidence: (e) => keyOf(e.id),
			}),
			cursor && quiet("There is more: ", h("code", "", "bcai-gov evidence")),
		],
	},
	{
		title: "The council's acts",
		method: "council.acts",
		params: NEWEST,
		draw: ({ acts, cursor }) => [
			table(acts, "The council has not acted.", {
				Act: (a) => [`#${a.act} `, said(a.title)],
				State: (a) => [a.state, a.failure && h("small", "", a.failure)],
				"Approved by": (a) => people(a.approvals, a.approvals_names),
				Proposed: (a) => moment(a.created_ms),
				Ratification: (a) => a.ratification && `#${a.ratification}, ${a.ratification_state}`,
			}),
			more(cursor, "council list"),
		],
	},
	{
		title: "Refused calls",
		method: "audit.tail",
		params: { count: AUDITED },
		needs: "operator",
		draw: ({ entries }) => [
			quiet(`Of the newest ${AUDITED} entries of the audit log.`),
			table(
				/** @type {any[]} */ (entries).filter(({ result }) => result.code !== 0).reverse(),
				"None was refused.",
				{
					Method: (e) => h("code", "", e.method),
					Outcome: (e) => state("warning", e.result.name),
					"User, process": (e) => `${e.uid}, ${e.pid}`,
					Time: (e) => moment(e.time_ms),
					Entry: (e) => decimal(e.number),
				},
			),
		],
	},
];
