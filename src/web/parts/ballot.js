// The ballot form and the confirmation shown after voting.
import { agenda, standingIn, waitsForMe } from "../lib/agenda.js";
import { fill, focusOn, h, merge } from "../lib/dom.js";
import { markStale, news, staggered } from "../lib/live.js";
import { Mistake } from "../lib/mistake.js";
import { reload } from "../lib/route.js";
import { session } from "../lib/session.js";
import { CHOICES, weight } from "../lib/units.js";
import { cast, isCounted } from "../lib/voting.js";
import { rich, t } from "../lib/words.js";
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

const REASON_BYTES = 1024;
const FEW_CHANGES = 3;

/** The three choices and a reason. Nothing is chosen beforehand.
 * @param {Proposal} shown */
export function ballotPaper(shown) {
	const name = `choice-${shown.proposal}`;
	const boxes = CHOICES.map((value) =>
		h("input", { type: "radio", name, value }),
	);
	const reason = textarea("reason", 3);
	return {
		element: h(
			"fieldset",
			"",
			h("legend", "unseen", said(shown.title)),
			h(
				"div",
				"choices",
				CHOICES.map((choice, i) =>
					tick(boxes[i], t(`choice.${choice}`), choice),
				),
			),
			fold(t("ballot.addReason"), field(t("reason"), reason)),
		),
		clear: () =>
			boxes.forEach((box) => {
				box.checked = false;
			}),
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
			progress(notice("info", t("ballot.checking")));
			await showOutcome(place, tx, marked);
		},
	);

/** Shows the member's eligibility and ballot for one proposal. */
export class Ballot extends HTMLElement {
	lent = h("div", "stack");
	/** A change of the count may be the delegate's ballot. */
	onTally = staggered(async () => {
		if (!this.lent.isConnected || !this.standing.lent.length) return;
		const standing = await standingIn(this.shown.proposal).catch(markStale);
		if (standing) merge(this.lent, h("div", "", lentNotices(standing)));
	}, 1000);

	/** @param {Proposal} shown @param {Standing} standing */
	constructor(shown, standing) {
		super();
		this.className = "stack";
		this.shown = shown;
		this.standing = standing;
		this.draw();
	}

	connectedCallback() {
		news.addEventListener("tally", this.onTally);
	}

	disconnectedCallback() {
		news.removeEventListener("tally", this.onTally);
	}

	async reopen() {
		const standing = await standingIn(this.shown.proposal);
		if (!standing) throw new Mistake("error.wrong_state");
		this.standing = standing;
		this.draw();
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
		const paper = ballotPaper(this.shown);
		const voting = may_vote && [
			this.power(),
			ballotForm(this, [paper.element], paper.read),
		];
		if (!ballot) {
			fill(
				this,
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
			this,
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
				quiet(t("ballot.changesLeft", { count: ballot.changes_left })),
			voting && fold(t("ballot.change"), voting),
		);
	}
}
customElements.define("gov-ballot", Ballot);
