// The ballot form and the confirmation shown after voting.
import { agenda, standingIn, waitsForMe } from "../lib/agenda.js";
import { fill, focusOn, h, merge } from "../lib/dom.js";
import { news, staggered } from "../lib/live.js";
import { Mistake } from "../lib/mistake.js";
import { reload } from "../lib/route.js";
import { session } from "../lib/session.js";
import { CHOICES, weight } from "../lib/units.js";
import { UnsentInput } from "../lib/unsent.js";
import { cast, isCounted } from "../lib/voting.js";
import { rich, t } from "../lib/words.js";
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
/** @import { Marked } from "../lib/voting.js" */

/** @typedef {{choice: string, reason: string}} Choice */

const REASON_BYTES = 1024;
const FEW_CHANGES = 3;

/** The subject under which a ballot's unsent input is saved. @param {Proposal} shown */
const subjectOf = ({ proposal, id }) => `ballot ${proposal} ${id}`;

/** @param {Choice | null} a @param {Choice | null} b */
const isSameBallot = (a, b) => a?.choice === b?.choice && a?.reason === b?.reason;

/** Deletes the saved input if it has been cast, even if the response was lost.
 * @param {Proposal} shown @param {Choice} ballot */
function forgetCast(shown, { choice, reason }) {
	const unsent = new UnsentInput(session.entry?.account, subjectOf(shown));
	const saved = unsent.read();
	if (!saved?.[`choice-${shown.proposal}=${choice}`]) return;
	if (cleanText(`${saved.reason}`, true) === reason) unsent.forget();
}

/** The three choices and a reason. Nothing is chosen beforehand.
 * @param {Proposal} shown @param {string} [oldReason] of the ballot to replace */
export function ballotPaper(shown, oldReason) {
	const name = `choice-${shown.proposal}`;
	const boxes = CHOICES.map((value) =>
		h("input", { type: "radio", name, value }),
	);
	const reason = textarea("reason", 3, oldReason);
	const why = fold(
		t(oldReason ? "ballot.keepReason" : "ballot.addReason"),
		field(t("reason"), reason),
	);
	why.open = Boolean(oldReason);
	const element = h(
		"fieldset",
		"",
		h("legend", "unseen", said(shown.title)),
		h(
			"div",
			"choices",
			CHOICES.map((choice, i) => tick(boxes[i], t(`choice.${choice}`), choice)),
		),
		why,
	);
	autosave(element, subjectOf(shown));
	return {
		element,
		clear() {
			for (const box of boxes) box.checked = false;
			changed(element);
		},
		/** @returns {Marked[]} one, or none */
		read: () =>
			boxes
				.filter((box) => box.checked)
				.map((box) => ({
					shown,
					choice: box.value,
					reason: readText(reason, REASON_BYTES),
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
 * @param {HTMLElement} place @param {Element} verdict @param {Marked[]} marked */
async function checkOutcome(place, verdict, marked) {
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
				!isSameBallot(vote.ballot, own),
		),
	);
	if (!replaced || !verdict.isConnected) return;
	if (place instanceof Ballot) place.update(replaced);
	else fill(place, link("/ballots", t("ballots.title")));
	place.prepend(h("p", { class: "notice info", role: "alert" }, t("ballot.replaced")));
}

/** @param {HTMLElement} place @param {string} tx @param {Marked[]} marked */
async function showOutcome(place, tx, marked) {
	const count = marked.length;
	const [verdict, next] = await Promise.all([
		isCounted(tx).then(
			(counted) =>
				counted
					? notice(
							"good",
							h("strong", "", t("ballot.counted", { count })),
							marked.map(({ shown, choice }) =>
								split(said(shown.title), choiceBadge(choice)),
							),
							quiet(t("ballot.checked")),
						)
					: notice(
							"warn",
							t("ballot.unchecked"),
							action("check", t("again"), () =>
								showOutcome(place, tx, marked),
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
		watch(verdict, () => checkOutcome(place, verdict, marked))();
}

/** A form that casts the ballots returned by `read` and shows the outcome in
 * `place`.
 * @param {HTMLElement} place @param {HTMLElement[]} papers
 * @param {() => Marked[]} read */
export const ballotForm = (place, papers, read) =>
	form(
		"vote",
		[papers, quiet(t("ballot.public"))],
		submit(t("ballot.cast", { count: papers.length })),
		async ({ progress }) => {
			const marked = read();
			if (!marked.length) throw new Mistake("ballot.choose");
			const tx = await cast(marked);
			for (const each of marked) forgetCast(each.shown, each);
			progress(notice("info", t("ballot.checking")));
			await showOutcome(place, tx, marked);
		},
	);

/** Shows the member's eligibility and ballot for one proposal. */
export class Ballot extends HTMLElement {
	lent = h("div", "stack");
	/** Not on the page while the outcome of a vote is shown. */
	body = h("div", "stack");

	/** @param {Proposal} shown @param {Standing} standing */
	constructor(shown, standing) {
		super();
		this.className = "stack";
		this.shown = shown;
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
			merge(this.lent, h("div", "", lentNotices(standing)));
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
		const paper = ballotPaper(this.shown, ballot?.reason);
		const voting = may_vote && [
			this.power(),
			ballotForm(this, [paper.element], paper.read),
		];
		if (!ballot) {
			fill(
				this.body,
				fill(this.lent, lentNotices(this.standing)),
				obstacle(this.standing.obstacle),
				voting ||
					(!this.standing.obstacle &&
						quiet(
							t(
								state === "submitted"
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
				[t("ballot.yours"), " ", choiceBadge(ballot.choice)],
				link(
					`/receipt/${proposal}/${session.entry?.account}`,
					t("receipt.title"),
				),
			),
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
