// The ballot form and the confirmation shown after voting.
import { agenda, standingIn, waitsForMe } from "../lib/agenda.js";
import { keepBallots } from "../lib/cast-ballots.js";
import { byId, fill, focusOn, h, merge } from "../lib/dom.js";
import { definitionOf, loadElections } from "../lib/elections.js";
import { HIDDEN } from "../lib/hidden.js";
import { markStale, news } from "../lib/live.js";
import { Mistake } from "../lib/mistake.js";
import { forgetReads } from "../lib/reading.js";
import { reload } from "../lib/route.js";
import { session } from "../lib/session.js";
import { delayed, retrying } from "../lib/timers.js";
import { tokenPower } from "../lib/token-power.js";
import { CHOICES, weight } from "../lib/units.js";
import { UnsentInput } from "../lib/unsent.js";
import { areSameMarks, cast, loadSealed, Overtaken, proveAccepted } from "../lib/voting.js";
import { rich, t } from "../lib/words.js";
import { isRefusal } from "../protocol/errors.js";
import { castBallots } from "../protocol/receipt.js";
import { autosave } from "./autosave.js";
import {
	button,
	choiceBadge,
	choiceName,
	fold,
	link,
	linkButton,
	nameOf,
	notice,
	person,
	quiet,
	quote,
	row,
	said,
	shownChoice,
	split,
} from "./basics.js";
import {
	cleanText,
	field,
	form,
	readText,
	submit,
	textarea,
	tick,
} from "./form.js";
import { concise } from "./concise.js";
import { problem } from "./problem.js";
import { elsewhereNote, ignoredProxy, lentNotices, obstacle } from "./summary.js";

/** @import { Proposal, Standing } from "../lib/answers.js" */
/** @import { Child } from "../lib/dom.js" */
/** @import { Choice } from "../lib/voting.js" */
/** @import { Phrase } from "../lib/words.js" */
/** @import { Mark } from "../protocol/marks.js" */
/** @import { Represented, ProxyDuties } from "../sealed/proxy.js" */

/**
 * The parts of a ballot that differ between ordinary votes and elections.
 * @typedef {object} Format
 * @property {(name: string, marks?: Mark[]) => {element: Child,
 *	read(): Omit<Choice, "reason"> | undefined}} controls
 * @property {Phrase} missing The error message if nothing is chosen.
 * @property {(standing: Standing) => Child} lent Notes on the member's delegates.
 * @property {(marks?: Mark[]) => Child} [describe]
 * @property {string} [readers] The sentence on who can read the choice, while voting is open.
 * @property {ProxyDuties} [duties] Only in a secret vote.
 */
/** @typedef {Awaited<ReturnType<typeof cast>>} Sent */

const REASON_BYTES = 1024;
const FEW_CHANGES = 3;
const NAMES_MAX = 10;
const RECHECK_MS = 1000;
const LATE_RECEIPTS_MAX = 30;

/** The subject under which a ballot's unsent input is saved. @param {Proposal} shown */
const subjectOf = ({ proposal, id }) => `ballot ${proposal} ${id}`;

/** The note that an encrypted ballot has been marked. It has no choice, only the height of the ballot that was to be replaced.
 * @param {Proposal} shown */
const markOf = (shown) => new UnsentInput(session.entry?.account, `marked ${subjectOf(shown)}`, true);

/** @param {Choice | null} a @param {Choice | null} b */
const isSameBallot = (a, b) =>
	a?.choice === b?.choice && [b?.reason, HIDDEN].includes(a?.reason) && areSameMarks(a?.marks, b?.marks);

/** Deletes the saved input if it has been cast, even if the response was lost.
 * @param {Proposal} shown @param {Choice} ballot */
