import { t } from "./words.js";

/** @import { Phrase } from "./words.js" */

/** What the app itself refuses, already in the member's language. */
export class Mistake extends Error {
	/** @param {Phrase} phrase
	 * @param {Record<string, string | number>} [values]
	 * @param {HTMLElement} [control] where to put it right */
	constructor(phrase, values, control) {
		super(t(phrase, values));
		this.control = control;
	}
}
