// State that belongs to one entry of the browser's history, so that Back, Forward
// and a reload return to the same view. The browser cannot restore the scroll
// position itself, because pages are drawn after the navigation has ended.
import { recall, remember } from "./storage.js";

const POSITIONS_MAX = 50;

/** The id of the history entry whose page is shown. @type {number | undefined} */
let shown;

/** @returns {[number, number][]} ids with their scroll positions, oldest first */
const positions = () => recall("scroll", "sessionStorage") ?? [];

/** Adds to the state of the current history entry.
 * @param {Record<string, unknown>} state */
export const noteVisit = (state) =>
	history.replaceState({ ...history.state, ...state }, "");

export function saveScroll() {
	if (shown === undefined) return;
	const others = positions().filter(([id]) => id !== shown);
	// The position on an encrypted ballot would show which option was marked last.
	const all = [...others, [shown, document.querySelector("[data-encrypted]") ? 0 : scrollY]];
	remember("scroll", all.slice(-POSITIONS_MAX), "sessionStorage");
}

/** Scrolls a page that has just been drawn.
 * @param {boolean} restore to its earlier position, if any, instead of the top */
export function scrollPage(restore) {
	history.scrollRestoration = "manual";
	const id = (shown = history.state?.id ?? Math.random());
	noteVisit({ id });
	scrollTo(0, restore ? (new Map(positions()).get(id) ?? 0) : 0);
}