function forgetCast(shown, { choice, reason, marks }) {
	const unsent = new UnsentInput(session.entry?.account, subjectOf(shown));
	const saved = unsent.read();
	if (!saved) return;
	const savedMarks = /** @type {Mark[]} */ (saved.marks);
	if (marks ? !areSameMarks(marks, savedMarks) : !saved[`choice-${shown.proposal}=${choice}`]) return;
	if (cleanText(`${saved.reason}`, true) === reason) unsent.forget();
}

/** @type {Format} */
const FOR_OR_AGAINST = {
	missing: "ballot.choose",
	lent: lentNotices,
	controls(name) {
		const boxes = CHOICES.map((value) => h("input", { type: "radio", name, value }));
		return {
			element: h(
				"div",
				"choices",
				CHOICES.map((choice, i) => tick(boxes[i], t(`choice.${choice}`), choice)),
			),
			read: () => boxes.filter((box) => box.checked).map((box) => ({ choice: box.value }))[0],
		};
	},
};

/** @param {Proposal} shown @param {Standing} [standing] saves requests
 * @returns {Promise<Format>} */
export async function formatOf(shown, standing) {
	const [format, privacy] = await Promise.all([
		definitionOf(shown) ? (await loadElections()).electionFormat(shown, standing) : FOR_OR_AGAINST,
		shown.state === "voting" &&
			(shown.privacy
				? loadSealed().then(({ hiddenFormat }) => hiddenFormat(shown, standing))
				: { readers: t("ballot.public") }),
	]);
	return { ...format, ...privacy };
}

/** A ballot's choice beside `title`, or its marks below `title`.
 * @param {Node} title @param {Proposal} shown @param {Omit<Choice, "reason">} ballot */
export async function ballotLines(title, shown, { choice, marks }) {
	const definition = definitionOf(shown);
	return definition && marks
		? [h("p", "", title), (await loadElections()).marksList(definition, marks)]
		: [split(title, choiceBadge(choice, Boolean(definition)))];
}

/** The controls of a ballot and its reason. A hidden ballot has no reason, and is never saved.
 * @param {Proposal} shown @param {Format} format
 * @param {Choice | null} [old] the ballot to replace */
function ballotPaper(shown, format, old) {
	const controls = format.controls(`choice-${shown.proposal}`, old?.marks);
	const oldReason = old?.reason === HIDDEN ? "" : old?.reason;
	const reason = textarea("reason", 3, oldReason);
	const why = fold(
		t(oldReason ? "ballot.keepReason" : "ballot.addReason"),
		field(t("reason"), reason, t("reason.hint")),
	);
	why.open = Boolean(oldReason);
	const element = h(
		"fieldset",
		"",
		h("legend", "unseen", said(shown.title)),
		controls.element,
		!shown.privacy && why,
	);
	if (shown.privacy) element.toggleAttribute("data-transient", true);
	else autosave(element, subjectOf(shown));
	return {
		element,
		/** @returns {Choice} */
		read() {
			const chosen = controls.read();
			if (!chosen) throw new Mistake(format.missing);
			return { ...chosen, reason: readText(reason, REASON_BYTES) };
		},
	};
}

/** @param {Proposal} shown @param {string} style */
async function nextItem({ proposal, meeting }, style) {
	const votes = await agenda().catch(() => []);
	const next = votes.find((vote) => waitsForMe(vote) && vote.proposal !== proposal);
	if (!next && meeting) return linkButton(`/meeting/${meeting}`, t("meeting.back"), style);
	return next ? linkButton(`/proposal/${next.proposal}`, t("ballot.next"), style) : linkButton("/", t("toStart"), style);
}

/** Calls `listener` for events of this type, until `element` leaves the page.
 * @param {Element} element @param {string} type @param {(tx?: string) => void} listener */
function watch(element, type, listener) {
	const onEvent = (/** @type {Event} */ event) => {
		if (element.isConnected) listener(/** @type {CustomEvent} */ (event).detail?.tx);
		else news.removeEventListener(type, onEvent);
	};
	news.addEventListener(type, onEvent);
}

