// The terms of an item that has not opened: its seats, its quorum, and the members who cannot vote on it.
import { h } from "../lib/dom.js";
import { definitionOf } from "../lib/elections.js";
import { decimal } from "../lib/format.js";
import { parameters } from "../lib/session.js";
import { readProposal } from "../lib/voting.js";
import { rich, t } from "../lib/words.js";
import { notice, people, quiet } from "../parts/basics.js";
import { hasMeetingTerms } from "../parts/meeting-card.js";

/** @import { Action, FullMeeting, Row } from "../lib/answers.js" */
/** @import { Forecast } from "../protocol/meetings.js" */

/** @param {Action[]} actions @returns {boolean} */
export function isResolution(actions) {
	const election = definitionOf({ actions });
	if (!election) return actions.every(({ kind }) => kind === "text");
	return !election.office && election.options.every((/** @type {{actions?: Action[]}} */ each) => isResolution(each.actions ?? []));
}

/** @param {{type: string, actions: Action[]}} item */
const isNamedElection = (item) => item.type === "standard" && Boolean(definitionOf(item)?.office);

export const isProtected = async () => Number((await parameters())["members.protection"]?.value) > 0;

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

/** @param {Forecast} forecast @param {{type: string, actions: Action[]}} item */
export function forecastLines(forecast, item) {
	const { vote_kind, base, quorum_required, without_access: count } = forecast;
	const isRollVote = vote_kind === "roll";
	return [
		termLines(forecast, hasMeetingTerms() && isNamedElection(item)),
		quiet(quorum_required > 0 ? t("meeting.quorum", { needed: decimal(quorum_required), all: decimal(base) }) : t("meeting.noQuorum")),
		isRollVote && quiet(t("meeting.rollVote")),
		count > 0 && quiet(t(isRollVote ? "meeting.noAccessRoll" : "meeting.noAccess", { count })),
		refusedLine(forecast),
	];
}

/** The lines that the notice shows to every member. They need no forecast, which scans the register.
 * @param {FullMeeting} meeting @param {Row} item */
export async function itemTerms(meeting, { proposal, action_count }) {
	const terms = meeting.terms?.find((each) => each.proposal === proposal);
	if (!terms || !action_count) return terms && termLines(terms, false);
	const shown = await readProposal(proposal);
	const isRollVote = !isNamedElection(shown) && !isResolution(shown.actions) && (await isProtected());
	return [termLines(terms, isNamedElection(shown)), isRollVote && quiet(t("meeting.rollVote"))];
}
