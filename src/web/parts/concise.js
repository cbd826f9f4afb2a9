// The form that shared components take on a ballot: without amber boxes, and without hexadecimal digits
// other than the recipients of payments.
import { fill, focusOn, h } from "../lib/dom.js";
import { t } from "../lib/words.js";
import { button } from "./basics.js";

/** @import { Child } from "../lib/dom.js" */

const HEX = /(0x[\da-f]+|\b(?=\d*[a-f])[\da-f]{40,}|\b\d{64}\b)/i;
const ADDRESS_LENGTH = 42;

/** A button that is replaced by the complete value. @param {string} digits */
function revealer(digits) {
	const element = button(t(digits.length === ADDRESS_LENGTH ? "ballot.address" : "ballot.code"), () => {
		const value = h("span", { "data-touched": true }, digits);
		element.replaceWith(value);
		focusOn(value);
	}, "reveal");
	return element;
}

/** @param {Child} content written by the app, never a proposer's Markdown
 * @param {"info" | "bad"} tone of its warnings */
export function concise(content, tone = "bad") {
	const element = h("div", "stack", content);
	for (const each of element.querySelectorAll(".warn")) each.classList.replace("warn", tone);
	for (const each of element.querySelectorAll("a code:not(.recipient)")) each.replaceWith(t("ballot.unnamed"));
	for (const code of element.querySelectorAll("code:not(details *, .recipient)"))
		fill(code, `${code.textContent}`.split(HEX).map((part, i) => (i % 2 ? revealer(part) : part)));
	return element;
}