/** Runs `check` with each refresh, whose reads it shares, and soon after an event that may be
 * a ballot of the member or a delegate. Returns the function that schedules the latter.
 * @param {Element} element @param {() => Promise<void>} check */
function recheck(element, check) {
	const run = () => element.isConnected && check().catch(retrying(markStale));
	const runSoon = delayed(run, () => RECHECK_MS);
	watch(element, "refreshed", run);
	watch(element, "ballot", runSoon);
	return runSoon;
}

/** Returns the ballot, or null while no receipt is available. @param {string} tx @param {Proposal} shown */
async function confirmAndKeep(tx, { id, title }) {
	const proven = await proveAccepted(tx);
	if (!proven) return null;
	const ballots = castBallots(proven).map((each) => ({ ...each, id, title }));
	keepBallots(proven.account, ballots);
	return ballots[0];
}

/** Shows the member's eligibility and ballot for one proposal. */
export class Ballot extends HTMLElement {
	/** The number of ballots that this tab is sending, also from pages that it has left. */
	static inProgress = 0;
	hasVoted = false;
	/** Whether a choice has been marked or sent, but has no verified receipt. */
	isUnconfirmed = false;
	/** Whether the last ballot was refused because voting had ended. */
	isLate = false;
	/** The transactions of the ballots reported since the last submission began. An unknown
	 * change is `undefined`. @type {Set<string | undefined>} */
	reported = new Set();
	lent = h("div", "stack");
	/** It changes with the choice, and when others vote. */
	deciding = h("div", { class: "stack", role: "status" });
	/** It changes when a represented member votes in person. @type {HTMLElement | null} */
	powerLine = null;
	/** Not on the page while a confirmation or another member's ballot is shown. */
	body = h("div", "stack");

	/** @param {Proposal} shown @param {Standing} standing @param {Format} format
	 * @param {boolean} hasNext whether to link to the next open vote */
	constructor(shown, standing, format, hasNext = false) {
		super();
		this.className = "stack";
		this.shown = shown;
		this.format = format;
		this.hasNext = hasNext;
		this.toggleAttribute("data-encrypted", Boolean(shown.privacy && format.readers));
		this.standing = standing;
		this.draw();
	}

	connectedCallback() {
		for (const type of ["ballot", "refreshed"]) watch(this, type, (tx) => this.reported.add(tx));
		recheck(this, () => this.refresh());
	}

	/** The notice for a page that replaces this ballot without the member's request.
	 * @param {Ballot | null} next the ballot on that page */
	removalNotice(next) {
		const { proposal, title } = this.shown;
		const isSwapped = next && next.shown.proposal !== proposal && (!this.hasVoted || this.isUnconfirmed);
		const lines = [
			this.isUnconfirmed && h("p", "", rich(this.isLate ? "ballot.late" : "ballot.interrupted", { title: link(`/proposal/${proposal}`, said(title)) })),
			isSwapped && h("strong", "", t("ballot.otherItem")),
		];
		return lines.some(Boolean) ? notice(this.isUnconfirmed ? "bad message" : "info message", lines) : "";
	}

	/** Follows ballots from other devices and from delegates, and the end of the
	 * vote. A refresh of the page skips this element while it is in use. */
	async refresh() {
		const before = this.standing;
		const isIdle = () =>
			this.body.isConnected &&
			this.standing === before &&
			!this.querySelector("[aria-busy=true], .loud");
		const standing = isIdle() && (await standingIn(this.shown.proposal));
		if (!standing || !isIdle()) return;
		if (
			standing.may_vote === before.may_vote &&
			isSameBallot(standing.ballot, before.ballot)
		) {
			merge(this.lent, this.lentNotes(standing));
			before.deciding_choices = standing.deciding_choices;
			this.showDeciding();
			if (this.powerLine) fill(this.powerLine, this.powerText(standing)).hidden = !this.powerLine.firstChild;
		} else this.update(standing);
	}

