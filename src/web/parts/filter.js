// Search and filter controls for lists.
import { fill, h } from "../lib/dom.js";
import { problem } from "./problem.js";

/** @import { Route } from "../lib/route.js" */

const PAUSE_MS = 250;

/**
 * Shows controls above a list. Their values are kept in the URL, so the view
 * can be shared.
 * @param {Route} route
 * @param {HTMLElement[]} fields their controls' names are those of the query
 * @param {(query: URLSearchParams) => Promise<HTMLElement>} list
 */
export async function filtered(route, fields, list) {
	const results = h("div", "", await list(route.query));
	const controls = h("form", { class: "pair", role: "search" }, fields);
	let timer = 0;
	async function apply() {
		if (!controls.isConnected) return;
		const query = (route.query = new URLSearchParams(
			[...new FormData(controls)].flatMap(([name, value]) =>
				value ? [[name, `${value}`]] : [],
			),
		));
		history.replaceState(history.state, "", `#/${route.name}?${query}`);
		const found = await list(query).catch(problem);
		if (query === route.query) fill(results, found);
	}
	controls.onsubmit = () => false;
	controls.oninput = () => {
		clearTimeout(timer);
		timer = setTimeout(apply, PAUSE_MS);
	};
	return h("div", "stack", controls, results);
}
