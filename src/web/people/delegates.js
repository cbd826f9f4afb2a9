// Directory of delegates, with their voting records.
import { h } from "../lib/dom.js";
import { session } from "../lib/session.js";
import { power } from "../lib/units.js";
import { t } from "../lib/words.js";
import {
	choiceBadge,
	linkButton,
	person,
	proposalLink,
	quiet,
	quote,
	row,
	split,
} from "../parts/basics.js";
import { pagedList } from "../parts/list.js";
import { marksLine } from "../parts/marks-line.js";

/** @import { Answers } from "../lib/answers.js" */

/** The node counts a member's stake for each of that member's delegates, and before the cap.
 * @param {Answers["delegate.list"]["delegates"][0]} delegate */
const isOverstated = ({ castable, stake }) => typeof castable === "string" && BigInt(castable) < BigInt(stake);

/** @param {Answers["delegate.list"]} page */
const cards = ({ delegates, votes }) =>
	delegates.map((delegate) =>
		h(
			"article",
			"card",
			h("h2", "", person(delegate.account, delegate.name)),
			quiet(
				t(isOverstated(delegate) ? "delegates.chosen" : "delegates.trust", {
					count: delegate.principals,
					amount: power(delegate.stake),
				}),
				" ",
				typeof delegate.castable === "string" &&
					delegate.castable !== delegate.stake &&
					`${t("delegates.castable", { amount: power(delegate.castable) })} `,
				t("member.tookPart", delegate.participation),
			),
			h(
				"ul",
				"lines",
				votes.map((vote) => {
					const ballot = delegate.ballots.find(
						(each) => each.proposal === vote.proposal,
					);
					return (
						ballot &&
						h(
							"li",
							"stack",
							split(
								proposalLink(vote),
								choiceBadge(ballot.choice, ballot.election),
							),
							marksLine(ballot),
							quote(ballot.reason),
						)
					);
				}),
			),
			delegate.account !== session.me?.account &&
				row(
					linkButton(
						`/power/${delegate.account}`,
						t("delegate.title"),
					),
				),
		),
	);

/** @param {(name: string | null) => boolean} fits */
export async function delegateList(fits) {
	const draw = (/** @type {Answers["delegate.list"]} */ page) =>
		cards({ ...page, delegates: page.delegates.filter(({ name }) => fits(name)) });
	return h(
		"div",
		"stack",
		await pagedList("delegate.list", { indirect: true }, draw, t("nothingFound")),
		row(linkButton("/power", t("delegates.other"))),
	);
}
