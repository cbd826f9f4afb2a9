// The summary of a proposal: its effects and the author's first paragraph.
import { h } from "../lib/dom.js";
import { t } from "../lib/words.js";
import { quiet } from "./basics.js";
import { prose } from "./prose.js";

const ACTIONS_SHOWN = 3;
/** Selects the parts of an action rendered by effects.js, without figures and
 * details. */
const GIST = ":scope > :is(p:not(.quiet), .notice, blockquote)";
const QUOTE_LENGTH = 300;

/** @param {Element} part */
const shortCopy = (part) =>
	part.matches("blockquote, .change") &&
	`${part.textContent}`.length > QUOTE_LENGTH
		? quiet(t("brief.below"))
		: part.cloneNode(true);

/** @param {Element} parent */
const gist = (parent) => [...parent.querySelectorAll(GIST)].map(shortCopy);

/** Builds the summary by copying from the full list of effects, so that the
 * two always agree and no second request is needed.
 * @param {string} lead @param {Element} does the parent of that list */
export function brief(lead, does) {
	const actions = [...does.querySelectorAll(":scope > ul > li")];
	const count = actions.length - ACTIONS_SHOWN;
	return [
		gist(does),
		actions.slice(0, ACTIONS_SHOWN).flatMap(gist),
		count > 0 && h("strong", "", t("brief.more", { count })),
		!does.querySelector("p, li") && h("p", "", t("does.nothing")),
		lead && h("div", "field", quiet(t("brief.author")), prose(lead)),
	];
}

/** The discussion link, labelled with its host so that the destination is
 * visible.
 * @param {string} address from `splitDiscussion` */
export const discussionLink = (address) =>
	address &&
	h(
		"p",
		"discussion",
		h(
			"a",
			{
				href: address,
				class: "button",
				target: "_blank",
				rel: "noopener noreferrer nofollow ugc",
			},
			h(
				"span",
				"",
				`${t("discussion.title")} · `,
				h("bdi", { dir: "ltr" }, new URL(address).host),
			),
		),
	);
