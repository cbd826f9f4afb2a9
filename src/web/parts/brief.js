// The summary of a proposal: the author's first paragraph and the effects.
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

/** Whether the actions are a few resolutions. They are shown once, before the text, because
 * a summary could only repeat them.
 * @param {{kind: string}[]} actions */
export const isResolution = (actions) =>
	actions.length > 0 &&
	actions.length <= ACTIONS_SHOWN &&
	actions.every(({ kind }) => kind === "text");

/** @param {string} lead */
export const authorsLead = (lead) =>
	lead && h("div", "field", quiet(t("brief.author")), prose(lead));

/** Builds the summary by copying from the full list of effects, so that the
 * two always agree and no second request is needed.
 * @param {string} lead @param {Element} does the parent of that list
 * @param {boolean} distant false if that list follows directly, so that copies
 *   would only repeat it */
export function brief(lead, does, distant = true) {
	const actions = [...does.querySelectorAll(":scope > ul > li")];
	const count = actions.length - ACTIONS_SHOWN;
	const author = authorsLead(lead);
	if (actions.length && !distant) return [author];
	return [
		author,
		h(
			"div",
			"stack change",
			h("strong", "", t("does.title")),
			gist(does),
			actions.slice(0, ACTIONS_SHOWN).flatMap(gist),
			count > 0 && h("strong", "", t("brief.more", { count })),
			!does.querySelector("p, li") && h("p", "", t("does.nothing")),
		),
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
