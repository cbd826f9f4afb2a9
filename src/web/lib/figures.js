// Sums of a tally, and its voting power as plain numbers.
import { POINT_PLACES, TOKEN_PLACES, decimal, percent } from "./format.js";
import { CHOICES } from "./units.js";

/** @import { Ballot, Tally } from "./answers.js" */
/** @import { Integer } from "./format.js" */

/** The decimals of voting power in tokens or reputation points.
 * @param {{mechanism: string, scale?: number}} tally @returns {number | undefined} */
export const weightPlaces = ({ mechanism, scale = 0 }) =>
	({ "token-weighted": TOKEN_PLACES - scale, "reputation-weighted": POINT_PLACES })[mechanism];

/** Whether voting power has no unit that a reader knows.
 * @param {Tally} tally */
export const inShares = ({ mechanism }) =>
	["quadratic", "hybrid"].includes(mechanism);

/** @param {Tally} tally */
export const countsHeads = ({ mechanism }) => mechanism === "one-member-one-vote";

/** @typedef {Record<"quorum" | "floor", {met: boolean | null}>} Hurdles */

/** Whether some set of thresholds misses this hurdle.
 * @param {Hurdles & {further?: Hurdles[]}} tally @param {"quorum" | "floor"} hurdle */
export const misses = (tally, hurdle = "quorum") =>
	[tally, ...(tally.further ?? [])].some((set) => set[hurdle].met === false);

/** Whether a tally has only the turnout, because its ballots are encrypted.
 * @param {{choices: object}} tally */
export const isConcealed = ({ choices }) => "hidden" in choices;

/** @param {{choices: object}} tally @returns {readonly string[]} */
export const choicesOf = (tally) => (isConcealed(tally) ? ["hidden"] : CHOICES);

/** The sum of a field over all choices.
 * @param {Tally} tally @param {keyof Tally["choices"][string]} field */
export const totalOf = (tally, field) =>
	choicesOf(tally).reduce((sum, each) => sum + BigInt(tally.choices[each][field]), 0n);

/** The own and delegated voting power that counts with a ballot.
 * @param {Ballot} ballot */
export const countedWith = ({ weight, delegated = "0" }) =>
	BigInt(weight) + BigInt(delegated);

/** Voting power for a spreadsheet. @param {Integer} value @param {Tally} tally */
export const exact = (value, tally) =>
	decimal(value, weightPlaces(tally), false);

/** Voting power for a table whose caption gives the unit.
 * @param {Integer} value @param {Tally} tally */
export const readable = (value, tally) =>
	inShares(tally)
		? percent(value, tally.eligible.weight)
		: decimal(value, weightPlaces(tally));

/** @param {Ballot[]} ballots @param {Tally} tally */
export function addsUp(ballots, tally) {
	if (tally.privacy === "secret") return BigInt(ballots.length) === totalOf(tally, "voters");
	return choicesOf(tally).every((choice) => {
		const { voters, weight } = tally.choices[choice];
		const cast = ballots.filter((each) => isConcealed(tally) || each.choice === choice);
		return (
			cast.length === voters &&
			cast.reduce((sum, each) => sum + countedWith(each), 0n) === BigInt(weight)
		);
	});
}
