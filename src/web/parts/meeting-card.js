// The meetings on the Votes tab, and the date and state of a meeting.
import { h, withoutOverrides } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { withLinks } from "../lib/links.js";
import { ask, askRows, hasMeetingTerms, session } from "../lib/session.js";
import { t, term } from "../lib/words.js";
import { badge, link, linkButton, notice, row, said } from "./basics.js";
import { proxyRenewals } from "./proxy-renewal.js";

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

/** @param {{account: string}} who */
const isMe = ({ account }) => account === session.me?.account;

const readConveners = async () => (session.oneVoteEach && session.me ? (await ask("meeting.list", { limit: 1 })).conveners : []);

export const isConvener = async () => (await readConveners()).some(isMe);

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
			: badge(isPending(meeting) ? "info" : "plain",
				meeting.postponed ? t("meeting.wasPostponed") : term("meeting", meeting.state, term("state", meeting.state))),
		h("span", "", moment(meeting.starts_ms), meeting.place && [" · ", placeText(meeting.place)]),
	);

/** The colleagues whose request to postpone or cancel awaits the member, who is a convener.
 * @param {Meeting} meeting @param {{account: string}[]} conveners */
export function openRequests(meeting, conveners) {
	if (meeting.state !== "announced" || meeting.postponed_to || isInSession(meeting) || !conveners.some(isMe)) return [];
	const requests = meeting.positions.filter(({ account, cancels }) => cancels && conveners.some((each) => each.account === account));
	return requests.some(isMe) ? [] : requests;
}

/** A cancelled meeting stays until its date, because its postponement may be unfinished. @param {Meeting} meeting */
const lacksNewDate = ({ state, announced_ms, postponed, starts_ms }) =>
	state === "cancelled" && announced_ms && !postponed && Number(starts_ms) > session.client.now();

/** The label of the step that a convener can take on an upcoming meeting.
 * @param {Meeting} each @param {{account: string}[]} conveners @returns {Promise<import("../lib/words.js").Phrase | false>} */
async function convenerStep(each, conveners) {
	if (!conveners.some(isMe)) return false;
	if (each.state === "planned") return !each.positions.some((position) => position.approves && isMe(position)) && "meeting.approveNow";
	if (each.state === "announced") return openRequests(each, conveners).length > 0 && "meeting.requested";
	if (each.postponed_to) return false;
	const { postponement } = await ask("meeting.outlook", { meeting: each.meeting, only_elections: Boolean(each.elections_remain) });
	return Boolean(postponement) && "meeting.setDate";
}

/** The cards of the upcoming meetings, the card of the last ended meeting, the pending meetings' items,
 * and whether a meeting awaits a step of the member. */
export async function meetingCards() {
	const all = session.oneVoteEach ? await askRows("meeting.list", "meetings", {}, MEETINGS_SEARCHED) : [];
	all.sort((a, b) => Number(a.starts_ms) - Number(b.starts_ms));
	const upcoming = all.filter((each) => isPending(each) || lacksNewDate(each));
	const conveners = upcoming.some(({ state, positions }) => state !== "announced" || positions.some(({ cancels }) => cancels))
		? await readConveners()
		: [];
	let needsApproval = false;
	/** @param {Meeting} each */
	async function card(each) {
		const [step, renewals] = await Promise.all([upcoming.includes(each) && convenerStep(each, conveners), proxyRenewals(each)]);
		// Without an election, a cancellation may be all that the conveners want.
		const isDue = step && (isPending(each) || each.elections_remain);
		if (isDue || renewals.length) needsApproval = true;
		return h(
			"article",
			{ id: `meeting-${each.meeting}`, class: "card" },
			h("h2", "", link(`/meeting/${each.meeting}`, said(each.title))),
			meetingLine(each),
			each.elections_remain && notice("warn", t("meeting.keepsDate")),
			renewals,
			step && row(linkButton(`/meeting/${each.meeting}`, t(step), isDue ? "primary" : "")),
		);
	}
	const last = all.filter(({ state }) => state === "ended").slice(-1);
	const [cards, ended] = await Promise.all([upcoming, last].map((list) => Promise.all(list.map(card))));
	return { cards, ended, items: new Set(all.filter(isPending).flatMap(({ items }) => items)), needsApproval };
}
