// A paginated list.
import { focusOn, h } from "../lib/dom.js";
import { ask } from "../lib/session.js";
import { noteVisit } from "../lib/visit.js";
import { t } from "../lib/words.js";
import { quiet } from "./basics.js";
import { action } from "./form.js";

/** @import { Answers } from "../lib/answers.js" */

const ROWS_SHOWN = 25;
/** After this many calls, a list shows the rows that it has, to limit the delay. */
const CALLS_TO_FILL = 5;

/**
 * Lists the results of a paginated RPC method, with a "Show more" button.
 * @template {keyof Answers} Method
 * @param {Method} method @param {Record<string, unknown>} params
 * @param {(page: Answers[Method]) => (HTMLElement | false)[] | Promise<(HTMLElement | false)[]>} draw
 *	returns false for a row that is hidden but counts towards the page size
 * @param {string} empty the text for an empty list
 */
export async function pagedList(method, params, draw, empty, style = "stack") {
	/** @type {string | undefined} */
	let cursor;
	const size = Number(params.limit ?? ROWS_SHOWN);
	// The node ends a page early when it runs out of time, so a page can be
	// short or empty.
	async function next() {
		/** @type {HTMLElement[]} */
		const rows = [];
		// If a call fails, the next attempt must start at the same row.
		let position = cursor;
		let missing = size;
		for (let calls = 0; !rows.length || (missing > 0 && calls < CALLS_TO_FILL); calls++) {
			const limit = missing > 0 ? missing : size;
			const page = await ask(method, { ...params, limit, cursor: position });
			const drawn = await draw(page);
			missing -= drawn.length;
			rows.push(...drawn.flatMap((each) => each || []));
			position = /** @type {{cursor?: string}} */ (page).cursor;
			if (!position) break;
		}
		cursor = position;
		return rows;
	}
	const list = h("div", { class: style, "data-merge": true }, await next());
	if (!list.firstChild) return quiet(empty);
	// Back and a reload show as many pages as before, to restore the scroll position.
	const name = `${method} ${JSON.stringify(params)}`;
	let pages = 1;
	const hasMore = () => Boolean(cursor);
	for (; hasMore() && pages < (history.state?.[name] ?? 0); pages++)
		list.append(...(await next()));
	const whole = h("div", { class: "stack", "data-merge": !cursor }, list);
	const more = action("more", t("showMore"), async () => {
		// A refresh would cut the list back to its first page.
		whole.setAttribute("data-touched", "");
		const rows = await next();
		list.append(...rows);
		if (list.isConnected) noteVisit({ [name]: ++pages });
		more.hidden = !cursor;
		focusOn(rows[0] ?? list);
	});
	if (cursor) whole.append(more);
	return whole;
}
