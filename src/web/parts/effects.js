// Plain-language descriptions of a proposal's actions. The sentences are built
// from the actions that the proposal id covers. Current values and simulation
// results come from the node and are not verified.
import { chainName } from "../lib/chain-name.js";
import { fill, h } from "../lib/dom.js";
import { TOKEN_PLACES, decimal } from "../lib/format.js";
import { GENERAL_APPEAL } from "../lib/register.js";
import { ask, findMember, parameters } from "../lib/session.js";
import { parameterName, parameterValue, points } from "../lib/units.js";
import { rich, t, term } from "../lib/words.js";
import { argumentsOf } from "../protocol/abi.js";
import { actTitle } from "./acts.js";
import { address, asset, isListed, money } from "./assets.js";
import { facts, fold, link, notice, people, quiet, quote } from "./basics.js";
import { chainStatuses } from "./chain-notices.js";
import { concise } from "./concise.js";
import { describeOwnCall } from "./own-calls.js";
import { explain } from "./problem.js";
import { describeDismissal, describeOffice } from "./office-rules.js";

/** @import { Action, Answers, Chain, ChainStatus, Change, Effect, Proposal } from "../lib/answers.js" */
/** @import { Child } from "../lib/dom.js" */

/** @typedef {{effect?: Effect, chains: Chain[], status?: ChainStatus,
 *	ahead: boolean, isShort?: boolean}} Known */

/** A chain's RPC endpoint may hang, and that must not delay the ballot form. */
const PATIENCE_MS = 3000;
/** These act on the tokens of their caller, which is the gateway. */
const TOKEN_FUNCTIONS = ["transfer", "approve"];

/** @param {Child} text */
const strong = (text) => h("strong", "", text);
/** @param {Child} text */
const code = (text) => h("code", "", text);
/** @type {(...phrase: Parameters<typeof rich>) => HTMLElement} */
const sentence = (...phrase) => h("p", "", rich(...phrase));

/** @param {Child} before @param {Child} after */
const change = (before, after) =>
	h(
		"div",
		"change sides",
		h("p", "", h("small", "", t("does.before")), before),
		h("p", "", h("small", "", t("does.after")), strong(after)),
	);

/** @param {Known} known @param {(value: string) => string} show */
const figures = ({ effect, ahead }, show) =>
	ahead &&
	effect?.before &&
	effect.after &&
	change(show(effect.before), show(effect.after));

/** @param {string[]} accounts */
const named = async (accounts) =>
	accounts.length
		? people(
				accounts,
				(await Promise.all(accounts.map(findMember))).map(
					(each) => each?.name ?? null,
				),
			)
		: t("nobody");

/** @param {any} call @param {Known} known */
function describeCall(call, { effect, chains, status, isShort }) {
	const read = effect?.call;
	const contract = read?.contract
		? strong(term("contract", read.contract))
		: address(call.target);
	return [
		sentence("does.call", { contract, chain: chainName(call.chain) }),
		read?.contract &&
			describeOwnCall(read.contract, call.data, {
				chain: `${call.chain}`,
				chains,
				status,
			}),
		read?.function
			? h(
					"p",
					"change",
					code([
						strong(read.function),
						`(${read.arguments.map((each) => each.value).join(", ")})`,
					]),
				)
			: notice("warn", t("does.unreadable")),
		TOKEN_FUNCTIONS.includes(read?.function ?? "") &&
			notice("warn", t("does.asGateway")),
		BigInt(call.value ?? 0) > 0n &&
			sentence("does.value", {
				amount: money(call.value, asset(chains, call.chain, null)),
			}),
		!isShort && call.require_true && quiet(t("does.requireTrue")),
		!isShort && fold(
			t("details"),
			facts(
				[t("edit.target"), address(call.target)],
				[t("edit.data"), code(call.data)],
				[t("edit.gas"), decimal(call.gas)],
				[t("edit.code_hash"), code(call.code_hash)],
				[
					t("edit.implementation"),
					call.implementation && address(call.implementation),
				],
			),
		),
	];
}

