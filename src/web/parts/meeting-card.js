// The meetings on the Votes tab, and the date and state of a meeting.
import { h } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { ask, askRows, session } from "../lib/session.js";
import { t, term } from "../lib/words.js";
import { badge, link, row, said } from "./basics.js";

/** @import { Meeting } from "../protocol/meetings.js" */

export const PROTOCOL_MEETINGS = 11;
const MEETINGS_SEARCHED = 100;

export const hasMeetings = () => session.oneVoteEach && session.client.protocol >= PROTOCOL_MEETINGS;

export async function isConvener() {
	if (!hasMeetings() || !session.me) return false;
	const { conveners } = await ask("meeting.list", { limit: 1 });
	return conveners.some(({ account }) => account === session.me?.account);
}

/** @param {Meeting} meeting */
export const isPending = ({ state }) => ["planned", "announced"].includes(state);

/** @param {Meeting} meeting */
export const isInSession = ({ state, starts_ms }) =>
	state === "announced" && Number(starts_ms) <= session.client.now();

/** @param {Meeting} meeting */
export const meetingLine = (meeting) =>
	row(
		isInSession(meeting)
			? badge("good", t("meeting.inSession"))
			: badge(isPending(meeting) ? "info" : "plain", term("meeting", meeting.state, term("state", meeting.state))),
		h("span", "", moment(meeting.starts_ms), meeting.place && [" · ", said(meeting.place)]),
	);

/** The cards of the pending meetings and of the last meeting, and the pending meetings' items. */
export async function meetingCards() {
	const all = hasMeetings() ? await askRows("meeting.list", "meetings", {}, MEETINGS_SEARCHED) : [];
	all.sort((a, b) => Number(a.starts_ms) - Number(b.starts_ms));
	const pending = all.filter(isPending);
	const cards = [...pending, ...all.filter(({ state }) => state === "ended").slice(-1)].map((each) =>
		h(
			"article",
			{ id: `meeting-${each.meeting}`, class: "card" },
			h("h2", "", link(`/meeting/${each.meeting}`, said(each.title))),
			meetingLine(each),
		),
	);
	return { cards, items: new Set(pending.flatMap(({ items }) => items)) };
}
