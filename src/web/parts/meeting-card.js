// The meetings on the Votes tab, and the date and state of a meeting.
import { h, withoutOverrides } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { withLinks } from "../lib/links.js";
import { ask, askRows, hasMeetingTerms, session } from "../lib/session.js";
import { t, term } from "../lib/words.js";
import { badge, link, linkButton, row, said } from "./basics.js";

/** @import { Proposal } from "../lib/answers.js" */
/** @import { Meeting } from "../protocol/meetings.js" */
/** @import { Office, Seat } from "../protocol/offices.js" */

const MEETINGS_SEARCHED = 100;

/** Whether the holder of a seat cannot stand, because the pending election does not fill that seat.
 * @param {Seat | undefined} seat @param {Office} office @param {Proposal} election */
export function keepsSeat(seat, office, { meeting, election, voting_start_ms }) {
	if (!meeting || !hasMeetingTerms()) return Number(seat?.due_ms) > Number(office.called_ms);
	return Number(election?.seats) < office.seats && Number(seat?.due_ms) > Math.max(Number(voting_start_ms), session.client.now());
}

export async function isConvener() {
	if (!session.oneVoteEach || !session.me) return false;
	const { conveners } = await ask("meeting.list", { limit: 1 });
	return conveners.some(({ account }) => account === session.me?.account);
}

/** @param {Meeting} meeting */
export const isPending = ({ state }) => ["planned", "announced"].includes(state);

/** @param {Meeting} meeting */
export const isInSession = ({ state, starts_ms }) =>
	state === "announced" && Number(starts_ms) <= session.client.now();

/** A web address in the place is a link, whose text is that address. @param {string} place */
export const placeText = (place) => h("bdi", "", withLinks(withoutOverrides(place)));

/** @param {Meeting} meeting */
export const meetingLine = (meeting) =>
	row(
		isInSession(meeting)
			? badge("good", t("meeting.inSession"))
			: badge(isPending(meeting) ? "info" : "plain", term("meeting", meeting.state, term("state", meeting.state))),
		h("span", "", moment(meeting.starts_ms), meeting.place && [" · ", placeText(meeting.place)]),
	);

/** The cards of the pending meetings, the card of the last ended meeting, the pending meetings' items,
 * and whether a plan awaits the member's approval. */
export async function meetingCards() {
	const all = session.oneVoteEach ? await askRows("meeting.list", "meetings", {}, MEETINGS_SEARCHED) : [];
	all.sort((a, b) => Number(a.starts_ms) - Number(b.starts_ms));
	const pending = all.filter(isPending);
	const unapproved = pending.filter(({ state, positions }) =>
		state === "planned" && !positions.some(({ account, approves }) => approves && account === session.me?.account));
	const awaited = unapproved.length > 0 && (await isConvener()) ? unapproved : [];
	const card = (/** @type {Meeting} */ each) =>
		h(
			"article",
			{ id: `meeting-${each.meeting}`, class: "card" },
			h("h2", "", link(`/meeting/${each.meeting}`, said(each.title))),
			meetingLine(each),
			awaited.includes(each) && row(linkButton(`/meeting/${each.meeting}`, t("meeting.approveNow"), "primary")),
		);
	const ended = all.filter(({ state }) => state === "ended").slice(-1).map(card);
	return { cards: pending.map(card), ended, items: new Set(pending.flatMap(({ items }) => items)), needsApproval: awaited.length > 0 };
}
