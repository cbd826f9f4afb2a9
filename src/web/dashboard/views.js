// The detail views of a node. A view is a list of panels, and each panel shows
// the result of one RPC method.
import { h } from "../lib/dom.js";
import { COIN_PLACES, decimal, moment, percent, roughly } from "../lib/format.js";
import { facts, quiet, row, said } from "../parts/basics.js";
import { wellKnownChain } from "../protocol/chains.js";
import { actionButton } from "./actions.js";
import { presenceOf } from "./overview.js";
import { SECURITY } from "./security.js";
import { keyOf, state, table } from "./shapes.js";

/** @import { Child } from "../lib/dom.js" */
/** @import { Overview } from "./nodes.js" */
/** `needs` is the minimum access level.
 * @typedef {{title: string, method: string, params?: object,
 *	needs?: "reader" | "operator", hasAmounts?: boolean,
 *	draw: (answer: any, overview: Overview) => Child}} Panel */

/** @param {string} chain */
const coinOf = (chain) => wellKnownChain(chain)?.coin ?? "coins";
/** @param {string} chain */
const chainLabel = (chain) => [chain, wellKnownChain(chain)?.name].filter(Boolean).join(" · ");

/** The values of `waits_for` in the result of validator.list. */
const WAITS = new Map([
	["joining", "a new validator is not ready"],
	["seen", "too few of the remaining validators were seen proposing"],
	["up", "too few validators of the next set are online"],
	["chain", "signatures for the gateways are missing"],
]);

/** @param {Overview} o */
const operates = (o) => o.access === "operator";
/** @param {string} words */
const note = (words) => words && h("small", "", said(words));
/** @param {any} node */
const nodeName = ({ node_id, node_id_name }) =>
	h("span", "", node_id_name && [said(node_id_name), " "], keyOf(node_id));

/** @type {Panel["draw"]} */
function validators({ validators: rows, epoch, may_fail, quorum, waits_for }, o) {
	const total = rows.reduce(
		(/** @type {bigint} */ sum, /** @type {any} */ v) => sum + BigInt(v.weight),
		0n,
	);
	const seat = (/** @type {any} */ v) =>
		o.validators.find(({ node_id }) => node_id === v.node_id);
	return [
		quiet(
			`Consensus epoch ${epoch}.`,
			quorum === true && ` Further validators that can fail without halting the network: ${may_fail}.`,
			quorum === false && " Too few validators are online for a quorum.",
			waits_for && ` A change of the validator set is waiting: ${WAITS.get(waits_for) ?? waits_for}.`,
		),
		table(rows, "", {
			Validator: (v) => [nodeName(v), v.node_id === o.node_id && note("this node")],
			State: (v) => [presenceOf(seat(v)?.presence), note(v.reason)],
			Membership: (v) => v.state,
			Weight: (v) => `${decimal(v.weight)} (${percent(v.weight, total)})`,
			Height: (v) => v.height && decimal(v.height),
			"Last signed": (v) => v.last_signed_height !== "0" && decimal(v.last_signed_height),
			Protocol: (v) => v.protocol && `${v.protocol}`,
		}),
	];
}

/** @type {Panel["draw"]} */
function availability({ validators: rows, period_start_ms, period_end_ms, halts, network_halted_ms, missing_blocks_ms }) {
	const time = (/** @type {string} */ ms) => roughly(Number(ms));
	return [
		quiet(
			"The share of time in which each validator filled its turns as leader, ",
			`from ${moment(period_start_ms)} to ${moment(period_end_ms)}.`,
			halts > 0 && ` Not measured: ${time(network_halted_ms)} in ${halts} ${halts > 1 ? "halts" : "halt"} of the network.`,
			missing_blocks_ms !== "0" &&
				` Not measured: the first ${time(missing_blocks_ms)}, because this node does not have those blocks.`,
		),
		table(rows, "No time has been measured yet.", {
			Validator: nodeName,
			// Rounded down, so that only a validator without an outage shows 100%.
			Availability: (v) => v.availability_ppm !== null && `${decimal(Math.floor(v.availability_ppm / 100), 2)}%`,
			Unavailable: (v) => (v.unavailable_ms === "0" ? "never" : time(v.unavailable_ms)),
			Measured: (v) => time(v.measured_ms),
		}),
	];
}

