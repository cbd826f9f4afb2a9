// The figures of a count, which are decimal strings, as text and as proportions.
import { weightPlaces } from "../lib/figures.js";
import { decimal } from "../lib/format.js";
import { said } from "../parts/basics.js";

/** @import { Count, Outcome } from "./outcome.js" */

/** The most decimals that any method uses. */
const PLACES = 9;

/** @param {string} figure such as "12.50000" */
export function scaled(figure) {
	const [whole, fraction = ""] = figure.split(".");
	return BigInt(whole + fraction.padEnd(PLACES, "0"));
}

/** A figure in votes, tokens or reputation points. Other voting power has no unit that
 * a reader knows, and is scaled so that all counted ballots add up to 100.
 * @param {Count} count @param {string} figure */
export function votes({ tally, result }, figure) {
	if (tally.mechanism === "one-member-one-vote") return decimal(scaled(figure), PLACES);
	const places = weightPlaces(tally);
	if (places !== undefined && places <= 0) return decimal(scaled(figure), PLACES + places);
	if (places) return decimal(figure.split(".")[0], places);
	const hundredths = (scaled(figure) * 10_000n) / (scaled(result.weight) || 1n);
	return hundredths || !scaled(figure) ? decimal(hundredths, 2) : `< ${decimal(1, 2)}`;
}

/** @param {string[]} figures */
export const largest = (figures) =>
	figures.map(scaled).reduce((most, each) => (each > most ? each : most), 0n);

/** @param {Outcome} outcome @param {number} option */
export const label = ({ definition }, option) => said(definition.options[option - 1].label);

/** @param {Outcome} outcome @param {number[]} options */
export function labelList(outcome, options) {
	const list = document.createDocumentFragment();
	for (const [i, option] of options.entries())
		list.append(i ? ", " : "", label(outcome, option));
	return list;
}

/** The options that took part in the count, winners first.
 * @param {Outcome} outcome */
export const contenders = ({ definition, winners, withdrawn, unsupported }) =>
	[...new Set([...winners, ...definition.options.map((_, i) => i + 1)])].filter(
		(option) => !withdrawn.includes(option) && !unsupported.some((each) => each.option === option),
	);
