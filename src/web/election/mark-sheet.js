// The list of options on a ballot, with instructions, running totals and a search.
import { fill, focusOn, h } from "../lib/dom.js";
import { foldText } from "../lib/fold.js";
import { Mistake } from "../lib/mistake.js";
import { rich, t } from "../lib/words.js";
import { button, quiet, said } from "../parts/basics.js";
import { input } from "../parts/form.js";
import { ballotKind } from "../protocol/ballot-kind.js";
import { cost } from "./cost.js";
import { valueMarker } from "./markers.js";
import { labelOf, marksList } from "./marks.js";
import { voterOrder } from "./order.js";
import { Ranking } from "./ranking.js";
import { hasPowers } from "../parts/office-rules.js";

/** @import { Proposal } from "../lib/answers.js" */
/** @import { Election } from "../protocol/election.js" */
/** @import { Mark } from "../protocol/marks.js" */
/** @import { Marker } from "./markers.js" */

/** A longer list gets a search field and a summary of the marks. */
const SHORT_LIST = 12;

/** @param {Election} definition */
function seatsPhrase({ office }) {
	if (!office) return "mark.seats";
	if (!hasPowers(office)) return "mark.office";
	return office === "council" ? "mark.council" : "mark.registrars";
}

/** @param {Election} definition */
function instructions(definition) {
	const { seats, max_score, max_choices, points, default_option, options, office } = definition;
	const kind = ballotKind(definition);
	const limit = kind !== "single" && max_choices > 0 && t("mark.limit", { count: max_choices });
	const how = !(limit && kind === "approval") && t(`mark.how.${kind}`, { count: max_score || points });
	const pays = options.some(({ actions }) => actions.some((action) => action.kind === "transfer"));
	return [
		h("h2", "", how, " ", limit),
		quiet(
			seats > 0 && rich(seatsPhrase(definition), { count: seats, name: said(office ?? "") }),
			pays && ` ${t("mark.pays")}`,
			default_option !== null && [" ", rich("mark.default", { label: said(labelOf(definition, default_option)) })],
		),
	];
}

/** @param {Mark[]} marks */
const pointsOf = (marks) => marks.reduce((sum, { value }) => sum + value, 0);

/** The limit that the marks exceed, if any.
 * @param {Election} definition @param {Mark[]} marks */
function excess({ max_choices, points }, marks) {
	if (max_choices && marks.length > max_choices)
		return new Mistake("mark.tooMany", { count: marks.length - max_choices });
	if (points && pointsOf(marks) > points)
		return new Mistake("mark.tooManyPoints", { count: pointsOf(marks) - points });
	return null;
}

/** @param {Election} definition @param {Mark[]} marks */
function totals(definition, marks) {
	const { method, options, max_choices, points, budget } = definition;
	const most = method === "single" ? 1 : max_choices || options.length;
	const sum = marks.reduce((total, { option }) => total + options[option - 1].cost, 0n);
	const [amount, all] = [sum, budget].map((each) => said(cost(definition, each)));
	const count = points
		? t("mark.pointsLeft", { count: points - pointsOf(marks), most: points })
		: t("mark.count", { count: marks.length, most });
	return [
		h("strong", "", excess(definition, marks)?.message ?? count),
		budget > 0n && h("small", "", rich("mark.costs", { amount, budget: all })),
	];
}

/** autosave.js saves the marks as the element's `value`, not its many controls. */
export class MarkSheet extends HTMLElement {
	status = h("p", { role: "status" });
	found = h("small", { role: "status" });
	search = input("search", {
		type: "search",
		placeholder: t("mark.search"),
		"aria-label": t("mark.search"),
		oninput: () => this.filter(),
	});
	bar = h("div", "mark-bar", this.status);
	summary = h("div", "stack");

	/** @param {Proposal} shown @param {Election} definition
	 * @param {(option: number) => HTMLElement} details @param {Mark[]} marks */
	constructor(shown, definition, details, marks) {
		super();
		const name = `marks-${shown.proposal}`;
		const count = definition.options.length;
		this.definition = definition;
		this.texts = definition.options.map(({ label, description }) =>
			foldText(`${label} ${description}`),
		);
		this.dataset.saved = "marks";
		/** @type {Marker} */
		this.marker =
			ballotKind(definition) === "ranking"
				? new Ranking(definition)
				: valueMarker(definition, name);
		this.lines = this.marker.controls.map((control, i) => {
			const about = details(i + 1);
			about.id = `${name}-about-${i + 1}`;
			control.querySelector("input")?.setAttribute("aria-describedby", about.id);
			return h("li", { class: "field", "data-option": i + 1 }, control, about);
		});
		const review = this.marker.review ?? (count > SHORT_LIST ? this.summary : null);
		if (count > SHORT_LIST)
			this.bar.append(
				button(t("mark.review"), () => focusOn(review?.hidden ? this.status : review)),
				this.search,
				this.found,
			);
		const list = h("ul", "mark-list", voterOrder(shown, count).map((n) => this.lines[n - 1]));
		this.append(
			h(
				"div",
				{ class: "stack", "data-transient": true },
				h("div", "field instructions", instructions(definition)),
				h("div", "", this.bar, list),
				review,
			),
		);
		this.value = marks;
		this.addEventListener("input", () => this.showTotals());
		// Enter in a field would cast an unfinished ballot.
		this.addEventListener("keydown", (event) => {
			if (event.key === "Enter" && event.target instanceof HTMLInputElement)
				event.preventDefault();
		});
	}

	get value() {
		return this.marker.get();
	}

	set value(marks) {
		this.marker.set(marks);
		this.showTotals();
	}

	showTotals() {
		const { definition, value: marks } = this;
		const marked = new Set(marks.map(({ option }) => option));
		this.lines.forEach((line, i) => line.classList.toggle("marked", marked.has(i + 1)));
		this.status.className = excess(definition, marks) ? "bad" : "";
		// A screen reader repeats a status whenever it is written.
		const fresh = h("p", "", totals(definition, marks));
		if (fresh.textContent !== this.status.textContent) fill(this.status, [...fresh.children]);
		this.summary.hidden = !marks.length;
		fill(this.summary, h("h3", "", t("mark.yours")), marksList(definition, marks));
	}

	filter() {
		const words = foldText(this.search.value).split(" ");
		const found = this.texts.map((text) => words.every((word) => text.includes(word)));
		this.lines.forEach((line, i) => (line.hidden = !found[i]));
		fill(this.found, words[0] && t("mark.matches", { count: found.filter(Boolean).length }));
		this.bar.parentElement?.scrollIntoView({ block: "nearest" });
	}

	/** Returns the marks, or throws a Mistake if the ledger would refuse them. */
	read() {
		try {
			this.marker.check?.();
		} catch (mistake) {
			// The search may hide the invalid field.
			this.search.value = "";
			this.filter();
			throw mistake;
		}
		const mistake = excess(this.definition, this.value);
		if (!mistake) return this.value;
		this.status.tabIndex = -1;
		mistake.control = this.status;
		throw mistake;
	}
}
customElements.define("gov-mark-sheet", MarkSheet);
