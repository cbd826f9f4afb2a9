// Rendering of a proposal's text. Lines that begin with # become headings, and
// URLs become links that show their destination. No other markup is
// interpreted.
import { focusOn, h } from "../lib/dom.js";
import { t } from "../lib/words.js";
import { button, fold, row, said, withoutOverrides } from "./basics.js";

/** Length of the excerpt. Only texts at least twice as long are shortened. */
const OPENING = 900;
/** Only ASCII hosts without a user name, because others can imitate another
 * site. */
const ADDRESS =
	/(https?:\/\/[a-z0-9.:-]*[a-z0-9](?:[/?#][^\s<>"]*?)?)(?=[.,;:!?)\]]{0,4}(?:[\s<>"]|$))/i;

/** @param {string} text */
const withLinks = (text) =>
	text
		.split(ADDRESS)
		.map((part, i) =>
			i % 2
				? h(
						"a",
						{
							href: part,
							dir: "ltr",
							target: "_blank",
							rel: "noreferrer",
						},
						part,
					)
				: part,
		);

/** @param {string} text */
const blocks = (text) =>
	text.split(/^#{1,6} (\S.*)$/m).flatMap((part, i) =>
		i % 2
			? [h("h3", { dir: "auto" }, part)]
			: part
					.split(/\n{2,}/)
					.filter((each) => each.trim())
					.map((each) =>
						h("p", "", withLinks(each.replace(/^\n|\n$/g, ""))),
					),
	);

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

/** @param {string} written */
export function prose(written) {
	const text = withoutOverrides(written);
	if (text.length < 2 * OPENING) return h("div", "prose", blocks(text));
	const cut =
		["\n", " "]
			.map((gap) => text.lastIndexOf(gap, OPENING))
			.find((at) => at > OPENING / 3) ?? OPENING;
	const opening = h(
		"div",
		"prose opening",
		blocks(`${text.slice(0, cut)} …`),
		row(button(t("text.all"), () => unfold(whole))),
	);
	const whole = h("div", "prose folded", blocks(text));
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
		contents([...whole.querySelectorAll("h3")], unfold),
		opening,
		whole,
	);
}