	/** @param {Standing} standing */
	update(standing) {
		const hadFocus = this.contains(document.activeElement);
		// While voting is open, the redrawn ballot shows the member's current state.
		if (standing.may_vote) this.isUnconfirmed = false;
		this.standing = standing;
		this.draw();
		this.tabIndex = -1;
		if (hadFocus) this.focus({ preventScroll: true });
	}

	/** Returns to the member's own ballot. @param {boolean} isChanging */
	async reopen(isChanging) {
		const standing = await standingIn(this.shown.proposal).catch(() => null);
		if (!standing) {
			reload();
			return;
		}
		this.update(standing);
		if (!isChanging) return;
		this.querySelector("form[name=vote]")?.closest("details")?.setAttribute("open", "");
		this.querySelector("input")?.focus();
	}

	/** States whether the marked choice will end the vote. */
	showDeciding() {
		const choice = /** @type {HTMLInputElement | null} */ (this.querySelector(".choices :checked"))?.value ?? "";
		const outcome = this.standing.deciding_choices?.[choice];
		const text = outcome ? t(outcome === "passed" ? "ballot.passes" : "ballot.rejects", { choice: choiceName(choice) }) : "";
		if (text !== this.deciding.textContent) fill(this.deciding, text && notice("info", text));
	}

	/** @param {Represented} [member] whose ballot a proxy marks */
	form(member) {
		const { shown, format } = this;
		const paper = ballotPaper(shown, format, member ? null : this.standing.ballot);
		const bar = [submit(t(member ? "proxy.cast" : "ballot.cast")), quiet(format.readers, session.pending && ` ${t("ballot.once")}`)];
		const element = form("vote", [paper.element, shown.may_end_early && this.deciding], bar, () => this.cast(paper.read(), member));
		if (shown.may_end_early)
			element.addEventListener("change", () => {
				this.showDeciding();
				// This page does not follow the ballots of others.
				forgetReads();
				this.refresh().catch(() => null);
			});
		element.addEventListener("input", () => {
			this.isUnconfirmed = true;
			if (shown.privacy && !member) markOf(shown).write({ replaces: this.standing.ballot?.height ?? null });
		});
		// A browser would otherwise write the choice to its session history.
		if (shown.privacy) element.autocomplete = "off";
		return element;
	}

	/** @param {Represented} member @param {HTMLElement} heading */
	markFor(member, heading) {
		this.toggleAttribute("data-touched", true);
		fill(this, heading, this.form(member), row(button(t("proxy.back"), () => this.reopen(false))));
		focusOn(heading);
	}

	/** Other controls are inert meanwhile, because the outcome replaces them.
	 * @param {Choice} chosen @param {Represented} [member] */
	async cast(chosen, member) {
		const others = this.querySelectorAll("button:not(form[aria-busy] *)");
		for (const each of others) each.toggleAttribute("inert", true);
		this.isUnconfirmed = true;
		this.reported.clear();
		this.isLate = false;
		let latest = this.standing;
		const isOvertaken = async () => {
			forgetReads();
			latest = (await standingIn(this.shown.proposal)) ?? latest;
			return Boolean(latest.ballot) && latest.ballot?.height !== this.standing.ballot?.height;
		};
		Ballot.inProgress++;
		try {
			if (member) await this.format.duties?.verifyName(member);
			const sent = await cast(this.shown, chosen, member?.account, member ? undefined : isOvertaken);
			forgetCast(this.shown, chosen);
			if (!member) markOf(this.shown).forget();
			await this.showOutcome(sent, chosen, member);
		} catch (error) {
			this.isLate = isRefusal(error, "not_voting");
			if (error instanceof Overtaken && this.isConnected) {
				forgetCast(this.shown, chosen);
				this.update(latest);
				this.toggleAttribute("data-touched", true);
				this.prepend(h("p", { class: "notice warn", role: "alert" }, t("ballot.overtaken")));
				return;
			}
			// The member has moved on to another page.
			if (!this.isConnected) byId("page").prepend(h("div", { class: "stack", role: "alert" }, this.removalNotice(null), problem(error)));
			throw error;
		} finally {
			Ballot.inProgress--;
			for (const each of others) each.removeAttribute("inert");
		}
	}

