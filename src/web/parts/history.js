// An account's voting history.
import { h } from "../lib/dom.js";
import { t, term } from "../lib/words.js";
import { choiceBadge, link, proposalLink, quote, split } from "./basics.js";
import { pagedList } from "./list.js";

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
					split(proposalLink(ballot), choiceBadge(ballot.choice)),
					quote(ballot.reason),
					split(
						h("small", "", term("state", ballot.state)),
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
