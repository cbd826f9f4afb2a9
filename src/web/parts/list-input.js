// Components shared by the forms that read a list of people: the file field and
// the reader's messages.
import { fill, h } from "../lib/dom.js";
import { Mistake } from "../lib/mistake.js";
import { ListError } from "../lib/sheet.js";
import { rich } from "../lib/words.js";
import { decodeTextFile } from "../protocol/bytes.js";
import { notice, said } from "./basics.js";
import { field } from "./form.js";
import { problem } from "./problem.js";

/** @import { Note } from "../lib/sheet.js" */

export const LIST_SIZE_MAX = 1 << 20;
const NOTES_PER_KIND = 20;
/** The first bytes of .xlsx and .ods files, and of .xls files. */
const WORKBOOKS = ["80,75,3,4", "208,207,17,224"];

/** @param {Note} note */
const sentence = ({ phrase, line, value = "" }) =>
	h("p", "", rich(phrase, { line, value: said(`${value}`) }));

/** Each kind of note is limited separately, so that a frequent kind cannot hide a
 * rare one.
 * @param {Note[]} notes */
function sentences(notes) {
	return [...new Set(notes.map(({ phrase }) => phrase))].flatMap((kind) => {
		const alike = notes.filter(({ phrase }) => phrase === kind);
		const count = alike.length - NOTES_PER_KIND;
		const shown = alike.slice(0, NOTES_PER_KIND).map(sentence);
		return count > 0 ? [...shown, h("p", "", rich("list.more", { count }))] : shown;
	});
}

/** @param {string} tone @param {Note[]} notes */
export const noteList = (tone, notes) => notes.length > 0 && notice(tone, sentences(notes));

/** @param {unknown} error */
export const listProblem = (error) =>
	error instanceof ListError ? noteList("bad", [error.note]) : problem(error);

/** @param {File} file @param {boolean} canPaste whether the form also takes pasted cells */
export async function textOf(file, canPaste = false) {
	if (canPaste && WORKBOOKS.includes(`${new Uint8Array(await file.slice(0, 4).arrayBuffer())}`))
		throw new Mistake("list.workbook");
	if (file.size > LIST_SIZE_MAX) throw new Mistake("list.tooLarge");
	const text = decodeTextFile(new Uint8Array(await file.arrayBuffer()));
	// Another program has already misread the file.
	if (text.includes("\ufffd")) throw new Mistake("error.encoding");
	return text;
}

/** @param {string} label @param {(text: string) => void} use may throw @param {boolean} [canPaste] */
export function listFile(label, use, canPaste) {
	const status = h("div", { role: "status" });
	const control = h("input", { type: "file", name: "list" });
	control.onchange = async () => {
		const file = control.files?.[0];
		fill(status);
		try {
			if (file) use(await textOf(file, canPaste));
		} catch (error) {
			fill(status, listProblem(error));
			status.setAttribute("data-touched", "");
		}
		// Allow the same file to be chosen again after a correction.
		control.value = "";
	};
	return h("div", "", field(label, control), status);
}
