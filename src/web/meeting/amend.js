// The chair's forms that amend or withdraw a resolution before it opens.
import { Mistake } from "../lib/mistake.js";
import { readProposal } from "../lib/voting.js";
import { t } from "../lib/words.js";
import { fold, quiet } from "../parts/basics.js";
import { field, form, input, readText, submit, textarea } from "../parts/form.js";
import { isInSession } from "../parts/meeting-card.js";
import { decodeActions, encodeActions } from "../protocol/actions.js";
import { readOutlook } from "./fates.js";
import { explain, isChair, LINE_BYTES, take, TEXT_BYTES, withdrawButton } from "./steps.js";

/** @import { Action, FullMeeting, Proposal, Row } from "../lib/answers.js" */

const WORDING_BYTES = 1024;

/** The options of a poll stay as they are. No hidden text is copied.
 * @param {FullMeeting} meeting @param {Proposal} shown */
function amendForm(meeting, { proposal, type, title, description, actions_layout, privacy = "public", text_hidden }) {
	/** @type {Action[]} */
	const actions = decodeActions(actions_layout || "00");
	const initial = (/** @type {string} */ value) => (text_hidden ? "" : value);
	const heading = input("title", { value: initial(title) });
	const text = textarea("description", 3, initial(description));
	const wordings = actions.map((each, i) => (each.kind === "text" ? textarea(`wording-${i}`, 3, initial(each.text)) : null));
	const fields = [
		field(t("propose.heading"), heading),
		field(t("proposal.text"), text),
		wordings.map((control) => control && field(t("edit.text"), control)),
		quiet(t("meeting.amendHint"), " ", t("text.permanent")),
	];
	return form(`amend-${proposal}`, fields, submit(t("meeting.amend")), () => {
		const item = {
			type, privacy, title: readText(heading, LINE_BYTES, true), description: readText(text, TEXT_BYTES),
			actions: actions.map((each, i) => (wordings[i] ? { ...each, text: readText(wordings[i], WORDING_BYTES, true) } : each)),
		};
		if (item.title === title && item.description === description && encodeActions(item.actions) === encodeActions(actions))
			throw new Mistake("meeting.cannotAmend", {}, text);
		return take(meeting, "amend", { proposal, items: [item] }).catch(explain("wrong_state", "meeting.cannotAmend"));
	});
}

/** @param {FullMeeting} meeting @param {Row} item one that waits for the chair */
export async function amendmentTools(meeting, item) {
	const { proposal } = item;
	const terms = meeting.terms?.find((each) => each.proposal === proposal);
	if (!terms || !isChair(meeting) || !isInSession(meeting)) return null;
	const [shown, { items }] = await Promise.all([readProposal(proposal), readOutlook(meeting.meeting)]);
	if (!items.some((each) => each.proposal === proposal && each.may_withdraw)) return null;
	const mayAmend = !terms.repeats && shown.forecast?.vote_kind === "list" && !(shown.text_hidden && shown.election);
	const tools = fold(
		t(mayAmend ? "meeting.change" : "meeting.withdraw"),
		mayAmend && amendForm(meeting, shown),
		withdrawButton(meeting, item, `withdraw-${proposal}`),
	);
	return Object.assign(tools, { id: `change-${proposal}` });
}
