// The terms of an item that has not opened: its seats, its quorum, and the members who cannot vote on it.
import { h } from "../lib/dom.js";
import { definitionOf } from "../lib/elections.js";
import { decimal, moment } from "../lib/format.js";
import { hasMeetingTerms } from "../lib/session.js";
import { readProposal } from "../lib/voting.js";
import { rich, t } from "../lib/words.js";
import { notice, people, quiet } from "../parts/basics.js";
import { obstacleNotice } from "../parts/forecast.js";

/** @import { Action, FullMeeting, Row, VoteForecast } from "../lib/answers.js" */
/** @import { Forecast } from "../protocol/meetings.js" */

/** @param {{type: string, actions: Action[]}} item */
const isNamedElection = (item) => item.type === "standard" && Boolean(definitionOf(item)?.office);

/** @param {Forecast} forecast */
function refusedLine({ on_probation, new_keys, refused }) {
	const count = on_probation + new_keys;
	const names = [people(refused.map(({ account }) => account), refused.map(({ name }) => name)), count > refused.length && ", …"];
	return count > 0 && notice("warn", h("p", "", rich("meeting.refused", { names: h("span", "", names) })));
}

/** @param {{all_seats: boolean, repeats: number | null}} terms @param {boolean} isNamedOffice */
const termLines = ({ all_seats, repeats }, isNamedOffice) => [
	isNamedOffice && quiet(t(all_seats ? "meeting.allSeats" : "meeting.dueSeats")),
	Boolean(repeats) && notice("info", t("meeting.second")),
];

/** @param {Forecast & Partial<VoteForecast>} forecast @param {{type: string, actions: Action[]}} item */
export function forecastLines(forecast, item) {
	const { vote_kind, base, quorum_required, without_access: count } = forecast;
	const isRollVote = vote_kind === "roll";
	return [
		termLines(forecast, hasMeetingTerms() && isNamedElection(item)),
		quiet(quorum_required > 0 ? t("meeting.quorum", { needed: decimal(quorum_required), all: decimal(base) }) : t("meeting.noQuorum")),
		isRollVote && quiet(t("meeting.rollVote")),
		count > 0 && quiet(t(isRollVote ? "meeting.noAccessRoll" : "meeting.noAccess", { count })),
		refusedLine(forecast),
		forecast.awaits && notice(forecast.blocked ? "bad" : "warn", t("meeting.stillOpen", { time: moment(forecast.awaits.ends_ms) })),
		obstacleNotice(forecast),
		forecast.provisional && quiet(t("forecast.provisional")),
	];
}

/** The lines that the notice shows to every member.
 * @param {FullMeeting} meeting @param {Row} item */
export async function itemTerms(meeting, { proposal, action_count }) {
	const terms = meeting.terms?.find((each) => each.proposal === proposal);
	if (!terms || !action_count) return terms && termLines(terms, false);
	const shown = await readProposal(proposal);
	const isRollVote = shown.forecast?.vote_kind === "roll";
	return [termLines(terms, isNamedElection(shown)), isRollVote && quiet(t("meeting.rollVote")), obstacleNotice(shown)];
}
