// The forms that call a meeting's agenda again: for a postponement, and for a second meeting.
// SPEC meetings 7.
import { confirmed } from "../lib/confirmed.js";
import { fill, h } from "../lib/dom.js";
import { definitionOf, possibleActions } from "../lib/elections.js";
import { moment } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { fullLink, go } from "../lib/route.js";
import { ask, send, session } from "../lib/session.js";
import { forCopying, readProposal } from "../lib/voting.js";
import { t } from "../lib/words.js";
import { notice, proposalLink, quiet } from "../parts/basics.js";
import { loadCalls } from "../parts/effects.js";
import { field, form, input, localInput, readText, readTime, submit } from "../parts/form.js";
import { isPending } from "../parts/meeting-card.js";
import { decodeActions, isOnChain } from "../protocol/actions.js";
import { forecastItem } from "../protocol/meetings.js";
import { readOutlook, survivors } from "./fates.js";
import { forgetDate, keepDate, pathWith } from "./new-date.js";
import { agreement, checkPlan, explain, isMe, LINE_BYTES, requestCancellation, standAgain } from "./steps.js";

/** @import { FullMeeting, Outlook, Proposal } from "../lib/answers.js" */
/** @import { Meeting } from "../protocol/meetings.js" */
/** @import { NewDate } from "./new-date.js" */
/** @import { Item } from "./wording.js" */

/** A candidate who has declined or left is not listed again.
 * @param {Proposal} shown @param {boolean} movesCandidates whether the ledger takes them over @returns {Promise<Item>} */
async function copyOf({ proposal, type, title, description, actions_layout, privacy = "public" }, movesCandidates) {
	const actions = decodeActions(actions_layout || "00");
	const election = definitionOf({ actions });
	if (election?.office) {
		const { consents = [] } = await ask("election.get", { proposal });
		const isKept = (/** @type {unknown} */ _, /** @type {number} */ i) =>
			!movesCandidates && !consents.some(({ option, consent }) => option === i + 1 && consent === "declined");
		if (!election.options.every(isKept)) Object.assign(election, { options: election.options.filter(isKept), max_choices: 0 });
	}
	return { type, title, description, privacy, actions };
}

/** Throws unless the items match the ledger.
 * @param {FullMeeting} meeting @param {{proposal: number}[]} [chosen] (default: all items) */
async function verifiedItems(meeting, chosen) {
	const items = await Promise.all(meeting.items.map(readProposal));
	await checkPlan(meeting, items);
	return Promise.all(items.filter((item) => !chosen || chosen.some(({ proposal }) => proposal === item.proposal)).map(forCopying));
}

/** Another proposal may have paid an item since its notice, and balances may have changed. `check` fills the
 * element with the confirmations that the copies need, and throws until they are given.
 * @param {FullMeeting} meeting */
function paymentChecks(meeting) {
	const element = h("div", "stack");
	/** @type {{element: HTMLElement, check: () => Promise<void>}[] | undefined} */
	let parts;
	/** @param {Item[]} items */
	async function check(items) {
		const actions = items.flatMap(possibleActions);
		if (!actions.some((each) => isOnChain(each) || each.chain)) return;
		const calls = await loadCalls();
		parts ??= await Promise.all([calls.repeatConfirmation(items, meeting.items), calls.lossConfirmation(actions)]);
		fill(element, parts.map((part) => part.element));
		await Promise.all(parts.map((part) => part.check()));
	}
	return { element, check };
}

/** Returns the number of the new meeting.
 * @param {FullMeeting} meeting @param {{starts_ms: number, place: string}} date @param {Item[]} items */
async function callAgain({ title, chair, starts_ms: oldMs, ends_ms: oldEndMs }, { starts_ms, place }, items) {
	const ends_ms = starts_ms + Number(oldEndMs) - Number(oldMs);
	const sent = await send({ meeting: { step: "call", title, place, chair, starts_ms, ends_ms, items } })
		.catch(explain("too_many_open", "meeting.tooMany"))
		.catch(explain("bad_dates", "meeting.badDate"));
	await confirmed(sent);
	return Number((await readProposal(`${sent.proposal}`)).meeting);
}

