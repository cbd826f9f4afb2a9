// Summary cards of proposals, including the member's status in each vote.
import { keptBallots, votingKeys, WATCH_MS } from "../lib/cast-ballots.js";
import { h } from "../lib/dom.js";
import { earlier, moment, timeLeft } from "../lib/format.js";
import { session } from "../lib/session.js";
import { tokenPower } from "../lib/token-power.js";
import { power, tokens } from "../lib/units.js";
import { endedByVeto } from "../lib/vetoes.js";
import { rich, t, term } from "../lib/words.js";
import {
	badge,
	choiceBadge,
	choiceName,
	link,
	notice,
	people,
	person,
	proposalLink,
	quiet,
	row,
	said,
	shownState,
	stateName,
} from "./basics.js";
import { Countdown } from "./countdown.js";
import { ListTally } from "./list-tally.js";
import { newestRule } from "./problem.js";
import { reviewLine } from "./review-line.js";
import { WinnersCheck } from "./winners-check.js";

/** @import { Obstacle, Proposal, Row, Standing } from "../lib/answers.js" */

/** @type {Record<string, string>} */
const TONES = {
	voting: "info",
	decrypting: "info",
	counting: "info",
	submitted: "warn",
	passed: "good",
	queued: "good",
	executed: "good",
	rejected: "bad",
	"partly-paid": "warn",
	"too-few": "bad",
	"execution-failed": "bad",
};

/** @param {Row} about */
const stateBadge = (about) => [
	badge(TONES[shownState(about)] ?? "plain", stateName(about)),
	(about.vetoed || endedByVeto(about)) && badge("bad", t("veto.badge")),
	about.advisory && badge("plain", t("meeting.advisory")),
];

/** @param {Row} about */
export const labels = (about) =>
	row(
		stateBadge(about),
		h(
			"span",
			"quiet",
			`${t("proposal.number", { number: about.proposal })} · ${term("type", about.type)}`,
			about.election && ` · ${t("election.title")}`,
			about.privacy && ` · ${term("tally", about.privacy)}`,
		),
	);

/** The end of voting, unless the proposal ended before that. @param {Row} about */
const closedMs = ({ voting_end_ms, ended_ms }) =>
	voting_end_ms && (!ended_ms || Number(voting_end_ms) < Number(ended_ms))
		? voting_end_ms
		: ended_ms;

/** @param {Row} about */
const needsAttendance = (about) => Boolean(about.continuation_ms) && !about.continued_from_ms;

/** The scheduled end, or the later end that a detector alert would cause. A short vote that needs attendance keeps its
 * scheduled end, because ballots usually confirm it. @param {Row} about */
export const shownEndMs = (about) =>
	(!needsAttendance(about) && about.expected_end_ms) || about.voting_end_ms;

/** That end as text. @param {Row} about */
export function endText(about) {
	const end = moment(shownEndMs(about));
	return about.may_end_early ? t("time.latest", { end }) : end;
}

/** The countdown to that end. @param {Row} about */
export const remaining = (about) =>
	rich(about.may_end_early ? "time.leftAtMost" : "time.left", { time: new Countdown(shownEndMs(about)) });

/** The other possible end of an open vote, if it has one. @param {Row} about */
export const otherEnd = (about) =>
	about.may_end_early ? t("time.whenCertain") : about.expected_end_ms && (needsAttendance(about)
		? !about.meeting && t("time.unattended", { end: moment(about.expected_end_ms) })
		: t("time.earliest", { end: moment(about.voting_end_ms) }));

/** @param {Row} about */
export function deadline(about) {
	if (about.awaits_chair) return quiet(t("meeting.awaitsChair"));
	if (about.meeting && about.state === "draft") return quiet(t("meeting.planned"));
	const end = endText(about);
	switch (shownState(about)) {
		case "voting":
			return h(
				"p",
				"",
				h("strong", "", remaining(about)),
				h("small", "", t("time.until", { end })),
				otherEnd(about) && h("small", "", otherEnd(about)),
				tokenPower.parts &&
					Number(about.voting_end_ms) <= session.client.now() &&
					h("small", "", t("time.confirming")),
			);
		case "submitted":
			// It may wait for a slot beyond its planned start: SPEC governance 7.
			return quiet(
				Number(about.voting_start_ms) < session.client.now()
					? t("time.waiting")
					: t("time.period", {
							start: moment(about.voting_start_ms),
							end,
						}),
			);
		case "draft":
			return quiet(t("time.draft", { end: moment(about.expires_ms) }));
		case "queued":
			return quiet(
				t("time.queued", { start: moment(about.execute_after_ms) }),
			);
		default:
			return reviewLine(about) ?? quiet(t("time.ended", { end: moment(closedMs(about)) }));
	}
}

