// The groups in the preview of a pasted list, with the controls for the registrar's decisions.
import { h, withoutOverrides } from "../lib/dom.js";
import { duration } from "../lib/format.js";
import { LANGUAGES, rich, t } from "../lib/words.js";
import { button, fold, link, notice, quiet, row, said } from "../parts/basics.js";
import { field, select, tick } from "../parts/form.js";
import { INVITATIONS_MAX, isRemovable } from "./comparison.js";
import { stateBadge } from "./directory.js";
import { needsNewLink } from "./voiding.js";

/** @import { Child } from "../lib/dom.js" */
/** @import { Register, Row } from "./comparison.js" */
/** @import { KeptDecisions } from "./decisions.js" */
/** @import { Entry } from "./directory.js" */
/** @import { Contact } from "./roster.js" */
/** @typedef {import("./comparison.js").Comparison<Row>} Comparison */
/** `redraw` shows the whole preview again, and `recount` only its totals. Both save the decisions.
 * @typedef {{register: Register, decisions: KeptDecisions, delayMs: string, canMail: boolean,
 *	redraw: () => void, recount: () => void}} Desk */

/** A partial list omits nearly everybody, so the rows of missing people are limited. */
const MISSING_SHOWN = 500;

/** Exactly the data that the server stores. @param {Contact} contact */
const describe = ({ name, address, language }) =>
	[name, address !== name && address, Object.entries(LANGUAGES).find(([code]) => code === language)?.[1]].filter(Boolean).join(" · ");

/** @param {Entry} entry */
const describeEntry = ({ label, contact }) =>
	describe({ name: contact && contact.name !== label ? `${label} · ${contact.name}` : label, address: contact?.address ?? "" });

/** @param {string} name @param {boolean} checked @param {(checked: boolean) => void} take */
export function checkbox(name, checked, take) {
	const box = h("input", { type: "checkbox", name, checked });
	box.onchange = () => take(box.checked);
	return box;
}

/** @param {Desk} desk @param {"invites" | "updates" | "readmits"} name @param {string} label */
const decision = ({ decisions, redraw }, name, label) =>
	tick(checkbox(name, decisions[name], (checked) => {
		decisions[name] = checked;
		redraw();
	}), label);

/** @param {string} id @param {string} title @param {HTMLElement[]} items @param {Child[]} more */
const group = (id, title, items, ...more) =>
	items.length > 0 &&
	h("section", { id, class: "stack" }, h("h2", "", title), h("ol", { class: "invitees", tabindex: 0, "aria-label": title }, items), ...more);

/** @param {Desk} desk @param {Row} listed @param {Entry} entry */
const splitButton = ({ decisions, redraw }, listed, entry) =>
	button(t("list.split"), () => {
		decisions.pair(listed, entry.row, false);
		redraw();
	});

/** @param {Desk} desk @param {Comparison["changed"][number]} change */
const changeItem = (desk, { row: listed, entry, before, after, isCertain }) =>
	h(
		"li",
		{ value: listed.line },
		h("div", "", said(describe(after))),
		h("div", "quiet", rich("list.before", { value: said(describe(before) || t("people.nameless")) })),
		entry.name && before.name !== after.name && entry.name !== after.name &&
			h("div", "quiet", rich("list.publicName", { value: said(entry.name) })),
		needsNewLink(entry, after.address) && h("div", "quiet", t(desk.canMail ? "list.mailsLink" : "people.withdrawSure")),
		!isCertain && splitButton(desk, listed, entry),
	);

/** @param {string} name @param {string} none the first option @param {Row[]} rows */
function rowChoice(name, none, rows) {
	const control = select(name, [["", none], ...rows.map(({ contact }, i) => [`${i}`, withoutOverrides(describe(contact))])]);
	control.dir = "auto";
	return control;
}

/** A founder has chosen a name before any list existed, so the list may have another.
 * @param {Desk} desk @param {Row[]} added @param {Entry} own */
export function selfQuestion({ decisions, redraw }, added, own) {
	const listed = rowChoice("own-row", t("list.notMe"), added);
	listed.onchange = () => {
		if (!listed.value) return;
		decisions.pair(added[Number(listed.value)], own.row, true);
		redraw();
	};
	return notice("warn", field(t("list.whichMe"), listed, t("list.whichMeHint")));
}

