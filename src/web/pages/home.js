// Home page: the community's welcome, the open votes and recent results. Votes
// that need the member's ballot come first.
import { agenda, waitsForMe } from "../lib/agenda.js";
import { h } from "../lib/dom.js";
import { loadElections } from "../lib/elections.js";
import { askRows, hasElections, hasHiddenVotes, session } from "../lib/session.js";
import { communityName, site } from "../lib/site.js";
import { t } from "../lib/words.js";
import { actsToApprove } from "../parts/acts.js";
import { link, linkButton, notice, row, said } from "../parts/basics.js";
import { columns } from "../parts/columns.js";
import { exposureNotice } from "../parts/exposure.js";
import { gate } from "../parts/gate.js";
import { pagedList } from "../parts/list.js";
import { newerRow } from "../parts/newer.js";
import { prose } from "../parts/prose.js";
import { agendaRows, restoreNotice } from "../parts/summary.js";
import { isPlaceholder } from "../protocol/newer.js";

/** @import { Row } from "../lib/answers.js" */

/** Enough for the agenda of a general meeting. */
const RESULTS_SHOWN = 12;

export const live = () => ({ types: ["tally"] });

/** @param {"waiting" | "represented" | "voted" | "open" | "coming" | "results"} id
 * @param {Row[]} votes */
const group = (id, votes) =>
	votes.length > 0 &&
	h(
		"section",
		{ id, class: "stack", "data-merge": true },
		h("h2", "", t(`home.${id}`, { count: votes.length })),
		h("div", { class: "agenda", "data-merge": true }, agendaRows(votes)),
	);

/** @param {Record<string, string>} filter @param {number} [count] */
const proposalsWith = (filter, count) =>
	askRows("proposal.list", "proposals", filter, count);

const openVotes = () =>
	pagedList(
		"proposal.list",
		{ state: "open", sort: "closing", ascending: true, tallies: true },
		({ proposals }) => agendaRows(proposals),
		t("home.none"),
		"agenda",
	);

/** A replaced key has an agenda only if it can vote on the register. */
async function myVotes() {
	const [votes, approvals] = await Promise.all([agenda(), actsToApprove()]);
	if (!session.me && !votes.length) return null;
	const waiting = votes.filter((vote) => waitsForMe(vote) && !vote.represented);
	const unknown = votes.filter(isPlaceholder);
	const rest = votes.filter((vote) => !vote.may_vote && !vote.ballot && !isPlaceholder(vote));
	const isAsked = votes.some(({ candidacy }) => candidacy?.consent === "pending");
	const mayNominate = votes.some(({ state, election }) => election && state === "submitted");
	const nominations = mayNominate ? await (await loadElections()).nominationPrompts() : [];
	return [
		isAsked && h("div", "stack", (await loadElections()).consentPrompts(votes)),
		group("waiting", waiting) || (!unknown.length && notice("good", t("home.done"))),
		...unknown.map(newerRow),
		waiting.length > 0 &&
			row(
				linkButton(`/proposal/${waiting[0].proposal}`, t("home.vote"), "primary"),
			),
		session.entry?.seed &&
			notice("warn", t("key.unsaved"), link("/key", t("key.save"))),
		approvals,
		...nominations,
		group(
			"represented",
			votes.filter((vote) => waitsForMe(vote) && vote.represented),
		),
		group(
			"voted",
			votes.filter((vote) => vote.ballot),
		),
		group(
			"open",
			rest.filter((vote) => vote.state === "voting"),
		),
		group(
			"coming",
			rest.filter((vote) => vote.state !== "voting"),
		),
	];
}

export default async function home() {
	const [votes, decided, counting, decrypting, exposure] = await Promise.all([
		myVotes().then(
			async (mine) => mine ?? [h("h2", "", t("home.title")), await openVotes()],
		),
		proposalsWith({ state: "decided", sort: "closing" }, RESULTS_SHOWN),
		hasElections() ? proposalsWith({ state: "counting" }) : [],
		hasHiddenVotes() ? proposalsWith({ state: "decrypting" }) : [],
		exposureNotice(),
	]);
	const results = [...decrypting, ...counting, ...decided];
	const links = row(
		linkButton("/calendar", t("calendar.title")),
		linkButton("/proposals", t("home.all")),
	);
	return [
		h("h1", "", said(communityName())),
		site.welcome && h("div", { id: "welcome" }, prose(site.welcome, 2)),
		restoreNotice(session.lostFrom, t("restore.again")),
		gate(),
		...(results.length
			? [columns(votes, [group("results", results)], [links])]
			: [...votes, links]),
		exposure,
	];
}