/** @param {Proposal} shown */
export const plannedDates = ({ state, starts_ms, ends_ms }) =>
	state === "draft" && [
		starts_ms && quiet(t("time.plannedStart", { time: moment(starts_ms) })),
		ends_ms && quiet(t("time.plannedEnd", { time: moment(ends_ms) })),
	];

/** The reasons why voting did not last for its regular period.
 * @param {Pick<Proposal, "halted_ms" | "extended_ms" | "ended_early">} shown */
export const periodChanges = ({ halted_ms, extended_ms, ended_early }) => [
	halted_ms && quiet(t("time.halted", { time: timeLeft(Number(halted_ms)) })),
	extended_ms &&
		quiet(t("time.extended", { time: timeLeft(Number(extended_ms)) })),
	ended_early && quiet(t("time.endedEarly")),
];

/** SPEC authority 4.1. @param {string | undefined} from @param {string} advice */
export const restoreNotice = (from, advice) =>
	from && notice("warn", h("p", "", t("restore.lost", { time: moment(from) }), " ", advice));

/** @param {Proposal} shown */
export function lostBallots({ state, tally, privacy = "public", reported_loss_ms }) {
	// Before protocol version 11, a vote stays open without its key.
	const advice = !tally.lost_from_ms && privacy !== "public" ? t("restore.key") : t("restore.again");
	const isOpen = ["submitted", "voting"].includes(state);
	const validity = reported_loss_ms && !isOpen ? t("restore.valid") : t("restore.void");
	return restoreNotice(earlier(tally.lost_from_ms, reported_loss_ms), `${validity} ${isOpen ? advice : ""}`);
}

/** The rules in which a vote differs from an ordinary vote.
 * @param {Proposal} shown */
export const specialRules = ({ state, tally }) => [
	tally.attendance && ["submitted", "voting"].includes(state) && quiet(t("short.pending")),
	tally.continued_from_ms && quiet(t("short.continued", { time: moment(tally.continued_from_ms) })),
	Boolean(tally.quorum_halvings) && quiet(t("call.halved", { parts: 2 ** Number(tally.quorum_halvings) })),
	tally.fixed_end &&
		["submitted", "voting"].includes(state) &&
		quiet(t("time.fixed")),
	tally.eligible.members_before_ms &&
		quiet(
			t("proposal.electorate", {
				time: moment(tally.eligible.members_before_ms),
			}),
		),
];

/** @param {Proposal} shown */
export const secondCall = ({ tally: { repeat_until_ms } }) =>
	Number(repeat_until_ms) > session.client.now() &&
	notice("info", t("call.repeat", { time: moment(Number(repeat_until_ms)) }));

/** Explains why the member has no voting power, and what to do.
 * @param {Obstacle | null} why */
export function obstacle(why) {
	if (why?.why === "maturing")
		return notice(
			"warn",
			t("why.maturing", { time: moment(why.until_ms) }),
		);
	if (why?.why === "too_little_stake")
		return notice(
			"warn",
			session.oneVoteEach
				? t("why.no_member")
				: t("why.too_little_stake", { amount: tokens(why.stake ?? 0) }),
		);
	if ((why?.why === "probation" || why?.why === "recovered_key") && why.until_ms)
		return notice(
			"warn",
			`${term("why", why.why)} ${t("why.probationEnd", {
				time: moment(why.until_ms),
			})}`,
		);
	if (why?.why === "excluded") return notice("warn", t("why.excluded"), " ", newestRule(t("why.excludedMostly")));
	return why && notice("warn", term("why", why.why, t("error.not_eligible")));
}

/** @param {Standing} vote */
export const ignoredProxy = (vote) => vote.proxy_ignored && notice("warn", t("why.proxy"));

/** Shows how the member's delegates have voted.
 * @param {Standing} vote */
export const lentNotices = (vote) =>
	vote.lent.map((part) => {
		const chain =
			part.chain && rich("lent.chain", { names: people(part.chain, part.chain_names) });
		if (part.stranded)
			return notice(
				"warn",
				h("p", "", rich("lent.stranded", { name: person(part.to, part.to_name) })),
			);
		// In a secret vote, a proxy's own ballot does not count for its members.
		const waiting = vote.privacy === "secret" ? "lent.noProxy" : "lent.waiting";
		if (!part.carrier || !part.choice)
			return quiet(
				rich(vote.state === "submitted" ? "lent.upcoming" : waiting, {
					name: person(part.to, part.to_name),
				}),
				chain && [" ", chain],
			);
		const words = {
			name: person(part.carrier, part.carrier_name),
			choice: h("strong", "", choiceName(part.choice, vote.election)),
			amount: power(part.stake),
		};
		const plain = session.oneVoteEach || !BigInt(part.stake);
		return notice(
			"warn",
			h(
				"p",
				"",
				chain && [chain, " "],
				part.choice === "hidden" || (vote.election && part.choice === "for")
					? rich("lent.marked", words)
					: rich(plain ? "lent.votedOne" : "lent.voted", words),
				" ",
				vote.may_vote && t("lent.override"),
			),
		);
	});

