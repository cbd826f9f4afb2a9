// The list of the items that open or continue after a meeting's cancellation or end.
import { h } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { ask } from "../lib/session.js";
import { t } from "../lib/words.js";
import { notice, proposalLink, quiet } from "../parts/basics.js";

/** @import { ItemOutlook, Outlook } from "../lib/answers.js" */
/** @import { Child } from "../lib/dom.js" */

/** @type {Record<string, import("../lib/words.js").Phrase>} */
const FATES = {
	opens: "meeting.opens",
	opens_with_candidate: "meeting.opensWithCandidate",
	opens_with_seat: "meeting.opensWithSeat",
	continues: "meeting.continues",
};

/** @param {number} meeting */
export const readOutlook = (meeting) => ask("meeting.outlook", { meeting });

/** @param {Outlook} outlook */
export const remaining = ({ items }) => items.filter(({ fate }) => fate !== "cancelled");

/** The elections that a cancellation does not stop. A new meeting takes over their candidates. @param {Outlook} outlook */
export const survivors = ({ items }) => items.filter(({ moves_candidates }) => moves_candidates);

/** @param {ItemOutlook[]} items @param {(item: ItemOutlook) => Child} [tools] */
export const fateList = (items, tools) =>
	h("ul", "lines", items.map((item) =>
		h("li", { class: "stack", "data-fate": item.fate },
			proposalLink(item),
			quiet(t(FATES[item.fate] ?? FATES.opens, { from: moment(item.opens_ms ?? 0), until: moment(item.ends_ms ?? 0) }),
				item.may_have_run_off && ` ${t("meeting.mayRunOff")}`),
			tools?.(item))));

/** @param {Outlook} outlook of a meeting that has not begun @param {import("../lib/words.js").Phrase} phrase */
export const remainingElections = (outlook, phrase) =>
	remaining(outlook).length > 0 && notice("warn", h("p", "", t(phrase)), fateList(remaining(outlook)));
