// The controls that mark options by ticks, scores or points.
import { h } from "../lib/dom.js";
import { parseDecimal } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { rich } from "../lib/words.js";
import { changed } from "../parts/autosave.js";
import { button, said } from "../parts/basics.js";
import { input, tick } from "../parts/form.js";
import { ballotKind } from "../protocol/ballot-kind.js";

/** @import { Child } from "../lib/dom.js" */
/** @import { Phrase } from "../lib/words.js" */
/** @import { Election } from "../protocol/election.js" */
/** @import { Mark } from "../protocol/marks.js" */

/**
 * The controls of one ballot. Each change dispatches an `input` event.
 * @typedef {object} Marker
 * @property {HTMLElement[]} controls One for each option, with its label.
 * @property {() => Mark[]} get In ascending order of option.
 * @property {(marks: Mark[]) => void} set
 * @property {() => void} [check] Throws a Mistake if `get` omits invalid input.
 * @property {HTMLElement} [review] Shown below the options.
 */
/** @typedef {{element: HTMLElement, get(): number, set(value: number): void,
 *	check?(): void}} Control */

/** A higher score is typed instead of chosen from a row of buttons. */
const SCALE_MAX = 10;
/** On a phone, a longer scale is divided evenly into two rows. */
const NARROW_STEPS_MAX = 6;

/** Text for screen readers. @param {Phrase} phrase @param {string} label */
export const spoken = (phrase, label) =>
	h("span", "unseen", rich(phrase, { label: said(label) }));

/** @param {string} symbol @param {Child} name @param {() => void} onclick */
export const symbolButton = (symbol, name, onclick) =>
	button(h("span", "", h("span", { "aria-hidden": "true" }, symbol), name), onclick, "symbol");

/** @param {string} label @param {string} name @param {string} type @returns {Control} */
function tickBox(label, name, type) {
	const box = h("input", { type, name });
	return {
		element: tick(box, said(label)),
		get: () => Number(box.checked),
		set: (value) => (box.checked = value > 0),
	};
}

/** @param {string} label @param {string} name @param {number} most @returns {Control} */
function scale(label, name, most) {
	const boxes = Array.from({ length: most + 1 }, (_, value) =>
		h("input", { type: "radio", name, value, checked: !value }),
	);
	const steps = boxes.map((box) => h("label", "", box, box.value));
	const row = h("div", "scale", steps);
	row.style.setProperty("--steps", `${steps.length}`);
	row.style.setProperty("--narrow-steps", `${steps.length > NARROW_STEPS_MAX ? Math.ceil(steps.length / 2) : steps.length}`);
	return {
		element: h("fieldset", "", h("legend", "", said(label)), row),
		get: () => boxes.findIndex((box) => box.checked),
		set: (value) => ((boxes[value] ?? boxes[0]).checked = true),
	};
}

/** @param {string} label @param {string} name @param {number} most @returns {Control} */
function stepper(label, name, most) {
	const box = input(name, { id: name, inputmode: "numeric", placeholder: "0" });
	box.style.width = `${Math.max(2, `${most}`.length) + 3}ch`;
	const parse = () => parseDecimal(box.value.trim() || "0", 0);
	const get = () => Number(parse());
	const set = (/** @type {number} */ value) => (box.value = `${value || ""}`);
	const add = (/** @type {number} */ step) => () => {
		set(Math.max(0, Math.min(most, get() + step)));
		changed(box);
	};
	const buttons = h(
		"div",
		"symbols",
		symbolButton("−", spoken("mark.less", label), add(-1)),
		box,
		symbolButton("+", spoken("mark.more", label), add(1)),
	);
	return {
		element: h("div", "stepper", h("label", { for: name }, said(label)), buttons),
		get,
		set,
		check() {
			if (parse() === null || get() > most) throw new Mistake("mark.range", { most }, box);
		},
	};
}

/** @param {Election} definition @param {string} name unique on the page
 * @returns {Marker} */
export function valueMarker(definition, name) {
	const { options, max_score, points } = definition;
	const kind = ballotKind(definition);
	const controls = options.map(({ label }, i) => {
		if (kind === "single") return tickBox(label, name, "radio");
		if (kind === "approval") return tickBox(label, name, "checkbox");
		const control = kind === "score" && max_score <= SCALE_MAX ? scale : stepper;
		return control(label, `${name}-${i + 1}`, max_score || points);
	});
	return {
		controls: controls.map(({ element }) => element),
		get: () =>
			controls
				.map((control, i) => ({ option: i + 1, value: control.get() }))
				.filter(({ value }) => value > 0),
		set(marks) {
			for (const control of controls) control.set(0);
			for (const { option, value } of marks) controls[option - 1]?.set(value);
		},
		check: () => controls.forEach((control) => control.check?.()),
	};
}