/** The open votes in which a change of proxy has no effect, unless `target` is the proxy in them already.
 * @param {Standing[]} votes @param {string | null} [target] */
export function openVotesNote(votes, target) {
	const open = votes.filter(({ may_vote, ballot, lent }) => may_vote && !ballot && !lent.some(({ to }) => to === target));
	return open.length > 0 && notice("warn open-votes", h("p", "", t("delegate.openVotes")), open.map(proposalLink));
}

/** The note on an own ballot from another device, unless its receipt proves that the key in use signed it.
 * @param {Standing} vote */
export function elsewhereNote({ proposal, ballot, voting_end_ms }) {
	if (!ballot || ballot.proxy || session.client.now() >= Number(voting_end_ms) + WATCH_MS) return null;
	if (votingKeys().flatMap(keptBallots).some((each) => each.proposal === proposal && Number(each.height) >= Number(ballot.height))) return null;
	const note = h("p", { class: "quiet", hidden: true });
	import("./ballot-signer.js").then((code) => code.explainSigner(note, proposal, ballot.height)).catch(() => null);
	return note;
}

/** @param {Standing} vote */
function myPart(vote) {
	const { ballot, election } = vote;
	const duty = vote.proxy_ballots_left ? h("p", "", t("lent.missing", { count: vote.proxy_ballots_left })) : null;
	if (!ballot) return [obstacle(vote.obstacle), ignoredProxy(vote) || lentNotices(vote), duty];
	const hasMarks = election && ballot.choice === "for";
	return [row(t("ballot.yours"), !hasMarks && choiceBadge(ballot.choice, election)), elsewhereNote(vote), duty];
}

/** The node sends only the first labels, and none while it lacks the definition.
 * @param {Row} about */
function winnersLine(about) {
	const { election, state } = about;
	if (!["passed", "queued", "executed"].includes(shownState({ state, election }))) return null;
	if (!election?.winners || !election.labels) return null;
	const count = election.winners.length;
	const others = count - election.labels.length;
	const names = h("strong", "", election.labels.map((each, i) => [i > 0 && ", ", said(each)]));
	return h(
		"p",
		"",
		rich("election.winners", { count, names }),
		others > 0 && ` ${t("election.others", { count: others })}`,
		" ",
		new WinnersCheck(about),
	);
}

/** @param {Row} about @param {"h2" | "h3"} heading */
export const summary = (about, heading = "h3") =>
	h(
		"article",
		{ id: `proposal-${about.proposal}`, class: "card" },
		labels(about),
		h(heading, "", proposalLink(about)),
		deadline(about),
		winnersLine(about) ?? (about.tally && new ListTally(about.tally, about.vetoed, about.ended_early)),
	);

/** Equal for proposals whose deadlines read the same. @param {Row} about */
const deadlineKey = (about) =>
	about.state === "voting" ? `${moment(shownEndMs(about))} ${otherEnd(about)}` : deadline(about).textContent;

/** Whether a chair can close the vote within minutes, although its deadline is days away.
 * @param {Row} about @param {Set<number>} [items] those of the pending meetings */
export const isChaired = ({ proposal, state, tally }, items) =>
	state === "voting" && items?.has(proposal) && !tally?.continued_from_ms;

/** The rows of a compact list. Neighbours with the same deadline share one line for it.
 * @param {(Row | Standing)[]} votes @param {Set<number>} [items] those of the pending meetings */
export const agendaRows = (votes, items) =>
	votes.map((about, i) => {
		const isOpen = ["submitted", "voting"].includes(about.state);
		const above = votes[i - 1];
		const inMeeting = isChaired(about, items);
		const isNewDate =
			!above || inMeeting || isChaired(above, items) || deadlineKey(about) !== deadlineKey(above);
		return h(
			"article",
			{ id: `proposal-${about.proposal}` },
			isNewDate && h("div", "date", inMeeting && !about.closing ? h("strong", "", t("meeting.inSession")) : deadline(about)),
			h("h3", "", inMeeting ? link(`/meeting/${about.meeting}`, said(about.title)) : proposalLink(about)),
			!isOpen && row(stateBadge(about), winnersLine(about)),
			isOpen && about.vetoed && h("p", "", t("veto.reached")),
			isOpen && about.tally && new ListTally(about.tally, about.vetoed),
			"may_vote" in about && myPart(about),
		);
	});
