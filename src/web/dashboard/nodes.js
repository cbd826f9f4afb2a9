// The monitored nodes and their polling. Requests go either through `bcai-gov
// dashboard` or directly from the browser to each node.
import { withoutOverrides } from "../lib/dom.js";
import { isRefusal, Refusal } from "../protocol/errors.js";
import { backoffMs, pause, persist, refusalOf } from "../protocol/http.js";

/** @typedef {{topic: string, question: string, level: string, answer: string,
 *	detail: string}} Line */
/** @typedef {{name: string, severity: string, summary: string, command: string,
 *	since_ms: string}} Alert */
/** @typedef {{proposal: number, title: string, voting_end_ms: string, expected_end_ms?: string, may_end_early?: boolean,
 *	turnout_ppm: number, standing: string, tally: any}} Vote */
/** @typedef {{name: string, node_id: string, role: string, version: string,
 *	chain_id: string, genesis_hash: string, access: string, now_ms: string,
 *	height: string, peers: number, lines: Line[], strip: string,
 *	validators: {node_id: string, presence: string}[], alerts: Alert[],
 *	votes: Vote[], roots: {height: string, state_root: string}[]}} Overview */
/** @typedef {(method: string, params?: object) => Promise<any>} Ask */
/** @typedef {{label: string, name: string, ask: Ask, overview: Overview | null,
 *	problem: string | null, heardAt: number, names?: Map<string, string | null>, namedAt?: number}} Watched */

const EVERY_MS = 1000;
const PATIENCE_MS = 5000;
/** Longer, because `bcai-gov dashboard` has its own timeout and reports the
 * cause. */
const CONSOLE_PATIENCE_MS = 35_000;
const FRESH_MS = 8000;
const RATE_LIMIT_PATIENCE_MS = 4000;
const NAMES_MS = 30_000;
const KEY = "dashboard-key";
const OVERVIEW_BYTES = 64 << 10;
/** Large enough for the overviews of 64 nodes. */
const ANSWER_BYTES = 5 << 20;
const MESSAGE_LETTERS = 300;
const TOPICS = ["finality", "margin", "signing", "attention", "votes"];

/** @type {Watched[]} */
export const nodes = [];
/** The data source. `problem` is an error that affects all nodes. */
export const source = { isConsole: false, problem: "" };

/** The node's overview, or null if it is stale, for example after the device
 * has slept.
 * @param {Watched} node */
export const overviewOf = (node) =>
	Math.abs(Date.now() - node.heardAt) < FRESH_MS ? node.overview : null;

/** The validators' names, which an overview lacks. They are requested only while a validator is absent.
 * @param {Watched} node @param {Overview} overview @param {() => void} changed */
export function absentNames(node, { validators }, changed) {
	const isAbsent = validators.some(({ presence }) => presence !== "online" && presence !== "unknown");
	if (isAbsent && Date.now() - (node.namedAt ?? 0) > NAMES_MS) {
		node.namedAt = Date.now();
		node.ask("validator.list").then((list) => {
			node.names = new Map(list.validators.map((/** @type {any} */ each) => [each.node_id, each.node_id_name]));
			changed();
		}).catch(() => null);
	}
	return node.names ?? new Map();
}

/** Parses a JSON response of limited size. Removes bidirectional overrides
 * from all strings, so that they cannot reorder the surrounding text.
 * @param {Response} response */
async function readJson({ body }) {
	let size = 0;
	const bound = new TransformStream({
		transform(piece, next) {
			size += piece.length;
			if (size > ANSWER_BYTES) throw new RangeError("too long");
			next.enqueue(piece);
		},
	});
	return JSON.parse(await new Response(body?.pipeThrough(bound)).text(), (_, value) =>
		typeof value === "string" ? withoutOverrides(value) : value,
	);
}

/** The URL of this page's server, with a proxy's path prefix and without a final slash. */
export const ROOT = new URL("..", import.meta.url).href.slice(0, -1);

/** @param {string} url @param {RequestInit} options @param {number} patienceMs */
async function fetchOnce(url, options, patienceMs) {
	const signal = AbortSignal.timeout(patienceMs);
	let response, answer;
	try {
		response = await fetch(url, { ...options, signal, cache: "no-store" });
		answer = await readJson(response);
	} catch {
		if (response && !response.ok) throw refusalOf(response);
		const why = response ? "the response cannot be read" : "connection failed";
		throw new Refusal("unreachable", signal.aborted ? "request timed out" : why);
	}
	if (response.ok && answer) return answer;
	const error = refusalOf(response, answer);
	error.message = error.message.slice(0, MESSAGE_LETTERS);
	throw error;
}

/** Retries after a rate limit, which is no sign of a failed node. Other errors
 * are shown immediately, until a later poll succeeds.
 * @type {typeof fetchOnce} */
