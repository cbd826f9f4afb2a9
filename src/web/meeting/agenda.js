// The items of an announced meeting, with their candidates, turnout or verified result.
import { agenda as ownAgenda } from "../lib/agenda.js";
import { newsHeight } from "../lib/checks.js";
import { confirmed } from "../lib/confirmed.js";
import { h } from "../lib/dom.js";
import { definitionOf, loadElections } from "../lib/elections.js";
import { reload } from "../lib/route.js";
import { ask, noneIf, send, session } from "../lib/session.js";
import { UNDECIDED } from "../lib/units.js";
import { readProposal } from "../lib/voting.js";
import { t } from "../lib/words.js";
import { badge, card, fold, link, linkButton, proposalLink, quiet, row, stateName } from "../parts/basics.js";
import { field, form, readText, submit, textarea } from "../parts/form.js";
import { keepsSeat } from "../parts/meeting-card.js";
import { countSummary, provenVote, resultSummary } from "../parts/result-record.js";
import { deadline } from "../parts/summary.js";
import { amendmentTools } from "./amend.js";
import { Progress, RefreshAt } from "./progress.js";
import { chairButton } from "./steps.js";
import { itemTerms } from "./terms.js";
import { Turnout } from "./turnout.js";
import { wording } from "./wording.js";

/** @import { FullMeeting, Proposal, Row } from "../lib/answers.js" */

const STATEMENT_BYTES = 1024;
const RETRY_MS = 2000;

/** Verified votes by number, id and state, so that a refresh repeats no proof.
 * @type {Map<string, import("../parts/result-record.js").ProvenVote>} */
const verified = new Map();

/** @param {Row} item */
const stateLine = (item) => row(badge(item.state === "voting" ? "info" : "plain", stateName(item)));

/** @param {Row} item */
const resultKey = ({ proposal, id, state }) => `${proposal} ${id} ${state}`;

/** @param {Row} item */
export const hasResult = ({ state, snapshot_height }) => Number(snapshot_height) > 0 && !UNDECIDED.includes(state);

/** Whether the item has a result that this tab has not verified yet. @param {Row} item */
export const lacksResult = (item) => hasResult(item) && !verified.has(resultKey(item));

/** @param {Row} item one that is not open */
export async function itemResult(item) {
	if (item.withdrawn) return row(badge("plain", t(item.amended_in ? "meeting.amended" : "meeting.withdrawn")));
	if (!hasResult(item)) return stateLine(item);
	const key = resultKey(item);
	const vote = verified.get(key) ?? (await provenVote(item.proposal, await newsHeight()).catch(noneIf("not_proven")));
	if (!vote) return quiet(t("form.working"), new RefreshAt(session.client.now() + RETRY_MS));
	if (vote.shown.state === item.state) verified.set(key, vote);
	return h("div", "pair item-result", h("div", "", resultSummary(vote)), h("div", "", countSummary(vote)));
}

/** A listed candidate must accept, for example again after a postponement. @param {Proposal} shown */
async function pendingConsent(shown) {
	const standing = (await ownAgenda(false)).find(({ proposal }) => proposal === shown.proposal);
	if (standing?.candidacy?.consent !== "pending") return null;
	const element = await (await loadElections()).consentCard(shown, true, standing);
	element?.querySelector("details")?.setAttribute("open", "");
	return element && Object.assign(element, { id: `candidacy-${shown.proposal}` });
}

/** Members stand until the chair opens the election. @param {Proposal} shown */
async function candidacy(shown) {
	const { proposal } = shown;
	const { offices } = await ask("office.list");
	const office = offices.find((each) => each.proposal === proposal);
	if (!office) return null;
	const isMine = (/** @type {{account?: string | null}} */ { account }) => account === session.me?.account;
	const endorsing = (office.endorsers > 0 || office.shortlist_places > 0) && link("/offices", t("office.endorse"));
	const isSeated = keepsSeat(office.holders.find(isMine), office, shown);
	if (definitionOf(shown).options.some(isMine)) return [endorsing, await pendingConsent(shown)];
	if (!office.nominations_end_ms || isSeated) return endorsing;
	const statement = textarea("statement", 2);
	const fields = [
		field(t("office.statement"), statement, t("office.statementHint")),
		office.endorsers > 0 && quiet(t("office.needsEndorsers", { count: office.endorsers })),
	];
	const stand = form("stand", fields, submit(t("office.nominateMe")), async () => {
		const text = readText(statement, STATEMENT_BYTES);
		await confirmed(await send({ office: { step: "stand", name: office.office, proposal, statement: text } }));
		reload(t("saved"));
	});
	return [endorsing, fold(t("office.stand"), stand)];
}

/** @param {FullMeeting} meeting @param {Row} item */
async function itemBody(meeting, item) {
	if (item.state === "voting") {
		const shown = await readProposal(item.proposal);
		return [
			shown.closing && new Progress(shown),
			new Turnout(shown),
			!shown.closing && deadline(shown),
			row(linkButton(`/proposal/${item.proposal}`, t("ballot.title"))),
			!shown.tally.continued_from_ms && chairButton(meeting, shown),
		];
	}
	if (item.state !== "submitted") return itemResult(item);
	if (!item.election) return null;
	const shown = await readProposal(item.proposal);
	const takesCandidates = session.me && !shown.election?.run_off_of;
	return [await wording(shown, shown), takesCandidates && (await candidacy(shown))];
}

/** @param {FullMeeting} meeting @param {Row} item @param {boolean} isTitleOnly */
async function itemRow(meeting, item, isTitleOnly) {
	return h(
		"li",
		{ id: `item-${item.proposal}`, class: "stack", "data-merge": true },
		h("h3", "", proposalLink(item), " ",
			Boolean(item.election?.run_off_of) && badge("info", t("meeting.runOff")),
			Boolean(item.amends) && badge("info", t("meeting.amendment")),
			item.from_floor && badge("plain", t("minutes.fromFloor"))),
		!isTitleOnly && item.awaits_chair && (await itemTerms(meeting, item)),
		!isTitleOnly && (await itemBody(meeting, item)),
		!isTitleOnly && item.awaits_chair && chairButton(meeting, item),
		!isTitleOnly && item.awaits_chair && (await amendmentTools(meeting, item)),
	);
}

/** @param {FullMeeting} meeting */
export async function agendaList(meeting, isTitleOnly = false) {
	const shown = meeting.agenda.filter(({ withdrawn }) => !isTitleOnly || !withdrawn);
	const rows = await Promise.all(shown.map((item) => itemRow(meeting, item, isTitleOnly)));
	return card("items", t("meeting.agenda"), h("ol", { class: "lines items", "data-merge": true }, rows));
}
