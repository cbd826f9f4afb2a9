// The ballot of an election: marks, "none of these" or a blank ballot.
import { h } from "../lib/dom.js";
import { definitionOf } from "../lib/elections.js";
import { CHOICES } from "../lib/units.js";
import { rich, t } from "../lib/words.js";
import { Ballot, formatOf } from "../parts/ballot.js";
import { link, nameOf } from "../parts/basics.js";
import { tick } from "../parts/form.js";
import { lentNotices } from "../parts/summary.js";
import { ConsentNotes } from "./consent.js";
import { optionDetails } from "./details.js";
import { MarkSheet } from "./mark-sheet.js";
import { marksList } from "./marks.js";
import { electionRules } from "./rules.js";
import { supportWarning } from "./support.js";

/** @import { Proposal, Standing } from "../lib/answers.js" */
/** @import { Format } from "../parts/ballot.js" */

/** The options are hidden while their marks would not be cast.
 * @param {string} name @param {MarkSheet} sheet */
function controls(name, sheet) {
	const boxes = CHOICES.map((value) =>
		h("input", { type: "radio", name, value, checked: value === "for" }),
	);
	const chosen = () => boxes.find((box) => box.checked)?.value ?? "for";
	/** @param {Event} event */
	function oninput({ isTrusted }) {
		const { top } = boxes[0].getBoundingClientRect();
		sheet.hidden = chosen() !== "for";
		// The options are above these buttons, which must stay in view.
		if (isTrusted) scrollBy(0, boxes[0].getBoundingClientRect().top - top);
	}
	const choices = CHOICES.map((choice, i) => {
		const label = t(choice === "for" ? "mark.for" : `electionChoice.${choice}`);
		const hint = h("small", "", t(`mark.hint.${choice}`));
		return tick(boxes[i], [label, hint], choice === "for" ? "info" : choice);
	});
	return {
		element: [sheet, h("div", { class: "change mark-choice", oninput }, choices)],
		clear() {
			boxes[0].checked = true;
			sheet.hidden = false;
			sheet.value = [];
		},
		read() {
			if (chosen() !== "for") return [{ choice: chosen() }];
			const marks = sheet.read();
			return marks.length ? [{ choice: "for", marks }] : [];
		},
	};
}

/** Links to the receipts that prove the delegates' marks. @param {Standing} standing */
const delegateBallots = ({ proposal, lent }) =>
	lent.map(
		({ carrier, carrier_name, choice }) =>
			carrier &&
			choice === "for" &&
			link(
				`/receipt/${proposal}/${carrier}`,
				rich("mark.delegate", { name: nameOf(carrier, carrier_name) }),
			),
	);

/** @param {Proposal} shown @returns {Promise<Format>} */
export async function electionFormat(shown) {
	const definition = definitionOf(shown);
	const details = await optionDetails(definition, shown);
	return {
		missing: "mark.choose",
		lent: (standing) => [lentNotices(standing), delegateBallots(standing)],
		describe: (marks) => marksList(definition, marks),
		rules: () => electionRules(definition, shown),
		controls(name, marks = []) {
			const consents = definition.office ? new ConsentNotes(shown) : null;
			const about = (/** @type {number} */ option) =>
				h("div", "stack", consents?.noteFor(option), details(option));
			const sheet = new MarkSheet(shown, definition, about, marks);
			if (consents) sheet.prepend(consents);
			sheet.append(supportWarning(definition) || "");
			return controls(name, sheet);
		},
	};
}

/** @param {Proposal} shown @param {Standing} standing */
export const electionBallot = async (shown, standing) =>
	new Ballot(shown, standing, await formatOf(shown));
