// The details of an option: its cost, description, candidate and actions.
import { fill, h } from "../lib/dom.js";
import { findMember } from "../lib/session.js";
import { rich, t } from "../lib/words.js";
import { asset, money } from "../parts/assets.js";
import { fold, person, quiet, quote, said } from "../parts/basics.js";
import { concise } from "../parts/concise.js";
import { effects, knownChains, plainEffects } from "../parts/effects.js";
import { problem } from "../parts/problem.js";
import { unformatted } from "../parts/prose.js";
import { encodeActions } from "../protocol/actions.js";
import { cost } from "./cost.js";

/** @import { Action, Chain } from "../lib/answers.js" */
/** @import { Child } from "../lib/dom.js" */
/** @import { Election } from "../protocol/election.js" */

/** With more options, details that need a request are loaded only near the viewport. */
const LOADED_AT_ONCE = 12;
const UNFOLDED_LENGTH = 200;
const UNFOLDED_LINES = 4;
const OPENING_LENGTH = 60;

/** @param {Child} placeholder @param {boolean} isLazy @param {() => Promise<Child>} load */
function loaded(placeholder, isLazy, load) {
	const place = h("div", "stack", placeholder);
	const start = async () => fill(place, await load().catch(problem));
	const observer = new IntersectionObserver(
		(entries) => {
			if (!entries.some((each) => each.isIntersecting)) return;
			observer.disconnect();
			start();
		},
		{ rootMargin: "100%" },
	);
	if (isLazy) observer.observe(place);
	else start();
	return place;
}

/** The proposer writes the label, so the account that would get the seat is named if
 * its name differs.
 * @param {string} account @param {string | null} [name] */
const accountLine = (account, name) => quiet(rich("mark.account", { name: person(account, name) }));

/** @param {Election["options"][number]} option */
const nameOf = async ({ account }) => account && (await findMember(account))?.name;

/** A candidate's statement is quoted, so that it cannot pass for a part of the result. A long
 * text is folded, so that it cannot push the other options off the screen.
 * @param {Pick<Election["options"][number], "description" | "account">} option */
export function optionText({ description: text, account }) {
	if (!text) return null;
	const body = account ? quote(text) : unformatted(text);
	const isLong = text.length > UNFOLDED_LENGTH || text.split("\n").length > UNFOLDED_LINES;
	const opening = [...text.trim().split("\n")[0]].slice(0, OPENING_LENGTH).join("");
	return isLong ? fold(said(`“${opening}…”`), body) : body;
}

/** The effects of an option on a ballot. A single payment shows only its amount until it is
 * unfolded, because a budget would repeat the same sentence for each project.
 * @param {Action[]} actions @param {Chain[]} chains @param {boolean} isLazy @param {string} type */
function shortEffects(actions, chains, isLazy, type) {
	const [{ kind, amount, chain, token }] = actions;
	if (actions.length === 1 && kind === "transfer")
		return fold(["→ ", money(amount, asset(chains, chain, token))], plainEffects(actions, chains));
	const plain = plainEffects(actions, chains, true);
	const load = async () => concise(await effects(actions, { type, actions: encodeActions(actions) }, false, true));
	return plain ? concise(plain) : loaded(quiet("…"), isLazy, load);
}

/** @param {Election} definition @param {{type: string, candidate_names?: Record<string, string | null>}} proposal
 * @param {"ballot" | "winners"} [place] A list of winners shows the cost itself, and may be printed.
 * @returns {Promise<(option: number) => Child>} */
export async function optionDetails(definition, { type, candidate_names = {} }, place) {
	const won = place === "winners";
	const isShort = place === "ballot";
	const { options } = definition;
	const isLazy = !won && options.length > LOADED_AT_ONCE;
	const pays = options.some(({ actions }) => actions.some(({ kind }) => kind === "transfer"));
	const chains = pays ? await knownChains() : [];
	// A line that disappeared later would move the options under the member's finger.
	const names = options.every(({ account }) => !account || candidate_names[account] !== undefined)
		? options.map(({ account }) => account && candidate_names[account])
		: options.length <= LOADED_AT_ONCE && (await Promise.all(options.map(nameOf)).catch(() => null));
	/** @param {Action[]} actions */
	const describe = (actions) =>
		plainEffects(actions, chains) ??
		loaded(quiet(t("form.working")), isLazy, () =>
			effects(actions, { type, actions: encodeActions(actions) }, false),
		);
	return (number) => {
		const option = options[number - 1];
		const { account, actions } = option;
		/** @param {string | null} [name] */
		function line(name) {
			if (!account || name === option.label) return null;
			return isShort ? concise(accountLine(account, name)) : accountLine(account, name);
		}
		const amount = said(cost(definition, option.cost));
		return [
			!won && option.cost > 0n && h("p", "", isShort ? amount : rich("mark.cost", { amount })),
			optionText(option),
			account &&
				(names ? line(names[number - 1]) : loaded(line(), isLazy, () => nameOf(option).then(line))),
			actions.length > 0 &&
				(isShort
					? h("div", "change", shortEffects(actions, chains, isLazy, type))
					: h("div", "change", !won && quiet(t("mark.actions")), describe(actions))),
		];
	};
}
