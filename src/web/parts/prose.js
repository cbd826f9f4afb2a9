// Display of a text written in Markdown. A long text starts as an excerpt, with a
// table of contents.
import { focusOn, h, withoutOverrides } from "../lib/dom.js";
import { TooComplex, markdown } from "../lib/markdown.js";
import { t } from "../lib/words.js";
import { button, fold, quiet, row, said } from "./basics.js";

/** Length of the excerpt. Only texts at least twice as long are shortened. */
const OPENING = 900;

/** @param {string} text */
export const unformatted = (text) =>
	h("p", { class: "unformatted", dir: "auto" }, withoutOverrides(text));

/** @param {string} text @param {number} level */
function blocks(text, level) {
	try {
		return markdown(text, level);
	} catch (error) {
		if (!(error instanceof TooComplex)) throw error;
		return [quiet(t("text.plain")), unformatted(text)];
	}
}

/** @param {HTMLElement[]} headings @param {(at: HTMLElement) => void} jump */
const contents = (headings, jump) =>
	headings.length > 2 &&
	fold(
		t("text.contents"),
		headings.map((heading) =>
			button(
				said(heading.textContent ?? ""),
				() => jump(heading),
				"entry",
			),
		),
	);

/** @param {string} text @param {number} level of the text's top headings */
export function prose(text, level = 3) {
	if (text.length < 2 * OPENING) return h("div", "prose", blocks(text, level));
	const cut =
		["\n", " "]
			.map((gap) => text.lastIndexOf(gap, OPENING))
			.find((at) => at > OPENING / 3) ?? OPENING;
	const opening = h(
		"div",
		"prose opening",
		blocks(`${text.slice(0, cut)} …`, level),
		row(button(t("text.all"), () => unfold(whole))),
	);
	const whole = h("div", "prose folded", blocks(text, level));
	/** @param {HTMLElement} at */
	function unfold(at) {
		opening.remove();
		whole.classList.remove("folded");
		whole.setAttribute("data-touched", "");
		focusOn(at);
		at.scrollIntoView();
	}
	return h(
		"div",
		"",
		contents([...whole.querySelectorAll(/** @type {"h3"} */ ("h2, h3, h4"))], unfold),
		opening,
		whole,
	);
}
