// The import of a payment list into the proposal form, which loads it on demand.
import { withoutOverrides } from "../lib/dom.js";
import { Mistake } from "../lib/mistake.js";
import { failedImport } from "../lib/on-demand.js";
import { ListError } from "../lib/sheet.js";
import { loadPhrases } from "../lib/words.js";
import { textOf } from "../parts/list-input.js";
import { readPayments } from "./payment-list.js";

const QUOTED_LENGTH = 80;
/** The advice of these messages suits only a list of people. */
const ABOUT_PEOPLE = ["list.total", "list.units"];

/** @param {File} file @param {import("./payment-list.js").Treasury} treasury */
export async function importPayments(file, treasury) {
	await loadPhrases("desk").catch(failedImport);
	try {
		return await readPayments(await textOf(file), treasury);
	} catch (error) {
		if (!(error instanceof ListError)) throw error;
		const { phrase, line, value = "" } = error.note;
		throw new Mistake(ABOUT_PEOPLE.includes(phrase) ? "payments.other" : phrase,
			{ line, value: withoutOverrides(`${value}`).slice(0, QUOTED_LENGTH) });
	}
}
