// How a saved page holds its receipt: as JSON in an element that never runs.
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
	demand(SLOT.test(page), "this is not the page for receipts");
	// Without "<" no text can end the element; as ASCII it survives mail.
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
		throw new Refusal("malformed", "the page holds no complete receipt");
	}
}

/** Null when the text is no such page. @param {string} text */
export function enclosureOf(text) {
	const slot = SLOT.exec(text);
	return slot && parseEnclosure(slot[2]);
}
