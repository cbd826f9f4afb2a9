// Storage of a receipt inside a saved page, as JSON in a script element that is
// never executed.
import { decodeTextFile } from "../protocol/bytes.js";
import { demand, Refusal } from "../protocol/errors.js";
import { isBinaryReceipt, parseReceiptFile } from "../protocol/receipt.js";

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

/** Reads a saved page, or a receipt in any other form.
 * @param {Uint8Array} bytes @returns {Enclosure} */
export function readReceiptFile(bytes) {
	const slot = !isBinaryReceipt(bytes) && SLOT.exec(decodeTextFile(bytes));
	return slot ? parseEnclosure(slot[2]) : { file: parseReceiptFile(bytes) };
}
