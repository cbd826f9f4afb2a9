// Notices that a new proposal would undo a pending one about the same office. They never stop the
// submission, because a holder could otherwise block a removal. SPEC meetings 7.4.
import { h } from "../lib/dom.js";
import { loadPagePhrases } from "../lib/on-demand.js";
import { ask } from "../lib/session.js";
import { rich, t } from "../lib/words.js";
import { decodeActions, encodeActions } from "../protocol/actions.js";
import { button, notice, proposalLink, row } from "./basics.js";

/** @import { Action } from "../lib/answers.js" */

/** @typedef {{proposal: number, title: string, action: number, combined?: string}} Overlap */

/** @param {{type?: string, actions?: Action[], proposal?: number}} written with the number of a saved draft
 * @returns {Promise<Overlap[]>} */
export async function overlapsOf({ type = "standard", actions = [], proposal }) {
	if (!actions.some(({ kind }) => ["registrars", "council", "office"].includes(kind))) return [];
	const preview = await ask("proposal.preview", proposal ? { proposal } : { type, actions: encodeActions(actions) }).catch(() => null);
	if (preview?.undoes) await loadPagePhrases();
	return preview?.undoes ?? [];
}

/** @param {Overlap[]} overlaps
 * @param {(combined: Action) => void} [include] puts the action in the place of the last one of its kind */
export const overlapNotices = (overlaps, include) =>
	overlaps.map(({ combined, ...pending }) => notice(
		"warn",
		h("p", "", rich("overlap.undoes", { title: proposalLink(pending) })),
		include && combined && row(button(t("overlap.include"), () => include(decodeActions(combined)[0]))),
	));
