// List of proposals, filtered by state, subject and title.
import { foldText } from "../lib/fold.js";
import { go } from "../lib/route.js";
import { isTypeUsed } from "../lib/subjects.js";
import { TYPES } from "../lib/units.js";
import { withVetoes } from "../lib/vetoes.js";
import { t, term } from "../lib/words.js";
import { button, isCancelled, row } from "./basics.js";
import { filtered } from "./filter.js";
import { field, input, select } from "./form.js";
import { pagedList } from "./list.js";
import { summary } from "./summary.js";

/** @import { Row } from "../lib/answers.js" */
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

const MINUTES_MAX = 50;

/** @param {URLSearchParams} query */
function list(query) {
	const words = foldText(query.get("search") ?? "");
	const state = query.get("state") ?? undefined;
	// The filters follow the badges, and the ledger has two states that read "Cancelled".
	const wantsCancelled = state === "cancelled";
	/** @param {Row} each */
	const fits = (each) =>
		foldText(each.title).includes(words) && (wantsCancelled ? isCancelled(each) : state !== "expired" || !isCancelled(each));
	return pagedList(
		"proposal.list",
		{
			state: wantsCancelled ? undefined : state === "passed" ? "accepted" : state,
			tallies: true,
			type: query.get("type") ?? undefined,
			limit: words || wantsCancelled ? 200 : 25,
		},
		async ({ proposals }) => {
			const shown = await withVetoes(proposals.filter(fits));
			return [...shown.map((each) => summary(each, "h2")), ...Array(proposals.length - shown.length).fill(false)];
		},
		t("nothingFound"),
		"cards",
	);
}

/** The minutes omit a proposal without a result. */
function openMinutes() {
	const listed = [...document.querySelectorAll(".cards > article[id]")].slice(0, MINUTES_MAX);
	if (listed.length) go(`/minutes/${listed.map(({ id }) => id.split("-")[1]).reverse()}`);
}

/** @param {Route} route */
export async function voteSearch(route) {
	/** @param {string} name @param {string[]} words */
	const among = (name, words) =>
		select(
			name,
			[["", t("all")], ...words.map((word) => [word, term(name, word)])],
			route.query.get(name),
		);
	return [
		await filtered(
			route,
			[
				input("all", { type: "hidden", value: "1" }),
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
		row(button(t("minutes.title"), openMinutes)),
	];
}
