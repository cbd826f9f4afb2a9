// A search field for selecting members.
import { checkName } from "../lib/checks.js";
import { fill, h } from "../lib/dom.js";
import { foldText } from "../lib/fold.js";
import { nameQuery } from "../lib/member-search.js";
import { fullKey, shortKey } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { isKey } from "../lib/route.js";
import { ask, findMember, session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { holderAccount } from "../protocol/token.js";
import { button, notice, quiet, said } from "./basics.js";
import { field, input } from "./form.js";
import { problem } from "./problem.js";

/** @import { Answers, Who } from "../lib/answers.js" */

const PAUSE_MS = 250;
const MATCHES = 6;

/** @param {string} text part of a name, or a key @returns {Promise<Who[]>} */
async function search(text) {
	if (session.client.token && /^0x[\da-f]{40}$/i.test(text)) return search(holderAccount(text));
	if (isKey(text.toLowerCase())) {
		const member = await findMember(text.toLowerCase());
		return member ? [member] : [];
	}
	const query = nameQuery(text);
	const found = [];
	let cursor;
	do {
		/** @type {Answers["member.list"]} */
		const page = await ask("member.list", {
			search: query.search,
			state: "member",
			limit: query.search === text ? MATCHES : undefined,
			cursor,
		});
		found.push(...page.members.filter(query.fits));
		cursor = page.cursor;
	} while (cursor && found.length < MATCHES);
	return found.slice(0, MATCHES);
}

/** A name is unique, and is verified before its key is signed. The key appears only
 * where the name is not enough to choose. @param {Who} who */
const describe = ({ account, name }, isAmbiguous = false) => [
	name && said(name),
	" ",
	(!name || isAmbiguous || fullKey(account) !== account) && h("code", "quiet", shortKey(account)),
];

/** Names that differ only in accents are different names: SPEC members 2.2.
 * @param {Who[]} found */
const hasLookAlikes = (found) =>
	new Set(found.map(({ name }) => foldText(name ?? ""))).size < found.length;

/** Chooses up to `most` members by name or key. */
export class Picker extends HTMLElement {
	timer = 0;
	names = new Map();
	box = input("who", { type: "search" });
	found = h("div", { class: "stack matches", "aria-live": "polite" });
	shown = h("div", { class: "stack", "aria-live": "polite" });

	/** @param {string} label @param {Who[]} chosen */
	constructor(label, chosen = [], most = 1) {
		super();
		this.className = "stack";
		this.dataset.saved = "members";
		this.most = most;
		this.chosen = chosen;
		this.box.placeholder = t("picker.hint");
		this.box.oninput = () => {
			clearTimeout(this.timer);
			this.timer = setTimeout(() => this.suggest(), PAUSE_MS);
		};
		// Enter in a search box must not sign the form around it.
		this.box.onkeydown = (event) => event.key !== "Enter";
		fill(this, field(label, this.box), this.found, this.shown);
		this.draw();
	}

	/** The choice, for autosave.js. */
	get value() {
		return this.chosen.map(({ account, name }) => ({ account, name }));
	}

	set value(chosen) {
		this.chosen = chosen;
		this.draw();
	}

	/** Shows the names of members who were given only by key. The saved value stays
	 * the same. */
	async loadNames() {
		for (const { account } of this.chosen)
			this.names.set(account, (await findMember(account).catch(() => null))?.name);
		if (this.names.size) this.drawChosen();
	}

	/** @param {Who[]} found */
	suggestions(found) {
		if (!found.length) return quiet(t("picker.none"));
		return [
			hasLookAlikes(found) && notice("warn", t("picker.alike")),
			...found.map((who) =>
				button(describe(who, hasLookAlikes(found)), () => this.choose([...this.without(who), who]), "entry"),
			),
		];
	}

	async suggest() {
		const text = this.box.value.trim();
		const shown =
			text && (await search(text).then((found) => this.suggestions(found), problem));
		if (text === this.box.value.trim()) fill(this.found, shown);
	}

	/** @param {Who} who */
	without(who) {
		return this.chosen.filter((each) => each.account !== who.account);
	}

	/** @param {Who[]} chosen */
	choose(chosen) {
		this.chosen = chosen.slice(-this.most);
		this.box.value = "";
		this.box.focus();
		this.draw();
		this.dispatchEvent(new Event("input", { bubbles: true }));
	}

	draw() {
		fill(this.found);
		this.drawChosen();
	}

	drawChosen() {
		fill(
			this.shown,
			this.chosen.map((who) =>
				h(
					"div",
					"row spread change",
					h("strong", "", describe({ ...who, name: who.name ?? this.names.get(who.account) })),
					button(t("remove"), () => this.choose(this.without(who))),
				),
			),
		);
	}

	/** The chosen keys, ascending as the ledger wants them. */
	read(least = 1) {
		if (this.chosen.length < least || this.box.value.trim())
			throw new Mistake("picker.choose", {}, this.box);
		return this.chosen.map((who) => who.account).sort();
	}

	/** Call it right after `read`, before the keys are signed. */
	async checkNames() {
		for (const who of this.chosen) await checkName(who);
	}
}
customElements.define("gov-picker", Picker);
