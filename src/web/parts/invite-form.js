// The form that creates invitations, with a preview of the list.
import { fill, h } from "../lib/dom.js";
import { foldText } from "../lib/fold.js";
import { heldInvitations, invite, isRetry } from "../lib/invitations.js";
import { invitationStates, pairInvitations } from "../lib/invited-before.js";
import { Mistake } from "../lib/mistake.js";
import { describePerson, readInvitees } from "../lib/people.js";
import { askRows, send, session } from "../lib/session.js";
import { rich, t } from "../lib/words.js";
import { showOwnAct } from "./acts.js";
import { notice, quiet, said } from "./basics.js";
import { field, form, input, readTime, submit, textarea, tick } from "./form.js";
import { LIST_SIZE_MAX, listFile, listProblem, noteList } from "./list-input.js";

/** @import { Person } from "../lib/people.js" */

const INVITATIONS_MAX = 1000;
/** In a larger network, loading all names would take too many requests. */
const COMPARED_ACCOUNTS_MAX = 5000;

/** The members' folded names, and the states of invitations. */
async function readRegister() {
	const all =
		session.voters > COMPARED_ACCOUNTS_MAX ? [] : await askRows("member.list", "members", {});
	const names = all.flatMap(({ name, state }) => (name && state === "member" ? foldText(name) : []));
	return { names: new Set(names), states: await invitationStates(all) };
}

/** @typedef {Awaited<ReturnType<typeof readRegister>>} Register */

/** @param {Person[]} people @param {Register} register
 * @returns {import("../lib/sheet.js").Note[]} */
function namesakes(people, { names, states }) {
	const earlier = new Set(
		Object.entries(heldInvitations()).flatMap(([key, { label }]) =>
			states.get(key) === "withdrawn" ? [] : foldText(label),
		),
	);
	return people.flatMap(({ line, label: value }) => {
		if (names.has(foldText(value))) return { phrase: "list.isMember", line, value };
		return earlier.has(foldText(value)) ? { phrase: "list.invitedBefore", line, value } : [];
	});
}

/** Keeps the people who need a link. `expired` has the invitations that their links replace.
 * @param {string} text @param {Register} register */
function check(text, register) {
	if (text.length > LIST_SIZE_MAX) throw new Mistake("list.tooLarge");
	const all = readInvitees(text);
	const pairs = pairInvitations(all.people, register.states);
	const renewed = new Map([...pairs].filter(([, key]) => register.states.get(key) === "expired"));
	const people = all.people.filter((person) => !pairs.has(person) || renewed.has(person));
	if (people.length > INVITATIONS_MAX)
		throw new Mistake("registrar.count", { count: INVITATIONS_MAX });
	const list = { ...all, people, expired: [...renewed.values()], known: pairs.size - renewed.size };
	if (!isRetry(list))
		list.doubts.push(...namesakes(people.filter((person) => !renewed.has(person)), register));
	return list;
}

/** @param {ReturnType<typeof check>} list */
const preview = ({ columns, unused, people, skipped, doubts, known, expired }) => [
	h("h3", { id: "invitees" }, t("list.preview", { count: people.length })),
	known > 0 && quiet(t("list.known", { count: known })),
	expired.length > 0 && quiet(t("list.renewed", { count: expired.length })),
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
 * @param {Register} register */
function listField(register) {
	const text = textarea("labels", 6);
	const confirmed = h("input", { type: "checkbox", name: "confirmed" });
	const shown = h("div", { id: "list-preview", class: "stack", "data-transient": true });

	/** Returns null for a list that is refused. */
	function update() {
		fill(shown);
		try {
			const list = check(text.value, register);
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
	const register = await readRegister();
	const count = [...register.states.values()].filter((state) => state === "expired").length;
	const list = listField(register);
	const suggest = h("input", { type: "checkbox", name: "suggest" });
	const until = input("until", { type: "date" });
	return form(
		"invite",
		[
			count > 0 && notice("info", t("list.expired", { count })),
			...list.elements,
			tick(suggest, t("registrar.suggest")),
			field(t("registrar.expires"), until, t("optional")),
		],
		submit(t("registrar.make")),
		async () => {
			const invitees = list.read();
			const expires_ms = readTime(until, session.client.now());
			// An expired invitation can count for the quorum until it is withdrawn.
			const keys = invitees.expired.sort();
			if (keys.length > 0) await send({ register_act: { kind: "withdraw", keys } });
			for (const key of keys) register.states.set(key, "withdrawn");
			await invite(invitees, expires_ms, suggest.checked);
			await showOwnAct();
		},
	);
}
