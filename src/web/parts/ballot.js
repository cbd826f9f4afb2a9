// The ballot form and the confirmation shown after voting.
import { agenda, standingIn, waitsForMe } from "../lib/agenda.js";
import { keepBallots } from "../lib/cast-ballots.js";
import { fill, focusOn, h, merge } from "../lib/dom.js";
import { definitionOf, loadElections } from "../lib/elections.js";
import { news, staggered } from "../lib/live.js";
import { Mistake } from "../lib/mistake.js";
import { reload } from "../lib/route.js";
import { session } from "../lib/session.js";
import { tokenPower } from "../lib/token-power.js";
import { CHOICES, weight } from "../lib/units.js";
import { UnsentInput } from "../lib/unsent.js";
import { areSameMarks, cast, loadSealed, proveAccepted } from "../lib/voting.js";
import { rich, t } from "../lib/words.js";
import { castBallots } from "../protocol/receipt.js";
import { autosave, changed } from "./autosave.js";
import {
	button,
	choiceBadge,
	fold,
	link,
	linkButton,
	notice,
	quiet,
	quote,
	row,
	said,
	shownChoice,
	split,
} from "./basics.js";
import {
	action,
	cleanText,
	field,
	form,
	readText,
	submit,
	textarea,
	tick,
} from "./form.js";
import { problem } from "./problem.js";
import { lentNotices, obstacle } from "./summary.js";

/** @import { Proposal, Standing } from "../lib/answers.js" */
/** @import { Child } from "../lib/dom.js" */
/** @import { Choice, Marked } from "../lib/voting.js" */
/** @import { Phrase } from "../lib/words.js" */
/** @import { Mark } from "../protocol/marks.js" */

/**
 * The parts of a ballot that differ between ordinary votes and elections.
 * @typedef {object} Format
 * @property {(name: string, marks?: Mark[]) => {element: Child, clear(): void,
 *	read(): Omit<Choice, "reason">[]}} controls `read` returns one choice, or none.
 * @property {Phrase} missing The error message if nothing is chosen.
 * @property {(standing: Standing) => Child} lent Notes on the member's delegates.
 * @property {(marks?: Mark[]) => Child} [describe]
 * @property {() => Child} [rules] The method and the rules of an election.
 * @property {() => Child} [readers] The possible readers of a hidden ballot, and a proxy's members.
 */
/** @typedef {Awaited<ReturnType<typeof cast>>} Sent */

const REASON_BYTES = 1024;
const FEW_CHANGES = 3;

/** The subject under which a ballot's unsent input is saved. @param {Proposal} shown */
const subjectOf = ({ proposal, id }) => `ballot ${proposal} ${id}`;

/** @param {Choice | null} a @param {Choice | null} b */
const isSameBallot = (a, b) =>
	a?.choice === b?.choice && a?.reason === b?.reason && areSameMarks(a?.marks, b?.marks);

/** Deletes the saved input if it has been cast, even if the response was lost.
 * @param {Proposal} shown @param {Choice} ballot */
function forgetCast(shown, { choice, reason, marks }) {
	const unsent = new UnsentInput(session.entry?.account, subjectOf(shown));
	const saved = unsent.read();
	if (!saved?.[`choice-${shown.proposal}=${choice}`]) return;
	if (marks && !areSameMarks(marks, /** @type {Mark[]} */ (saved.marks))) return;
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
			clear() {
				for (const box of boxes) box.checked = false;
			},
			read: () => boxes.filter((box) => box.checked).map((box) => ({ choice: box.value })),
		};
	},
};

