// Descriptions of a ballot's marks, with the most preferred option first.
import { h, withoutOverrides } from "../lib/dom.js";
import { t } from "../lib/words.js";
import { said } from "../parts/basics.js";
import { ballotKind, byPreference } from "../protocol/ballot-kind.js";

/** @import { Election } from "../protocol/election.js" */
/** @import { Mark } from "../protocol/marks.js" */

/** A refused ballot can mark an option that does not exist.
 * @param {Election} definition @param {number} option */
export const labelOf = ({ options }, option) =>
	withoutOverrides(options[option - 1]?.label ?? `#${option}`);

/** The text before a mark's label, the label, and the text after it.
 * @param {Election} definition @param {Mark} mark */
function wording(definition, { option, value: count }) {
	const kind = ballotKind(definition);
	return [
		kind === "ranking" ? `${count}. ` : "",
		labelOf(definition, option),
		kind === "score" || kind === "points"
			? ` (${t(`mark.${kind}`, { count, most: definition.max_score })})`
			: "",
	];
}

/** Each label is isolated, or a right-to-left label would reorder ranks and scores.
 * @param {Election} definition @param {Mark[]} marks */
const isolated = (definition, marks) =>
	byPreference(definition, marks).map((mark) => {
		const [before, label, after] = wording(definition, mark);
		return [before, said(label), after];
	});

/** For files only. @param {Election} definition @param {Mark[]} [marks] */
export const marksText = (definition, marks = []) =>
	byPreference(definition, marks)
		.map((mark) => wording(definition, mark).join(""))
		.join("; ");

/** @param {Election} definition @param {Mark[]} [marks] */
export const marksList = (definition, marks = []) =>
	marks.length > 0 &&
	h("ul", "marks", isolated(definition, marks).map((mark) => h("li", "", mark)));

/** @param {Election} definition @param {Mark[]} marks */
export const marksInline = (definition, marks) =>
	isolated(definition, marks).flatMap((mark, i) => [i > 0 && "; ", ...mark]);
