// The fields that define an election: its method, its rules and its options.
import { fill, h } from "../lib/dom.js";
import { decimal, parseDecimal } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { t, term } from "../lib/words.js";
import { fold, link } from "../parts/basics.js";
import { numberInput } from "../parts/editor.js";
import { field, tick } from "../parts/form.js";
import { OPTIONS_MAX } from "../protocol/marks.js";
import { budgetFields } from "./edit-budget.js";
import { officeFields } from "./edit-office.js";
import { choiceFields, readWhole, wholeInput } from "./edit-options.js";

/** @import { Child } from "../lib/dom.js" */
/** @import { Context } from "../parts/editor.js" */
/** @import { Election } from "../protocol/election.js" */

/** @typedef {keyof typeof PURPOSES} Purpose */
/** @typedef {{type: string, method: string}} Chosen */
/** The fields of one purpose. `read` returns their part of the definition.
 * @typedef {{content: Child, rules?: Child, update?: (chosen: Chosen) => void,
 *	checkNames?: () => Promise<void>, office?: HTMLSelectElement,
 *	read: (chosen: Chosen & {seats: number}) => Record<string, any>}} Fields */

const METHODS_SHOWN = 3;
const OFFICE_SEATS_MAX = 32;
/** Below this many seats, the default of an office is Meek STV: Scottish STV's whole-number quota can leave the last
 * seat of a small electorate to the lot. With more seats, Meek's rounding can cost a group a seat. */
const SCOTTISH_SEATS_MIN = 10;
const PERCENT_PLACES = 2;
const MINIMUM_MAX_BP = 9999;
const VALUE_MAX = 2 ** 32 - 1;

/** The first method of each purpose is its default, but see `suggestMethod`. */
const PURPOSES = {
	office: {
		type: "constitutional",
		methods: ["meek", "stv", "approval", "irv", "schulze", "single", "score", "points"],
		fields: officeFields,
	},
	choice: {
		type: "standard",
		methods: ["approval", "single", "schulze", "irv", "score", "points", "stv", "meek"],
		fields: choiceFields,
	},
	budget: { type: "treasury", methods: ["equal-shares", "greedy"], fields: budgetFields },
};

export const purposeMenu = () =>
	h(
		"div",
		"card menu",
		link("/offices", t("elect.otherOffices"), h("small", "", t("elect.otherOfficesHint"))),
		Object.keys(PURPOSES).map((purpose) =>
			link(
				`/propose?election=${purpose}`,
				term("purpose", purpose),
				h("small", "", term("purposeHint", purpose)),
			),
		),
	);

/** Returns undefined if the member has yet to choose the purpose.
 * @param {Context} context @param {string | null} wanted from the URL
 * @param {Election} [draft] */
export function electionEditor(context, wanted, draft) {
	const drafted = draft && ((draft.office && "office") || (draft.budget ? "budget" : "choice"));
	const purpose = /** @type {Purpose} */ (drafted ?? wanted);
	return Object.hasOwn(PURPOSES, purpose) ? new ElectionEditor(context, purpose, draft) : undefined;
}

/** @param {HTMLInputElement} control */
function readMinimum(control) {
	if (!control.value.trim()) return {};
	const bp = parseDecimal(control.value, PERCENT_PLACES);
	if (!bp || bp > MINIMUM_MAX_BP)
		throw new Mistake("elect.amount", { most: decimal(MINIMUM_MAX_BP, PERCENT_PLACES) }, control);
	return { min_support_bp: Number(bp) };
}

export class ElectionEditor extends HTMLElement {
	/** @param {Context} context @param {Purpose} purpose @param {Election} [draft] */
	constructor(context, purpose, draft) {
		super();
		const { type, methods, fields } = PURPOSES[purpose];
		this.className = "stack";
		this.purpose = purpose;
		this.type = type;
		this.types = context.types.filter((each) =>
			purpose === "office" ? each === type : each !== "emergency",
		);
		this.method = draft?.method ?? methods[0];
		this.isMethodChosen = Boolean(draft);
		this.officeMethods = context.officeMethods ?? {};
		this.fields = fields(context, draft);
		this.controls = {
			seats: wholeInput("seats", draft?.seats ?? (purpose === "office" ? 3 : 1)),
			max_score: wholeInput("max_score", draft?.max_score || 5),
			points: wholeInput("points", draft?.points || (purpose === "budget" ? 0 : 10)),
			max_choices: wholeInput("max_choices", draft?.max_choices),
			minimum: numberInput("min_support", draft?.min_support_bp, PERCENT_PLACES),
			stop: h("input", { type: "checkbox", name: "stop", checked: draft?.stop_at_first_misfit }),
		};
		this.draw(methods);
		if (purpose !== "office") return;
		for (const type of ["input", "change"])
			for (const control of [this.controls.seats, this.fields.office])
				control?.addEventListener(type, () => this.suggestMethod());
		this.suggestMethod();
	}