/** @param {Proposal} shown @returns {Promise<Format>} */
export async function formatOf(shown) {
	const [format, readers] = await Promise.all([
		definitionOf(shown) ? (await loadElections()).electionFormat(shown) : FOR_OR_AGAINST,
		shown.privacy && shown.state === "voting"
			? loadSealed().then(({ readersNotice }) => readersNotice(shown))
			: undefined,
	]);
	return { ...format, readers };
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
export function ballotPaper(shown, format, old) {
	const controls = format.controls(`choice-${shown.proposal}`, old?.marks);
	const reason = textarea("reason", 3, old?.reason);
	const why = fold(
		t(old?.reason ? "ballot.keepReason" : "ballot.addReason"),
		field(t("reason"), reason, t("reason.hint")),
	);
	why.open = Boolean(old?.reason);
	const element = h(
		"fieldset",
		"",
		h("legend", "unseen", said(shown.title)),
		controls.element,
		shown.privacy ? format.readers?.() : why,
	);
	if (shown.privacy) element.toggleAttribute("data-transient", true);
	else autosave(element, subjectOf(shown));
	return {
		element,
		isSealed: Boolean(shown.privacy),
		missing: format.missing,
		clear() {
			controls.clear();
			changed(element);
		},
		/** @returns {Marked[]} one, or none */
		read: () =>
			controls.read().map((chosen) => ({
				shown,
				...chosen,
				reason: readText(reason, REASON_BYTES),
				only: element.querySelector(".readers")?.querySelector("select")?.selectedOptions[0],
			})),
	};
}

/** @param {Marked[]} marked */
async function nextVote(marked) {
	const next = (await agenda()).find(
		(vote) =>
			waitsForMe(vote) &&
			!marked.some(({ shown }) => shown.proposal === vote.proposal),
	);
	return next
		? row(
				linkButton(
					`/proposal/${next.proposal}`,
					rich("ballot.next", { title: said(next.title) }),
					"primary",
				),
			)
		: h("p", "", t("home.done"));
}

/** Runs `check` after events that may be ballots, until `element` leaves the page.
 * @param {Element} element @param {() => Promise<void>} check */
function watch(element, check) {
	const types = ["tally", "stale"];
	const listener = staggered(() => {
		// A failed check is repeated after the next event or reconnection.
		if (element.isConnected) check().catch(() => null);
		else for (const type of types) news.removeEventListener(type, listener);
	}, 1000);
	for (const type of types) news.addEventListener(type, listener);
	return listener;
}

/** Withdraws the confirmation if one of its ballots has been replaced.
 * @param {HTMLElement} place @param {Element} verdict @param {Sent} sent @param {Marked[]} marked */
async function checkOutcome(place, verdict, sent, marked) {
	const votes =
		marked.length > 1 ? await agenda() : [await standingIn(marked[0].shown.proposal)];
	// A node that lags still returns the ballot from before this one.
	const known = (place instanceof Ballot ? place.standing.ballot?.changes : null) ?? -1;
	const replaced = votes.find((vote) =>
		marked.some(
			(own) =>
				own.shown.proposal === vote?.proposal &&
				vote.ballot &&
				vote.ballot.changes > known &&
				(own.shown.privacy
					? BigInt(vote.ballot.height) > BigInt(sent.height)
					: !isSameBallot(vote.ballot, own)),
		),
	);
	if (!replaced || !verdict.isConnected) return;
	if (place instanceof Ballot) place.update(replaced);
	else fill(place, link("/ballots", t("ballots.title")));
	place.prepend(h("p", { class: "notice info", role: "alert" }, t("ballot.replaced")));
}

/** @param {string} tx @param {Marked[]} marked */
async function confirmAndKeep(tx, marked) {
	const proven = await proveAccepted(tx);
	if (!proven) return false;
	const ballots = marked.flatMap(({ shown: { proposal, id, title } }) =>
		castBallots(proven).flatMap((each) => (each.proposal === proposal ? [{ ...each, id, title }] : [])),
	);
	keepBallots(proven.account, ballots);
	return true;
}

/** @param {HTMLElement} place @param {Sent} sent @param {Marked[]} marked */
async function showOutcome(place, sent, marked) {
	const { tx, proxied = [] } = sent;
	const count = marked.length;
	const isSealed = marked.some(({ shown }) => shown.privacy);
	const lines = await Promise.all(
		marked.map(async (each) => [
			...(await ballotLines(said(each.shown.title), each.shown, each)),
			each.only?.value && quiet(said(each.only.text)),
		]),
	);
	const asProxy = proxied.length > 0 && (await loadSealed()).proxiedLines(sent);
	const [verdict, next] = await Promise.all([
		Promise.all([sent, ...proxied].map((each) => confirmAndKeep(each.tx, marked))).then(
			(counted) =>
				counted.every(Boolean)
					? notice(
							"good",
							h("strong", "", t(isSealed ? "sealed.recorded" : "ballot.counted", { count })),
							lines,
							asProxy,
							quiet(t("ballot.checked"), isSealed && ` ${t("sealed.receipt")}`),
							isSealed && quiet(t("sealed.notKept")),
						)
					: notice(
							"warn",
							t("ballot.unchecked"),
							action("check", t("again"), () =>
								showOutcome(place, sent, marked),
							),
						),
			problem,
		),
		nextVote(marked).catch(() => null),
	]);
	place.setAttribute("data-touched", "");
	fill(
		place,
		verdict,
		verdict.matches(".good") && next,
		row(
			linkButton(`/receipt/${tx}`, t("receipt.title")),
			place instanceof Ballot &&
				button(t("ballot.change"), () =>
					place.reopen().catch(() => reload()),
				),
		),
	);
	focusOn(verdict);
	if (verdict.matches(".good"))
		watch(verdict, () => checkOutcome(place, verdict, sent, marked))();
}

/** A form that casts the completed ballots and shows the outcome in `place`.
 * @param {HTMLElement} place
 * @param {{element: HTMLElement, missing: Phrase, isSealed: boolean,
 *	read(): Marked[]}[]} papers */
export function ballotForm(place, papers) {
	const hasSealed = papers.some(({ isSealed }) => isSealed);
	const isPublic = () => quiet(t("ballot.public"));
	// Beside sealed ballots, each public ballot has its own note.
	for (const { element, isSealed } of hasSealed ? papers : [])
		if (!isSealed) element.append(isPublic());
	const element = form(
		"vote",
		[papers.map((paper) => paper.element), !hasSealed && isPublic()],
		submit(t("ballot.cast", { count: papers.length })),
		async ({ progress }) => {
			const marked = papers.flatMap((paper) => paper.read());
			if (!marked.length) throw new Mistake(papers[0].missing);
			const sent = await cast(marked);
			for (const each of marked) forgetCast(each.shown, each);
			progress(notice("info", t("ballot.checking")));
			await showOutcome(place, sent, marked);
		},
	);
	// A browser would otherwise write the choice to its session history.
	if (hasSealed) element.autocomplete = "off";
	return element;
}

/** Shows the member's eligibility and ballot for one proposal. */
export class Ballot extends HTMLElement {
	lent = h("div", "stack");
	/** Not on the page while the outcome of a vote is shown. */
	body = h("div", "stack");

	/** @param {Proposal} shown @param {Standing} standing @param {Format} format */
	constructor(shown, standing, format) {
		super();
		this.className = "stack";
		this.shown = shown;
		this.format = format;
		this.standing = standing;
		this.draw();
	}

	connectedCallback() {
		watch(this, () => this.refresh());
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
		)
			merge(this.lent, h("div", "", this.format.lent(standing)));
		else this.update(standing);
	}

	/** @param {Standing} standing */
	update(standing) {
		const hadFocus = this.contains(document.activeElement);
		this.standing = standing;
		this.draw();
		this.tabIndex = -1;
		if (hadFocus) this.focus({ preventScroll: true });
	}

	async reopen() {
		const standing = await standingIn(this.shown.proposal);
		if (!standing) throw new Mistake("error.wrong_state");
		this.update(standing);
		this.querySelector("details")?.setAttribute("open", "");
		this.querySelector("input")?.focus();
	}

	power() {
		const { own, borrowed } = this.standing;
		const { tally } = this.shown;
		const lines = [
			own &&
				!session.oneVoteEach &&
				t("ballot.own", { amount: weight(own.weight, tally) }),
			borrowed &&
				BigInt(borrowed.counted) > 0n &&
				t("ballot.borrowed", {
					amount: weight(borrowed.counted, tally),
				}),
		].filter(Boolean);
		return lines.length > 0 && h("p", "", lines.join(" "));
	}

	draw() {
		const { ballot, may_vote, proposal, state } = this.standing;
		if (ballot) forgetCast(this.shown, ballot);
		fill(this, this.body);
		// If voting opened after the page was read, its next refresh brings the notice.
		const isReady = !this.shown.privacy || this.format.readers;
		const note = tokenPower.parts?.ballotNote(this.standing);
		const voting = may_vote && isReady && [
			note ?? this.power(),
			ballotForm(this, [ballotPaper(this.shown, this.format, ballot)]),
		];
		if (!ballot) {
			fill(
				this.body,
				fill(this.lent, this.format.lent(this.standing)),
				(!may_vote && note) || obstacle(this.standing.obstacle),
				voting ||
					(!this.standing.obstacle &&
						!(this.shown.privacy === "secret" && this.standing.lent[0]?.choice) &&
						quiet(
							t(
								state === "submitted" || may_vote
									? "ballot.soon"
									: "ballot.none",
							),
						)),
			);
			return;
		}
		fill(
			this.body,
			split(
				[
					t("ballot.yours"),
					" ",
					!ballot.marks && choiceBadge(shownChoice(ballot), Boolean(definitionOf(this.shown))),
				],
				link(
					`/receipt/${proposal}/${session.entry?.holder ?? session.entry?.account}`,
					t("receipt.title"),
				),
			),
			this.format.describe?.(ballot.marks),
			quote(ballot.reason),
			state === "voting" &&
				ballot.changes_left <= FEW_CHANGES &&
				quiet(
					this.standing.obstacle?.why === "new_key"
						? t("ballot.oldKey")
						: t("ballot.changesLeft", { count: ballot.changes_left }),
				),
			voting && fold(t("ballot.change"), voting),
		);
	}
}
customElements.define("gov-ballot", Ballot);
