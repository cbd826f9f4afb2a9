// The form for writing a proposal.
import { importField, requireImportChoice } from "../calls/proposing.js";
import {
	discussionAddress,
	joinDiscussion,
	splitDiscussion,
} from "../lib/discussion.js";
import { fill, focusOn, h } from "../lib/dom.js";
import { duration } from "../lib/format.js";
import { LEAD_BYTES, joinLead, splitLead } from "../lib/lead.js";
import { Mistake } from "../lib/mistake.js";
import { session } from "../lib/session.js";
import { uses } from "../lib/site.js";
import { isTypeUsed, passingRules } from "../lib/subjects.js";
import { t, term } from "../lib/words.js";
import { utf8 } from "../protocol/bytes.js";
import { proposalType } from "../protocol/proposal-type.js";
import { isPoll, ModeField, permittedModes } from "../sealed/mode.js";
import { autosave } from "./autosave.js";
import { button, fold, quiet, row } from "./basics.js";
import { ActionList, kindsFor } from "./editor.js";
import { forecastProposal } from "./forecast.js";
import { field, input, localInput, readText, readTime, select, textarea, tick } from "./form.js";
import { attendanceLine, SHORT_VOTE_MS } from "./short-vote.js";

/** @import { ElectionEditor } from "../election/editor.js" */
/** @import { Action, Proposal } from "../lib/answers.js" */
/** @import { Context } from "./editor.js" */

/** @typedef {ReturnType<Composer["read"]>} Written */

const HOUR_MS = 3_600_000;
const TITLE_BYTES = 200;
const ADDRESS_BYTES = 2000;
const TEXT_BYTES = 256 * 1024;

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

/** The fields of a proposal. */
export class Composer extends HTMLElement {
	fields = {
		type: select("type", []),
		title: input("title"),
		lead: textarea("lead", 3),
		description: textarea("description", 5),
		discussion: input("discussion", { type: "url", dir: "ltr" }),
		starts: input("starts", { type: "datetime-local" }),
		ends: input("ends", { type: "datetime-local" }),
	};
	usual = h("span");
	bounds = quiet();
	attendance = quiet();
	proposedEnd = "";
	everything = h("input", { type: "checkbox", name: "everything" });
	adders = row();

	/** @param {Context} context
	 * @param {Proposal} [draft]
	 * @param {ElectionEditor} [election] replaces the list of actions */
	constructor(context, draft, election) {
		super();
		this.className = "stack";
		this.context = context;
		this.draft = draft;
		this.election = election;
		this.actions = new ActionList(draft && !election ? draft.actions : (context.template?.actions ?? []), context, () =>
			focusOn(this.adders),
		);
		/** @type {Record<string, any>} */
		const before = {
			type: election?.type ?? "standard",
			...draft,
			...textFields(draft?.description),
			...context.template,
			starts: localInput(draft?.starts_ms),
			ends: localInput(draft?.ends_ms),
		};
		const chosen = draft && (draft.privacy ?? "public");
		this.mode = new ModeField([], { chosen });
		this.offerTypes(context.template?.type);
		for (const [name, control] of Object.entries(this.fields))
			control.value = before[name] ?? "";
		this.everything.oninput = () => {
			context.everything = this.everything.checked;
			this.offerTypes();
			this.showType();
		};
		this.fields.type.disabled = Boolean(draft);
		this.fields.type.onchange = () => this.showType();
		this.fields.starts.onchange = () => {
			this.proposeEnd();
			this.showUsual();
		};
		this.fields.ends.onchange = () => this.showUsual();
		this.draw();
		this.showType();
		// Earlier releases saved the texts under the same subject and names.
		autosave(this, draft?.id ?? (election ? `election ${election.purpose}` : (context.template?.title ?? "")));
	}

	offerTypes(chosen = this.fields.type.value) {
		const { everything } = this.context;
		const { types } = this.election ?? this.context;
		const offered = types.filter((type) => everything || type === chosen || isTypeUsed(type));
		fill(
			this.fields.type,
			(this.draft ? [this.draft.type] : offered).map((value) =>
				h("option", { value, selected: value === chosen }, term("type", value)),
			),
		);
	}

