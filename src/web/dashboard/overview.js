// The overview: five status lines for a single node, or a table with one row
// per node.
import { h } from "../lib/dom.js";
import { decimal, percent, roughly, share } from "../lib/format.js";
import { quiet, said } from "../parts/basics.js";
import { overviewOf } from "./nodes.js";
import { keyOf, meter, silence, state, strip, toneOf } from "./shapes.js";

/** @import { Child } from "../lib/dom.js" */
/** @import { Overview, Vote, Watched } from "./nodes.js" */

const HEADS = ["Finalising", "May fail", "Signing", "Needs attention", "Votes"];

/** @param {string | undefined} presence */
export function presenceOf(presence) {
	if (presence === "online") return state("good", "online");
	if (presence === "silent") return state("critical", "silent");
	return presence === "unlinked"
		? state("critical", "not connected")
		: state("", "unknown");
}

/** @param {Vote} vote @param {Overview} overview */
function voteRow({ proposal, title, tally, ...vote }, { now_ms }) {
	const [yes, no] = ["for", "against"].map((choice) =>
		BigInt(tally.choices[choice]?.weight ?? 0),
	);
	const span = roughly(Number(vote.expected_end_ms ?? vote.voting_end_ms) - Number(now_ms));
	const left = vote.may_end_early ? `at most ${span}` : span;
	const turnout = `Turnout ${percent(vote.turnout_ppm, 1e6)}, quorum ${percent(tally.quorum.bp)}`;
	const later = tally.choices.hidden
		? "Encrypted ballots: the count is hidden until voting ends"
		: tally.election && "Election: the options are counted after voting ends";
	/** @param {string} tone @param {string} name @param {bigint} part
	 * @param {bigint} whole @param {string} words */
	const gauge = (tone, name, part, whole, words) =>
		h(
			"div",
			"gauge",
			h("small", "", words),
			meter(tone, Math.min(1, share(part, whole)), name),
		);
	return h(
		"li",
		"vote",
		h(
			"div",
			"title",
			h("strong", "", `#${proposal} `, said(title)),
			h("small", "", `${left} left · ${vote.standing}`),
		),
		tally.quorum.reached === null
			? h("small", "", turnout)
			: gauge(
					"info",
					"Progress towards the quorum",
					BigInt(tally.quorum.reached),
					BigInt(tally.quorum.required),
					turnout,
				),
		later
			? h("small", "", later)
			: gauge(
					"good",
					"Share in favour",
					yes,
					yes + no,
					yes + no ? `For ${percent(yes, yes + no)}` : "No votes for or against",
				),
	);
}

/** @param {Overview} overview */
const alertList = ({ alerts, now_ms }) =>
	h(
		"ul",
		"alerts",
		alerts.map(({ name, severity, summary, command, since_ms }) =>
			h(
				"li",
				`notice ${toneOf(severity)}`,
				h(
					"div",
					"row spread",
					state(severity, said(name)),
					h("small", "", `for ${roughly(Number(now_ms) - Number(since_ms))}`),
				),
				h("p", "", said(summary)),
				h("p", "quiet", "First step: ", h("code", "command", command)),
			),
		),
	);

/** @param {string} kind @param {string} word */
const legend = (kind, word) => h("span", "", h("i", kind), word);

/** The chart or list shown below the text of a status line.
 * @param {Overview} o
 * @param {string} topic @param {Map<string, string | null>} names of the validators @returns {Child} */
function picture(o, topic, names) {
	if (topic === "margin" && o.validators[0]?.presence !== "unknown")
		return h(
			"ul",
			"chips",
			o.validators.map(({ node_id, presence }) =>
				h(
					"li",
					presence === "online" ? "online" : "",
					presenceOf(presence),
					presence !== "online" && names.get(node_id) && said(`${names.get(node_id)}`),
					keyOf(node_id),
					node_id === o.node_id && h("small", "", "this node"),
				),
			),
		);
	if (topic === "signing" && o.strip)
		return [
			strip(o.strip),
			h(
				"div",
				"legend",
				legend("signed", "signed"),
				legend("proposed", "proposed"),
				legend("missed", "missed"),
				h("span", "", "newest"),
			),
		];
	if (topic === "attention") return o.alerts.length > 0 && alertList(o);
	return (
		topic === "votes" &&
		o.votes.length > 0 &&
		h(
			"ul",
			"lines",
			o.votes.map((vote) => voteRow(vote, o)),
		)
	);
}

/** @param {Overview} overview @param {Map<string, string | null>} names of the validators */
export const fiveLines = (overview, names) =>
	h(
		"div",
		"five",
		overview.lines.map(({ topic, question, level, answer, detail }) =>
			h(
				"section",
				{ id: topic, class: toneOf(level) },
				h(
					"div",
					"asked",
					h("h2", "", question),
					h("p", "answer", state(level, said(answer))),
				),
				h("div", "more", h("p", "", said(detail)), picture(overview, topic, names)),
			),
		),
	);

/** @param {Watched} node @param {number} i */
function nodeRow(node, i) {
	const o = overviewOf(node);
	/** @param {string} head @param {Child} content */
	const cell = (head, content) =>
		h("td", { "data-head": head }, h("div", "", content));
	const name = h(
		"th",
		{ scope: "row" },
		h("span", "quiet", `${i + 1}`),
		h("a", { href: `#/${i + 1}`, title: node.label }, said(node.name)),
	);
	if (!o)
		return h(
			"tr",
			node.problem ? "silent" : "",
			name,
			h(
				"td",
				{ colspan: HEADS.length + 3 },
				h("div", "row", silence(node), quiet(said(node.problem ?? ""))),
			),
		);
	return h(
		"tr",
		"",
		name,
		o.lines.map(({ level, answer }, at) =>
			cell(HEADS[at], state(level, said(answer))),
		),
		cell("Height", decimal(o.height)),
		cell("Version", said(`${o.version}`)),
		cell("Last blocks", o.strip ? strip(o.strip, 40) : "–"),
	);
}

/** @param {Watched[]} nodes */
export const nodeRows = (nodes) =>
	h(
		"table",
		"rows fleet",
		h(
			"thead",
			"",
			h(
				"tr",
				"",
				["Node", ...HEADS, "Height", "Version", "Last blocks"].map((head) =>
					h("th", { scope: "col" }, head),
				),
			),
		),
		h("tbody", "", nodes.map(nodeRow)),
	);
