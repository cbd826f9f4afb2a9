// A meeting. #/meeting plans one, and #/meeting/NUMBER follows the open item, or else shows the
// agenda. `?agenda=ITEM` shows the agenda while that item is open, and `?screen` suits a projector.
// `?postpone=TIME` proposes a new date to a convener: see meeting/new-date.js.
import { qrCode } from "../desk/qr.js";
import { standingIn } from "../lib/agenda.js";
import { h } from "../lib/dom.js";
import { failedImport, loadPagePhrases } from "../lib/on-demand.js";
import { fullLink } from "../lib/route.js";
import { session } from "../lib/session.js";
import { loadSealedPhrases, readProposal } from "../lib/voting.js";
import { loadPhrases, rich, t } from "../lib/words.js";
import { accessNotes } from "../meeting/access.js";
import { agendaList, hasResult, itemResult } from "../meeting/agenda.js";
import { endingParts } from "../meeting/ending.js";
import { Progress, RefreshAt } from "../meeting/progress.js";
import { proxiesCard } from "../meeting/proxies.js";
import { prefetchAgenda, prefetchBallot, readMeeting } from "../meeting/reads.js";
import { approvalCard, chairButton, isChair, meetingTools } from "../meeting/steps.js";
import { Turnout } from "../meeting/turnout.js";
import { wording } from "../meeting/wording.js";
import { ballotView } from "../parts/ballot-view.js";
import { badge, card, link, linkButton, notice, quiet, row, said, stateName } from "../parts/basics.js";
import { columns } from "../parts/columns.js";
import { isInSession, isPending, meetingLine } from "../parts/meeting-card.js";
import { loadOfficePhrases } from "../parts/office-rules.js";
import { proxyRenewals } from "../parts/proxy-renewal.js";
import { Refusal } from "../protocol/errors.js";

/** @import { FullMeeting, Proposal, Row } from "../lib/answers.js" */
/** @import { Route } from "../lib/route.js" */

const ITEMS_ON_FIRST_SCREEN = 2;
const NUMBER = /^\d{1,9}$/;

/** @param {Route} route */
export const live = ({ args, query }) => ({
	types: args.length && session.oneVoteEach ? ["meeting", "office", "tally", ...(query.has("screen") ? ["proof"] : [])] : [],
	everybody: true,
	isMeeting: true,
});

/** @param {Route} route */
export const firstReads = ({ args: [number] }) => session.oneVoteEach && NUMBER.test(number) && readMeeting(Number(number));

/** The items whose voting has opened, latest first. @param {FullMeeting} meeting */
const openedItems = ({ agenda }) =>
	agenda
		.filter(({ snapshot_height }) => Number(snapshot_height) > 0)
		.sort((a, b) => Number(b.snapshot_height) - Number(a.snapshot_height));

/** The item on which the room is voting. An item that continues for days is not such an item.
 * @param {FullMeeting} meeting @param {(item: Row) => unknown} readAhead */
async function currentItem(meeting, readAhead) {
	const open = openedItems(meeting).filter(({ state }) => state === "voting");
	const closing = open.filter((item) => item.closing);
	const items = closing.length || !isInSession(meeting) ? closing : open;
	if (items.length) readAhead(items[0]);
	const all = await Promise.all(items.map(({ proposal }) => readProposal(proposal)));
	return all.find(({ state, tally }) => state === "voting" && !tally.continued_from_ms) ?? null;
}

/** @param {FullMeeting} meeting @param {Proposal} shown */
const ballotPage = async (meeting, shown) => [
	h("div", "split", quiet(said(meeting.title)),
		h("span", "whole", link(`/meeting/${meeting.meeting}?agenda=${shown.proposal}`, t("meeting.agenda")))),
	h("h1", { "data-id": shown.id }, said(shown.title)),
	new Progress(shown),
	isChair(meeting) && new Turnout(shown),
	chairButton(meeting, shown),
	await ballotView(shown, { hasNext: false, standing: await standingIn(shown.proposal) }),
];

/** @param {FullMeeting} meeting */
const heading = (meeting) => [
	h("h1", { "data-layout": `${meeting.state} ${meeting.chair}` }, said(meeting.title)),
	h("div", "field", meetingLine(meeting),
		meeting.chair_name && quiet(rich("meeting.chairedBy", { name: said(meeting.chair_name) }))),
	meeting.full_ballot && notice("info", t("meeting.fullBallot")),
	new RefreshAt(Number(meeting.starts_ms)),
];