	draw() {
		const { type, title, lead, description, discussion, starts, ends } =
			this.fields;
		const text = field(t("proposal.text"), description, t("propose.textHint"));
		const isTextFolded = this.election && !this.draft;
		const more = fold(
			t("propose.more"),
			field(t("brief.title"), lead, t("brief.hint")),
			isTextFolded && text,
			field(t("discussion.label"), discussion),
			(!this.election || this.election.purpose === "choice") &&
				Object.values(uses()).includes(false) &&
				tick(this.everything, t("propose.everything"), "quiet"),
		);
		const dates = fold(
			t("propose.dates"),
			h("div", "stack", field(t("propose.starts"), starts), field(t("propose.ends"), ends)),
			this.attendance,
			this.bounds,
		);
		more.open = Boolean(lead.value || discussion.value);
		dates.open = this.isNewPoll();
		fill(
			this,
			field(t("propose.heading"), title),
			!isTextFolded && text,
			field(t("subject"), type, this.usual),
			this.mode.element,
			this.election ?? [h("h2", "", t("propose.actions")), this.actions, this.adders],
			!this.election && this.context.chains.length > 0 && importField(this.actions),
			dates,
			more,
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

	isNewPoll() {
		return !this.draft && this.election?.purpose === "choice";
	}

	/** Three days are the shortest period that needs no attendance. The further hours leave time to fill in the form. */
	proposeEnd() {
		const { starts, ends } = this.fields;
		if (!this.isNewPoll() || ends.value !== this.proposedEnd) return;
		const { delay, usual, least } = this.periods();
		const opensMs = Date.parse(starts.value) || session.client.now() + delay + HOUR_MS;
		const endMs = Math.ceil((opensMs + SHORT_VOTE_MS) / HOUR_MS) * HOUR_MS;
		this.proposedEnd = least <= SHORT_VOTE_MS && endMs - opensMs + HOUR_MS < usual ? localInput(`${endMs}`) : "";
		ends.value = this.proposedEnd;
	}

	async showAttendance() {
		if (!this.isNewPoll()) return;
		const { delay, least } = this.periods();
		const plan = { type: this.fields.type.value, ends_ms: Math.round(session.client.now() + delay + least + HOUR_MS) };
		// The preview has the same numbers, so the form can do without them.
		const forecast = await forecastProposal(plan).catch(() => null);
		fill(this.attendance, attendanceLine(forecast, "short.poll"));
	}

	/** @param {Action[]} [actions] once they have been read */
	showMode(actions) {
		const { election, context, fields } = this;
		const isSecretByDefault = election && !isPoll(election.purpose, actions);
		this.mode.permit(permittedModes(context.rules, fields.type.value, election?.purpose === "office", isSecretByDefault ?? false));
	}

	/** The usual dates apply only while both date fields are empty. */
	showUsual() {
		const { type, starts, ends } = this.fields;
		const dates = t(this.periods().delay ? "propose.usual" : "propose.atOnce", this.periodWords());
		fill(this.usual, passingRules(type.value, this.context.rules, Boolean(this.election)), !starts.value && !ends.value && ` ${dates}`);
	}

	showType() {
		this.election?.update(this.fields.type.value);
		this.showMode();
		this.proposeEnd();
		this.showAttendance();
		this.showUsual();
		const { delay, latest } = this.periods();
		const undelayed = latest ? "propose.boundsWithin" : "propose.boundsNoDelay";
		fill(this.bounds, t(delay ? "propose.bounds" : undelayed, this.periodWords()));
		fill(
			this.adders,
			kindsFor(this.context).map((kind) =>
				button(`+ ${term("kind", kind)}`, () => this.actions.add(kind)),
			),
		);
	}

	/** Selects another type if the actions need it. If no type permits them, the preview shows why. */
	async deriveType() {
		const { type, title } = this.fields;
		// Mistakes are reported in the order of the fields.
		readText(title, TITLE_BYTES, true);
		if (this.draft) return;
		const actions = (this.election ?? this.actions).read();
		const needed = await proposalType(session.client, actions, type.value).catch(() => type.value);
		if (needed === type.value) return;
		this.offerTypes(needed);
		this.showType();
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
				TEXT_BYTES,
			);
		const rest = readText(this.fields.description, room);
		return joinDiscussion(joinLead(lead, rest), address);
	}

	read() {
		const { type, title } = this.fields;
		const written = {
			type: type.value,
			title: readText(title, TITLE_BYTES, true),
			description: this.readDescription(),
			...this.readDates(),
			actions: /** @type {Action[]} */ ((this.election ?? this.actions).read()),
		};
		requireImportChoice(this);
		this.showMode(written.actions);
		return { ...written, ...this.mode.read(written.actions) };
	}
}
customElements.define("gov-composer", Composer);
