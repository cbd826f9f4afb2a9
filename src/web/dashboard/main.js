// Entry point and router of the dashboard. `#/NODE/VIEW` shows one view of a
// node, where NODE counts from 1. Without a fragment, the page lists all nodes.
import { byId, focusOn, h, withoutOverrides } from "../lib/dom.js";
import { badge, notice, quiet, said } from "../parts/basics.js";
import { confirmAction } from "./actions.js";
import { ROOT, absentNames, follow, messageOf, nodes, overviewOf, source, takeKey } from "./nodes.js";
import { fiveLines, nodeRows } from "./overview.js";
import { forgetPanels, showPanels } from "./panels.js";
import { patch } from "./patch.js";
import { disagreements } from "./roots.js";
import { keyOf, silence, state } from "./shapes.js";
import { VIEWS } from "./views.js";

/** @import { Watched } from "./nodes.js" */

const ACCESS = new Map([
	["public", "Public view"],
	["reader", "Read only"],
	["operator", "Operator"],
]);
const PUBLIC =
	"This view shows public information only. It does not show the health of the machine.";
const DISAGREEMENTS_SHOWN = 3;

/** The selected node and view. `node` is undefined on the list of all nodes. */
function place() {
	const [, number, view] = location.hash.split("/");
	const at = nodes.length === 1 ? 0 : Number(number) - 1;
	/** @type {Watched | undefined} */
	const node = nodes[at];
	return { at, node, view: VIEWS.has(view) ? view : "overview" };
}

/** @param {Watched} node */
const troubles = (node) =>
	node.problem
		? ["No response"]
		: (overviewOf(node)?.lines ?? [])
				.filter(({ level }) => level === "critical" || level === "warning")
				.map(({ question, answer }) => `${question} ${answer}`);

/** The warnings of a node that responds, without the details in which nodes differ. @param {Watched} node */
function findings(node) {
	const { lines = [], alerts = [] } = overviewOf(node) ?? {};
	const isBad = (/** @type {string} */ level) => level === "critical" || level === "warning";
	const names = alerts.filter((alert) => isBad(alert?.severity)).map(({ name }) => name);
	return lines.filter(({ level }) => isBad(level)).flatMap(({ topic }) => (topic === "attention" && names.length ? names : topic));
}

/** Every node reports an offline validator, so a finding of all nodes counts for none of them. */
function fleetBadges() {
	const silent = nodes.filter((node) => node.problem).length;
	const found = nodes.filter(overviewOf).map(findings);
	const isShared = (/** @type {string} */ name) => found.length > 1 && found.every((each) => each.includes(name));
	const troubled = found.filter((each) => !each.every(isShared)).length;
	return [
		silent > 0 && badge("bad", `${silent} not responding`),
		troubled > 0 && badge("bad", `${troubled} with problems`),
		found.flat().some(isShared) && badge("warn", "network-wide warning"),
	];
}

function header() {
	const { at, node, view } = place();
	const links = node
		? [...VIEWS.keys()].map((name) =>
				h(
					"a",
					{ href: `#/${at + 1}/${name}`, "aria-current": name === view && "page" },
					name[0].toUpperCase() + name.slice(1),
				),
			)
		: [];
	return h(
		"div",
		"",
		h(
			"div",
			"masthead",
			h(
				"a",
				{ id: "brand", href: "#/" },
				h("img", { src: `${ROOT}/icon.svg`, alt: "", width: 26, height: 26 }),
				h("span", "", nodes.length > 1 ? `All ${nodes.length} nodes` : "Dashboard"),
				nodes.length > 1 && fleetBadges(),
			),
			node && h("nav", { "aria-label": "Views" }, links),
		),
	);
}

/** @param {Watched} node @param {string} view */
function nodePage(node, view) {
	const o = overviewOf(node);
	const heading = h(
		"div",
		"row heading",
		h("h1", "", said(node.name)),
		o && [
			quiet(said(`${o.role} of ${o.chain_id}`), " · ", keyOf(o.node_id), " · ", said(o.version)),
			badge(o.access === "operator" ? "info" : "plain", ACCESS.get(o.access) ?? ""),
		],
	);
	if (!o) {
		forgetPanels();
		return [
			heading,
			h(
				"div",
				"card",
				h("p", "answer", silence(node)),
				node.problem && h("p", "", said(node.label), ": ", said(node.problem)),
				quiet("No data is shown until the node responds. The page keeps retrying."),
			),
		];
	}
	return [
		heading,
		o.access === "public" && h("p", "quiet scope", PUBLIC),
		view === "overview"
			? fiveLines(o, absentNames(node, o, changed))
			: h("div", "stack", showPanels(VIEWS.get(view) ?? [], node, o, changed)),
	];
}

function fleetPage() {
	const hasPublic = nodes.some((node) => node.overview?.access === "public");
	return [
		h("h1", nodes.length ? "unseen" : "", nodes.length ? "All nodes" : "Dashboard"),
		nodes.length > 0 && h("div", "card all", nodeRows(nodes)),
		hasPublic &&
			quiet("Nodes that are queried by URL show public information only, without alerts about their machines."),
	];
}

function warnings() {
	const found = disagreements(nodes);
	const named = (/** @type {number} */ i) => [said(nodes[i].name), ` (${i + 1})`];
	return h(
		"div",
		{ id: "warnings", class: "stack" },
		source.problem && notice("bad", state("critical", said(source.problem))),
		found.slice(0, DISAGREEMENTS_SHOWN).map(({ a, b, what }) =>
			notice("bad", state("critical", named(a), " and ", named(b), ` ${what}`)),
		),
		found.length > DISAGREEMENTS_SHOWN &&
			state("critical", `and ${found.length - DISAGREEMENTS_SHOWN} more`),
	);
}

function content() {
	const { node, view } = place();
	try {
		return node ? nodePage(node, view) : fleetPage();
	} catch (error) {
		return [
			h("h1", "", said(node?.name ?? "Dashboard")),
			notice("bad", `The node's response cannot be read: ${messageOf(error)}`),
		];
	}
}

/** Reports problems in the tab's title, and to screen readers when they
 * change. */
function announce() {
	const { node } = place();
	const news = withoutOverrides(
		(node ? [node] : nodes)
			.flatMap((each) => troubles(each).map((words) => `${each.name}: ${words}.`))
			.join(" "),
	);
	const title = `${news && "(!) "}${withoutOverrides(node?.name ?? "All nodes")} · Dashboard`;
	if (document.title !== title) document.title = title;
	patch(byId("spoken"), h("div", "", news && said(news)));
}

function draw() {
	isDue = false;
	patch(byId("header"), header());
	patch(byId("page"), h("div", "", warnings(), content()));
	announce();
}

let isDue = false;

/** Schedules a redraw. Responses that arrive within 100 ms share one redraw. */
function changed() {
	if (!isDue) setTimeout(draw, 100);
	isDue = true;
}

addEventListener("hashchange", () => {
	takeKey();
	forgetPanels();
	draw();
	if (!document.activeElement?.closest("nav")) focusOn(document.querySelector("h1"));
});
document.addEventListener("visibilitychange", draw);
byId("page").addEventListener("click", ({ target }) => {
	const { method, params = "{}" } = /** @type {HTMLElement} */ (target).dataset;
	const { node } = place();
	if (node && method) confirmAction(node, method, JSON.parse(params));
});
takeKey();
draw();
setInterval(changed, 2000);
follow(changed);
