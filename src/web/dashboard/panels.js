// Loading of the current view's panels. Each panel polls its own RPC method.
import { h } from "../lib/dom.js";
import { TOKEN_PLACES } from "../lib/format.js";
import { notice, quiet, said } from "../parts/basics.js";
import { messageOf, source } from "./nodes.js";

/** @import { Overview, Watched } from "./nodes.js" */
/** @import { Panel } from "./views.js" */

const AGAIN_MS = 3000;
const FRESH_MS = 12_000;
const ACCESS = ["public", "reader", "operator"];

/** @type {Map<Panel, {answer?: any, problem?: string, at: number, busy?: boolean}>} */
let known = new Map();

/** Discards all panel data, including the results of requests in progress. */
export function forgetPanels() {
	known = new Map();
}

/** The result of a panel with amounts also gets their decimal `places`, which depend on the
 * network's token.
 * @param {Panel} panel @param {Watched} node */
async function load(panel, node) {
	const result = await node.ask(panel.method, panel.params);
	if (!panel.hasAmounts) return result;
	const { token } = await node.ask("network.get");
	return { ...result, places: token ? token.decimals - token.unit_exponent : TOKEN_PLACES };
}

/** @param {Panel} panel @param {Watched} node @param {() => void} changed */
function latest(panel, node, changed) {
	const own = known;
	const last = own.get(panel) ?? { at: 0 };
	const age = Math.abs(Date.now() - last.at);
	if (age >= AGAIN_MS && !last.busy && !document.hidden) {
		own.set(panel, { ...last, busy: true });
		load(panel, node)
			.then(
				(answer) => ({ answer }),
				(error) => ({ problem: messageOf(error) }),
			)
			.then((came) => {
				own.set(panel, { ...came, at: Date.now() });
				changed();
			});
	}
	return age < FRESH_MS ? last : { at: 0 };
}

/** @param {Panel} panel @param {Watched} node @param {Overview} overview
 * @param {() => void} changed */
function content(panel, node, overview, changed) {
	if (ACCESS.indexOf(overview.access) < ACCESS.indexOf(panel.needs ?? "public"))
		return quiet(
			panel.method === "peer.list" && `Connected peers: ${overview.peers}. `,
			overview.access === "public" ? "The details are not public. " : "",
			source.isConsole ? "This panel needs access to the node's " : "Operators can view them with ",
			source.isConsole
				? `${panel.needs === "operator" ? "admin socket as an operator" : "admin socket"}.`
				: [h("code", "", "bcai-gov dashboard"), "."],
		);
	const { answer, problem } = latest(panel, node, changed);
	if (problem) return notice("bad", h("p", "", "Cannot load this panel: ", said(problem)));
	return answer ? panel.draw(answer, overview) : quiet("Loading…");
}

/** @param {Panel[]} panels @param {Watched} node @param {Overview} overview
 * @param {() => void} changed */
export const showPanels = (panels, node, overview, changed) =>
	panels.map((panel) =>
		h("section", "card", h("h2", "", panel.title), content(panel, node, overview, changed)),
	);
