// List of proposals, filtered by state, subject and title.
import { h } from "../lib/dom.js";
import { foldText } from "../lib/fold.js";
import { hasElections } from "../lib/session.js";
import { isTypeUsed } from "../lib/subjects.js";
import { TYPES } from "../lib/units.js";
import { t, term } from "../lib/words.js";
import { linkButton, row } from "../parts/basics.js";
import { filtered } from "../parts/filter.js";
import { field, input, select } from "../parts/form.js";
import { pagedList } from "../parts/list.js";
import { summary } from "../parts/summary.js";

/** @import { Route } from "../lib/route.js" */

const STATES = [
	"voting",
	"decrypting",
	"counting",
	"submitted",
	"passed",
	"queued",
	"executed",
	"rejected",
	"cancelled",
	"expired",
	"execution-failed",
	"draft",
];

export const live = () => ({ types: ["tally"] });

/** @param {URLSearchParams} query */
function list(query) {
	const words = foldText(query.get("search") ?? "");
	const state = query.get("state") ?? undefined;
	return pagedList(
		"proposal.list",
		{
			state: state === "passed" ? "accepted" : state,
			tallies: true,
			type: query.get("type") ?? undefined,
			limit: words ? 200 : 25,
		},
		({ proposals }) =>
			proposals.map((each) => foldText(each.title).includes(words) && summary(each, "h2")),
		t("nothingFound"),
		"cards",
	);
}

/** @param {Route} route */
export default async function proposalList(route) {
	/** @param {string} name @param {string[]} words */
	const among = (name, words) =>
		select(
			name,
			[["", t("all")], ...words.map((word) => [word, term(name, word)])],
			route.query.get(name),
		);
	return [
		h(
			"div",
			"row spread",
			h("h1", "", t("tab.proposals")),
			row(
				linkButton("/propose", t("propose.title")),
				hasElections() && linkButton("/propose?election", t("election.new")),
			),
		),
		await filtered(
			route,
			[
				field(t("filter.state"), among("state", STATES)),
				field(t("subject"), among("type", TYPES.filter(isTypeUsed))),
				field(
					t("filter.search"),
					input("search", {
						type: "search",
						value: route.query.get("search") ?? "",
					}),
				),
			],
			list,
		),
	];
}