/** Shows the meeting that an earlier attempt or a colleague has called, and reports input that it lacks.
 * @param {Meeting} called @param {{starts_ms: number, place: string}} date */
function showCalled({ meeting, starts_ms, place }, date, hasSameItems = true) {
	const isSame = hasSameItems && Number(starts_ms) === date.starts_ms && place === date.place;
	go(`/meeting/${meeting}`, isSame ? t("saved") : notice("warn", t("meeting.alreadyCalled")));
}

/** @param {{earliest_ms: string | number, latest_ms: string | number}} limits
 * @param {{starts_ms?: number, place: string}} initial */
function dateFields({ earliest_ms, latest_ms }, initial) {
	const starts = input("starts", { type: "datetime-local", value: localInput(initial.starts_ms?.toString()) });
	const place = input("place", { value: initial.place });
	const range = { from: moment(earliest_ms), until: moment(latest_ms) };
	function read() {
		const starts_ms = readTime(starts, session.client.now());
		if (starts_ms < Number(earliest_ms) || starts_ms > Number(latest_ms)) throw new Mistake("meeting.dateRange", range, starts);
		return { starts_ms, place: readText(place, LINE_BYTES) };
	}
	return { fields: [field(t("meeting.newStart"), starts, t("meeting.dateRange", range)), field(t("meeting.place"), place)], read };
}

/** @param {FullMeeting} meeting @param {Outlook} outlook @param {NewDate} date */
async function copiedItems(meeting, outlook, { onlyElections }) {
	const moved = survivors(outlook);
	const shown = await verifiedItems(meeting, onlyElections ? moved : undefined);
	return Promise.all(shown.map((each) => copyOf(each, moved.some(({ proposal }) => proposal === each.proposal))));
}

/** Takes the steps that are left, so it can be repeated after an interruption. The new call is checked first, so
 * that no meeting is cancelled for a call that would be refused.
 * @param {number} number @param {NewDate} date @param {ReturnType<typeof paymentChecks>} payments */
async function postpone(number, date, payments) {
	const meeting = await ask("meeting.get", { meeting: number });
	if (meeting.postponed_to) {
		await standAgain(meeting.postponed_to);
		const called = await ask("meeting.get", { meeting: meeting.postponed_to });
		forgetDate(meeting);
		const dropsItems = called.items.length < meeting.items.length;
		return showCalled(called, date, date.onlyElections ? called.agenda.every(({ election }) => election) : !dropsItems);
	}
	const question = { meeting: number, only_elections: date.onlyElections, starts_ms: `${date.starts_ms}`, account: session.me?.account };
	const outlook = await ask("meeting.outlook", question)
		.catch(explain("too_many_open", "meeting.tooMany"))
		.catch(explain("bad_dates", "meeting.badDate"));
	const planned = await copiedItems(meeting, outlook, date);
	const changesNothing = planned.length === meeting.items.length && date.place === meeting.place &&
		localInput(`${date.starts_ms}`) === localInput(meeting.starts_ms);
	if (changesNothing && meeting.state === "announced") throw new Mistake("meeting.sameDate");
	await payments.check(planned);
	keepDate(meeting, date);
	const isCancelled = await requestCancellation(number);
	if (!isCancelled && outlook.postponement?.needs_cancellation !== false) return go(pathWith(meeting, date), t("saved"));
	// The candidates can have changed since the first check.
	const next = await callAgain(meeting, date, await copiedItems(meeting, await readOutlook(number), date));
	await standAgain(next);
	forgetDate(meeting);
	return go(`/meeting/${next}`, t("saved"));
}

/** Whether an election is called again with candidates who must accept again. @param {FullMeeting} meeting @param {Outlook} outlook */
async function losesConsent({ agenda }, outlook) {
	const relisted = agenda.filter(({ proposal, election }) => election?.options && !survivors(outlook).some((each) => each.proposal === proposal));
	return (await Promise.all(relisted.map(({ proposal }) => readProposal(proposal)))).some((each) => definitionOf(each).office);
}

/** The node counts days of 24 hours, which a change to summer time would shift.
 * @param {FullMeeting} meeting @param {NonNullable<Outlook["postponement"]>} limits */
