// List of the ballots on a proposal, with CSV export.
import { saveCsv } from "../lib/csv.js";
import { h } from "../lib/dom.js";
import { addsUp, countedWith, exact } from "../lib/figures.js";
import { ask, askAll, session } from "../lib/session.js";
import { weight } from "../lib/units.js";
import { readProposal } from "../lib/voting.js";
import { t, term } from "../lib/words.js";
import { CheckFailed } from "../protocol/errors.js";
import {
	card,
	choiceBadge,
	notice,
	person,
	proposalLink,
	quiet,
	quote,
	split,
} from "../parts/basics.js";
import { countsTable, turnoutLine } from "../parts/counts.js";
import { action } from "../parts/form.js";
import { pagedList } from "../parts/list.js";

/** @import { Proposal } from "../lib/answers.js" */
/** @import { Route } from "../lib/route.js" */

/** @param {Proposal} shown */
async function save({ proposal }) {
	const tally = await ask("tally.get", { proposal });
	const votes = (await askAll("vote.list", { proposal })).flatMap((page) => page.votes);
	const consistent = addsUp(votes, tally);
	// Until voting ends, ballots can arrive between two requests.
	if (!consistent && !["draft", "submitted", "voting"].includes(tally.state))
		throw new CheckFailed("tally", "the ballots do not add up to the result");
	saveCsv(`ballots-${proposal}.csv`, [
		[
			t("name"),
			t("key.public"),
			t("voters.choice"),
			t("voters.weight"),
			t("reason"),
			t("voters.delegated"),
			t("counts.totalWeight"),
		],
		...votes.map((vote) => [
			vote.name ?? "",
			vote.account,
			term("choice", vote.choice),
			exact(vote.weight, tally),
			vote.reason,
			exact(vote.delegated ?? 0, tally),
			exact(countedWith(vote), tally),
		]),
	]);
	return !consistent && notice("warn", t("counts.changed"));
}

/** @param {Route} route */
export default async function voters({ args }) {
	const shown = await readProposal(args[0]);
	return [
		h("h1", "", t("voters.title")),
		h("p", "", proposalLink(shown)),
		shown.snapshot_height !== "0" &&
			card(
				"counts",
				t(shown.state === "voting" ? "tally.live" : "tally.result"),
				h("p", "", turnoutLine(shown.tally)),
				countsTable(shown.tally),
			),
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
		action("csv", t("saveCsv"), () => save(shown)),
	];
}
