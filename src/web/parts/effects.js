// Plain-language descriptions of a proposal's actions. The sentences are built
// from the actions that the proposal id covers. Current values and simulation
// results come from the node and are not verified.
import { chainName } from "../lib/chain-name.js";
import { h } from "../lib/dom.js";
import { TOKEN_PLACES, decimal, percent } from "../lib/format.js";
import { markStale } from "../lib/live.js";
import { failedImport, loadCallPhrases } from "../lib/on-demand.js";
import { GENERAL_APPEAL } from "../lib/register.js";
import { ask, findMember, parameters } from "../lib/session.js";
import { parameterName, parameterValue, points } from "../lib/units.js";
import { rich, t, term } from "../lib/words.js";
import { isOnChain } from "../protocol/actions.js";
import { pause } from "../protocol/http.js";
import { actTitle } from "./acts.js";
import { address } from "./assets.js";
import { link, notice, people, quiet, quote, said } from "./basics.js";
import { explain } from "./problem.js";
import { describeDismissal, describeOffice } from "./office-rules.js";

/** @import { Action, Chain, Concentration, Effect, Proposal } from "../lib/answers.js" */
/** @import { Child } from "../lib/dom.js" */

/** @typedef {{effect?: Effect, chains: Chain[], ahead: boolean, isShort?: boolean}} Known */

/** A chain's RPC endpoint may hang, and that must not delay the ballot form. */
const PATIENCE_MS = 3000;

/** @param {Child} text */
const strong = (text) => h("strong", "", text);
/** @param {Child} text */
const code = (text) => h("code", "", text);
/** @type {(...phrase: Parameters<typeof rich>) => HTMLElement} */
const sentence = (...phrase) => h("p", "", rich(...phrase));

/** @param {Child} before @param {Child} after */
export const change = (before, after) =>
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

/** @param {Action} action */
export const describeResolution = ({ text }, isShort = false) => [!isShort && sentence("does.text", {}), quote(text)];

/** @param {Concentration} concentration */
const weightWarning = ({ node_id, node_id_name, weight, total, quorum, interim }) =>
	notice(
		"warn",
		sentence(quorum ? "does.twoThirds" : "does.oneThird", {
			key: node_id_name ? said(node_id_name) : code(node_id),
			share: strong(percent(weight, total)),
		}),
		interim && h("p", "", t("does.untilJoined")),
	);

export const loadCalls = async () => (await Promise.all([import("../calls/index.js").catch(failedImport), loadCallPhrases()]))[0];

/** @type {Record<string, (action: any, known: Known) => Child | Promise<Child>>} */
const DESCRIBE = {
	text: (action, { isShort }) => describeResolution(action, isShort),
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
	"appeal-result": ({ proposal }) =>
		sentence("does.appealResult", { proposal: link(`/proposal/${proposal}`, t("proposal.number", { number: proposal })) }),
	appeal: async ({ act }, { ahead }) =>
		act === GENERAL_APPEAL
			? h("p", "", t("general.what"), " ", link("/people?show=history", t("showMore")))
			: sentence(ahead ? "does.appeal" : "does.appealEnded", {
					act: link(`/act/${act}`, actTitle(await ask("register.act", { act }))),
				}),
};

/** The last response of treasury.get. @type {Chain[] | undefined} */
let lastChains;

/** Without the chains, the treasury's own tokens appear as unverified. If the response is late, the
 * previous response is therefore used, or else the page is refreshed when the response arrives.
 * @returns {Promise<Chain[]>} */
export async function knownChains(patienceMs = PATIENCE_MS) {
	const read = ask("treasury.get").then(({ chains }) => (lastChains = chains), () => undefined);
	await Promise.race([read, pause(patienceMs)]);
	if (!lastChains) read.then((chains) => chains && markStale());
	return lastChains ?? [];
}

/**
 * @param {Action[]} actions
 * @param {Record<string, unknown>} subject identifies the actions in RPC calls
 * @param {boolean} ahead whether they are yet to be carried out
 * @param {boolean} isShort true on a ballot, which omits technical details and successful checks
 * @param {boolean} isQueued true once the proposal has passed
 */
export async function effects(actions, subject, ahead, isShort = false, isQueued = false) {
	const onChain = actions.some(isOnChain);
	const [preview, chains, calls] = await Promise.all([
		ask("proposal.preview", subject).catch(() => null),
		onChain ? knownChains() : [],
		onChain ? loadCalls() : null,
	]);
	const known = { chains, ahead, isShort };
	const batch = await calls?.chainEffects(actions, subject, { ...known, ...preview, isQueued });
	const items = await Promise.all(
		actions.map(async (action, i) => {
			const description =
				batch?.described.get(action) ??
				(await DESCRIBE[action.kind](action, { ...known, effect: preview?.effects[i] }));
			return description && h("li", "stack", description);
		}),
	);
	return [
		h("ul", "lines", items),
		// The options on an election's ballot are not `ahead`, because only the winners are carried out.
		(ahead || isShort) && preview?.concentration && weightWarning(preview.concentration),
		ahead &&
			preview?.error &&
			notice("warn", t("does.blocked"), " ", explain(preview.error.name)),
		batch?.simulated,
	];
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
		await effects(actions, { proposal }, ahead && ratifies === null, isShort, state === "queued"),
	];
}
