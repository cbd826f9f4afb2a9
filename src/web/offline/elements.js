// Translated elements of the offline page.
import { WORDS } from "./words.js";

/** @import { Action } from "../protocol/actions.js" */

/** @param {string} id */
export const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));
/** @param {string} id */
export const field = (id) => /** @type {HTMLInputElement} */ (byId(id));
/** @param {string} key */
export const word = (key) => WORDS[field("language").value][key];

/** @param {string} tag @param {string} text @param {object} [properties] */
export function element(tag, text, properties) {
	return Object.assign(document.createElement(tag), { textContent: text },
		properties);
}

/** @param {Record<string, unknown>} values By text key. Empty ones are omitted. */
export function rows(values) {
	return Object.entries(values).filter(([, value]) => value)
		.flatMap(([key, value]) => [element("dt", word(key)),
			element("dd", String(value), { dir: "auto" })]);
}

/** @param {HTMLElement[]} children */
export function definitions(...children) {
	const list = element("dl", "");
	list.append(...children);
	return list;
}

/** @param {number} timeMs */
export const moment = (timeMs) =>
	new Date(timeMs).toLocaleString(field("language").value, { dateStyle: "long", timeStyle: "long" });

/** @param {unknown} value */
export const exactly = (value) =>
	JSON.stringify(value, (_, each) => typeof each === "bigint" ? String(each) : each, 2);

/** @param {Action} action */
function actionRows(action) {
	if (action.kind === "text")
		return rows({ wording: action.text });
	return action.kind === "election" ?
		rows({ options: action.options.map((/** @type {{label: string}} */ { label }) => label).join("\n") }) :
		rows({ action: exactly(action) });
}

/** The text that was voted on. @param {string} description @param {Action[] | null} actions Null if they cannot be decoded. */
export function votedText(description, actions) {
	const lines = [...actions?.flatMap(actionRows) ?? rows({ action: word("unknownPayload") }), ...rows({ description })];
	const text = element("details", "", { open: true });
	text.append(element("summary", word("text")), definitions(...lines));
	return lines.length ? [text] : [];
}
