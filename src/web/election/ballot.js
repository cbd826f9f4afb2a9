// The ballot of an election: marks, "none of these" or a blank ballot.
import { h } from "../lib/dom.js";
import { definitionOf } from "../lib/elections.js";
import { t } from "../lib/words.js";
import { link } from "../parts/basics.js";
import { concise } from "../parts/concise.js";
import { tick } from "../parts/form.js";
import { lentNotices } from "../parts/summary.js";
import { ConsentNotes } from "./consent.js";
import { optionDetails } from "./details.js";
import { MarkSheet } from "./mark-sheet.js";
import { marksList } from "./marks.js";
import { supportWarning } from "./support.js";

/** @import { Proposal, Standing } from "../lib/answers.js" */
/** @import { Format } from "../parts/ballot.js" */

/** "None of these", "Blank" and the marks exclude each other. Unticking a box restores the
 * marks, so that a stray tap does not cost a long ranking.
 * @param {string} name @param {MarkSheet} sheet */
function controls(name, sheet) {
	const choices = /** @type {const} */ (["against", "abstain"]);
	const boxes = choices.map((value) => h("input", { type: "checkbox", name, value, oninput }));
	let cleared = sheet.value;
	/** @param {{target: HTMLInputElement}} event */
	function oninput({ target }) {
		const other = boxes.find((box) => box.checked && box !== target);
		if (other) other.checked = false;
		else if (target.checked) cleared = sheet.value;
		sheet.value = target.checked ? [] : cleared;
	}
	sheet.addEventListener("input", () => {
		if (sheet.value.length) for (const box of boxes) box.checked = false;
	});
	const labels = choices.map((choice, i) => tick(boxes[i], t(`electionChoice.${choice}`), choice));
	return {
		element: [sheet, h("div", "row mark-choice", labels)],
		read() {
			const box = boxes.find((each) => each.checked);
			if (box) return { choice: box.value };
			const marks = sheet.read();
			return marks.length ? { choice: "for", marks } : undefined;
		},
	};
}

/** Links to the receipts that prove the delegates' marks. @param {Standing} standing */
const delegateBallots = ({ proposal, lent }) =>
	lent.map(({ carrier, choice }) => carrier && choice === "for" && link(`/receipt/${proposal}/${carrier}`, t("mark.delegate")));

/** @param {Proposal} shown @param {Standing} [fetched] @returns {Promise<Format>} */
export async function electionFormat(shown, fetched) {
	const definition = definitionOf(shown);
	const details = await optionDetails(definition, { ...shown, subject: { proposal: shown.proposal } }, "ballot");
	return {
		missing: "mark.choose",
		lent: (standing) => [lentNotices(standing), delegateBallots(standing)],
		describe: (marks) => marksList(definition, marks),
		controls(name, marks = []) {
			const consents = definition.office ? new ConsentNotes(shown, true, fetched?.consents) : null;
			const about = (/** @type {number} */ option) =>
				h("div", "stack", consents?.noteFor(option), details(option));
			const sheet = new MarkSheet(shown, definition, about, marks);
			if (consents) sheet.prepend(consents);
			sheet.append(concise(supportWarning(definition), "info"));
			return controls(name, sheet);
		},
	};
}
