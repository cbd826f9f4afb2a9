// Storage of a receipt inside a saved page, as JSON in a script element that is
// never executed.
import { demand, Refusal } from "../protocol/errors.js";

/** @import { Content } from "../protocol/proposal.js" */
/** @import { ReceiptFile } from "../protocol/receipt.js" */

/**
 * @typedef {object} Enclosure
 * @property {ReceiptFile} file
 * @property {string} [lang]
 * @property {Content[]} [proposals] What the ballots were cast on.
 */

const SLOT = /(type="application\/json" id="enclosed">)([^<]*)/;

/** @param {string} page @param {Enclosure} enclosure */
export function enclose(page, enclosure) {
	demand(SLOT.test(page), "this is not the receipt page");
	// Escape "<" so that no text can close the element, and non-ASCII
	// characters so that the page survives being sent by email.
	const json = JSON.stringify(enclosure).replace(/[^ -;=-~]/g, (unit) =>
		`\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
	return page.replace(SLOT, (_, tag) => tag + json);
}

/** @param {string} json @returns {Enclosure} */
export function parseEnclosure(json) {
	try {
		const { file, lang, proposals = [] } = JSON.parse(json);
		return { file: { ...file }, lang, proposals: [...proposals] };
	} catch {
		throw new Refusal("malformed", "the page does not contain a complete receipt");
	}
}

/** Extracts the receipt. Returns null if the text is not a receipt page.
 * @param {string} text */
export function enclosureOf(text) {
	const slot = SLOT.exec(text);
	return slot && parseEnclosure(slot[2]);
}
