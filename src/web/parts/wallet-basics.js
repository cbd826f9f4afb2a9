// Components that the cards of the wallet page share.
import { h } from "../lib/dom.js";
import { decimal, TOKEN_PLACES } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { tokens } from "../lib/units.js";
import { t } from "../lib/words.js";
import { changed, forgetInput } from "./autosave.js";
import { button, card, quiet } from "./basics.js";
import { field, input, readAmount } from "./form.js";

/** @import { Child } from "../lib/dom.js" */
/** @import { Work } from "./form.js" */

/** A card that is replaced, even while it is in use, when its text or its `stage`
 * changes.
 * @param {string} id @param {unknown[]} stage its forms' data beyond its text
 * @param {string} title @param {Child[]} children */
export function stageCard(id, stage, title, ...children) {
	const element = card(id, title, ...children);
	element.removeAttribute("data-merge");
	element.dataset.stage = [...stage, element.textContent].join(" ");
	return element;
}

/** Prepares a live update: removes the outdated cards, and marks the others as in
 * use, so that a screen reader keeps its position. A card stays while its form is
 * waiting, so that it can show an error.
 * @param {Element} fresh */
export function dropOutdatedCards(fresh) {
	for (const shown of document.querySelectorAll("main[aria-busy=false] [data-stage]")) {
		const stage = fresh.querySelector(`#${shown.id}`)?.getAttribute("data-stage");
		if (stage === shown.getAttribute("data-stage")) shown.setAttribute("data-touched", "");
		else if (!shown.querySelector("[aria-busy=true]")) shown.remove();
	}
}

/** @param {string} text an address or a hash, which is never shortened */
export const hex = (text) => h("code", "", text);

/** Work for a form that makes the wallet prompt.
 * @param {Work} work @returns {Work} */
export const prompting = (work) => (sent) => {
	sent.progress(quiet(t("wallet.confirm")));
	return work(sent);
};

/** A field for tokens, and a button that enters the maximum.
 * @param {string} label @param {bigint} least @param {bigint} most */
export function amountField(label, least, most) {
	const control = input("amount", { inputmode: "decimal" });
	/** @param {string} text */
	const enter = (text) => {
		control.value = text;
		changed(control);
	};
	// Exactly three decimal places would be ambiguous.
	const maximum = decimal(most, TOKEN_PLACES, false).replace(/\D\d{3}$/, "$&0");
	return {
		element: field(label, control, t("wallet.available", { amount: tokens(most) })),
		all: button(t("wallet.maximum"), () => enter(maximum)),
		clear: () => enter(""),
		read() {
			const amount = readAmount(control, TOKEN_PLACES);
			if (amount < least)
				throw new Mistake("wallet.tooLittle", { amount: tokens(least) }, control);
			if (amount > most)
				throw new Mistake("wallet.tooMuch", { amount: tokens(most) }, control);
			// A restored amount would look unsent, although it may have been paid.
			if (control.form) forgetInput(control.form);
			return amount;
		},
	};
}
