// The editable list of an election's options, and the fields for a choice among them.
import { fill, focusOn, h } from "../lib/dom.js";
import { parseDecimal } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { t, term } from "../lib/words.js";
import { changed } from "../parts/autosave.js";
import { button, fold, quiet, row } from "../parts/basics.js";
import { ActionList, kindsFor } from "../parts/editor.js";
import { field, input, readText, textarea, tick } from "../parts/form.js";
import { OPTIONS_MAX } from "../protocol/marks.js";
import { PLAIN_KINDS } from "./support.js";

/** @import { Action } from "../lib/answers.js" */
/** @import { Child } from "../lib/dom.js" */
/** @import { Context } from "../parts/editor.js" */
/** @import { Election } from "../protocol/election.js" */
/** @import { Fields } from "./editor.js" */

/** @typedef {{label: string, description: string, actions: Action[]}} Entered */

const LABEL_BYTES = 200;
const DESCRIPTION_BYTES = 2048;

/** @param {string} name @param {number} [value] 0 leaves the field empty */
export const wholeInput = (name, value) =>
	input(name, { inputmode: "numeric", value: value || "" });

/** A number from 1 to `most`.
 * @param {HTMLInputElement} control @param {number} most
 * @param {number} [empty] the result for an empty field, which is otherwise refused */
export function readWhole(control, most, empty) {
	if (empty !== undefined && !control.value.trim()) return empty;
	const value = parseDecimal(control.value, 0);
	if (!value || value > most) throw new Mistake("elect.range", { most }, control);
	return Number(value);
}

/** The fields that every option has. */
export class OptionEditor {
	legend = h("legend");
	adders = row();
	/** Further fields, for subclasses. @type {Child} */
	extra;

	/** @param {Context} context @param {Entered} [drafted] */
	constructor(context, drafted) {
		this.label = input("label", { value: drafted?.label });
		this.description = textarea("about", 3, drafted?.description);
		this.actions = new ActionList(drafted?.actions ?? [], context, () => focusOn(this.adders));
	}

	/** @param {() => void} remove */
	card(remove) {
		const more = fold(
			t("elect.optionMore"),
			field(t("elect.description"), this.description),
			this.actions,
			this.adders,
		);
		more.open = Boolean(this.description.value || this.actions.value.length);
		return h(
			"fieldset",
			"card option-editor",
			this.legend,
			field(t("name"), this.label),
			this.extra,
			more,
			button(t("remove"), remove),
		);
	}

	/** @param {string[]} kinds */
	offer(kinds) {
		fill(
			this.adders,
			kinds.map((kind) => button(`+ ${term("kind", kind)}`, () => this.actions.add(kind))),
		);
	}

	/** @returns {Entered} */
	read() {
		const label = readText(this.label, LABEL_BYTES, true);
		const actions = this.actions.read();
		return { label, description: readText(this.description, DESCRIPTION_BYTES), actions };
	}
}

/** @template {OptionEditor} Editor */
export class OptionList extends HTMLElement {
	/** Each editor, with the index of its option in the draft, or -1.
	 * @type {Map<Editor, number>} */
	origins = new Map();
	/** @type {string[]} */
	kinds = [];
	cards = h("div", "stack");

	/** @param {"option" | "project"} noun @param {(origin: number) => Editor} make
	 * @param {Election} [draft] */
	constructor(noun, make, draft) {
		super();
		this.className = "stack";
		this.dataset.saved = "options";
		this.noun = noun;
		this.make = make;
		this.adder = button(`+ ${t(`elect.${noun}Add`)}`, () => {
			this.add(-1).label.focus();
			this.update();
			changed(this);
		});
		this.value = draft?.options.map((_, i) => i) ?? [-1, -1];
		fill(this, h("h2", "", t(`elect.${noun}s`)), this.cards, h("div", "field", row(this.adder)));
	}

	/** For autosave.js, which then restores the fields of each editor. */
	get value() {
		return [...this.origins.values()];
	}

	set value(origins) {
		this.origins.clear();
		fill(this.cards);
		for (const origin of origins) this.add(origin);
		this.update();
	}

	editors() {
		return [...this.origins.keys()];
	}

	/** @param {number} origin */
	add(origin) {
		const editor = this.make(origin);
		const card = editor.card(() => {
			const isFilled = editor.description.value || editor.actions.value.length;
			if (isFilled && !confirm(t("elect.removeSure"))) return;
			this.origins.delete(editor);
			card.remove();
			this.update();
			changed(this);
			this.adder.focus();
		});
		this.origins.set(editor, origin);
		this.cards.append(card);
		return editor;
	}

	/** @param {string[]} kinds the actions to offer */
	update(kinds = this.kinds) {
		this.kinds = kinds;
		this.adder.hidden = this.origins.size >= OPTIONS_MAX;
		for (const [i, editor] of this.editors().entries()) {
			fill(editor.legend, t(`elect.${this.noun}`, { number: i + 1 }));
			editor.offer(kinds);
		}
	}

	/** @param {(editor: Editor) => Entered} readOne */
	read(readOne) {
		if (!this.origins.size) throw new Mistake("elect.noOptions", {}, this.adder);
		const labels = new Set();
		return this.editors().map((editor) => {
			const option = readOne(editor);
			if (labels.has(option.label)) throw new Mistake("elect.sameName", {}, editor.label);
			labels.add(option.label);
			return option;
		});
	}
}
customElements.define("gov-option-list", OptionList);

class ChoiceEditor extends OptionEditor {
	/** @param {Context} context @param {Election | undefined} draft @param {number} origin */
	constructor(context, draft, origin) {
		super(context, draft?.options[origin]);
		const checked = origin >= 0 && draft?.default_option === origin + 1;
		this.isDefault = h("input", { type: "checkbox", name: "default", checked });
		this.extra = tick(this.isDefault, t("elect.isDefault"), "schulze-only");
	}
}

/** @param {Context} context @param {Election} [draft] @returns {Fields} */
export function choiceFields(context, draft) {
	const list = new OptionList("option", (i) => new ChoiceEditor(context, draft, i), draft);
	const hint = quiet(t("elect.defaultHint"));
	return {
		content: list,
		rules: hint,
		update({ method }) {
			hint.hidden = method !== "schulze";
			list.dataset.method = method;
			list.update(kindsFor(context).filter((kind) => kind !== "override"));
		},
		read({ method, seats }) {
			const [fallback, second] = list
				.editors()
				.filter(({ isDefault }) => method === "schulze" && isDefault.checked);
			if (second || fallback?.actions.value.length)
				throw new Mistake("elect.badDefault", {}, (second ?? fallback).isDefault);
			const showsApproval = fallback || ["single", "approval"].includes(method);
			const hasMajority = seats === 1 && showsApproval;
			const options = list.read((editor) => {
				const option = editor.read();
				const plain = showsApproval ? PLAIN_KINDS : ["text"];
				if (!hasMajority && option.actions.some(({ kind }) => !plain.includes(kind)))
					throw new Mistake("elect.needsMajority", {}, editor.label);
				return option;
			});
			return { options, default_option: list.editors().indexOf(fallback) + 1 || null };
		},
	};
}