	/** The notice for a ballot without a receipt. @param {string} tx @param {() => unknown} show */
	awaitReceipt(tx, show) {
		const element = notice("info", t("ballot.unchecked"));
		let attempts = 0;
		const retry = retrying(async () => {
			const isDecided = await confirmAndKeep(tx, this.shown).catch(() => true);
			if (isDecided && element.isConnected) show();
			// After the page has moved on, the device still needs the ballot for later checks.
			else if (!isDecided && (element.isConnected || (!this.isConnected && ++attempts < LATE_RECEIPTS_MAX))) retry();
		});
		retry();
		return element;
	}

	/** @param {Sent} sent @param {Choice} chosen @param {Represented} [member] */
	async verdict(sent, chosen, member) {
		const kept = await confirmAndKeep(sent.tx, this.shown);
		if (!kept) return this.awaitReceipt(sent.tx, () => this.showOutcome(sent, chosen, member));
		const title = await this.format.duties?.record(member);
		const element = notice(
			"good",
			h("strong", "", title ?? t("ballot.recorded")),
			this.format.describe?.(chosen.marks) || h("p", "", choiceName(chosen.choice, definitionOf(this.shown))),
		);
		element.dataset.confirms = `${kept.id} ${kept.time_ms}`;
		return element;
	}

	/** A failed request must not hide the confirmation of a ballot. */
	async hasEndedEarly() {
		if (!this.shown.may_end_early) return false;
		forgetReads();
		return Boolean((await standingIn(this.shown.proposal).catch(() => null))?.ended_early);
	}

	/** @param {Sent} sent @param {Choice} chosen @param {Represented} [member] @returns {Promise<void>} */
	async showOutcome(sent, chosen, member) {
		const { duties } = this.format;
		const verdict = await this.verdict(sent, chosen, member).catch(problem);
		const isRecorded = verdict.matches(".good");
		this.isUnconfirmed = !isRecorded;
		const prompt = isRecorded && duties?.prompt(this, chosen);
		const hasEnded = isRecorded && (await this.hasEndedEarly());
		const next = isRecorded && this.hasNext && row(await nextItem(this.shown, prompt ? "" : "primary"));
		this.toggleAttribute("data-touched", true);
		fill(
			this,
			verdict,
			hasEnded && quiet(t("time.endedEarly")),
			prompt,
			next,
			row(
				!session.pending && !hasEnded && button(t(this.hasVoted || !member ? "ballot.change" : "proxy.back"), () => this.reopen(true)),
				link(`/receipt/${sent.tx}`, t("receipt.title")),
			),
			duties?.list(this),
		);
		if (this.isConnected) scrollTo(0, 0);
		focusOn(verdict);
		if (!isRecorded || member) return;
		this.hasVoted = true;
		recheck(verdict, () => this.checkOutcome(verdict, sent, chosen))();
	}

	/** Withdraws the confirmation if its ballot has been replaced.
	 * @param {Element} verdict @param {Sent} sent @param {Choice} chosen */
	async checkOutcome(verdict, sent, chosen) {
		if ([...this.reported].every((tx) => tx === sent.tx)) return;
		const vote = await standingIn(this.shown.proposal);
		// A node that lags still returns the ballot from before this one.
		if (!vote?.ballot || vote.ballot.changes <= (this.standing.ballot?.changes ?? -1)) return;
		const isReplaced = this.shown.privacy
			? BigInt(vote.ballot.height) > BigInt(sent.height)
			: !isSameBallot(vote.ballot, chosen);
		if (!isReplaced || !verdict.isConnected) return;
		this.update(vote);
		this.prepend(h("p", { class: "notice info", role: "alert" }, t("ballot.replaced")));
	}

