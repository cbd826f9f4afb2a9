// List of members, with who invited each of them.
import { h } from "../lib/dom.js";
import { heldInvitations } from "../lib/invitations.js";
import { allMembers, nameQuery } from "../lib/member-search.js";
import { session } from "../lib/session.js";
import { locale, t, term } from "../lib/words.js";
import { nameOf, person, quiet } from "../parts/basics.js";
import { filtered } from "../parts/filter.js";
import { field, input, select } from "../parts/form.js";
import { pagedList } from "../parts/list.js";
import { orNewer } from "../parts/newer.js";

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

/** Gives unused invitations their names from this device's lists. @param {Member[]} members */
function labelled(members) {
	const held = session.me?.registrar ? heldInvitations() : {};
	return members.map((member) => ({ ...member, name: member.name ?? held[member.account]?.label }));
}

/** Members without a name come last. @param {Member[]} members */
function sorted(members) {
	const { compare } = new Intl.Collator(locale, { numeric: true });
	members.sort(
		(a, b) => Number(!a.name) - Number(!b.name) || compare(a.name ?? "", b.name ?? ""),
	);
	return [
		quiet(t("members.count", { count: members.length })),
		h("div", "card lines", members.map(orNewer(line))),
	];
}

/** @param {Record<string, unknown>} filter @param {(member: Member) => boolean} fits */
const unsorted = async (filter, fits) => [
	quiet(t("members.unsorted")),
	await pagedList(
		"member.list",
		{ ...filter, limit: 50 },
		({ members }) => labelled(members.filter(fits)).map(line),
		t("nothingFound"),
		"card lines",
	),
];

/** @param {URLSearchParams} query */
async function list(query) {
	const { search, fits } = nameQuery(query.get("search") ?? "");
	const filter = { search, state: query.get("state") ?? "member" };
	const members = (await allMembers(filter))?.filter(fits);
	if (members?.length === 0) return quiet(t("nothingFound"));
	return h("div", "stack", members ? sorted(labelled(members)) : await unsorted(filter, fits));
}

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
							state === "excluded" ? t("members.ended") : term("standing", state),
						]),
						route.query.get("state"),
					),
				),
			],
			list,
		),
	];
}