/** A cancelled item keeps the end that was planned. @param {Row} item */
const closedMs = (item) => Number(item.state === "cancelled" ? item.voting_start_ms : item.voting_end_ms);

/** The item that closed last. Several can be open at once, and close in any order. @param {FullMeeting} meeting */
const lastClosed = (meeting) =>
	openedItems(meeting).filter(({ state }) => state !== "voting").sort((a, b) => closedMs(b) - closedMs(a))[0];

/** The result of an item that closed while this item was open. @param {FullMeeting} meeting @param {Proposal} shown */
async function resultDuring(meeting, shown) {
	const last = lastClosed(meeting);
	return last && closedMs(last) > Number(shown.voting_start_ms) && card("closed", said(last.title), await itemResult(last));
}

/** The latest result, unless it is among the first `skipped` items. @param {FullMeeting} meeting */
async function latestResult(meeting, skipped = 0) {
	const last = lastClosed(meeting);
	return last && meeting.agenda.indexOf(last) >= skipped && card("stage", said(last.title), await itemResult(last));
}

/** The room reads the next item, and sees its candidates as they stand. @param {FullMeeting} meeting */
async function nextItem({ agenda }) {
	const next = agenda.find(({ awaits_chair }) => awaits_chair);
	const shown = next && (await readProposal(next.proposal));
	return shown && card("next", [badge("plain", stateName(shown)), " ", said(shown.title)], await wording(shown, shown));
}

/** It shows no ballot and no running count, because the whole room sees it.
 * @param {FullMeeting} meeting @param {Proposal | null} shown */
async function screenPage(meeting, shown) {
	const path = `/meeting/${meeting.meeting}`;
	const stage = shown
		? card("stage", said(shown.title), shown.closing && new Progress(shown), new Turnout(shown), await wording(shown, shown))
		: await Promise.all([latestResult(meeting), nextItem(meeting)]);
	const code = link(path, qrCode(fullLink(path), t("meeting.back")));
	const text = h("div", "stack", shown && (await resultDuring(meeting, shown)), stage, await agendaList(meeting, true));
	return [heading(meeting), h("div", { class: "projector", "data-merge": true }, text, code)];
}

/** @param {FullMeeting} meeting @param {URLSearchParams} query */
async function agendaPage(meeting, query) {
	const ending = endingParts(meeting, query);
	const [agenda, { notes }, tools, access, proxies, renewals] = await Promise.all([
		meeting.state === "planned" ? approvalCard(meeting) : agendaList(meeting),
		ending,
		ending.then((parts) => meetingTools(meeting, parts.tools)),
		accessNotes(meeting),
		proxiesCard(meeting),
		proxyRenewals(meeting),
	]);
	const links = row(
		(meeting.agenda.some(hasResult) || meeting.agenda.some(({ withdrawn }) => withdrawn)) &&
			linkButton(`/minutes/meeting/${meeting.meeting}?print`, t("meeting.minutes"), isPending(meeting) ? "" : "primary"),
		meeting.state === "announced" && linkButton(`/meeting/${meeting.meeting}?screen`, t("meeting.screen")),
	);
	const latest = isInSession(meeting) && (await latestResult(meeting, ITEMS_ON_FIRST_SCREEN));
	return [heading(meeting), columns([renewals, notes, latest, agenda], [access, proxies, tools, links], [])];
}

/** @param {Route} route */
export default async function meetingPage({ args: [number], query }) {
	// The bundle of the first file includes the others.
	await loadPhrases("meeting").catch(failedImport);
	await Promise.all([loadPagePhrases(), loadOfficePhrases(), loadSealedPhrases()]);
	if (!session.oneVoteEach)
		return [
			h("h1", "", t("meeting.plan")),
			notice("info", t("meeting.unavailable"), row(linkButton("/propose", t("propose.title")))),
		];
	if (!number) return (await import("../meeting/plan.js").catch(failedImport)).planPage();
	if (!NUMBER.test(number)) throw new Refusal("not_found", "invalid meeting number");
	const [meeting, height] = await readMeeting(Number(number));
	const showsBallot = (/** @type {Row} */ item) => !query.has("screen") && query.get("agenda") !== `${item.proposal}`;
	const shown = await currentItem(meeting, (item) => showsBallot(item) && prefetchBallot(item, height));
	if (query.has("screen")) return screenPage(meeting, shown);
	if (shown && showsBallot(shown)) return ballotPage(meeting, shown);
	prefetchAgenda(meeting, height);
	return agendaPage(meeting, query);
}
