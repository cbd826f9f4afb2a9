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

/** Whether a line is another version of `earlier`, with the same cells except for one.
 * @param {string} line @param {string} earlier */
function isEditOf(line, earlier) {
	const [cells, before] = [line, earlier].map((each) => each.split(/[\t;,|]/));
	const differing = cells.flatMap((cell, i) => (cell === before[i] ? [] : i));
	return cells.length === before.length && differing.length < Math.min(2, cells.length);
}

export class ColumnChoice {
	/** @type {Choices} */
	choices = {};
	allowsHeader = true;
	isOpen = false;
	/** Whether choices were discarded, and none has been made since. */
	isLost = false;
	/** The line to which the choices belong. */
	top = "";

	/** @param {() => void} changed must show `controls` again */
	constructor(changed) {
		this.changed = changed;
	}

	get hasChoices() {
		return Object.keys(this.choices).length > 0 || !this.allowsHeader;
	}

	/** The state as JSON. */
	get value() {
		const { choices, allowsHeader, isLost, top } = this;
		return { choices: { ...choices }, allowsHeader, isLost, top: this.hasChoices ? top : "" };
	}

	set value(value) {
		Object.assign(this, value);
	}

	/** Discards the choices if the list has another first line, because they
	 * belong to its columns.
	 * @param {string} text */
	follow(text) {
		const [top] = text.trimStart().split("\n", 1);
		if (!top) return;
		if (top !== this.top && !isEditOf(top, this.top))
			Object.assign(this, { choices: {}, allowsHeader: true, isOpen: false, isLost: this.isLost || this.hasChoices });
		this.top = top;
	}

	/** @template {HTMLElement} Control @param {Control} control @param {() => void} take */
	watch(control, take) {
		control.onchange = () => {
			take();
			this.isOpen = true;
			this.isLost = false;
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
				h("details", { id: "list-columns", open: this.isOpen || this.isLost || needsCheck }, h("summary", "", t("list.columns")), h("div", "stack", fields)),
		];
	}
}
