// The form for writing a proposal.
import {
	discussionAddress,
	joinDiscussion,
	splitDiscussion,
} from "../lib/discussion.js";
import { fill, focusOn, h } from "../lib/dom.js";
import { duration } from "../lib/format.js";
import { LEAD_BYTES, joinLead, splitLead } from "../lib/lead.js";
import { Mistake } from "../lib/mistake.js";
import { hasRegister, session } from "../lib/session.js";
import { recall, remember } from "../lib/storage.js";
import { t, term } from "../lib/words.js";
import { utf8 } from "../protocol/bytes.js";
import { button, fold, quiet, row } from "./basics.js";
import { ActionEditor, kindsFor } from "./editor.js";
import { field, input, readText, readTime, select, textarea } from "./form.js";

/** @import { Proposal } from "../lib/answers.js" */
/** @import { Context } from "./editor.js" */

/** @typedef {ReturnType<Composer["read"]>} Written */

const TITLE_BYTES = 200;
const ADDRESS_BYTES = 2000;
const textBytes = () => (hasRegister() ? 256 : 16) * 1024;

/** @param {string | null | undefined} ms */
function localInput(ms) {
	const offset = new Date(Number(ms)).getTimezoneOffset() * 60_000;
	return ms ? new Date(Number(ms) - offset).toISOString().slice(0, 16) : "";
}

/** Splits a draft's text into summary, body and link, but only as far as
 * joining them again reproduces it exactly. */
function textFields(description = "") {
	const { text, discussion } = splitDiscussion(description);
	if (joinDiscussion(text, discussionAddress(discussion)) !== description)
		return { description };
	const { lead, rest } = splitLead(text);
	return joinLead(lead.trim(), rest.trim()) === text
		? { lead, description: rest, discussion }
		: { description: text, discussion };
}

/** The fields of a proposal. Texts and dates are saved locally and survive
 * closing the tab. */
export class Composer extends HTMLElement {
	fields = {
		type: select("type", []),
		title: input("title"),
		lead: textarea("lead", 3),
		description: textarea("description", 9),
		discussion: input("discussion", { type: "url", dir: "ltr" }),
		starts: input("starts", { type: "datetime-local" }),
		ends: input("ends", { type: "datetime-local" }),
	};
	usual = h("span");
	bounds = quiet();
	editors = h("div", "stack");
	adders = row();

	/** @param {Context} context
	 * @param {Proposal} [draft] */
	constructor(context, draft) {
		super();
		this.className = "stack";
		this.context = context;
		this.kept = `unsent ${session.me?.account} ${draft?.id ?? ""}`;
		const before = recall(this.kept) ?? {
			type: "standard",
			...draft,
			...textFields(draft?.description),
			starts: localInput(draft?.starts_ms),
			ends: localInput(draft?.ends_ms),
		};
		fill(
			this.fields.type,
			(draft ? [draft.type] : context.types).map((value) =>
				h("option", { value }, term("type", value)),
			),
		);
		const named = Object.entries(this.fields);
		for (const [name, control] of named) control.value = before[name] ?? "";
		// The saved type may no longer be open to this member.
		if (!this.fields.type.value) this.fields.type.selectedIndex = 0;
		this.oninput = () =>
			remember(
				this.kept,
				Object.fromEntries(
					named.map(([name, control]) => [name, control.value]),
				),
			);
		this.fields.type.disabled = Boolean(draft);
		this.fields.type.onchange = () => this.showType();
		draft?.actions.forEach((each) => this.add(each));
		this.draw();
		this.showType();
	}

	draw() {
		const { type, title, lead, description, discussion, starts, ends } =
			this.fields;
		fill(
			this,
			field(t("subject"), type, this.usual),
			field(t("propose.heading"), title),
			field(t("brief.title"), lead, t("brief.hint")),
			field(t("proposal.text"), description, t("propose.textHint")),
			field(t("discussion.label"), discussion, t("discussion.hint")),
			hasRegister() &&
				fold(
					t("propose.dates"),
					h(
						"div",
						"stack",
						field(t("propose.starts"), starts),
						field(t("propose.ends"), ends),
					),
					this.bounds,
				),
			h("h2", "", t("does.title")),
			quiet(t("propose.actionsHint")),
			this.editors,
			this.adders,
		);
	}

	/** SPEC members 8. */
	periods() {
		const [delay, latest, usual, least, most] = [
			"delay",
			"delay_max",
			"voting",
			"voting_min",
			"voting_max",
		].map((rule) =>
			Number(
				this.context.rules[`${this.fields.type.value}.${rule}_ms`]
					?.value ?? 0,
			),
		);
		return {
			delay,
			usual,
			latest: Math.max(delay, latest),
			least: Math.min(usual, least || usual),
			most: Math.max(usual, most),
		};
	}

	periodWords() {
		return Object.fromEntries(
			Object.entries(this.periods()).map(([name, ms]) => [
				name,
				duration(ms),
			]),
		);
	}

	showType() {
		fill(
			this.usual,
			t(
				this.periods().delay ? "propose.usual" : "propose.atOnce",
				this.periodWords(),
			),
		);
		fill(this.bounds, t("propose.bounds", this.periodWords()));
		fill(
			this.adders,
			kindsFor(this.fields.type.value, this.context).map((kind) =>
				button(`+ ${term("kind", kind)}`, () =>
					focusOn(this.add({ kind })),
				),
			),
		);
	}

	/** @param {Record<string, any>} wanted */
	add(wanted) {
		return this.editors.appendChild(
			new ActionEditor(wanted, this.context, () => focusOn(this.adders)),
		);
	}

	readDates() {
		const { starts, ends } = this.fields;
		const { delay, latest, least, most } = this.periods();
		const now = session.client.now();
		const starts_ms = readTime(starts, now);
		const ends_ms = readTime(ends, now);
		const period = ends_ms - (starts_ms || now + delay);
		if (starts_ms && (starts_ms < now + delay || starts_ms > now + latest))
			throw new Mistake("error.bad_dates", {}, starts);
		if (ends_ms && (period < least || period > most))
			throw new Mistake("error.bad_dates", {}, ends);
		return { starts_ms, ends_ms };
	}

	readDiscussion() {
		const { discussion } = this.fields;
		const typed = readText(discussion, ADDRESS_BYTES);
		const address = discussionAddress(typed);
		if (typed && !address)
			throw new Mistake("discussion.wrong", {}, discussion);
		return address;
	}

	readDescription() {
		const address = this.readDiscussion();
		const lead = readText(this.fields.lead, LEAD_BYTES);
		const room = [lead, joinDiscussion("", address)]
			.filter(Boolean)
			.reduce(
				(left, part) => left - utf8(`${part}\n\n`).length,
				textBytes(),
			);
		const rest = readText(this.fields.description, room);
		return joinDiscussion(joinLead(lead, rest), address);
	}

	read() {
		const { type, title } = this.fields;
		return {
			type: type.value,
			title: readText(title, TITLE_BYTES, true),
			description: this.readDescription(),
			...this.readDates(),
			actions: [...this.editors.children].map((editor) =>
				/** @type {ActionEditor} */ (editor).read(),
			),
		};
	}

	forget() {
		remember(this.kept, null);
	}
}
customElements.define("gov-composer", Composer);