function lastDayMs({ starts_ms }, { earliest_ms, latest_ms, last_day_ms }) {
	const offsetMs = (/** @type {string} */ ms) => new Date(Number(ms)).getTimezoneOffset() * 60_000;
	const localMs = Number(last_day_ms) + offsetMs(last_day_ms) - offsetMs(starts_ms);
	return localMs >= Number(earliest_ms) && localMs <= Number(latest_ms) ? localMs : Number(last_day_ms);
}

/** Without a proposed date, the form for only the elections has the last permitted day.
 * @param {FullMeeting} meeting @param {Outlook} outlook for the items that the form postpones
 * @param {boolean} onlyElections @param {NewDate | null} proposed */
export async function postponeForm(meeting, outlook, onlyElections, proposed) {
	const { postponement } = outlook;
	if (!postponement) return null;
	const usual = { starts_ms: onlyElections ? lastDayMs(meeting, postponement) : undefined, place: meeting.place };
	const { fields, read } = dateFields(postponement, proposed ?? usual);
	const payments = paymentChecks(meeting);
	const isShared = meeting.conveners_needed > 1;
	const isAnnounced = meeting.state === "announced";
	const hasRequested = meeting.positions.some((each) => each.cancels && isMe(each));
	const notes = [
		onlyElections
			? h("div", "stack", h("p", "", t("meeting.cannotCancel")), h("ul", "lines", survivors(outlook).map((item) => h("li", "", proposalLink(item)))))
			: h("p", "", t("meeting.postponeHint"), (await losesConsent(meeting, outlook)) && ` ${t("meeting.confirmAgain")}`),
		isShared && isAnnounced && quiet(agreement(meeting, ({ cancels }) => cancels).text, ` ${t("meeting.requestStays")}`),
		isShared && postponement.needs_cancellation && quiet(t("meeting.twoRounds")),
		isAnnounced && hasRequested && proposed &&
			notice("info", h("p", "", t("meeting.shareDate")), h("code", "", fullLink(pathWith(meeting, proposed)))),
	];
	const label = t(onlyElections ? "meeting.postponeElections" : "meeting.postpone");
	return form("postpone", [notes, fields, payments.element], submit(label), () => postpone(meeting.meeting, { ...read(), onlyElections }, payments));
}

/** @param {FullMeeting} meeting @param {Outlook} outlook with items that missed their quorum */
export function secondMeetingForm(meeting, { missed_quorum: missed }) {
	const limits = {
		earliest_ms: session.client.now() + Number(meeting.notice_ms) + 60_000,
		latest_ms: Math.min(...missed.map(({ until_ms }) => Number(until_ms))),
	};
	const { fields, read } = dateFields(limits, { place: meeting.place });
	const payments = paymentChecks(meeting);
	return form("second", [fields, payments.element], submit(t("meeting.callSecond")), async () => {
		const date = read();
		const called = await secondMeetingOf(meeting, missed);
		if (called) return showCalled(called, date);
		const items = await Promise.all((await verifiedItems(meeting, missed)).map((each) => copyOf(each, true)));
		const forecasts = await Promise.all(items.map((item) => forecastItem(session.client, item, date.starts_ms)));
		if (forecasts.some(({ repeats }) => !repeats)) throw new Mistake("meeting.notRepeated");
		await payments.check(items);
		return go(`/meeting/${await callAgain(meeting, date, items)}`, t("saved"));
	});
}

/** The pending meeting that already repeats these items, for example after a lost response.
 * @param {FullMeeting} first @param {Outlook["missed_quorum"]} missed */
async function secondMeetingOf(first, missed) {
	const { meetings } = await ask("meeting.list");
	const later = meetings.filter((each) => isPending(each) && each.meeting > first.meeting && each.title === first.title);
	const all = await Promise.all(later.map(({ meeting }) => ask("meeting.get", { meeting })));
	// A plan has no terms yet.
	return all.find(({ agenda, terms }) => missed.every(({ proposal, title }) =>
		terms ? terms.some(({ repeats }) => repeats === proposal) : agenda.some((item) => item.title === title)));
}
