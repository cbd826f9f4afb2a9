// An account's voting history.
import { fill, h } from "../lib/dom.js";
import { ask, session } from "../lib/session.js";
import { power, weight } from "../lib/units.js";
import { t } from "../lib/words.js";
import { choiceBadge, link, proposalLink, proxyLine, quiet, quote, shownChoice, split, stateName } from "./basics.js";
import { pagedList } from "./list.js";
import { marksLine } from "./marks-line.js";

/** The unit of voting power depends on the proposal, so it is fetched later.
 * @param {number} proposal @param {string} delegated */
function delegatedNote(proposal, delegated) {
	if (session.oneVoteEach)
		return quiet(t("voters.delegate", { amount: power(delegated) }));
	const note = quiet(t("counts.alsoDelegated"));
	ask("tally.get", { proposal, proof: false }).then(
		(tally) => fill(note, t("voters.delegate", { amount: weight(delegated, tally) })),
		() => note,
	);
	return note;
}

/** Lists an account's ballots, each with a link to its receipt.
 * @param {string} account */
export const ballotHistory = (account) =>
	pagedList(
		"voter.ballots",
		{ account },
		({ ballots }) =>
			ballots.map((ballot) =>
				h(
					"div",
					"stack",
					split(proposalLink(ballot), choiceBadge(shownChoice(ballot), ballot.election)),
					marksLine(ballot),
					ballot.delegated && delegatedNote(ballot.proposal, ballot.delegated),
					proxyLine(ballot),
					quote(ballot.reason),
					split(
						h("small", "", stateName(ballot)),
						link(
							`/receipt/${ballot.proposal}/${account}`,
							t("receipt.title"),
						),
					),
				),
			),
		t("ballots.none"),
		"card lines",
	);