	/** @param {Standing} standing */
	lentNotes(standing) {
		return concise(ignoredProxy(standing) || this.format.lent(standing), "info");
	}

	power() {
		const text = this.powerText(this.standing);
		this.powerLine = text ? quiet(text) : null;
		return this.powerLine;
	}

	/** @param {Standing} standing */
	powerText({ own, borrowed, principals, principals_names }) {
		const { tally } = this.shown;
		// In a secret vote, each member has a separate ballot.
		const counted = this.format.duties ? 0n : BigInt(borrowed?.counted ?? 0);
		if (counted > 0n && principals && principals.length <= NAMES_MAX) {
			const names = h("span", "", principals.map((key, i) => [i > 0 && ", ", principals_names?.[i] ? nameOf(key, principals_names[i]) : t("ballot.unnamed")]));
			return rich("ballot.alsoFor", { names });
		}
		const lines = [
			own && !session.oneVoteEach && t("ballot.own", { amount: weight(own.weight, tally) }),
			counted > 0n && t("ballot.borrowed", { amount: weight(counted, tally) }),
		].filter(Boolean);
		return lines.length > 0 && lines.join(" ");
	}

	/** @param {NonNullable<Standing["ballot"]>} ballot */
	castLines(ballot) {
		const { proposal, state, obstacle: why } = this.standing;
		const next = row();
		if (this.hasNext) nextItem(this.shown, "").then((each) => fill(next, each));
		return [
			split(
				[t("ballot.yours"), " ", !ballot.marks && choiceBadge(shownChoice(ballot), definitionOf(this.shown))],
				link(`/receipt/${proposal}/${session.entry?.holder ?? (session.pending ?? session.entry)?.account}`, t("receipt.title")),
			),
			h("div", "stack", this.format.describe?.(ballot.marks), quote(ballot.reason)),
			elsewhereNote(this.standing),
			state === "voting" && session.pending && quiet(t("why.pending_key")),
			state === "voting" &&
				!session.pending &&
				ballot.changes_left <= FEW_CHANGES &&
				(why?.why === "recovered_key" ? obstacle(why) :
					quiet(why?.why === "new_key" ? t("ballot.oldKey") : t("ballot.changesLeft", { count: ballot.changes_left }))),
			next,
		];
	}

	/** The reason why the member has neither a ballot nor a form. */
	absence() {
		const { may_vote, state, lent, carrier, carrier_name, obstacle: why } = this.standing;
		if (why || (this.shown.privacy === "secret" && lent[0]?.choice)) return null;
		if (carrier) return quiet(rich("lent.marked", { name: person(carrier, carrier_name) }));
		if (carrier === null) return quiet(t("ballot.nobody"));
		return quiet(t(state === "submitted" || may_vote ? "ballot.soon" : "ballot.none"));
	}

	draw() {
		const { standing, format } = this;
		const { ballot, may_vote, state } = standing;
		this.hasVoted = Boolean(ballot);
		if (ballot) forgetCast(this.shown, ballot);
		const note = tokenPower.parts?.ballotNote(standing, this.power());
		// If voting opened after the page was read, its next refresh brings the form.
		const voting = may_vote && format.readers && [note ?? this.power(), this.form()];
		const duties = state === "voting" ? format.duties : undefined;
		fill(this, this.body);
		if (ballot)
			fill(this.body, this.castLines(ballot), voting && fold(t("ballot.change"), voting), duties?.prompt(this));
		else
			fill(
				this.body,
				fill(this.lent, [...this.lentNotes(standing).children]),
				(!may_vote && note) || obstacle(standing.obstacle),
				voting || this.absence(),
			);
		if (voting && markOf(this.shown).read()?.replaces === (ballot?.height ?? null)) this.body.prepend(notice("info", t("ballot.notKept")));
		this.body.append(duties?.list(this) || "");
		this.showDeciding();
	}
}
customElements.define("gov-ballot", Ballot);
