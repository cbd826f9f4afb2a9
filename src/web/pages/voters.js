// List of the ballots on a proposal, with CSV export.
import { saveCsv } from "../lib/csv.js";
import { h } from "../lib/dom.js";
import { definitionOf, loadElections, withElection } from "../lib/elections.js";
import { addsUp, countedWith, exact, isConcealed } from "../lib/figures.js";
import { fullKey } from "../lib/format.js";
import { ask, askRows, session } from "../lib/session.js";
import { weight } from "../lib/units.js";
import { loadSealed, readProposal } from "../lib/voting.js";
import { t } from "../lib/words.js";
import { CheckFailed } from "../protocol/errors.js";
import {
	card,
	choiceBadge,
	choiceName,
	notice,
	link,
	proposalLink,
	proxyLine,
	quiet,
	quote,
	recordedPerson,
	shownChoice,
	split,
} from "../parts/basics.js";
import { countsTable, hiddenLine, spoiledLine, turnoutLine } from "../parts/counts.js";
import { action } from "../parts/form.js";
import { pagedList } from "../parts/list.js";

/** @import { Proposal } from "../lib/answers.js" */
/** @import { Route } from "../lib/route.js" */

/** @param {Proposal} shown */
async function save(shown) {
	const { proposal } = shown;
	const isSecret = shown.privacy === "secret";
	const definition = definitionOf(shown);
	const elections = definition ? await loadElections() : null;
	const tally = await ask("tally.get", { proposal });
	const votes = await askRows("vote.list", "votes", { proposal });
	const consistent = addsUp(votes, tally);
	// Until voting ends, ballots can arrive between two requests.
	if (!consistent && !["draft", "submitted", "voting", "decrypting"].includes(tally.state))
		throw new CheckFailed("tally", "the ballots do not add up to the result");
	saveCsv(`ballots-${proposal}.csv`, [
		[
			t("name"),
			t(session.client.token ? "wallet.address" : "key.public"),
			t("voters.choice"),
			t("voters.weight"),
			t("reason"),
			t("voters.delegated"),
			t("counts.totalWeight"),
			...(definition ? [t("count.marks")] : []),
			...(isSecret ? [t("voters.proxy")] : []),
		],
		...votes.map((vote) => [
			vote.name ?? "",
			fullKey(vote.account),
			choiceName(shownChoice(vote), definition),
			exact(vote.weight, tally),
			vote.reason,
			exact(vote.delegated ?? 0, tally),
			exact(countedWith(vote), tally),
			...(elections ? [elections.marksText(definition, vote.marks)] : []),
			...(isSecret ? [vote.proxy_name ?? vote.proxy ?? ""] : []),
		]),
	]);
	return !consistent && notice("warn", t("counts.changed"));
}

/** @param {Route} route */
export default async function voters({ args }) {
	const shown = await readProposal(args[0]);
	const definition = definitionOf(shown);
	const elections = definition ? await loadElections() : null;
	const heading = shown.state === "voting" ? "tally.live" : "tally.result";
	const hasPlaintexts =
		definition && shown.privacy === "secret" && shown.snapshot_height !== "0" && !isConcealed(shown.tally);
	return [
		h("h1", "", t("voters.title")),
		h("p", "", proposalLink(shown)),
		shown.state === "voting" && !session.client.token &&
			link(`/reminders?votes=${shown.proposal}`, t("reminders.title")),
		shown.snapshot_height !== "0" &&
			card(
				"counts",
				t(definition ? "count.turnout" : heading),
				h("p", "", turnoutLine(shown.tally), " ", hiddenLine(shown.tally)),
				countsTable(withElection(shown.tally, shown)),
				!isConcealed(shown.tally) && spoiledLine(shown.trustees?.spoiled),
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
								recordedPerson(vote.account, vote.name),
								!session.oneVoteEach &&
									h(
										"small",
										"",
										weight(vote.weight, shown.tally),
									),
							],
							choiceBadge(shownChoice(vote), definition),
						),
						vote.marks && h("p", "", elections?.marksInline(definition, vote.marks)),
						vote.delegated &&
							quiet(
								t("voters.delegate", {
									amount: weight(vote.delegated, shown.tally),
								}),
							),
						proxyLine(vote),
						quote(vote.reason),
					),
				),
			t("ballots.none"),
			"card lines",
		),
		action("csv", t("saveCsv"), () => save(shown)),
		hasPlaintexts && (await (await loadSealed()).plaintextsCard(shown)),
	];
}
