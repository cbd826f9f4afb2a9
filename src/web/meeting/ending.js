// The tools that postpone, cancel or end a meeting, with their consequences. SPEC meetings 7.
import { h } from "../lib/dom.js";
import { markStale } from "../lib/live.js";
import { Mistake } from "../lib/mistake.js";
import { t } from "../lib/words.js";
import { card, linkButton, notice, proposalLink, quiet, row } from "../parts/basics.js";
import { action } from "../parts/form.js";
import { isInSession, isPending } from "../parts/meeting-card.js";
import { fateList, readOutlook, remaining, remainingElections } from "./fates.js";
import { postponeForm, secondMeetingForm } from "./postpone.js";
import { agreement, chairButton, isChair, isMe, take, tool } from "./steps.js";

/** @import { FullMeeting, ItemOutlook, Outlook } from "../lib/answers.js" */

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
	const drop = (/** @type {ItemOutlook} */ { proposal, may_withdraw }) =>
		may_withdraw && action(`drop-${proposal}`, t("meeting.withdraw"), () => take(meeting, "withdraw", { proposal }));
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

/** @param {FullMeeting} meeting @param {Outlook | null} outlook */
const cancelledNotes = (meeting, outlook) => [
	Boolean(meeting.postponed_to) && notice("info", t("meeting.postponed"), row(linkButton(`/meeting/${meeting.postponed_to}`, t("meeting.newDate")))),
	outlook && remainingElections(outlook, "meeting.electionsRemain"),
];

/** Only those who can act need the outlook, so a full hall does not request it.
 * @param {FullMeeting} meeting @param {string | null} proposedMs the date in a colleague's link */
export async function endingParts(meeting, proposedMs) {
	const convenes = meeting.conveners.some(isMe);
	const outlook = convenes || isChair(meeting) || meeting.elections_remain ? await readOutlook(meeting.meeting) : null;
	const notes = meeting.state === "cancelled" ? cancelledNotes(meeting, outlook) : outlook && quorumCard(meeting, outlook);
	if (!outlook) return { notes, tools: [] };
	const postponing = convenes && !meeting.postponed && (await postponeForm(meeting, outlook, /^\d{1,15}$/.test(`${proposedMs}`) ? proposedMs : null));
	const tools = [
		postponing && Object.assign(tool("postpone", postponing), { open: Boolean(proposedMs) }),
		convenes && isPending(meeting) && !isInSession(meeting) && tool("cancel", cancelForm(meeting, outlook)),
		isChair(meeting) && isInSession(meeting) && tool("end", endForm(meeting, outlook)),
	];
	return { notes, tools };
}
