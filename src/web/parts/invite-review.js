// Comparison of an act's invitations with the review file of its author. The
// file has a public key for each person, and no links.
import { heldInvitations } from "../lib/invitations.js";
import { Mistake } from "../lib/mistake.js";
import { describePerson, foldCell, readPeople } from "../lib/people.js";
import { isKey, reload } from "../lib/route.js";
import { session } from "../lib/session.js";
import { asWord, ListError } from "../lib/sheet.js";
import { t } from "../lib/words.js";
import { card, notice, quiet } from "./basics.js";
import { listFile, noteList } from "./list-input.js";

/** @import { Answers } from "../lib/answers.js" */
/** @import { Note } from "../lib/sheet.js" */

export const KEY_HEADER = "invitation_key";

/** The files that were opened, by act. They contain addresses, so they are not
 * stored. `labels` maps invitations to people, in the order of the file.
 * @type {Map<number, {labels: Map<string, string>, notes: Note[]}>} */
export const reviews = new Map();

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
	if (!review) return quiet(t("review.how"));
	const { labels, notes } = review;
	const named = invitations.filter((each) => labels.has(each.invitation)).length;
	const missing = invitations.length - named;
	return [
		missing > 0
			? notice("bad", t("review.missing", { count: missing }))
			: notice("info", t("review.complete")),
		labels.size > named &&
			notice("warn", t("review.extra", { count: labels.size - named })),
		noteList("warn", notes),
	];
}

/** @param {Answers["register.act"]} act */
export function invitationReview(act) {
	const { me } = session;
	const [first] = act.invitations;
	if (act.kind !== "invite" || !first || !me?.registrar) return null;
	if (act.author === me.account && heldInvitations()[first.invitation]) return null;
	return card(
		"review",
		t("review.title"),
		comparison(act),
		listFile(t("review.file"), (text) => {
			reviews.set(act.act, readReview(text));
			reload();
		}),
	);
}
