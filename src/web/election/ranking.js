// The controls of a ranked ballot. Ticking an option appends it to the ranking, in
// which buttons and a menu move it. Nothing needs dragging, so that touch screens,
// keyboards and screen readers all use the same controls.
import { fill, focusOn, h } from "../lib/dom.js";
import { rich, t } from "../lib/words.js";
import { changed } from "../parts/autosave.js";
import { said } from "../parts/basics.js";
import { tick } from "../parts/form.js";
import { spoken, symbolButton } from "./markers.js";

/** @import { Election } from "../protocol/election.js" */
/** @import { Mark } from "../protocol/marks.js" */
/** @import { Marker } from "./markers.js" */

/** Longer menus are filled on use, because 256 full menus take seconds to draw. */
const SHORT_MENU = 20;

/** The two places where an option appears: among all options, and in the ranking. */
class Entry {
	/** @param {Ranking} ranking @param {number} option @param {string} label */
	constructor(ranking, option, label) {
		const remove = () => ranking.move(option, 0);
		this.label = label;
		this.box = h("input", { type: "checkbox" });
		this.box.onchange = () => (this.box.checked ? ranking.move(option, Infinity) : remove());
		this.badge = h("span", "badge info");
		this.control = tick(this.box, said(label));
		this.control.append(this.badge);
		const expand = () => this.fillMenu(ranking.rankOf(option), 1, ranking.groups.length);
		this.menu = h("select", { onfocus: expand, onpointerdown: expand });
		this.menu.onchange = () => ranking.move(option, Number(this.menu.value));
		this.tie = h("input", { type: "checkbox" });
		this.tie.onchange = () => ranking.toggleTie(option);
		this.tieLine = tick(this.tie, [t("mark.equal"), h("span", "unseen", ": ", said(label))]);
		this.up = symbolButton("↑", spoken("mark.up", label), () => ranking.step(option, -1));
		this.down = symbolButton("↓", spoken("mark.down", label), () => ranking.step(option, 1));
		const cross = symbolButton("×", spoken("mark.remove", label), remove);
		this.line = h(
			"li",
			{ class: "stepper", "data-ranked": option },
			h("label", "", h("span", "unseen", t("mark.rankOf"), " "), this.menu, said(label)),
			h("div", "symbols", this.up, this.down, cross),
			this.tieLine,
		);
	}

	/** @param {number} rank 0 for none @param {number} ranks */
	show(rank, ranks) {
		this.box.checked = rank > 0;
		this.badge.hidden = !rank;
		if (!rank) return;
		if (this.badge.lastChild?.textContent !== `${rank}`)
			fill(this.badge, h("span", "unseen", t("mark.rank"), " "), `${rank}`);
		if (ranks <= SHORT_MENU || this.menu === document.activeElement) this.fillMenu(rank, 1, ranks);
		else this.fillMenu(rank, rank, rank);
	}

	/** @param {number} rank @param {number} first @param {number} last */
	fillMenu(rank, first, last) {
		const { menu } = this;
		const length = last - first + 1;
		if (menu.length !== length || menu.options[0].value !== `${first}`)
			fill(menu, Array.from({ length }, (_, i) => new Option(`${first + i}`)));
		if (menu.value !== `${rank}`) menu.value = `${rank}`;
	}
}

/** @implements {Marker} */
export class Ranking {
	/** The options of each rank, the best rank first. @type {number[][]} */
	groups = [];
	list = h("ul", "lines");
	announcement = h("p", { class: "unseen", role: "status" });
	heading = h("h3", "", t("mark.ranking"));
	review = h("div", "stack ranking", this.heading, this.list, this.announcement);

	/** @param {Election} definition */
	constructor({ method, options }) {
		this.allowsTies = method === "schulze";
		this.entries = options.map(({ label }, i) => new Entry(this, i + 1, label));
		this.controls = this.entries.map(({ control }) => control);
	}

	get() {
		return this.groups
			.flatMap((group, i) => group.map((option) => ({ option, value: i + 1 })))
			.sort((a, b) => a.option - b.option);
	}

	/** @param {Mark[]} marks */
	set(marks) {
		const known = marks.filter(({ option }) => this.entries[option - 1]);
		const ranks = [...new Set(known.map(({ value }) => value))].sort((a, b) => a - b);
		this.groups = ranks.map((rank) =>
			known.filter(({ value }) => value === rank).map(({ option }) => option),
		);
		this.draw();
	}

	/** @param {number} option @returns {number} 0 if it is not ranked */
	rankOf(option) {
		return this.groups.findIndex((group) => group.includes(option)) + 1;
	}

	/** Gives an option a rank of its own.
	 * @param {number} option @param {number} rank 0 removes the option */
	move(option, rank) {
		this.groups = this.groups
			.map((group) => group.filter((each) => each !== option))
			.filter((group) => group.length);
		if (rank) this.groups.splice(rank - 1, 0, [option]);
		this.report(option);
	}

	/** An option that shares its rank moves only past its equals.
	 * @param {number} option @param {-1 | 1} direction */
	step(option, direction) {
		const rank = this.rankOf(option);
		const isTied = this.groups[rank - 1].length > 1;
		this.move(option, isTied && direction < 0 ? rank : Math.max(1, rank + direction));
	}

	/** Joins or separates an option and the option above it. @param {number} option */
	toggleTie(option) {
		const index = this.rankOf(option) - 1;
		const group = this.groups[index];
		const position = group.indexOf(option);
		if (position) this.groups.splice(index + 1, 0, group.splice(position));
		else this.groups.splice(index - 1, 2, [...this.groups[index - 1], ...group]);
		this.report(option);
	}

	/** @param {number} option the option that the member has moved */
	report(option) {
		const focused = /** @type {HTMLElement} */ (document.activeElement);
		const rank = this.rankOf(option);
		const label = said(this.entries[option - 1].label);
		this.draw();
		if (!focused.isConnected) focusOn(this.heading);
		else if (this.list.contains(focused)) {
			focused.focus();
			// A control that kept the focus may have moved behind the ballot's bar.
			focused.scrollIntoView({ block: "nearest" });
		}
		fill(
			this.announcement,
			rich(rank ? "mark.moved" : "mark.removed", { label, rank, count: this.groups.length }),
		);
		changed(this.review);
	}

	draw() {
		const { groups, entries, list } = this;
		entries.forEach((entry, i) => entry.show(this.rankOf(i + 1), groups.length));
		const lines = groups.flatMap((group, index) =>
			group.map((option, position) => {
				const { line, tie, tieLine, up, down } = entries[option - 1];
				const isAlone = group.length === 1;
				tie.checked = position > 0;
				tieLine.hidden = !this.allowsTies || (!index && !position);
				// A disabled button would lose the focus.
				up.setAttribute("aria-disabled", `${isAlone && !index}`);
				down.setAttribute("aria-disabled", `${isAlone && index === groups.length - 1}`);
				return line;
			}),
		);
		// Lines that are in place stay there, which keeps a long ranking responsive.
		for (const { line } of entries) if (!lines.includes(line)) line.remove();
		lines.forEach((line, i) => {
			if (list.children[i] !== line) list.insertBefore(line, list.children[i] ?? null);
		});
		// The announcement must stay available to screen readers.
		this.review.classList.toggle("unseen", !lines.length);
	}
}
