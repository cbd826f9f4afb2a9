// Form controls, input validation and forms that display the result of a
// submission. Forms keep unsent input: see autosave.js.
import { fill, h } from "../lib/dom.js";
import { parseDecimal } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { session } from "../lib/session.js";
import { autosave, forgetInput } from "./autosave.js";
import { row } from "./basics.js";
import { waiting } from "./outage.js";
import { problem } from "./problem.js";

/** @import { Attributes, Child } from "../lib/dom.js" */

/** @typedef {HTMLInputElement | HTMLTextAreaElement} TextControl */
/** Gets the button's value and a way to show progress; its result is shown.
 * If it succeeds, the saved input is deleted, unless it has called `keep`.
 * @typedef {(sent: {value: string, progress: (shown: Child) => void,
 *	keep: () => void}) => Promise<Child | void> | Child | void} Work */

let serial = 0;

/** @param {string} name @param {Attributes} [more] */
export const input = (name, more) =>
	h("input", {
		name,
		type: "text",
		dir: "auto",
		autocomplete: "off",
		...more,
	});

/** @param {string} name @param {number} rows */
export const textarea = (name, rows, value = "") =>
	h("textarea", { name, rows, dir: "auto" }, value);

/** @param {string} name @param {string[][]} options values with their labels
 * @param {string | null} [chosen] */
export const select = (name, options, chosen) =>
	h(
		"select",
		{ name },
		options.map(([value, label]) =>
			h("option", { value, selected: value === chosen }, label),
		),
	);

/** @param {Child} label @param {HTMLElement} control @param {Child} [hint] */
export function field(label, control, hint) {
	const id = (control.id = `field-${++serial}`);
	if (hint) control.setAttribute("aria-describedby", `${id}-hint`);
	return h(
		"div",
		"field",
		h("label", { for: id }, label),
		control,
		hint && h("small", { id: `${id}-hint` }, hint),
	);
}

/** @param {HTMLInputElement} box @param {Child} label */
export const tick = (box, label, tone = "") =>
	h("label", `tick ${tone}`, box, h("span", "", label));

/** @param {string} label */
export const submit = (label, style = "primary", value = "") =>
	h("button", { class: style, value }, label);

/** Replaces characters that the ledger refuses with spaces.
 * @param {string} text @param {boolean} multiline */
export function cleanText(text, multiline) {
	const refused = multiline
		? /(?![\n\t])\p{Cc}/gu
		: /[\p{Cc}\u2028-\u202e\u2066-\u2069]/gu;
	return text.replace(refused, " ").trim();
}

/** @param {TextControl} control @param {number} maxBytes */
export function readText(control, maxBytes, required = false) {
	const text = cleanText(control.value, control instanceof HTMLTextAreaElement);
	const { read = 0 } = new TextEncoder().encodeInto(
		text,
		new Uint8Array(maxBytes),
	);
	if (required && !text) throw new Mistake("form.empty", {}, control);
	if (read < text.length)
		throw new Mistake(
			/\P{ASCII}/u.test(text) ? "form.tooManyBytes" : "form.tooLong",
			{ count: [...text.slice(read)].length },
			control,
		);
	return text;
}

/** @param {HTMLInputElement} control @param {number} places */
export function readAmount(control, places) {
	const amount = parseDecimal(control.value, places);
	if (amount !== null) return amount;
	if (places > 0 && parseDecimal(control.value, control.value.length))
		throw new Mistake("form.decimals", { decimals: places }, control);
	throw new Mistake(places ? "form.number" : "form.whole", {}, control);
}

/** @param {HTMLInputElement} control @param {number} places */
export function readPositive(control, places) {
	const amount = readAmount(control, places);
	if (!amount) throw new Mistake("form.positive", {}, control);
	return amount;
}

/** The value of a field for a local time.
 * @param {string | null | undefined} ms */
export function localInput(ms) {
	const offset = new Date(Number(ms)).getTimezoneOffset() * 60_000;
	return ms ? new Date(Number(ms) - offset).toISOString().slice(0, 16) : "";
}

/** A local time in the future, or 0 for none. A day lasts until its end.
 * @param {HTMLInputElement} control @param {number} now */
export function readTime(control, now) {
	if (!control.value && !control.validity.badInput) return 0;
	const ms = Date.parse(
		control.value + (control.type === "date" ? "T23:59:59" : ""),
	);
	if (!(ms > now)) throw new Mistake("form.future", {}, control);
	return ms;
}

/** Shows an error next to its field, so that both are visible on a phone.
 * @param {HTMLElement} control @param {string} message */
function pointAt(control, message) {
	control.closest("details")?.setAttribute("open", "");
	control.setAttribute("aria-invalid", "true");
	control
		.closest(".field, fieldset")
		?.append(
			h("p", { class: "notice bad mistake", role: "alert" }, message),
		);
	control.focus();
}

/** @param {HTMLFormElement} element @param {HTMLElement} status
 * @param {Work} work @param {string} value */
async function run(element, status, work, value) {
	element.setAttribute("aria-busy", "true");
	const progress = (/** @type {Child} */ shown) => {
		fill(status, shown);
	};
	let sent = true;
	const keep = () => {
		sent = false;
	};
	progress(waiting());
	try {
		progress((await work({ value, progress, keep })) ?? null);
		if (sent) {
			forgetInput(element);
			session.client?.settle();
		}
	} catch (error) {
		const control = error instanceof Mistake && error.control;
		progress(!control && problem(error));
		if (control) pointAt(control, error.message);
	}
	element.removeAttribute("aria-busy");
	if (status.firstChild) status.scrollIntoView({ block: "nearest" });
}

/** Marks the form as in use, so that live updates skip it, and clears old
 * errors.
 * @param {HTMLFormElement} element */
function touch(element) {
	element.setAttribute("data-touched", "");
	element.querySelectorAll(".mistake").forEach((each) => each.remove());
	element
		.querySelectorAll("[aria-invalid]")
		.forEach((each) => each.removeAttribute("aria-invalid"));
}

/** A form that runs one submission at a time. Its buttons are not disabled,
 * because that would drop the focus.
 * @param {string} name @param {Child} fields @param {Child} buttons
 * @param {Work} work */
export function form(name, fields, buttons, work) {
	const status = h("div", { class: "stack", role: "status" });
	const element = h(
		"form",
		{ name, novalidate: true },
		fields,
		row(buttons),
		status,
	);
	if (fields) autosave(element);
	element.addEventListener("input", () => touch(element));
	element.addEventListener("submit", (event) => {
		event.preventDefault();
		touch(element);
		// The page is busy too, while the next one loads.
		if (!element.closest("[aria-busy=true]"))
			run(
				element,
				status,
				work,
				event.submitter?.getAttribute("value") ?? "",
			);
	});
	return element;
}

/** A form that is one button.
 * @param {string} name @param {string} label @param {Work} work */
export const action = (name, label, work, style = "") =>
	form(name, null, submit(label, style), work);