/** @type {Record<string, (action: any, known: Known) => Child | Promise<Child>>} */
const DESCRIBE = {
	text: ({ text }, { isShort }) => [!isShort && sentence("does.text", {}), quote(text)],
	parameter: async ({ key, value }, known) => {
		const unit = known.effect?.unit ?? (await parameters())[key]?.unit;
		return [
			sentence("does.parameter", {
				name: parameterName(key),
				value: strong(parameterValue(value, unit, key)),
			}),
			figures(known, (each) => parameterValue(each, unit, key)),
		];
	},
	reputation: async (award, known) => [
		sentence("does.reputation", {
			name: await named([award.account]),
			amount: strong(points(award.points)),
			work: term("work", award.contribution),
		}),
		figures(known, points),
	],
	validators: ({ node_id, weight }, known) => [
		sentence(BigInt(weight) ? "does.validator" : "does.noValidator", {
			key: code(node_id),
			weight: decimal(weight),
		}),
		figures(known, decimal),
	],
	council: async ({ members, threshold, threshold_delayed }) => [
		sentence("does.council", { names: await named(members) }),
		quiet(t("council.rule", { now: threshold, later: threshold_delayed })),
	],
	registrars: async ({ members, threshold }) => [
		sentence("does.registrars", { names: await named(members) }),
		quiet(t("register.rule", { count: threshold })),
	],
	trustees: ({ members }) =>
		members.length
			? [
					sentence("does.trustees", { threshold: (members.length >> 1) + 1 }),
					members.map((/** @type {string} */ key) => code(key)),
				]
			: sentence("does.noTrustees", {}),
	upgrade: ({ version, height, build }, known) => [
		sentence("does.upgrade", {
			version,
			height: decimal(height),
			build: code(build),
		}),
		figures(known, decimal),
	],
	transfer: ({ chain, token, to, amount }, { chains, isShort }) => [
		sentence("does.transfer", {
			amount: strong(money(amount, asset(chains, chain, token))),
			to: address(to),
			chain: chainName(chain),
		}),
		// The summary omits quiet text, but must name a token without a symbol.
		token &&
			!(isShort && isListed(chains, chain, token)) &&
			h(
				"p",
				isListed(chains, chain, token) ? "quiet" : "",
				rich("does.exactly", {
					amount: decimal(amount),
					token: address(token),
				}),
			),
	],
	call: describeCall,
	reconcile({ chain, correction }) {
		const micro = BigInt(correction);
		const size = decimal(micro < 0n ? -micro : micro, TOKEN_PLACES);
		return sentence("does.reconcile", {
			amount: strong(`${micro < 0n ? "−" : ""}${size}`),
			chain: chainName(chain),
		});
	},
	"close-chain": ({ chain, stake_to }) => [
		sentence("does.closeChain", { chain: chainName(chain) }),
		notice(
			"warn",
			stake_to
				? sentence("does.stakeTo", { to: address(stake_to) })
				: t("does.stakeStays"),
		),
	],
	office: describeOffice,
	dismiss: async ({ office, account }) => describeDismissal(office, await named([account])),
	override: ({ proposal }) =>
		sentence("does.override", {
			proposal: link(
				`/proposal/${proposal}`,
				t("proposal.number", { number: proposal }),
			),
		}),
	appeal: async ({ act }, { ahead }) =>
		act === GENERAL_APPEAL
			? h("p", "", t("general.what"), " ", link("/people?show=history", t("showMore")))
			: sentence(ahead ? "does.appeal" : "does.appealEnded", {
					act: link(`/act/${act}`, actTitle(await ask("register.act", { act }))),
				}),
};

/** @param {Change} changed
 * @param {Chain[]} chains @param {string} chain @param {string} [label] */
function chainChange(changed, chains, chain, label) {
	const { kind, contract, holder, key } = changed;
	/** @param {string} value */
	const show = (value) => {
		if (kind === "coins" || kind === "tokens")
			return money(
				value,
				asset(chains, chain, kind === "tokens" ? contract : null),
			);
		return kind === "paused"
			? t(Number(value) ? "yes" : "no")
			: code(value);
	};
	return h(
		"div",
		"field",
		quiet(
			label ?? [
				term("trial", kind),
				" ",
				code(holder ?? key ?? contract),
			],
		),
		change(show(changed.before), show(changed.after)),
	);
}

/** The gateway executes a call that returns false, unless the action requires
 * true. That is never presented as a success.
 * @param {Answers["action.simulate"]} run @param {boolean} isShort */
function verdict(run, isShort) {
	if (!run.ok) return notice("bad", t("trial.fails"), code(run.reason));
	if (run.calls.some((each) => each.ok === false))
		return notice("bad", t("trial.false"));
	if (run.frozen) return notice("bad", t("trial.frozen"));
	if (run.calls.some((each) => each.returned === 0))
		return notice("warn", t("trial.zero"));
	return !isShort && quiet(t("trial.ok"), " ", run.held && t("trial.held"));
}

/** Notes for which a call needs its simulation.
 * @param {Action[]} actions the payments and calls
 * @param {Answers["action.simulate"]} run @param {Chain[]} chains */
