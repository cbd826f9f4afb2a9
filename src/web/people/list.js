// The searchable list of people. The browser sorts and searches it, and draws few rows.
// Until a large register has loaded, and for a huge one, the node searches instead.
import { fill, focusOn, h } from "../lib/dom.js";
import { foldText } from "../lib/fold.js";
import { nameQuery } from "../lib/member-search.js";
import { ask, session } from "../lib/session.js";
import { uses } from "../lib/site.js";
import { noteVisit } from "../lib/visit.js";
import { locale, t, term } from "../lib/words.js";
import { badge, button, link, quiet, row, said } from "../parts/basics.js";
import { filtered } from "../parts/filter.js";
import { field, input, select } from "../parts/form.js";
import { pagedList } from "../parts/list.js";
import { problem } from "../parts/problem.js";
import { personActions } from "./actions.js";
import { shareAddresses } from "./addresses.js";
import { delegateList } from "./delegates.js";
import { FORMER, hasKeptMembers, readDirectory, shownName, SMALL, stateBadge, WAITING, withContacts } from "./directory.js";
import { historyList } from "./history.js";
import { listTools, mailAll, mailState, sendButton } from "./links.js";
import { mailMissingLinks, renewUnmailed } from "./new-links.js";

/** @import { Route } from "../lib/route.js" */
/** @import { Entry } from "./directory.js" */
/** @import { Roster } from "./roster.js" */

const ROWS_SHOWN = 50;
const SORTED_MAX = 20_000;

/** @type {Record<string, (entry: Entry) => unknown>} */
const GROUPS = {
	everybody: ({ state, label }) => state === "member" || (WAITING.includes(state) && label),
	waiting: ({ state }) => WAITING.includes(state),
	former: ({ state, label }) => FORMER.includes(state) || (state === "withdrawn" && label),
};

/** Released links select a state. @param {URLSearchParams} query */
const groupOf = (query) =>
	query.get("show") ??
	["waiting", "former"].find((name) => GROUPS[name]({ account: "", row: "", label: name, state: query.get("state") ?? "" })) ??
	"everybody";

/** The names of each account's offices. */
export async function readRoles() {
	const { offices } = await ask("office.list");
	/** @type {Map<string | null, string[]>} */
	const roles = new Map();
	const titles = new Map([["registrars", t("member.registrar")], ["council", term("kind", "council")]]);
	for (const { office, holders = [] } of offices)
		for (const { account } of holders) roles.set(account, [...(roles.get(account) ?? []), titles.get(office) ?? office]);
	return roles;
}

/** @param {string[]} [roles] */
export const roleBadges = (roles = []) => roles.map((role) => fill(badge("info", ""), said(role)));

/** The first cell that can distinguish namesakes without addresses, with its title. @param {Entry["held"]} held */
const detailOf = (held) =>
	[...(held?.cells ?? [])].find(([, cell]) => cell && !` ${held?.label} `.includes(` ${cell} `))?.filter(Boolean).join(": ");

/** The registrars' data that the name does not show. @param {Entry} entry */
export const particulars = ({ label, contact, held }) =>
	[contact?.name, contact?.address || detailOf(held)].filter((part) => part && part !== label).join(" · ");

/** @param {Entry} entry @param {Roster} roster */
function menu(entry, roster) {
	const panel = h("div", { class: "person-actions", hidden: true });
	const toggle = button("⋯", async () => {
		panel.hidden = !panel.hidden;
		panel.toggleAttribute("data-touched", !panel.hidden);
		toggle.setAttribute("aria-expanded", `${!panel.hidden}`);
		fill(panel, !panel.hidden && (await personActions(entry, roster).catch(problem)));
	}, "person-menu");
	toggle.setAttribute("aria-expanded", "false");
	toggle.setAttribute("aria-label", `${t("people.options")}: ${shownName(entry).textContent}`);
	return [toggle, panel];
}

/** @param {Entry} entry @param {Roster} roster @param {string[]} [roles] */
function line(entry, roster, roles) {
	const { account, state, label } = entry;
	const { me } = session;
	const hasMenu = me?.registrar && state !== "withdrawing" && (label || state !== "left");
	return h(
		"div",
		{ id: `person-${account}`, class: "person" },
		h(
			"div",
			"person-name",
			h("strong", "", state === "unapproved" ? shownName(entry) : link(`/people/${account}`, shownName(entry))),
			particulars(entry) && h("small", "", said(particulars(entry))),
			row(roleBadges(roles), stateBadge(entry), mailState(entry)),
		),
		sendButton(entry, roster),
		hasMenu && menu(entry, roster),
	);
}

/** Back and a reload show as many rows as before.
 * @param {Entry[]} found @param {(entry: Entry) => HTMLElement} draw @param {string} name of the view */
