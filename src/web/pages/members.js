// List of members, with who invited each of them.
import { h } from "../lib/dom.js";
import { t, term } from "../lib/words.js";
import { nameOf, person } from "../parts/basics.js";
import { filtered } from "../parts/filter.js";
import { field, input, select } from "../parts/form.js";
import { pagedList } from "../parts/list.js";

/** @import { Member } from "../lib/answers.js" */
/** @import { Route } from "../lib/route.js" */

const STATES = ["invited", "excluded", "left", "withdrawn", "expired"];

/** @param {Member} member */
const line = ({ account, name, invited_by, invited_by_name }) =>
	h(
		"div",
		"field",
		h("strong", "", person(account, name)),
		invited_by &&
			h(
				"small",
				"",
				t("member.invitedBy"),
				" ",
				nameOf(invited_by, invited_by_name),
			),
	);

/** @param {URLSearchParams} query */
const list = (query) =>
	pagedList(
		"member.list",
		{
			search: query.get("search")?.trim() || undefined,
			state: query.get("state") ?? "member",
			limit: 50,
		},
		({ members }) => members.map(line),
		t("nothingFound"),
		"card lines",
	);

/** @param {Route} route */
export default async function memberList(route) {
	return [
		h("h1", "", t("members.title")),
		await filtered(
			route,
			[
				field(
					t("filter.search"),
					input("search", {
						type: "search",
						value: route.query.get("search") ?? "",
					}),
				),
				field(
					t("filter.state"),
					select(
						"state",
						["member", ...STATES].map((state) => [
							state,
							term("standing", state),
						]),
						route.query.get("state"),
					),
				),
			],
			list,
		),
	];
}
