// The details of an option: its cost, description, candidate and actions.
import { fill, h } from "../lib/dom.js";
import { ask, findMember } from "../lib/session.js";
import { rich, t } from "../lib/words.js";
import { fold, person, quiet, quote, said } from "../parts/basics.js";
import { concise } from "../parts/concise.js";
import { describeResolution, effects, knownChains, loadCalls } from "../parts/effects.js";
import { problem } from "../parts/problem.js";
import { unformatted } from "../parts/prose.js";
import { encodeActions, isOnChain } from "../protocol/actions.js";
import { cost } from "./cost.js";

/** @import { Action } from "../lib/answers.js" */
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

/** Returns the function that describes an option's actions. Resolutions and payments need no request of their own.
 * @param {Action[]} all of all options @param {{type: string, isShort: boolean, isLazy: boolean}} form */
async function describer(all, { type, isShort, isLazy }) {
	const payment = all.some(({ kind }) => kind === "transfer") &&
		(await Promise.all([loadCalls(), knownChains()]).then(([calls, chains]) => calls.optionPayments(all, chains)));
	const finish = (/** @type {Child} */ content) => (isShort ? concise(content) : content);
	const plain = (/** @type {Action} */ action) =>
		h("li", "stack", (payment && action.kind === "transfer" ? payment : describeResolution)(action, isShort));
	return (/** @type {Action[]} */ actions) =>
		actions.every(({ kind }) => ["text", "transfer"].includes(kind)) && (!isShort || actions.filter(isOnChain).length < 2)
			? finish(h("ul", "lines", actions.map(plain)))
			: loaded(quiet(isShort ? "…" : t("form.working")), isLazy, async () =>
				finish(await effects(actions, { type, actions: encodeActions(actions) }, false, isShort)));
}

/** Returns the function that warns if an option repeats a payment of another proposal.
 * @param {Record<string, unknown>} subject identifies the election in RPC calls */
async function repeatWarner(subject) {
	const [calls, preview] = await Promise.all([loadCalls(), ask("proposal.preview", subject).catch(() => null)]);
	return (/** @type {number} */ number) =>
		calls.repeatNotices(preview?.repeats?.filter(({ option }) => Number(option) === number) ?? []);
}

/** @param {Election} definition
 * @param {{type: string, subject?: Record<string, unknown>, candidate_names?: Record<string, string | null>}} proposal
 * @param {"ballot" | "winners"} [place] A list of winners shows the cost itself, and may be printed.
 * @returns {Promise<(option: number) => Child>} */
export async function optionDetails(definition, { type, subject, candidate_names = {} }, place) {
	const won = place === "winners";
	const isShort = place === "ballot";
	const { options } = definition;
	const isLazy = !won && options.length > LOADED_AT_ONCE;
	const all = options.flatMap(({ actions }) => actions);
	const [describe, warn] = await Promise.all([
		describer(all, { type, isShort, isLazy }),
		subject && all.some(isOnChain) ? repeatWarner(subject) : null,
	]);
	// A line that disappeared later would move the options under the member's finger.
	const names = options.every(({ account }) => !account || candidate_names[account] !== undefined)
		? options.map(({ account }) => account && candidate_names[account])
		: options.length <= LOADED_AT_ONCE && (await Promise.all(options.map(nameOf)).catch(() => null));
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
			actions.length > 0 && h("div", "change", !place && quiet(t("mark.actions")), describe(actions)),
			warn?.(number),
		];
	};
}
