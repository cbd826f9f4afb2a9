// The details of an option: its cost, description, candidate and actions.
import { fill, h } from "../lib/dom.js";
import { findMember } from "../lib/session.js";
import { rich, t } from "../lib/words.js";
import { fold, person, quiet, quote, said } from "../parts/basics.js";
import { effects, knownChains, plainEffects } from "../parts/effects.js";
import { problem } from "../parts/problem.js";
import { unformatted } from "../parts/prose.js";
import { encodeActions } from "../protocol/actions.js";
import { cost } from "./cost.js";

/** @import { Action } from "../lib/answers.js" */
/** @import { Child } from "../lib/dom.js" */
/** @import { Election } from "../protocol/election.js" */

/** With more options, details that need a request are loaded only near the viewport. */
const LOADED_AT_ONCE = 12;
const UNFOLDED_LENGTH = 200;
const UNFOLDED_LINES = 4;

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
	return isLong ? fold(t("mark.description"), body) : body;
}

/** @param {Election} definition @param {{type: string}} proposal
 * @param {boolean} won true for a list of winners, which shows the cost itself and may be
 *	printed
 * @returns {Promise<(option: number) => Child>} */
export async function optionDetails(definition, { type }, won = false) {
	const { options } = definition;
	const isLazy = !won && options.length > LOADED_AT_ONCE;
	const pays = options.some(({ actions }) => actions.some(({ kind }) => kind === "transfer"));
	const chains = pays ? await knownChains() : [];
	// A line that disappeared later would move the options under the member's finger.
	const names =
		options.length <= LOADED_AT_ONCE && (await Promise.all(options.map(nameOf)).catch(() => null));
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
		const line = (name) => account && name !== option.label && accountLine(account, name);
		return [
			!won && option.cost > 0n &&
				h("p", "", rich("mark.cost", { amount: said(cost(definition, option.cost)) })),
			optionText(option),
			account &&
				(names ? line(names[number - 1]) : loaded(line(), isLazy, () => nameOf(option).then(line))),
			actions.length > 0 && h("div", "change", !won && quiet(t("mark.actions")), describe(actions)),
		];
	};
}
