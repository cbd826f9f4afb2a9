// The members who have not voted, for all open votes, an agenda or one vote. The list
// is the node's, and is not verified.
import { listedPeople } from "../desk/listed.js";
import { saveCsv } from "../lib/csv.js";
import { h, withoutOverrides } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { failedImport } from "../lib/on-demand.js";
import { askRows, noneIf } from "../lib/session.js";
import { loadPhrases, locale, t, term } from "../lib/words.js";
import { badge, button, card, nameOf, notice, proposalLink, quiet, row, said, split } from "../parts/basics.js";
import { filtered } from "../parts/filter.js";
import { field, select } from "../parts/form.js";
import { readRoster } from "../people/roster.js";

/** @import { Listed } from "../desk/listed.js" */
/** @import { Member, Row } from "../lib/answers.js" */
/** @import { Route } from "../lib/route.js" */

/** `missing` has the numbers of the votes without the member's ballot.
 * @typedef {Member & {missing: number[], listed?: Listed}} Absentee */

/** Bounds the requests for one vote. */
const MEMBERS_MAX = 10_000;

/** @param {number} number */
const numbered = (number) => t("proposal.number", { number });

/** @param {Row} vote */
const voteName = ({ proposal, title }) => `${numbered(proposal)}: ${withoutOverrides(title)}`;

/** @param {Absentee} member */
const shownName = ({ name, listed }) => name ?? listed?.label ?? "";

/** The node omits members whose delegate has voted, as for `members list --not-voted`.
 * @param {Row[]} votes */
async function readAbsentees(votes) {
	const people = listedPeople();
	for (const [key, { name, address }] of Object.entries((await readRoster()).people))
		if (!people.has(key)) people.set(key, { label: name, link: "", text: address, cells: new Map([["Email", address]]) });
	/** @type {Map<number, Absentee>} */
	const byIndex = new Map();
	/** @type {Map<Row, number>} */
	const counts = new Map();
	for (const vote of votes) {
		const members = await askRows("member.list", "members", { not_voted: vote.proposal }, MEMBERS_MAX + 1)
			.catch(noneIf("not_voting"));
		if (!members) continue;
		counts.set(vote, members.length);
		for (const member of members) {
			const listed = people.get(member.invitation ?? "");
			const absentee = byIndex.get(member.index) ?? { ...member, listed, missing: [] };
			absentee.missing.push(vote.proposal);
			byIndex.set(member.index, absentee);
		}
	}
	const { compare } = new Intl.Collator(locale, { numeric: true });
	const absentees = [...byIndex.values()].sort(
		(a, b) => Number(!shownName(a)) - Number(!shownName(b)) || compare(shownName(a), shownName(b)),
	);
	return { counts, absentees };
}

/** The columns of the invitation lists come last, for a mail merge.
 * @param {Row[]} votes @param {Absentee[]} absentees */
function save(votes, absentees) {
	const columns = [...new Set(absentees.flatMap(({ listed }) => [...(listed?.cells.keys() ?? [])]))];
	saveCsv("not-voted.csv", [
		[
			t("name"),
			t("key.public"),
			t("filter.state"),
			...votes.map(voteName),
			...columns.map((column) => t("reminders.listed", { column })),
		],
		...absentees.map((member) => [
			shownName(member),
			member.account,
			term("standing", member.state),
			...votes.map(({ proposal }) => (member.missing.includes(proposal) ? t("reminders.missing") : "")),
			...columns.map((column) => member.listed?.cells.get(column) ?? ""),
		]),
	]);
}

/** The member's row of the invitation list, without repeating the name.
 * @param {Absentee} member */
function listedDetails(member) {
	const parts = member.listed?.text.split(" · ").filter((part) => part !== shownName(member)) ?? [];
	return parts.length > 0 && h("small", "", said(parts.join(" · ")));
}

/** @param {Absentee} member @param {boolean} withVotes */
const line = (member, withVotes) =>
	h(
		"li",
		"",
		split(
			h("strong", "", nameOf(member.account, shownName(member))),
			member.state !== "member" && badge("plain", term("standing", member.state)),
		),
		listedDetails(member),
		withVotes && h("small", "", member.missing.map(numbered).join(", ")),
	);

/** @param {Row[]} chosen */
async function report(chosen) {
	const { counts, absentees } = await readAbsentees(chosen);
	const votes = [...counts.keys()];
	if (!votes.length) return notice("info", t("reminders.closed"));
	if ([...counts.values()].some((count) => count > MEMBERS_MAX))
		return notice("warn", t("reminders.tooMany", { count: MEMBERS_MAX }));
	const perVote = [...counts].map(([vote, count]) =>
		h("li", "", `${numbered(vote.proposal)}: `, proposalLink(vote), h("small", "", t("reminders.count", { count }))),
	);
	return h(
		"div",
		"stack",
		votes.length < chosen.length && notice("info", t("reminders.closed")),
		h("div", "card", h("ul", "lines", perVote)),
		absentees.length === 0
			? notice("good", t("reminders.nobody"))
			: card(
					"absentees",
					t("members.count", { count: absentees.length }),
					row(
						button(t("saveCsv"), () => save(votes, absentees)),
						button(t("print"), () => print()),
					),
					h("ul", "lines", absentees.map((member) => line(member, votes.length > 1))),
				),
	);
}

/** Votes that end at the same time form an agenda. @param {Row[]} votes */
function agendaOptions(votes) {
	/** @param {Row} vote */
	const end = ({ voting_end_ms, may_end_early }) =>
		may_end_early ? t("time.latest", { end: moment(voting_end_ms) }) : moment(voting_end_ms);
	return [...new Set(votes.map(end))].flatMap((time) => {
		const items = votes.filter((vote) => end(vote) === time).map(({ proposal }) => proposal);
		const isPart = items.length > 1 && items.length < votes.length;
		return isPart ? [[items.join(), t("reminders.agenda", { count: items.length, time })]] : [];
	});
}

/** @param {Route} route */
export default async function reminders(route) {
	await loadPhrases("desk").catch(failedImport);
	const heading = h("h1", "", t("reminders.title"));
	const votes = await askRows("proposal.list", "proposals", { state: "voting", ascending: true });
	if (!votes.length) return [heading, quiet(t("home.none"))];
	const options = [
		["", t("reminders.all")],
		...agendaOptions(votes),
		...votes.map((vote) => [`${vote.proposal}`, voteName(vote)]),
	];
	const choice = select("votes", options, route.query.get("votes"));
	choice.dir = "auto";
	const isChosen = (/** @type {Row} */ { proposal }) =>
		!choice.value || choice.value.split(",").includes(`${proposal}`);
	return [
		heading,
		quiet(t("reminders.rule")),
		await filtered(route, [field(t("reminders.votes"), choice)], () => report(votes.filter(isChosen))),
	];
}
