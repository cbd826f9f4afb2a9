// Home page: open votes, starting with those that need the member's ballot.
import { agenda, waitsForMe } from "../lib/agenda.js";
import { h } from "../lib/dom.js";
import { session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { actsToApprove } from "../parts/acts.js";
import { link, linkButton, notice, row } from "../parts/basics.js";
import { gate } from "../parts/gate.js";
import { pagedList } from "../parts/list.js";
import { summary } from "../parts/summary.js";

/** @import { Row } from "../lib/answers.js" */

export const live = () => ({ types: [] });

/** @param {"waiting" | "voted" | "open" | "coming"} id
 * @param {Row[]} votes */
const group = (id, votes) =>
	votes.length > 0 &&
	h(
		"section",
		{ id, class: "stack", "data-merge": true },
		h("h2", "", t(`home.${id}`, { count: votes.length })),
		votes.map((vote) => summary(vote)),
	);

const openVotes = () =>
	pagedList(
		"proposal.list",
		{ state: "open", sort: "closing", ascending: true },
		({ proposals }) => proposals.map((each) => summary(each, "h2")),
		t("home.none"),
	);

/** A replaced key has an agenda only if it can vote on the register. */
async function myVotes() {
	const [votes, approvals] = await Promise.all([agenda(), actsToApprove()]);
	if (!session.me && !votes.length) return null;
	const waiting = votes.filter(waitsForMe);
	const rest = votes.filter((vote) => !vote.may_vote && !vote.ballot);
	return [
		group("waiting", waiting) || notice("good", t("home.done")),
		waiting.length > 1 && row(linkButton("/together", t("together.title"))),
		session.entry?.seed &&
			notice("warn", t("key.unsaved"), link("/key", t("key.save"))),
		approvals,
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
	return [
		h("h1", "", t("home.title")),
		gate(),
		(await myVotes()) ?? (await openVotes()),
		h(
			"p",
			"row",
			linkButton("/calendar", t("calendar.title")),
			linkButton("/proposals", t("home.all")),
		),
	];
}
