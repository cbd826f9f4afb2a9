// The consent of candidates for an office: their own form, and the notes for voters.
import { standingIn } from "../lib/agenda.js";
import { newsHeight } from "../lib/checks.js";
import { confirmed } from "../lib/confirmed.js";
import { fill, h } from "../lib/dom.js";
import { definitionOf } from "../lib/elections.js";
import { news } from "../lib/live.js";
import { reload } from "../lib/route.js";
import { send, session } from "../lib/session.js";
import { matched, proveText } from "../lib/voting.js";
import { rich, t } from "../lib/words.js";
import { card, fold, linkButton, notice, row, said } from "../parts/basics.js";
import { form, submit } from "../parts/form.js";
import { problem } from "../parts/problem.js";
import { provenRecord } from "../protocol/proven.js";
import { labelOf } from "./marks.js";
import { hasPowers } from "../parts/office-rules.js";

/** @import { Proposal, Standing } from "../lib/answers.js" */

/** The last proven answers, by proposal id. A refreshed page starts with them, so that
 * the options do not shift under the member's finger.
 * @type {Map<string, {consented: number[], declined: number[]}>} */
const answers = new Map();

/** Keeps the notes on missing consent current while the member fills in a ballot, which
 * a refresh of the page skips. The element itself shows only errors. */
export class ConsentNotes extends HTMLElement {
	/** @type {Map<number, HTMLElement>} */
	notes = new Map();
	listener = () => this.refresh().catch((error) => fill(this, problem(error)));

	/** @param {Proposal} shown @param {boolean} isShort true on a ballot
	 * @param {Standing["consents"]} [reported] the node's current answers, which are not verified */
	constructor(shown, isShort = false, reported = undefined) {
		super();
		this.isShort = isShort;
		this.shown = shown;
		this.reported = reported;
	}

	/** @param {number} option */
	noteFor(option) {
		const note = h("p", { hidden: true });
		this.notes.set(option, note);
		return note;
	}

	connectedCallback() {
		news.addEventListener("refreshed", this.listener);
		this.draw();
		this.start().catch(this.listener);
	}

	disconnectedCallback() {
		news.removeEventListener("refreshed", this.listener);
	}

	/** The proof of the text suffices, unless the node has reported other answers. */
	async start() {
		const { shown, reported } = this;
		if (reported && !answers.has(shown.id)) await proveText(shown);
		const proven = matched.get(shown)?.election;
		const isCurrent = proven && reported?.every(({ option, consent }) =>
			proven.consented.includes(option) === (consent === "accepted") &&
			proven.declined.includes(option) === (consent === "declined"));
		if (!isCurrent || answers.has(shown.id)) return this.listener();
		answers.set(shown.id, proven);
		return this.draw();
	}

	async refresh() {
		const { value } = await provenRecord(session.client, this.shown.proposal, await newsHeight());
		if (value?.election) answers.set(value.id, value.election);
		fill(this);
		this.draw();
	}

	draw() {
		const known = answers.get(this.shown.id);
		if (!known) return;
		for (const [option, note] of this.notes) {
			const hasDeclined = known.declined.includes(option);
			note.hidden = known.consented.includes(option);
			note.className = `consent ${hasDeclined ? "bad" : "plain"}`;
			const pending = this.isShort ? "mark.unconfirmed" : "mark.pending";
			fill(note, !note.hidden && t(hasDeclined ? "mark.declined" : pending));
		}
	}
}
customElements.define("gov-consent-notes", ConsentNotes);

/** The form of a candidate who can still accept or decline.
 * @param {Proposal} shown @param {boolean} isFolded true above a ballot
 * @param {Standing} [fetched] saves a request */
export async function consentCard(shown, isFolded, fetched) {
	const { proposal, id } = shown;
	const definition = definitionOf(shown);
	const standing = definition.office && session.me ? (fetched ?? (await standingIn(proposal))) : null;
	if (!standing?.candidacy) return null;
	const { option, consent } = standing.candidacy;
	const builtIn = definition.office === "council" ? "consent.council" : "consent.registrars";
	const office = hasPowers(definition.office) ? builtIn : "consent.office";
	const name = said(definition.office);
	const body = [
		h("p", "", rich(office, { name, label: said(labelOf(definition, option)) })),
		notice("info", t(`consent.${consent}`)),
		form(
			"consent",
			null,
			[
				consent !== "accepted" && submit(t("consent.accept"), "primary", "accept"),
				consent === "pending" && submit(t("consent.decline"), ""),
				consent === "accepted" && submit(t("consent.withdraw"), ""),
			],
			async ({ value }) => {
				const accept = value === "accept";
				await confirmed(await send({ consent: { proposal, id, accept } }));
				reload(t("saved"));
			},
		),
	];
	if (!isFolded) return card("consent", t("consent.title"), body);
	const isPending = consent === "pending";
	return h(
		"div",
		{ id: "candidacy", class: isPending ? "drawer info" : "drawer" },
		fold(t(isPending ? "consent.needed" : "consent.title"), body),
	);
}

/** @param {Standing[]} votes the member's agenda */
export const consentPrompts = (votes) =>
	votes
		.filter(({ candidacy }) => candidacy?.consent === "pending")
		.map(({ proposal, title }) =>
			notice(
				"warn",
				h("strong", "", rich("consent.prompt", { title: said(title) })),
				h("p", "", t("consent.pending")),
				row(linkButton(`/proposal/${proposal}?candidacy`, t("consent.answer"), "primary")),
			),
		);