const fetchJson = (...request) =>
	persist(RATE_LIMIT_PATIENCE_MS, () => fetchOnce(...request), ["too_many_requests"]);

/** @param {string} base @returns {Ask} */
const asker =
	(base, patienceMs = PATIENCE_MS) =>
	(method, params = {}) =>
		fetchJson(
			`${base}/${method}`,
			{
				method: "POST",
				body: JSON.stringify(params),
				headers: source.isConsole
					? { Authorization: `Bearer ${sessionStorage.getItem(KEY)}` }
					: {},
			},
			patienceMs,
		);

/** Moves the access token from the URL to session storage, so that it is not
 * copied with the URL. */
export function takeKey() {
	const key = /^#key=([0-9a-f]+)$/.exec(location.hash)?.[1];
	if (!key) return;
	sessionStorage.setItem(KEY, key);
	history.replaceState(null, "", location.pathname);
}

/** @param {unknown} error */
export const messageOf = (error) =>
	error instanceof Error ? error.message : `${error}`;

/** @param {any} value @param {string[]} names */
const hasTexts = (value, ...names) => names.every((name) => typeof value?.[name] === "string");

/** @param {any} value */
const hasHeight = (value) => hasTexts(value, "height") && /^\d{1,20}$/.test(value.height);

/** Validates every field that is shown beside other nodes or compared with
 * them, so that one bad response cannot break the whole page.
 * @param {any} o */
const isOverview = (o) =>
	hasTexts(o, "name", "version", "genesis_hash", "strip") &&
	hasHeight(o) &&
	["lines", "validators", "alerts", "votes", "roots"].every((name) => Array.isArray(o[name])) &&
	o.lines.length === TOPICS.length &&
	TOPICS.every(
		(topic, i) =>
			hasTexts(o.lines[i], "question", "level", "answer", "detail") && o.lines[i].topic === topic,
	) &&
	o.roots.every((/** @type {any} */ root) => hasHeight(root) && hasTexts(root, "state_root")) &&
	JSON.stringify(o).length <= OVERVIEW_BYTES;

/** @param {Watched} node @param {any} answer */
function take(node, answer) {
	if (!isOverview(answer)) return silence(node, "the response is not a valid node overview");
	node.overview = answer;
	node.name = answer.name || node.label;
	node.problem = null;
	node.heardAt = Date.now();
}

/** @param {Watched} node @param {string | null} problem */
function silence(node, problem) {
	node.overview = null;
	node.problem = problem;
}

/** @param {string} label @param {Ask} ask @returns {Watched} */
const watched = (label, ask) => ({
	label,
	name: label,
	ask,
	overview: null,
	problem: null,
	heardAt: Date.now(),
});

/** @param {Watched} node @param {() => void} changed */
async function followNode(node, changed) {
	for (;;) {
		let waitMs = 2 * EVERY_MS;
		try {
			take(node, { ...(await node.ask("node.overview")), access: "public" });
		} catch (error) {
			silence(node, messageOf(error));
			if (isRefusal(error, "too_many_requests"))
				waitMs = Math.max(waitMs, backoffMs(0, error.retryAfterMs));
		}
		changed();
		await pause(waitMs);
	}
}

/** Polls all nodes with one request, because a browser opens at most six
 * connections to a server.
 * @param {() => void} changed */
async function followConsole(changed) {
	for (;;) {
		try {
			const rows = (await asker(`${ROOT}/api`)("nodes")).nodes;
			nodes.length = Math.min(nodes.length, rows.length);
			for (const [i, row] of rows.entries()) {
				nodes[i] ??= watched("", asker(`${ROOT}/api/${i}`, CONSOLE_PATIENCE_MS));
				Object.assign(nodes[i], { label: row.node, name: row.name });
				if (row.overview) take(nodes[i], row.overview);
				else {
					silence(nodes[i], row.problem);
					nodes[i].heardAt = Date.now() - row.silent_ms;
				}
			}
			source.problem = "";
		} catch (error) {
			source.problem = `bcai-gov dashboard: ${messageOf(error)}`;
			for (const node of nodes) silence(node, source.problem);
		}
		changed();
		await pause(EVERY_MS);
	}
}

/** @param {() => void} changed runs after each answer or failure */
export async function follow(changed) {
	let told;
	while (!told) {
		try {
			told = await fetchJson(`${ROOT}/dashboard/nodes.json`, {}, PATIENCE_MS);
		} catch (error) {
			source.problem = `Cannot load the list of nodes from this server: ${messageOf(error)}`;
			changed();
			await pause(EVERY_MS);
		}
	}
	source.problem = "";
	source.isConsole = told.console === true;
	if (source.isConsole) return followConsole(changed);
	for (const url of new Set([ROOT, ...told.nodes])) {
		const node = watched(url, asker(`${url}/api`));
		nodes.push(node);
		followNode(node, changed);
	}
}
