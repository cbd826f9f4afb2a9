// The error type for problems that the app detects itself, such as invalid
// input.
import { t } from "./words.js";

/** @import { Phrase } from "./words.js" */

/** An error whose message is already translated. */
export class Mistake extends Error {
	/** @param {Phrase} phrase
	 * @param {Record<string, string | number>} [values]
	 * @param {HTMLElement} [control] the field to correct */
	constructor(phrase, values, control) {
		super(t(phrase, values));
		this.control = control;
	}
}