const callNotes = (actions, run, chains) =>
	run.calls.map(({ boolean, returned, decimals }, i) => {
		const { data = "", require_true, chain, token, amount } = actions[i] ?? {};
		const limit = argumentsOf(data, "setLimit(address,uint112)");
		return [
			boolean &&
				returned === 1 &&
				!require_true &&
				notice(
					"warn",
					t(run.checks_results ? "trial.unchecked" : "trial.cannotCheck"),
				),
			limit &&
				decimals !== undefined &&
				sentence("trial.limit", {
					amount: decimal(limit.integer(1), decimals),
					token: address(limit.address(0)),
				}),
			token &&
				decimals !== undefined &&
				!isListed(chains, chain, token) &&
				sentence("trial.amount", {
					amount: decimal(amount, decimals),
					token: address(token),
				}),
		];
	});

/** @param {Action[]} actions the payments and calls
 * @param {Record<string, unknown>} subject
 * @param {Chain[]} chains @param {string} chain @param {boolean} isShort */
function trialRun(actions, subject, chains, chain, isShort) {
	const place = h("div", "stack", !isShort && quiet(t("form.working")));
	ask("action.simulate", subject).then(
		(run) => {
			const notes = [verdict(run, isShort), ...callNotes(actions, run, chains)];
			if (isShort) return fill(place, [...concise(notes).children]);
			return fill(
				place,
				notes,
				run.treasury.map((each) => chainChange(each, chains, chain, t("treasury.title"))),
				run.changes.map((each) => chainChange(each, chains, chain)),
			);
		},
		() => fill(place, quiet(t("trial.none"))),
	);
	return place;
}

/** @returns {Promise<Chain[]>} */
export const knownChains = (patienceMs = PATIENCE_MS) =>
	new Promise((resolve) => {
		setTimeout(resolve, patienceMs, []);
		ask("treasury.get").then(
			({ chains }) => resolve(chains),
			() => resolve([]),
		);
	});

/**
 * @param {Action[]} actions
 * @param {Record<string, unknown>} subject identifies the actions in RPC calls
 * @param {boolean} ahead whether they are yet to be carried out
 * @param {boolean} isShort true on a ballot, which omits technical details and successful checks
 */
export async function effects(actions, subject, ahead, isShort = false) {
	const calls = actions.filter(({ kind }) => ["transfer", "call"].includes(kind));
	const chain = calls.length > 0 && `${calls[0].chain}`;
	const [preview, chains, statuses] = await Promise.all([
		ask("proposal.preview", subject).catch(() => null),
		chain ? knownChains() : [],
		calls.some(({ kind }) => kind === "call") ? chainStatuses() : [],
	]);
	const items = await Promise.all(
		actions.map(async (action, i) =>
			h(
				"li",
				"stack",
				await DESCRIBE[action.kind](action, {
					effect: preview?.effects[i],
					chains,
					status: statuses.find((each) => each.chain === chain),
					ahead,
					isShort,
				}),
			),
		),
	);
	return [
		h("ul", "lines", items),
		ahead &&
			preview?.error &&
			notice("warn", t("does.blocked"), " ", explain(preview.error.name)),
		ahead && chain && trialRun(calls, subject, chains, chain, isShort),
	];
}

/** Describes resolutions and payments, which needs no request. Returns null if there
 * is any other action.
 * @param {Action[]} actions @param {Chain[]} chains */
export function plainEffects(actions, chains, isShort = false) {
	if (!actions.every(({ kind }) => ["text", "transfer"].includes(kind))) return null;
	const items = actions.map(
		(action) => /** @type {Child} */ (DESCRIBE[action.kind](action, { chains, ahead: false, isShort })),
	);
	return h("ul", "lines", items.map((item) => h("li", "stack", item)));
}

/** @param {Proposal} shown */
export async function proposalEffects({ proposal, actions, state, ratifies }, isShort = false) {
	const ahead = ["draft", "submitted", "voting", "queued"].includes(state);
	const stopped = ["cancelled", "expired"].includes(state);
	if (!actions.length)
		return sentence(stopped ? "does.nothingStopped" : "does.nothing", {});
	// The actions of a ratification undo the act, and run if it is rejected.
	return [
		ratifies !== null &&
			sentence(ahead ? "does.ratify" : "does.ratifyEnded", {
				act: link(
					`/council/${ratifies}`,
					t("proposal.number", { number: ratifies }),
				),
			}),
		await effects(actions, { proposal }, ahead && ratifies === null, isShort),
	];
}