	/** Selects the office's own method or the default for the seats, until the member chooses a method. */
	suggestMethod() {
		if (this.isMethodChosen) return;
		const seats = Number(parseDecimal(this.controls.seats.value, 0));
		this.method = this.officeMethods[this.fields.office?.value ?? ""] ?? (seats < SCOTTISH_SEATS_MIN ? "meek" : "stv");
		for (const radio of this.querySelectorAll("input")) {
			if (radio.type !== "radio") continue;
			radio.checked = radio.value === this.method;
			if (radio.checked) radio.closest("details")?.setAttribute("open", "");
		}
		this.update();
	}

	/** @param {string} method */
	methodChoice(method) {
		const radio = h("input", {
			type: "radio",
			name: "method",
			value: method,
			checked: method === this.method,
		});
		radio.onchange = () => {
			if (radio.checked) [this.method, this.isMethodChosen] = [method, true];
			this.update();
		};
		return tick(radio, [term("method", method), h("small", "", term("methodHint", method))], "info");
	}

	/** @param {string[]} methods */
	draw(methods) {
		const { seats, max_score, points, max_choices, minimum, stop } = this.controls;
		const list = (/** @type {string[]} */ some) =>
			h("div", "choices methods", some.map((each) => this.methodChoice(each)));
		const more = fold(t("elect.moreMethods"), list(methods.slice(METHODS_SHOWN)));
		more.open = methods.indexOf(this.method) >= METHODS_SHOWN;
		fill(
			this,
			this.fields.content,
			field(t(this.purpose === "office" ? "elect.seats" : "elect.winners"), seats),
			h(
				"fieldset",
				"",
				h("legend", "", h("h2", "", t("elect.method"))),
				list(methods.slice(0, METHODS_SHOWN)),
				methods.length > METHODS_SHOWN && more,
			),
			field(t("elect.maxScore"), max_score),
			field(t("elect.points"), points, this.purpose === "budget" && t("elect.pointsHint")),
			field(t("elect.maxChoices"), max_choices, t("elect.maxChoicesHint")),
			tick(stop, t("elect.stop")),
			field(t("elect.minimum"), minimum, t("elect.minimumHint")),
			this.fields.rules,
		);
	}

	/** Whether the chosen method uses each control.
	 * @returns {Record<string, boolean>} */
	used() {
		const { method, purpose } = this;
		return {
			seats: purpose !== "budget",
			max_score: method === "score",
			points: ["points", "greedy"].includes(method),
			max_choices: method !== "single",
			stop: method === "greedy",
			minimum: true,
		};
	}

	/** Unused controls are only hidden, so that their values survive a change of method.
	 * @param {string} type of the proposal */
	update(type = this.type) {
		this.type = type;
		for (const [name, control] of Object.entries(this.controls))
			control.parentElement?.toggleAttribute("hidden", !this.used()[name]);
		this.fields.update?.(this);
	}

	read() {
		const { controls, method, type, purpose } = this;
		/** @param {keyof typeof controls} name @param {number} most @param {number} [empty] */
		const rule = (name, most, empty) =>
			this.used()[name] ? readWhole(controls[name], most, empty) : 0;
		const seats = rule("seats", purpose === "office" ? OFFICE_SEATS_MAX : OPTIONS_MAX);
		if (method === "irv" && seats > 1) throw new Mistake("elect.oneSeat", {}, controls.seats);
		const own = this.fields.read({ type, method, seats });
		const count = own.options.length;
		return [
			{
				kind: "election",
				method,
				seats,
				max_score: rule("max_score", VALUE_MAX),
				points: rule("points", VALUE_MAX, method === "greedy" ? 0 : undefined),
				max_choices: rule("max_choices", count, 0),
				stop_at_first_misfit: this.used().stop && controls.stop.checked,
				...readMinimum(controls.minimum),
				...own,
			},
		];
	}
}
customElements.define("gov-election-editor", ElectionEditor);
