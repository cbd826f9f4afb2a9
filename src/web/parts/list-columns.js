// The controls with which a registrar chooses the columns of a list of people.
import { h } from "../lib/dom.js";
import { ROLES } from "../lib/people-columns.js";
import { t } from "../lib/words.js";
import { field, select, tick } from "./form.js";

/** @import { Layout } from "../lib/people.js" */
/** @import { Choices } from "../lib/people-columns.js" */
/** @import { Phrase } from "../lib/words.js" */

/** @type {Record<string, Phrase>} */
const LABELS = { name: "name", first: "list.firstName", last: "list.lastName", mail: "mail.address" };
const EXAMPLE_LETTERS = 40;

export class ColumnChoice {
	/** @type {Choices} */
	choices = {};
	allowsHeader = true;
	isOpen = false;
	/** The line to which the choices belong. */
	top = "";

	/** @param {() => void} changed must show `controls` again */
	constructor(changed) {
		this.changed = changed;
	}

	/** Discards the choices if the list's first line has changed, because they
	 * belong to its columns.
	 * @param {string} text */
	follow(text) {
		const [top] = text.trimStart().split("\n", 1);
		if (top !== this.top) Object.assign(this, { choices: {}, allowsHeader: true, isOpen: false });
		this.top = top;
	}

	/** @template {HTMLElement} Control @param {Control} control @param {() => void} take */
	watch(control, take) {
		control.onchange = () => {
			take();
			this.isOpen = true;
			this.changed();
			/** @type {HTMLElement | null} */ (document.querySelector(`[name=${control.getAttribute("name")}]`))?.focus();
		};
		return control;
	}

	/** @param {Layout} layout @param {boolean} needsCheck */
	controls({ table: { header, mayHaveHeader }, options }, needsCheck) {
		const labels = options.map(({ index, title, example }) => [
			`${index}`,
			`${title || index + 1}: ${[...example].slice(0, EXAMPLE_LETTERS).join("")}`,
		]);
		const fields = ROLES.map((role) => {
			const control = select(`column-${role}`, [["-1", t("list.noColumn")], ...labels], `${header.at[role] ?? -1}`);
			return field(t(LABELS[role]), this.watch(control, () => {
				const index = Number(control.value);
				for (const other of ROLES) if (index >= 0 && this.choices[other] === index) this.choices[other] = -1;
				this.choices[role] = index;
			}));
		});
		const box = h("input", { type: "checkbox", name: "has-header", checked: this.allowsHeader });
		this.watch(box, () => Object.assign(this, { allowsHeader: box.checked, choices: {} }));
		return [
			mayHaveHeader && tick(box, t("list.hasHeader")),
			options.length > 1 &&
				h("details", { id: "list-columns", open: this.isOpen || needsCheck }, h("summary", "", t("list.columns")), h("div", "stack", fields)),
		];
	}
}
