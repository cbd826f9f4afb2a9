// The parts of the minutes for an item that the chair withdrew or amended.
import { h } from "../lib/dom.js";
import { session } from "../lib/session.js";
import { readProposal } from "../lib/voting.js";
import { t } from "../lib/words.js";
import { quiet, said } from "../parts/basics.js";
import { CheckFailed } from "../protocol/errors.js";
import { REASON_WITHDRAWN } from "../protocol/meetings.js";
import { provenProposal } from "../protocol/proven.js";
import { wording } from "./wording.js";

/** The item's row in the summary and its verified text, or null if it was not withdrawn.
 * @param {number} number @param {bigint} minHeight */
export async function withdrawnItem(number, minHeight) {
	const { value } = await provenProposal(session.client, number, minHeight);
	if (value?.reason_code !== REASON_WITHDRAWN) return null;
	const shown = await readProposal(number);
	if (shown.id !== value.id) throw new CheckFailed("proposal", "the text differs from the ledger");
	const { continued_in } = value.conditions;
	const outcome = () => continued_in
		? [h("strong", "", t("meeting.amended")), quiet(t("proposal.number", { number: continued_in }))]
		: h("strong", "", t("meeting.withdrawn"));
	const text = await wording(shown);
	for (const each of text.querySelectorAll("details")) each.open = true;
	return {
		row: h("tr", "", h("th", { scope: "row" }, said(shown.title), quiet(t("proposal.number", { number }))),
			h("td", "", outcome()), h("td")),
		record: h("section", { id: `result-${number}`, class: "card result-record" },
			h("h2", "", t("proposal.number", { number }), " · ", said(shown.title)), h("div", "", outcome()), text),
	};
}