/** @type {Panel["draw"]} */
function peers({ peers: rows, cursor }, o) {
	const isBanned = (/** @type {any} */ p) => Number(p.banned_until_ms) > 0;
	const megabytes = (/** @type {string} */ bytes) => (Number(bytes) / 1e6).toFixed(1);
	const link = (/** @type {any} */ p) =>
		p.connected
			? state("good", p.direction === "in" ? "connected, inbound" : "connected, outbound")
			: state("warning", isBanned(p) ? "banned" : "not connected");
	return [
		table(rows, "The node has no known peers.", {
			Peer: (p) => [nodeName(p), note(p.role)],
			State: (p) => [link(p), note(p.last_error)],
			Address: (p) => p.address && said(p.address),
			Height: (p) => p.connected && decimal(p.height),
			"Round trip": (p) => p.latency_us > 0 && `${(p.latency_us / 1000).toFixed(1)} ms`,
			"MB in / out": (p) => `${megabytes(p.bytes_in)} / ${megabytes(p.bytes_out)}`,
			Version: (p) => p.version && said(p.version),
			Action:
				operates(o) &&
				((p) => actionButton(isBanned(p) ? "peer.unban" : "peer.ban", { node_id: p.node_id })),
		}),
		cursor && quiet("To list all peers, run bcai-gov peers."),
		operates(o) && row(actionButton("peer.add")),
	];
}

/** @param {any} c */
function chainState(c) {
	if (!c.configured) return state("", "not configured on this node");
	if (c.keys_stolen) return state("critical", "signing keys stolen");
	if (c.frozen_since_ms) return state("critical", `frozen since ${moment(c.frozen_since_ms)}`);
	if (c.closed) return state("warning", "closed");
	if (!c.reachable) return state("critical", "unreachable");
	if (c.problem) return state("critical", "cannot be used");
	if (c.closing) return state("warning", "closing");
	return c.open ? state("good", "open") : state("warning", "not open");
}

/** @type {Panel["draw"]} */
const chains = (rows) =>
	table(rows, "The network uses no EVM chain.", {
		Chain: (c) => [chainLabel(c.chain), c.main && note("main chain")],
		State: (c) => [
			chainState(c),
			note(c.problem),
			note(c.deposits_refused && `Deposits are unsafe: ${c.deposits_refused}`),
			note(c.endpoint),
		],
		"Finalised / latest block": (c) => c.configured && `${decimal(c.final)} / ${decimal(c.head)}`,
		"Not settled": (c) => decimal(BigInt(c.next_nonce) - BigInt(c.settled)),
		Delayed: (c) => decimal(c.held),
		Payer: (c) =>
			c.payer &&
			state(
				c.payer.low ? "warning" : "good",
				`${decimal(BigInt(c.payer.balance_wei) / 10n ** 14n, COIN_PLACES - 14)} ${coinOf(c.chain)}`,
				c.payer.low && ", balance low",
			),
		Vault: (c) =>
			c.vault &&
			(c.vault.equal ? state("good", "matches the ledger") : state("critical", "differs from the ledger")),
	});

/** @param {string} word */
const outcome = (word) =>
	word === "abandoned"
		? state("warning", "abandoned, result unknown")
		: state(word === "executed" ? "good" : ["failed", "lost"].includes(word) ? "critical" : "", word);

