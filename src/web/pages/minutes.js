// The printable minutes of a meeting (#/minutes/meeting/NUMBER) or of any votes (#/minutes/1,2,5):
// a summary to sign, and one attachment with everything else. `?print` opens the print dialogue.
import { nodeHeight } from "../lib/checks.js";
import { h } from "../lib/dom.js";
import { definitionOf } from "../lib/elections.js";
import { moment } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { failedImport, loadPagePhrases } from "../lib/on-demand.js";
import { fullLink } from "../lib/route.js";
import { session } from "../lib/session.js";
import { communityName } from "../lib/site.js";
import { readProposal } from "../lib/voting.js";
import { loadPhrases, rich, t, term } from "../lib/words.js";
import { attendanceCard } from "../meeting/attendance.js";
import { withdrawnItem } from "../meeting/withdrawn.js";
import { button, card, facts, notice, quiet, row, said, stateName } from "../parts/basics.js";
import { placeText } from "../parts/meeting-card.js";
import { countSummary, otherRound, provenVote, resultRecord, resultSummary } from "../parts/result-record.js";
import { personOnRecord } from "../parts/vote-minutes.js";
import { CheckFailed, Refusal } from "../protocol/errors.js";
import { provenMeeting, provenTerms } from "../protocol/meetings.js";
import { provenAccount, provenProposal } from "../protocol/proven.js";

/** @import { Route } from "../lib/route.js" */
/** @import { ProvenVote } from "../parts/result-record.js" */

/** Bounds the requests that one link causes. */
const PROPOSALS_MAX = 50;

/** Opens the print dialogue once the page is shown, but not after a reload. */
class PrintOnce extends HTMLElement {
	connectedCallback() {
		history.replaceState(history.state, "", location.hash.split("?")[0]);
		setTimeout(() => print());
	}
}
customElements.define("gov-print-once", PrintOnce);

/** @param {string} list such as "1,2,5" */
function listedVotes(list) {
	const words = list.split(/,|%2c/);
	if (words.length > PROPOSALS_MAX || !words.every((each) => /^[1-9]\d{0,8}$/.test(each)))
		throw new Mistake("minutes.invalid", { count: PROPOSALS_MAX });
	return { title: t("minutes.title"), about: null, notes: null, numbers: [...new Set(words.map(Number))] };
}

/** @param {string} number @param {bigint} height */
async function meetingVotes(number, height) {
	const meeting = /^\d{1,9}$/.test(number) && (await provenMeeting(session.client, Number(number), height)).value;
	if (!meeting) throw new Refusal("not_found", "unknown meeting");
	const terms = await provenTerms(session.client, Number(number), height);
	const repeated = [...terms].filter(([, { repeats }]) => repeats);
	const { title, place, chair, chair_name, announced_ms, starts_ms, ended_ms, full_ballot, items, state } = meeting;
	const chairsName = chair_name ?? (await provenAccount(session.client, `${chair}`)).value?.name ?? null;
	const about = facts(
		[t("meeting.starts"), moment(starts_ms)],
		[term("meeting", state, term("state", state)), Boolean(ended_ms) && moment(ended_ms)],
		[t("meeting.place"), place && placeText(place)],
		[t("meeting.chair"), personOnRecord({ account: `${chair}`, name: chairsName, isLater: !chair_name })],
		[t("meeting.announced"), Boolean(announced_ms) && moment(announced_ms)],
	);
	const notes = [
		full_ballot && h("p", "", t("meeting.fullBallot")),
		repeated.map(([item]) => h("p", "", t("proposal.number", { number: item }), " · ", t("meeting.second"))),
	];
	return { title: rich("meeting.minutesOf", { title: said(title) }), about, notes, numbers: items };
}

/** @param {string} path */
const verification = (path) =>
	card(
		"verification",
		t("minutes.verification"),
		h("p", "", t("minutes.proven")),
		h("p", "", t("minutes.unproven")),
		h("p", "", t("minutes.steps")),
		facts(
			[t("fingerprint"), h("code", "", session.client.genesisHash)],
			[t("minutes.address"), h("code", "", fullLink(path))],
		),
	);

/** @param {ProvenVote} vote */
function overviewRow(vote) {
	const { proposal: number, title } = vote.shown;
	const origin = [
		vote.proven.conditions.is_from_floor && ` · ${t("minutes.fromFloor")}`,
		vote.proven.conditions.replaces > 0 && !definitionOf(vote.shown)?.office && ` · ${t("meeting.amendment")}`,
	];
	return h(
		"tr",
		"",
		h("th", { scope: "row" }, said(title), quiet(t("proposal.number", { number }), origin)),
		h("td", "", resultSummary(vote), otherRound(vote.proven)),
		h("td", "", countSummary(vote)),
	);
}

/** The notice for an item that is undecided, or that ended without a vote.
 * @param {number} number @param {bigint} minHeight */
async function missingResult(number, minHeight) {
	const shown = await readProposal(number);
	const { value } = await provenProposal(session.client, number, minHeight);
	// Nominations can change the id until voting opens.
	if (value?.snapshot_height && value.id !== shown.id) throw new CheckFailed("proposal", "the text differs from the ledger");
	return notice("warn", h("p", "",
		rich("minutes.noResult", { number, title: said(shown.title), state: stateName({ state: (value ?? shown).state }) }),
		value?.state === "voting" && ` ${t("minutes.openUntil", { time: shown.may_end_early ? t("time.latest", { end: moment(value.voting_end_ms) }) : moment(value.voting_end_ms) })}`));
}

/** @param {HTMLElement[]} rows */
function overview(rows) {
	const headings = [t("minutes.item"), t("tally.result"), t("minutes.count")];
	const head = h("tr", "", headings.map((each) => h("th", { scope: "col" }, each)));
	const table = h("table", "", h("thead", "", head), h("tbody", "", rows));
	return card("overview", t("minutes.summary"), table);
}

/** @param {Route} route */
export default async function minutes({ args, query }) {
	const [height] = await Promise.all([nodeHeight(), loadPagePhrases(), loadPhrases("meeting").catch(failedImport)]);
	const isMeeting = args[0] === "meeting";
	const { title, about, notes, numbers } = isMeeting ? await meetingVotes(args[1], height) : listedVotes(args.join("/"));
	const rows = [];
	const records = [];
	const omitted = [];
	const counted = [];
	for (const number of numbers) {
		const vote = await provenVote(number, height);
		if (vote) counted.push(number);
		const item = vote ? { row: overviewRow(vote), record: await resultRecord(vote) } : await withdrawnItem(number, height);
		if (item) {
			rows.push(item.row);
			records.push(item.record);
		} else omitted.push(await missingResult(number, height));
	}
	const head = [h("h1", "", title), h("p", "", h("strong", "", said(communityName())))];
	if (!rows.length) return [head, about, notes, omitted];
	return [
		head,
		row(button(t("print"), () => print(), "primary"), query.has("print") && new PrintOnce()),
		about,
		overview(rows),
		omitted,
		h("div", "signatures", quiet(t("minutes.place")), quiet(t("minutes.signature"))),
		h("h2", { id: "attachment" }, t("minutes.attachment")),
		notes,
		isMeeting && counted.length > 0 && (await attendanceCard(counted, height)),
		records,
		verification(`/minutes/${args.join("/")}`),
	];
}
