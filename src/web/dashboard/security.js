// The security view: detector alerts, evidence of equivocation, council acts
// and refused RPC calls.
import { h } from "../lib/dom.js";
import { decimal, duration, moment, percent } from "../lib/format.js";
import { quiet, said } from "../parts/basics.js";
import { keyOf, state, table, who } from "./shapes.js";

/** @import { Panel } from "./views.js" */

const NEWEST = { limit: 20 };
const AUDITED = 200;

/** @param {string[]} keys @param {(string | null)[]} names */
const people = (keys, names) => keys.map((key, i) => [i > 0 && ", ", who(key, names[i])]);

/** @param {unknown} cursor @param {string} command */
const more = (cursor, command) =>
	cursor ? quiet("For older entries, run ", h("code", "", `bcai-gov ${command}`)) : null;

/** Raw voting power means nothing to a reader, so these figures are shown as a
 * share of another figure of the same alert, which is itself not shown.
 * @type {Map<string, [base: string, words: string]>} */
const SHARES = new Map([
	["late_weight", ["weight_cast", "of the voting power cast"]],
	["quorum_before", ["quorum_required", "of the required quorum"]],
	["quorum_now", ["quorum_required", "of the required quorum"]],
]);
const HIDDEN = ["finding", "weight_cast", "quorum_required"];

/** @param {string} name @param {Record<string, string>} figures @param {number} places */
function figureText(name, figures, places) {
	const value = figures[name];
	const share = SHARES.get(name);
	if (share) return `${percent(value, figures[share[0]])} ${share[1]}`;
	if (name.endsWith("_bp")) return percent(value);
	if (name.endsWith("_ms")) return duration(value);
	return decimal(value, name.startsWith("tokens") ? places : 0);
}

/** @param {string} name @param {Record<string, string>} figures @param {number} places */
const figure = (name, figures, places) =>
	h(
		"li",
		"",
		`${name.replace(/_(bp|ms)$/, "").replaceAll("_", " ")} `,
		h("strong", "", figureText(name, figures, places)),
	);

/** @param {any} alert @param {number} places */
const finding = (alert, places) =>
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
					alert.delayed && "the vote was extended",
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
			Object.keys(alert.figures ?? {})
				.filter((name) => !HIDDEN.includes(name))
				.map((name) => figure(name, alert.figures, places)),
		),
		alert.accounts.length > 0 && quiet("Accounts: ", people(alert.accounts, alert.accounts_names)),
	);

/** @type {Panel[]} */
export const SECURITY = [
	{
		title: "Detector alerts",
		method: "alert.list",
		params: NEWEST,
		hasAmounts: true,
		draw: ({ alerts, cursor, places }) => [
			alerts.length
				? h("ul", "lines", alerts.map((/** @type {any} */ alert) => finding(alert, places)))
				: quiet("No detector alerts."),
			more(cursor, "alerts"),
		],
	},
	{
		title: "Equivocation",
		method: "evidence.list",
		params: { limit: 200 },
		draw: ({ evidence, cursor }) => [
			table(evidence, "This node has no evidence that a validator signed conflicting messages.", {
				Validator: (e) => state("critical", keyOf(e.signer)),
				Kind: (e) => e.kind.replaceAll("_", " "),
				"Epoch, view or batch": (e) => `${e.epoch}, ${e.view}`,
				"In block": (e) => e.height !== "0" && decimal(e.height),
				"Removed from epoch": (e) => e.out_epoch && `${e.out_epoch}`,
				Evidence: (e) => keyOf(e.id),
			}),
			cursor && quiet("For more entries, run ", h("code", "", "bcai-gov evidence")),
		],
	},
	{
		title: "Council acts",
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
			quiet(`Taken from the latest ${AUDITED} entries of the audit log.`),
			table(
				/** @type {any[]} */ (entries).filter(({ result }) => result.code !== 0).reverse(),
				"No calls were refused.",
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
