// Bars and tables for the charts of a count.
import { h } from "../lib/dom.js";
import { fold, split } from "../parts/basics.js";
import { meter } from "../parts/tally.js";

/** @import { Child } from "../lib/dom.js" */

/** One line of a bar chart. Its text has all the information of the bar.
 * @param {{name: Child, value: string, tone: string, part: number, mark?: number,
 *	note?: Child}} line `part` and `mark` range from 0 to 1 */
export function bar({ name, value, tone, part, mark, note }) {
	const track = h("div", mark === undefined ? "" : "quota", meter(tone, part));
	if (mark !== undefined) track.style.setProperty("--quota", `${mark * 100}%`);
	return h("li", "", split(name, h("strong", "whole", value)), track, note && h("small", "", note));
}

/** A table that scrolls sideways, also by keyboard, while its first column stays.
 * @param {string} caption @param {Child[]} headings
 * @param {{name: Child, cells: HTMLElement[]}[]} rows */
export const matrix = (caption, headings, rows) => [
	h("p", { class: "quiet", "aria-hidden": "true" }, caption),
	h(
		"div",
		{ class: "matrix", tabindex: 0 },
		h(
			"table",
			{ "aria-label": caption },
			h("thead", "", h("tr", "", headings.map((each) => h("th", { scope: "col" }, each)))),
			h(
				"tbody",
				"",
				rows.map(({ name, cells }) => h("tr", "", h("th", { scope: "row" }, name), cells)),
			),
		),
	),
];

/** A fold that is filled when first opened, because a table can have 65,536 cells.
 * @param {string} title @param {() => Child | Promise<Child>} content */
export function lazyFold(title, content) {
	const element = fold(title);
	const open = async () => element.lastChild?.replaceWith(h("div", "stack", await content()));
	element.addEventListener("toggle", open, { once: true });
	return element;
}
