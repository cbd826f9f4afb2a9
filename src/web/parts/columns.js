// The two-column layout of wide screens. On a phone the columns are stacked.
import { h } from "../lib/dom.js";

/** @import { Child } from "../lib/dom.js" */

/** @param {Child[]} wide @param {Child[]} narrow */
export const columns = (wide, narrow) =>
	h(
		"div",
		{ class: "columns", "data-merge": true },
		[wide, narrow].map((children) =>
			h("div", { class: "stack", "data-merge": true }, ...children),
		),
	);
