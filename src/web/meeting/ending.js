// The tools that postpone, cancel or end a meeting, with their consequences. SPEC meetings 7.
import { h } from "../lib/dom.js";
import { markStale } from "../lib/live.js";
import { Mistake } from "../lib/mistake.js";
import { ask, session } from "../lib/session.js";
import { rich, t } from "../lib/words.js";
import { card, linkButton, notice, people, proposalLink, quiet, row } from "../parts/basics.js";
import { action } from "../parts/form.js";
import { isInSession, isPending, openRequests } from "../parts/meeting-card.js";
import { fateList, readOutlook, remaining, remainingElections, survivors } from "./fates.js";
import { proposedDate } from "./new-date.js";
import { postponeForm, secondMeetingForm } from "./postpone.js";
import { agreement, chairButton, isChair, isMe, take, tool, withdrawButton } from "./steps.js";

/** @import { FullMeeting, ItemOutlook, Outlook } from "../lib/answers.js" */
/** @import { NewDate } from "./new-date.js" */

/** A member may have stood since the page was drawn, which changes an election's fate.
 * @param {FullMeeting} meeting @param {Outlook} shown @param {"cancel" | "end"} step */
const confirmButton = (meeting, shown, step) =>
	action(step, t(`meeting.${step}`), async () => {
		const summary = (/** @type {Outlook} */ { items }) => `${items.map(({ proposal, fate }) => `${proposal} ${fate}`)}`;
		if (summary(await readOutlook(meeting.meeting)) === summary(shown)) return take(meeting, step);
		markStale();
		throw new Mistake("meeting.changed");
	}, "danger");

/** @param {FullMeeting} meeting @param {Outlook} outlook */
function cancelForm(meeting, outlook) {
	const isOwnPlan = meeting.state === "planned" && isMe({ account: meeting.author });
	const { text, mayAgree } = agreement(meeting, ({ cancels }) => cancels);
	return [
		outlook.postponement && h("p", "", t("meeting.postponeFirst")),
		remainingElections(outlook, "meeting.electionsRemain") || quiet(t("meeting.allCancelled")),
		!isOwnPlan && quiet(text),
		!isOwnPlan && meeting.conveners_needed > 1 &&
			notice("warn", t("meeting.cancelStays"), meeting.state === "planned" && ` ${t("meeting.outlastsPlan")}`),
		(isOwnPlan || mayAgree) && confirmButton(meeting, outlook, "cancel"),
	];
}

/** @param {FullMeeting} meeting @param {Outlook} outlook */
function endForm(meeting, outlook) {
	const items = remaining(outlook);
	const drop = (/** @type {ItemOutlook} */ item) => item.may_withdraw && withdrawButton(meeting, item, `drop-${item.proposal}`);
	return [
		h("p", "", t(items.length ? "meeting.endHint" : "meeting.nothingLeft")),
		items.length > 0 && [fateList(items, drop), quiet(t("meeting.withoutQuorum"))],
		confirmButton(meeting, outlook, "end"),
	];
}

/** Leads from a missed quorum through the remaining items to the second meeting.
 * @param {FullMeeting} meeting @param {Outlook} outlook */
function quorumCard(meeting, outlook) {
	if (!outlook.missed_quorum.length) return null;
	const left = isInSession(meeting) ? outlook.items.filter(({ fate }) => ["opens", "continues"].includes(fate)) : [];
	const next = meeting.agenda.find(({ proposal }) => proposal === left[0]?.proposal);
	const missed = h("ul", "lines", outlook.missed_quorum.map((item) => h("li", "", proposalLink(item))));
	const steps = next
		? [h("p", "", t("meeting.finishItems")), h("h3", "", proposalLink(next)), chairButton(meeting, next)]
		: [h("p", "", t("meeting.secondHint")), meeting.conveners.some(isMe) && secondMeetingForm(meeting, outlook)];
	return card("quorum", t("meeting.missedQuorum"), missed, steps);
}

/** @param {FullMeeting} meeting */
const newDateNote = ({ postponed_to, postponed, state }) =>
	Boolean(postponed_to) &&
	notice("info",
		h("p", "", t("meeting.postponed"), !postponed && ` ${t(state === "announced" ? "meeting.dateStays" : "meeting.notApproved")}`),
		row(linkButton(`/meeting/${postponed_to}`, t("meeting.newDate"))));

/** @param {FullMeeting} meeting @param {NewDate | null} proposed */
function requestNote(meeting, proposed) {
	const others = openRequests(meeting, meeting.conveners);
	const names = people(others.map(({ account }) => account), others.map(({ name }) => name));
	return others.length > 0 && notice("warn", h("p", "", rich("meeting.requestedBy", { names }), !proposed && ` ${t("meeting.askForLink")}`));
}

/** @param {"postpone" | "cancel" | "postponeElections"} id @param {HTMLElement | null} content @param {unknown} isOpen */
const openTool = (id, content, isOpen) => content && Object.assign(tool(id, content), { open: Boolean(isOpen) });

/** A cancellation would let an election open on the old date, so it is offered only if the election cannot be postponed.
 * @param {FullMeeting} meeting @param {Outlook} outlook @param {Outlook | null} elections the outlook for only those
 * @param {NewDate | null} proposed */
async function convenerTools(meeting, outlook, elections, proposed) {
	const mayCancel = isPending(meeting) && !isInSession(meeting);
	const plainCancel = mayCancel && !elections && tool("cancel", cancelForm(meeting, outlook));
	if (meeting.postponed_to) return [plainCancel];
	const [ofAll, ofElections] = proposed?.onlyElections && elections ? [null, proposed] : [proposed, null];
	const hasOthers = survivors(outlook).length < meeting.items.length;
	const showsElections = elections && (mayCancel || hasOthers || ofElections);
	return [
		openTool("postpone", await postponeForm(meeting, outlook, false, ofAll), ofAll),
		showsElections && openTool(mayCancel ? "cancel" : "postponeElections", await postponeForm(meeting, elections, true, ofElections), ofElections),
		plainCancel,
	];
}

/** Returns null unless elections would survive a cancellation, and can be postponed. @param {FullMeeting} meeting @param {Outlook} outlook */
async function electionsOutlook(meeting, outlook) {
	if (!survivors(outlook).length || Number(meeting.starts_ms) <= session.client.now()) return null;
	const elections = await ask("meeting.outlook", { meeting: meeting.meeting, only_elections: true });
	return elections.postponement ? elections : null;
}

/** Only those who can act need the outlook, so a full hall does not request it.
 * @param {FullMeeting} meeting @param {URLSearchParams} query it can have a colleague's new date */
export async function endingParts(meeting, query) {
	const convenes = meeting.conveners.some(isMe);
	const outlook = convenes || isChair(meeting) || meeting.elections_remain ? await readOutlook(meeting.meeting) : null;
	if (!outlook) return { notes: newDateNote(meeting), tools: [] };
	const elections = await electionsOutlook(meeting, outlook);
	const proposed = convenes ? proposedDate(meeting, query) : null;
	const notes = [
		newDateNote(meeting),
		requestNote(meeting, proposed),
		meeting.state === "cancelled"
			? remainingElections(outlook, elections ? "meeting.unlessApproved" : "meeting.electionsRemain")
			: quorumCard(meeting, outlook),
	];
	const tools = [
		...(convenes ? await convenerTools(meeting, outlook, elections, proposed) : []),
		isChair(meeting) && isInSession(meeting) && tool("end", endForm(meeting, outlook)),
	];
	return { notes, tools };
}