/** @param {Comparison["returning"][number]} returning */
const returnNotice = ({ entry }) =>
	notice("warn", h("p", "", rich("list.returning", { value: said(entry.label) })), link(`/act/${entry.endingAct}`, t("list.openAct")));

/** @param {Desk} desk @param {Comparison} comparison */
function sameForm({ decisions, redraw }, { added, missing, ambiguous }) {
	const listed = rowChoice("same-row", "", added);
	const earlier = select("same-entry", [["", ""], ...missing.map((entry) => [entry.row, withoutOverrides(describeEntry(entry))])]);
	earlier.dir = "auto";
	listed.onchange = earlier.onchange = () => {
		if (!listed.value || !earlier.value) return;
		decisions.pair(added[Number(listed.value)], earlier.value, true);
		redraw();
	};
	const element = fold(t("list.same"), field(t("list.sameRow"), listed), field(t("list.sameEntry"), earlier));
	element.id = "list-same";
	element.open = ambiguous.length > 0;
	return h("div", "field", quiet(t("list.sameHint")), element);
}

/** @param {Desk} desk @param {Comparison} comparison */
function missingGroup({ register, decisions: { removes }, delayMs, recount }, { missing, twins, changed, unchanged }) {
	const shown = missing.filter((entry, i) => i < MISSING_SHOWN || removes.has(entry.row));
	const boxes = new Map(shown.filter((entry) => isRemovable(entry, register) && !twins.has(entry)).map(({ row: key }) =>
		[key, checkbox("remove", removes.has(key), (checked) => mark([key], checked))]));
	const ticks = () => [...boxes.keys()].filter((key) => removes.has(key)).length;
	const all = checkbox("remove-all", ticks() === boxes.size, (checked) => mark([...boxes.keys()], checked));
	/** @param {string[]} keys @param {boolean} checked */
	function mark(keys, checked) {
		for (const key of keys) removes[checked ? "add" : "delete"](key);
		for (const [key, box] of boxes) box.checked = removes.has(key);
		all.checked = ticks() === boxes.size;
		recount();
	}
	const items = shown.map((entry) => {
		const box = boxes.get(entry.row);
		const words = [said(describeEntry(entry)), " ", stateBadge(entry)];
		return h("li", "", box ? tick(box, words) : words, twins.has(entry) && quiet(t("list.twin")));
	});
	const isPartial = missing.length > changed.length + unchanged.length;
	return h(
		"details",
		{ id: "list-missing", open: !isPartial || ticks() > 0 },
		h("summary", "", t("list.missing", { count: missing.length })),
		h(
			"div",
			"stack",
			quiet(t("list.missingHint", { time: duration(delayMs) })),
			h("ul", "lines", items),
			missing.length > shown.length && quiet(t("list.notShown", { count: missing.length - shown.length })),
			!isPartial && boxes.size > 1 && tick(all, t("list.removeAll", { count: boxes.size })),
		),
	);
}

/** @param {Desk} desk @param {Comparison} comparison */
export function groups(desk, comparison) {
	const { added, changed, unchanged, former, returning, missing } = comparison;
	const settled = unchanged.filter((each) => !returning.includes(each)).length;
	const expired = [...changed, ...unchanged].filter(({ entry }) => entry.state === "expired").length;
	const newItem = (/** @type {Row} */ { line, contact }) => h("li", { value: line }, said(describe(contact)));
	return [
		...returning.map(returnNotice),
		group("list-new", t("list.new", { count: added.length }), added.slice(0, INVITATIONS_MAX).map(newItem),
			decision(desk, "invites", t("list.invite"))),
		group("list-changed", t("list.changed", { count: changed.length }), changed.map((each) => changeItem(desk, each)),
			decision(desk, "updates", t("list.update"))),
		group("list-former", t("show.former"),
			former.map(({ row: listed, entry }) => h("li", { value: listed.line }, row(said(describe(listed.contact)), splitButton(desk, listed, entry)))),
			decision(desk, "readmits", t("list.readmit", { count: former.length }))),
		missing.length > 0 && missingGroup(desk, comparison),
		added.length > 0 && missing.length > 0 && sameForm(desk, comparison),
		settled > 0 && quiet(t("list.known", { count: settled })),
		expired > 0 && quiet(t("list.expired", { count: expired })),
	];
}
