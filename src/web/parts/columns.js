// The two-column layout of wide screens. On a phone the columns are stacked.
import { h } from "../lib/dom.js";

/** @import { Child } from "../lib/dom.js" */

/** @param {Child[]} wide @param {Child[]} narrow
 * @param {Child[]} last below the wide column, or at the end on a phone */
export const columns = (wide, narrow, last) =>
	h(
		"div",
		{ class: "columns", "data-merge": true },
		[wide, narrow, last].map((children) =>
			h("div", { class: "stack", "data-merge": true }, ...children),
		),
	);
