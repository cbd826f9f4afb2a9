// The box with which a proposer seals a vote: SPEC hidden-votes 4.1. It needs the
// phrases of `loadSealedPhrases`.
import { fill, h } from "../lib/dom.js";
import { definitionOf } from "../lib/elections.js";
import { Mistake } from "../lib/mistake.js";
import { t } from "../lib/words.js";
import { tick } from "../parts/form.js";
import { hiddenOptionsMax } from "../protocol/plaintext.js";

/** @import { Action } from "../lib/answers.js" */

export const MODE = { public: 1, sealed: 2 };

/** The sum of the modes that the rules permit.
 * @param {Record<string, {value: string}>} rules @param {string} type
 * @param {unknown} [office] truthy for the election of an office */
export const permittedModes = (rules, type, office) =>
	Number(rules[`${office ? "office" : type}.privacy`]?.value ?? MODE.public);

export class SealBox {
	box = h("input", { type: "checkbox", name: "sealed" });
	hint = h("small", "");
	modes = MODE.public;

	/** @param {number} modes @param {boolean} [isSealed] */
	constructor(modes, isSealed = false) {
		this.element = h("div", "field", tick(this.box, [t("sealed.box"), this.hint]));
		this.box.checked = isSealed;
		this.permit(modes);
	}

	/** A ticked box is never cleared or hidden, so that a vote cannot become public
	 * unnoticed. A required box can be cleared, because a repair may always be public.
	 * @param {number} modes */
	permit(modes) {
		const isPermitted = Boolean(modes & MODE.sealed);
		const isRequired = isPermitted && !(modes & MODE.public);
		const hint = isRequired ? "sealed.required" : "sealed.boxHint";
		this.modes = modes;
		this.box.checked ||= isRequired;
		this.element.hidden = !isPermitted && !this.box.checked;
		fill(this.hint, t(isPermitted ? hint : "sealed.refused"));
	}

	/** Returns the field of a submission.
	 * @param {Action[]} actions @returns {{privacy?: string}} */
	read(actions = []) {
		if (!this.box.checked) return {};
		if (!(this.modes & MODE.sealed)) throw new Mistake("sealed.refused", {}, this.box);
		const election = definitionOf({ actions });
		// An office leaves half of the places to nominations.
		const count = election && hiddenOptionsMax(election) >> (election.office ? 1 : 0);
		if (election?.options.length > count) throw new Mistake("sealed.tooMany", { count }, this.box);
		return { privacy: "sealed" };
	}
}