/** @type {Panel["draw"]} */
const executions = ({ executions: rows }, o) =>
	table(rows, "There are no chain batches yet.", {
		"Chain, nonce": (e) => `${e.chain}, ${e.nonce}`,
		Proposal: (e) => e.proposal && `#${e.proposal}`,
		State: (e) => [outcome(e.state), note(e.settled?.reason || e.relay?.problem || "")],
		Deadline: (e) => !e.settled && moment(e.deadline_ms),
		Action:
			operates(o) &&
			((e) => !e.settled && actionButton("execution.retry", { chain: e.chain, nonce: e.nonce })),
	});

/** Formats an amount. A token contract can claim any symbol, so its address
 * is shown too.
 * @param {{amount: string, token: string | null, chain: string}} sum @param {any} [known] */
const money = ({ amount, token, chain }, known) =>
	token
		? [
				`${decimal(amount, known?.decimals ?? 0)} `,
				said(known?.decimals == null ? "base units" : (known.symbol ?? "")),
				" ",
				keyOf(token),
			]
		: `${decimal(amount, COIN_PLACES)} ${coinOf(chain)}`;

/** @type {Panel["draw"]} */
function treasury(t, o) {
	/** @type {any[]} */
	const held = t.chains.flatMap((/** @type {any} */ c) =>
		c.balances.map((/** @type {any} */ each) => ({ ...each, chain: c.chain, safe: c.safe })),
	);
	return [
		facts(
			["Held in the ledger", `${decimal(t.ledger, t.places)} tokens`],
			["Deposits of open proposals", `${decimal(t.deposits, t.places)} tokens`],
		),
		h("h3", "", "On chains"),
		table(held, "No on-chain balances are available.", {
			Chain: (b) => chainLabel(b.chain),
			Balance: (b) => [money(b, b), b.safe && h("small", "", "in the Safe ", keyOf(b.safe))],
			Read: (b) => `${roughly(Number(o.now_ms) - Number(b.read_ms))} ago`,
		}),
		t.chains.map(
			(/** @type {any} */ c) =>
				c.problem && state("warning", `Chain ${c.chain}: a balance is missing (${c.problem})`),
		),
		h("h3", "", "Latest payments"),
		table(t.payments, t.cursor ? "No payments were found on the first page." : "No payments have been approved.", {
			Proposal: (p) => [`#${p.proposal} `, said(p.title)],
			Amount: (p) =>
				money(p, held.find((b) => b.chain === p.chain && b.token === p.token)),
			To: (p) => keyOf(p.to),
			Chain: (p) => chainLabel(p.chain),
			State: (p) => outcome(p.state),
		}),
		t.cursor && quiet("To list all payments, run bcai-gov treasury."),
	];
}

/** @type {Panel["draw"]} */
const health = ({ checks }, o) => [
	table(checks, "", {
		Check: (c) => state(c.ok ? (c.warning ? "warning" : "good") : "critical", c.name),
		Result: (c) => said(c.text),
	}),
	operates(o) && row(["log.level", "db.compact", "node.stop"].map((method) => actionButton(method))),
];

/** @type {Map<string, Panel[]>} */
export const VIEWS = new Map([
	["overview", []],
	[
		"validators",
		[
			{ title: "Validators", method: "validator.list", params: { pending: true }, draw: validators },
			{ title: "Availability in the last 30 days", method: "validator.availability", draw: availability },
		],
	],
	[
		"peers",
		[{ title: "Peers", method: "peer.list", params: { limit: 200 }, needs: "reader", draw: peers }],
	],
	[
		"chains",
		[
			{ title: "Chains", method: "chain.status", draw: chains },
			{ title: "Latest executions", method: "execution.list", params: { limit: 20 }, draw: executions },
		],
	],
	[
		"treasury",
		[{ title: "Treasury", method: "treasury.get", params: { limit: 20 }, hasAmounts: true, draw: treasury }],
	],
	["security", SECURITY],
	["machine", [{ title: "Health checks", method: "node.health", needs: "reader", draw: health }]],
]);
