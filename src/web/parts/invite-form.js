// The form that creates invitations, with a preview of the list.
import { fill, h } from "../lib/dom.js";
import { foldText } from "../lib/fold.js";
import { heldInvitations, invite, isRetry } from "../lib/invitations.js";
import { Mistake } from "../lib/mistake.js";
import { describePerson, readInvitees } from "../lib/people.js";
import { askRows, session } from "../lib/session.js";
import { rich, t } from "../lib/words.js";
import { showOwnAct } from "./acts.js";
import { quiet, said } from "./basics.js";
import { field, form, input, readTime, submit, textarea, tick } from "./form.js";
import { LIST_SIZE_MAX, listFile, listProblem, noteList } from "./list-input.js";

/** @import { People } from "../lib/people.js" */

const INVITATIONS_MAX = 1000;
/** In a larger network, loading all names would take too many requests. */
const COMPARED_ACCOUNTS_MAX = 5000;

async function memberNames() {
	const members =
		session.voters > COMPARED_ACCOUNTS_MAX
			? []
			: await askRows("member.list", "members", { state: "member" });
	return new Set(members.flatMap(({ name }) => (name ? foldText(name) : [])));
}

/** @param {string} text @param {Set<string>} members their folded names */
function check(text, members) {
	if (text.length > LIST_SIZE_MAX) throw new Mistake("list.tooLarge");
	const list = readInvitees(text);
	if (list.people.length > INVITATIONS_MAX)
		throw new Mistake("registrar.count", { count: INVITATIONS_MAX });
	if (isRetry(list)) return list;
	const earlier = new Set(
		Object.values(heldInvitations()).map(({ label }) => foldText(label)),
	);
	for (const { line, label } of list.people)
		if (members.has(foldText(label)))
			list.doubts.push({ phrase: "list.isMember", line, value: label });
		else if (earlier.has(foldText(label)))
			list.doubts.push({ phrase: "list.invitedBefore", line, value: label });
	return list;
}

/** @param {People} list */
const preview = ({ columns, unused, people, skipped, doubts }) => [
	h("h3", { id: "invitees" }, t("list.preview", { count: people.length })),
	columns.length === 0 && quiet(t("list.noHeader")),
	unused.length > 0 && quiet(rich("list.unused", { value: said(unused.join(", ")) })),
	people.length > 0 &&
		h(
			"ol",
			{ class: "invitees", tabindex: 0, "aria-labelledby": "invitees" },
			people.map((person) =>
				h("li", { value: person.line }, said(describePerson(person))),
			),
		),
	noteList("info", skipped),
	noteList("warn", doubts),
];

/** The list's controls and its preview, which follows every change.
 * @param {Set<string>} members */
function listField(members) {
	const text = textarea("labels", 6);
	const confirmed = h("input", { type: "checkbox", name: "confirmed" });
	const shown = h("div", { id: "list-preview", class: "stack", "data-transient": true });

	/** Returns null for a list that is refused. */
	function update() {
		fill(shown);
		try {
			const list = check(text.value, members);
			if (text.value.trim()) fill(shown, preview(list));
			if (list.doubts.length > 0)
				shown.append(h("div", "field", tick(confirmed, t("list.confirm"))));
			return list;
		} catch (error) {
			fill(shown, h("div", { role: "alert" }, listProblem(error)));
			return null;
		}
	}

	function read() {
		const list = update();
		if (!list) throw new Mistake("list.correct", {}, text);
		if (list.people.length === 0)
			throw new Mistake("registrar.count", { count: INVITATIONS_MAX }, text);
		if (list.doubts.length > 0 && !confirmed.checked)
			throw new Mistake("list.confirmFirst", {}, confirmed);
		return list;
	}

	text.oninput = () => {
		confirmed.checked = false;
		update();
	};
	const file = listFile(t("list.file"), (content) => {
		text.value = content;
		text.dispatchEvent(new Event("input", { bubbles: true }));
	});
	const entry = field(t("registrar.whom"), text, t("registrar.whomHint"));
	return { elements: [entry, file, shown], read };
}

export async function inviteForm() {
	const list = listField(await memberNames());
	const suggest = h("input", { type: "checkbox", name: "suggest" });
	const until = input("until", { type: "date" });
	return form(
		"invite",
		[
			...list.elements,
			tick(suggest, t("registrar.suggest")),
			field(t("registrar.expires"), until, t("optional")),
		],
		submit(t("registrar.make")),
		async () => {
			await invite(list.read(), readTime(until, session.client.now()), suggest.checked);
			await showOwnAct();
		},
	);
}
