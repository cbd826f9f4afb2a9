// The options of an election with their details, for readers without a ballot.
import { h } from "../lib/dom.js";
import { t } from "../lib/words.js";
import { quiet, said } from "../parts/basics.js";
import { ConsentNotes } from "./consent.js";
import { optionDetails } from "./details.js";
import { voterOrder } from "./order.js";

/** @import { Proposal } from "../lib/answers.js" */
/** @import { Election } from "../protocol/election.js" */

/** @param {Election} definition */
export const optionsTitle = ({ office, budget }) =>
	t((office && "elect.candidates") || (budget ? "elect.projects" : "elect.options"));

/** @param {Election} definition @param {string} type
 * @param {Proposal} [open] the proposal until voting ends; the list then has the voter's
 *	order and shows missing consent
 * @param {Record<string, unknown>} [subject] of an unsubmitted election, for warnings of repeated payments */
export async function optionList(definition, type, open, subject) {
	const { options, office } = definition;
	if (!options.length) return quiet(t("noneYet"));
	const details = await optionDetails(definition, { type, subject, candidate_names: open?.candidate_names });
	const consents = open && office ? new ConsentNotes(open) : null;
	const order = open ? voterOrder(open, options.length) : options.map((_, i) => i + 1);
	/** @param {number} option */
	const item = (option) =>
		h(
			"li",
			"stack",
			h("strong", "", said(options[option - 1].label)),
			details(option),
			consents?.noteFor(option),
		);
	return h("div", "", h("ul", "lines", order.map(item)), consents);
}
