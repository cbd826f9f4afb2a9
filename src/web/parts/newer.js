// The row that replaces a record of a kind that this version of the app does not know.
import { h } from "../lib/dom.js";
import { t } from "../lib/words.js";
import { isPlaceholder } from "../protocol/newer.js";
import { link, notice, person } from "./basics.js";

/** @typedef {{proposal?: number, act?: number, account?: string | null, principal?: string}} Placeholder */

/** The page of a proposal verifies that its kind really is unknown.
 * @param {Placeholder} row */
function identity({ proposal = 0, act, account, principal }) {
	const key = account ?? principal;
	if (act) return t("act.number", { number: act });
	if (key) return person(key);
	return link(`/proposal/${proposal}`, t("proposal.number", { number: proposal }));
}

/** @param {Placeholder} row */
export const newerRow = (row) =>
	notice("warn newer", h("p", "", identity(row)), h("p", "", t("error.needs_newer_client")));

/** Extends a function that draws a row to placeholders.
 * @template {Placeholder} Row @template Drawn @param {(row: Row) => Drawn} draw */
export const orNewer = (draw) => (/** @type {Row} */ row) =>
	isPlaceholder(row) ? newerRow(row) : draw(row);
