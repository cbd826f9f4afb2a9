// The Votes tab: meetings, open votes and results, or a search of all votes. Votes
// that need the member's ballot come first.
import { agenda, waitsForMe } from "../lib/agenda.js";
import { h } from "../lib/dom.js";
import { loadElections } from "../lib/elections.js";
import { askRows, session } from "../lib/session.js";
import { communityName, site, uses } from "../lib/site.js";
import { cancelledByVeto, withVetoes } from "../lib/vetoes.js";
import { t } from "../lib/words.js";
import { actsToApprove } from "../parts/acts.js";
import { link, linkButton, quiet, row, said } from "../parts/basics.js";
import { columns } from "../parts/columns.js";
import { exposureNotice } from "../parts/exposure.js";
import { firstSteps } from "../parts/first-steps.js";
import { backupReminder, gate } from "../parts/gate.js";
import { pagedList } from "../parts/list.js";
import { isConvener, meetingCards } from "../parts/meeting-card.js";
import { prose } from "../parts/prose.js";
import { agendaRows, isChaired, restoreNotice } from "../parts/summary.js";
import { voteSearch } from "../parts/vote-search.js";

/** @import { Row } from "../lib/answers.js" */
/** @import { Route } from "../lib/route.js" */

/** Enough for the agenda of a general meeting. */
const RESULTS_SHOWN = 12;

export const live = () => ({ types: session.oneVoteEach ? ["tally", "meeting"] : ["tally"] });

/** @param {"waiting" | "represented" | "voted" | "open" | "coming" | "vetoed" | "results"} id
 * @param {Row[]} votes @param {Set<number>} [items] those of the pending meetings */
const group = (id, votes, items, title = t(`home.${id}`, { count: votes.length })) =>
	votes.length > 0 &&
	h(
		"section",
		{ id, class: "stack", "data-merge": true },
		h("h2", "", title),
		h("div", { class: "agenda", "data-merge": true }, agendaRows(votes, items)),
	);

/** @param {Record<string, string>} filter @param {number} [count] */
const proposalsWith = (filter, count) =>
	askRows("proposal.list", "proposals", filter, count);

const openVotes = () =>
	pagedList(
		"proposal.list",
		{ state: "open", sort: "closing", ascending: true, tallies: true },
		async ({ proposals }) => agendaRows(await withVetoes(proposals)),
		t("home.none"),
		"agenda",
	);

/** @param {import("../lib/answers.js").Standing} vote */
const isSettled = (vote) => vote.represented && !vote.proxy_ballots_left;

/** A replaced key has an agenda only if it can vote on the register.
 * @param {ReturnType<typeof meetingCards>} meetings list their upcoming items themselves */
async function myVotes(meetings) {
	const [all, approvals, { items, needsApproval }] = await Promise.all([agenda().then(withVetoes), actsToApprove(), meetings]);
	if (!session.me && !all.length) return null;
	const votes = all.filter((vote) => !vote.vetoed);
	const waiting = votes.filter((vote) => waitsForMe(vote) && !isSettled(vote));
	const rest = votes.filter((vote) => !vote.may_vote && !vote.ballot);
	// A wallet may turn out to have no tokens.
	const title = waiting.some((vote) => vote.isPowerUnknown) ? t("home.title") : undefined;
	const isAsked = all.some(({ candidacy }) => candidacy?.consent === "pending");
	const mayNominate = all.some(({ state, election }) => election && state === "submitted");
	const nominations = mayNominate ? await (await loadElections()).nominationPrompts() : [];
	return [
		isAsked && h("div", "stack", (await loadElections()).consentPrompts(all)),
		group("waiting", waiting, items, title) || (!needsApproval && !approvals && !isAsked && quiet(t("home.done"))),
		waiting.length > 0 &&
			row(
				linkButton(isChaired(waiting[0], items) ? `/meeting/${waiting[0].meeting}` : `/proposal/${waiting[0].proposal}`, t("home.vote"), "primary"),
			),
		backupReminder(),
		approvals,
		...nominations,
		group(
			"represented",
			votes.filter((vote) => waitsForMe(vote) && isSettled(vote)),
			items,
		),
		group(
			"voted",
			votes.filter((vote) => vote.ballot && !waitsForMe(vote)),
			items,
		),
		group(
			"open",
			rest.filter((vote) => vote.state === "voting"),
			items,
		),
		group(
			"coming",
			rest.filter((vote) => vote.state !== "voting" && !items.has(vote.proposal)),
		),
		group(
			"vetoed",
			all.filter((vote) => vote.vetoed),
			items,
		),
	];
}

/** @param {boolean} offersMeeting */
const proposeButtons = (offersMeeting) =>
	session.entry &&
	row(
		linkButton("/propose", t("propose.title")),
		linkButton("/propose?election", t("election.new")),
		offersMeeting && linkButton("/meeting", t("meeting.plan")),
	);

async function currentVotes() {
	const meetings = meetingCards();
	const [votes, { cards, ended }, steps, uncancelled, vetoed, counting, decrypting, exposure, convenes] = await Promise.all([
		myVotes(meetings).then(
			async (mine) => mine ?? [h("h2", "", t("home.title")), await openVotes()],
		),
		meetings,
		firstSteps(),
		proposalsWith({ state: "decided", sort: "closing" }, RESULTS_SHOWN),
		cancelledByVeto(RESULTS_SHOWN),
		proposalsWith({ state: "counting" }).then(withVetoes),
		proposalsWith({ state: "decrypting" }).then(withVetoes),
		exposureNotice(),
		isConvener(),
	]);
	const decided = [...uncancelled, ...vetoed]
		.sort((a, b) => Number(b.voting_end_ms) - Number(a.voting_end_ms))
		.slice(0, Math.max(RESULTS_SHOWN, uncancelled.length));
	const results = group("results", [...decrypting, ...counting, ...decided]);
	const numbers = decided.map(({ proposal }) => proposal).sort((a, b) => a - b);
	const minutes = numbers.length > 0 && link(`/minutes/${numbers}`, t("minutes.title"));
	const open = [steps, ...[cards].flat(), ...votes, proposeButtons(convenes && !steps?.querySelector("[href$=meeting]"))];
	return [
		site.welcome && h("div", { id: "welcome" }, prose(site.welcome, 2)),
		gate(),
		...(results ? [columns(open, [results, minutes, ...ended], [])] : [...open, ...ended]),
		exposure,
	];
}

/** @param {string} path @param {string} label */
const viewLink = (path, label, isCurrent = false) =>
	h("a", { href: `#${path}`, "aria-current": isCurrent && "page" }, label);

/** @param {Route} route */
export default async function home(route) {
	const showsAll = route.query.has("all");
	return [
		h("h1", "", said(communityName())),
		h(
			"div",
			{ id: "views" },
			viewLink("/", t("home.current"), !showsAll),
			viewLink("/?all", t("home.all"), showsAll),
			uses().treasury && viewLink("/treasury", t("treasury.title")),
		),
		restoreNotice(session.lostFrom, t("restore.again")),
		...(showsAll ? [proposeButtons(await isConvener()), ...(await voteSearch(route))] : await currentVotes()),
	];
}
