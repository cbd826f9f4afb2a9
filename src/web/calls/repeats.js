// Payments that the node reports as repetitions: their notices, and their author's confirmation.
import { fill, h } from "../lib/dom.js";
import { Mistake } from "../lib/mistake.js";
import { ask } from "../lib/session.js";
import { rich, t } from "../lib/words.js";
import { link, notice } from "../parts/basics.js";
import { tick } from "../parts/form.js";
import { encodeActions, isOnChain } from "../protocol/actions.js";
import { isRefusal } from "../protocol/errors.js";

/** @import { Action } from "../protocol/actions.js" */
/** @import { Phrase } from "../lib/words.js" */

/** @typedef {{proposal?: number, status: string, option?: number, actions: number[]}} Repeat */

/** @param {Repeat} repeat */
function sentence({ proposal, status, option, actions }) {
	const named = { proposal: link(`/proposal/${proposal}`, t("proposal.number", { number: `${proposal}` })) };
	const numbers = !option && actions.length > 0 && ` ${t("repeat.actions", { numbers: actions.join(", ") })}`;
	return h("span", "", rich(/** @type {Phrase} */ (`repeat.${status}`), named), numbers);
}

/** @param {Repeat[]} repeats */
export const repeatNotices = (repeats) => repeats.map((each) => notice("warn", h("p", "", sentence(each))));

/** @param {{title: string, type?: string, actions?: Action[], proposal?: number}} item with the number of a saved draft
 * @returns {Promise<(Repeat & {title: string})[]>} */
async function repeatsOf({ title, type = "standard", actions = [], proposal }) {
	if (!actions.some((each) => isOnChain(each) || each.kind === "election")) return [];
	const search = ask("proposal.preview", proposal ? { proposal } : { type, actions: encodeActions(actions) });
	// A failed search must not block an emergency. The ledger refuses invalid actions with a better message, and a
	// valid election can exceed the limit for requests.
	const preview = await search.catch((error) => {
		if (type !== "emergency" && !isRefusal(error, "invalid_params", "request_too_large")) throw error;
		return null;
	});
	return (preview?.repeats ?? []).filter((each) => each.actions.length).map((each) => ({ ...each, title }));
}

/** A box for each repetition in a proposal, or in a meeting's items. `check` throws unless all are ticked. It searches
 * again, because another proposal may have been submitted since the preview.
 * @param {Parameters<typeof repeatsOf>[0][]} items @param {number[]} replaced the proposals whose place they take */
export async function repeatConfirmation(items, replaced = []) {
	const element = h("div", "stack");
	/** @type {Map<string, HTMLInputElement>} */
	const boxes = new Map();
	async function search() {
		const repeats = (await Promise.all(items.map(repeatsOf))).flat().filter(({ proposal }) => !replaced.includes(proposal ?? 0));
		const rows = repeats.map((each) => {
			const key = JSON.stringify({ ...each, status: "" });
			const box = boxes.get(key) ?? h("input", { type: "checkbox", "data-transient": true });
			boxes.set(key, box);
			const subject = [items.length > 1 && each.title, each.option && `#${each.option}`].filter(Boolean).join(" ");
			return { box, label: tick(box, [subject && `${subject}: `, sentence(each), " ", h("strong", "", t("repeat.confirm"))]) };
		});
		fill(element, rows.map(({ label }) => label));
		return rows.every(({ box }) => box.checked);
	}
	await search();
	return {
		element,
		async check() {
			if (!(await search())) throw new Mistake("repeat.refused");
		},
	};
}
