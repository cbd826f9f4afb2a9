// The people whom an act invites, and their comparison with the review file of its author.
// The file has a public key for each person, and no links.
import { h } from "../lib/dom.js";
import { Mistake } from "../lib/mistake.js";
import { describePerson, foldCell, readPeople } from "../lib/people.js";
import { isKey, reload } from "../lib/route.js";
import { session } from "../lib/session.js";
import { asWord, ListError } from "../lib/sheet.js";
import { t } from "../lib/words.js";
import { shownName, withContacts } from "../people/directory.js";
import { linkedEntries } from "../people/new-links.js";
import { readRoster } from "../people/roster.js";
import { card, link, notice, quiet, said } from "./basics.js";
import { listFile, noteList } from "./list-input.js";

/** @import { Answers } from "../lib/answers.js" */
/** @import { Note } from "../lib/sheet.js" */

export const KEY_HEADER = "invitation_key";

/** The files that were opened, by act. They contain addresses, so they are not
 * stored. `labels` maps invitations to people, in the order of the file.
 * @type {Map<number, {labels: Map<string, string>, notes: Note[]}>} */
const reviews = new Map();

/** @param {string} text */
function readReview(text) {
	const { columns, people, skipped, doubts } = readPeople(text);
	const at = columns.findIndex((title) => asWord(title) === asWord(KEY_HEADER));
	if (at < 0) throw new Mistake("review.wrongFile");
	const labels = new Map();
	for (const { line, label, cells } of people) {
		const key = foldCell(cells[at] ?? "");
		if (!isKey(key) || labels.has(key)) throw new ListError("review.badKey", line);
		labels.set(key, describePerson({ label, cells: cells.filter((_, i) => i !== at) }));
	}
	return { labels, notes: [...skipped, ...doubts] };
}

/** @param {Answers["register.act"]} act */
function comparison({ act, invitations }) {
	const review = reviews.get(act);
	if (!review) return quiet(t("people.review"));
	const { labels, notes } = review;
	const named = invitations.filter((each) => labels.has(each.invitation)).length;
	const missing = invitations.length - named;
	return [
		missing > 0
			? notice("bad", t("review.missing", { count: missing }))
			: notice("info", t("review.complete")),
		labels.size > named &&
			quiet(t("review.extra", { count: labels.size - named })),
		noteList("warn", notes),
	];
}

/** @param {Answers["register.act"]} act */
export async function invitationReview(act) {
	const labels = reviews.get(act.act)?.labels;
	const accounts = act.invitations.map((each) => ({ ...each, account: each.invitation, state: each.state ?? "" }));
	const roster = await readRoster();
	const entries = act.kind === "link" ? await linkedEntries(act.act, roster) : withContacts(accounts, roster);
	const order = new Map([...(labels?.keys() ?? [])].map((key, i) => [key, i]));
	entries.sort((a, b) => (order.get(a.account) ?? -1) - (order.get(b.account) ?? -1) || a.label.localeCompare(b.label));
	const lines = entries.map((entry) => {
		const { account, contact, state } = entry;
		const text = labels ? labels.get(account) : contact && describePerson({ label: contact.name, cells: [contact.address] });
		const name = text ? said(text) : shownName({ ...entry, label: entry.name ?? "" });
		return h("li", "", state ? link(`/people/${account}`, name) : name);
	});
	return card(
		"invitations",
		t("tab.people"),
		h("ol", { class: "invitees", tabindex: 0, "aria-label": t("tab.people") }, lines),
		act.kind === "invite" && session.me?.registrar && act.author !== session.me.account && [
			h("div", "stack", comparison(act)),
			listFile(t("review.file"), (text) => {
				reviews.set(act.act, readReview(text));
				reload();
			}),
		],
	);
}