function rows(found, draw, name) {
	if (found.length === 0) return quiet(t("nothingFound"));
	const list = h("div", "card lines", found.slice(0, history.state?.[name] ?? ROWS_SHOWN).map(draw));
	const more = row(button(t("showMore"), () => {
		const added = found.slice(list.children.length, list.children.length + ROWS_SHOWN).map(draw);
		list.append(...added);
		noteVisit({ [name]: list.children.length });
		more.hidden = list.children.length === found.length;
		focusOn(added[0]);
	}));
	more.hidden = list.children.length === found.length;
	return h("div", "stack", list, more);
}

/** @param {Entry} entry */
const hasFailed = ({ state, contact }) =>
	(state === "invited" && contact?.mail === "failed") || Boolean(contact?.problem && !FORMER.includes(state));

/** @param {Entry[]} entries @param {Roster} roster */
async function summary(entries, roster) {
	const count = (/** @type {string[]} */ states) => entries.filter(({ state }) => states.includes(state)).length;
	const [waiting, expired] = [count(["invited", "expired"]), count(["expired"])];
	const failed = entries.filter(hasFailed).length;
	const figures = [
		t("members.count", { count: count(["member"]) + waiting }),
		waiting > 0 && t("people.notJoined", { count: waiting }),
		expired > 0 && t("people.expiredLinks", { count: expired }),
		failed > 0 && `${t("mail.failed")}: ${failed}`,
	];
	const mail = (await mailMissingLinks(entries, roster)) ?? mailAll(entries, roster);
	return [h("p", "", figures.filter(Boolean).join(" · ")), mail, await renewUnmailed(entries, roster),
		shareAddresses(entries, roster), listTools(entries)];
}

/** Failed mail comes first, and people without a name last.
 * @param {Entry[]} entries @param {Map<string | null, string[]>} roles */
function searchIndex(entries, roles) {
	const { compare } = new Intl.Collator(locale, { numeric: true });
	return entries
		.sort((a, b) =>
			Number(hasFailed(b)) - Number(hasFailed(a)) || Number(!a.label) - Number(!b.label) || compare(a.label, b.label))
		.map((entry) => ({ entry, text: foldText([entry.label, particulars(entry), roles.get(entry.account)].join(" ")) }));
}

/** @param {URLSearchParams} query */
function controls(query) {
	const groups = uses().register ? [...Object.keys(GROUPS), "delegates", "history"] : ["everybody", "former", "delegates", "history"];
	return [
		field(t("filter.search"), input("search", { type: "search", value: query.get("search") ?? "" })),
		field(t("people.show"), select("show", groups.map((name) => [name, term("show", name)]), groupOf(query))),
	];
}

/** @param {Route} route @param {Roster} roster */
export async function peopleList(route, roster) {
	const roles = await readRoles();
	const head = h("div", { id: "people-summary", class: "stack", "data-merge": true });
	const draw = (/** @type {Entry} */ entry) => line(entry, roster, roles.get(entry.account));
	/** @type {ReturnType<typeof searchIndex> | undefined} */
	let index;
	async function load() {
		const entries = await readDirectory(roster);
		index = searchIndex(entries, roles);
		fill(head, await summary(entries, roster));
	}
	/** @param {URLSearchParams} query */
	async function results(query) {
		const [group, search] = [groupOf(query), query.get("search") ?? ""];
		const words = foldText(search).split(/[ ,]+/);
		const fits = (/** @type {string} */ folded) => words.every((word) => folded.includes(word));
		const hasName = (/** @type {string | null} */ name) => fits(foldText(name ?? ""));
		if (group === "delegates") return delegateList(hasName);
		if (group === "history") return historyList(hasName);
		const belongs = Object.hasOwn(GROUPS, group) ? GROUPS[group] : GROUPS.everybody;
		if (!index)
			return pagedList("member.list", { search: nameQuery(search).search, limit: ROWS_SHOWN }, ({ members }) =>
				withContacts(members, roster).map((entry) =>
					(group === "everybody" ? !FORMER.includes(entry.state) : Boolean(belongs(entry))) && hasName(entry.label) && draw(entry)),
			t("nothingFound"), "card lines");
		// Printed minutes abbreviate a key.
		const keyStart = /^[\da-f]{6,}/.exec(words[0])?.[0];
		const found = index.filter(({ entry, text }) => belongs(entry) && (fits(text) || (keyStart && entry.account.startsWith(keyStart))));
		return rows(found.map(({ entry }) => entry), draw, `people ${query}`);
	}
	if (session.voters <= SMALL || hasKeptMembers()) await load();
	const list = await filtered(route, controls(route.query), results);
	const redraw = () => list.querySelector("[data-touched]") || list.firstChild?.dispatchEvent(new Event("input"));
	if (!index && session.voters > SORTED_MAX && !session.me?.registrar) fill(head, quiet(t("members.unsorted")));
	else if (!index) load().then(redraw, (error) => fill(head, problem(error)));
	list.id = "people";
	return [head, list];
}
