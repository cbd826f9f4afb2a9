// List of the ballots on a proposal, with CSV export.
import { saveCsv } from "../lib/csv.js";
import { h } from "../lib/dom.js";
import { POINT_PLACES, TOKEN_PLACES, decimal } from "../lib/format.js";
import { askAll, session } from "../lib/session.js";
import { weight } from "../lib/units.js";
import { readProposal } from "../lib/voting.js";
import { t, term } from "../lib/words.js";
import {
	choiceBadge,
	person,
	proposalLink,
	quiet,
	quote,
	split,
} from "../parts/basics.js";
import { action } from "../parts/form.js";
import { pagedList } from "../parts/list.js";

/** @import { Proposal } from "../lib/answers.js" */
/** @import { Route } from "../lib/route.js" */

/** @type {Record<string, number>} */
const PLACES = {
	"token-weighted": TOKEN_PLACES,
	"reputation-weighted": POINT_PLACES,
};

/** @param {Proposal} shown */
async function save({ proposal, tally }) {
	const pages = await askAll("vote.list", { proposal });
	saveCsv(`ballots-${proposal}.csv`, [
		[
			t("name"),
			t("key.public"),
			t("voters.choice"),
			t("voters.weight"),
			t("reason"),
			t("voters.delegated"),
		],
		...pages
			.flatMap((page) => page.votes)
			.map((vote) => [
				vote.name ?? "",
				vote.account,
				term("choice", vote.choice),
				decimal(vote.weight, PLACES[tally.mechanism], false),
				vote.reason,
				decimal(vote.delegated ?? "0", PLACES[tally.mechanism], false),
			]),
	]);
}

/** @param {Route} route */
export default async function voters({ args }) {
	const shown = await readProposal(args[0]);
	return [
		h("h1", "", t("voters.title")),
		h("p", "", proposalLink(shown)),
		await pagedList(
			"vote.list",
			{ proposal: shown.proposal, limit: 100 },
			({ votes }) =>
				votes.map((vote) =>
					h(
						"div",
						"stack",
						split(
							[
								person(vote.account, vote.name),
								!session.oneVoteEach &&
									h(
										"small",
										"",
										weight(vote.weight, shown.tally),
									),
							],
							choiceBadge(vote.choice),
						),
						vote.delegated &&
							quiet(
								t("voters.delegate", {
									amount: weight(vote.delegated, shown.tally),
								}),
							),
						quote(vote.reason),
					),
				),
			t("ballots.none"),
			"card lines",
		),
		quiet(t("voters.own")),
		action("csv", t("saveCsv"), () => save(shown)),
	];
}
