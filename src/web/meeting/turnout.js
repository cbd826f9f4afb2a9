// The running turnout of an open item, from state proofs.
import { nodeHeight } from "../lib/checks.js";
import { fill, h } from "../lib/dom.js";
import { followTally, news, provingStream, unfollowTally } from "../lib/live.js";
import { session } from "../lib/session.js";
import { retrying } from "../lib/timers.js";
import { t } from "../lib/words.js";
import { Page } from "../parts/page.js";
import { CheckFailed } from "../protocol/errors.js";
import { provenProposal } from "../protocol/proven.js";

/** The last proven figures by proposal id, with which a refreshed page starts.
 * @type {Map<string, {height: bigint, count: number, all: number}>} */
const proven = new Map();

export class Turnout extends HTMLElement {
	retry = retrying(() => this.isConnected && !document.hidden && this.prove());

	/** @param {import("../lib/answers.js").Proposal} shown */
	constructor(shown) {
		super();
		this.shown = shown;
		this.draw();
	}

	connectedCallback() {
		news.addEventListener("proof", this);
		followTally(true);
		this.prove();
	}

	disconnectedCallback() {
		news.removeEventListener("proof", this);
		if (!document.querySelector("gov-turnout, gov-tally")) unfollowTally();
	}

	/** @param {Event} event */
	handleEvent(event) {
		const { proposal, proof } = /** @type {CustomEvent} */ (event).detail;
		if (proposal === this.shown.proposal) this.prove(proof);
	}

	/** @param {object} [streamed] */
	async prove(streamed) {
		const { proposal, id } = this.shown;
		try {
			const { value, height } = await provenProposal(session.client, proposal, streamed ? 0 : await nodeHeight(), streamed);
			if (!provingStream()) this.retry();
			if (!value?.tally || height < (proven.get(id)?.height ?? 0n)) return;
			if (value.id !== id) throw new CheckFailed("proposal", "the text differs from the ledger");
			const count = Object.values(value.tally.choices).reduce((sum, { weight }) => sum + Number(weight), 0);
			proven.set(id, { height, count, all: Number(value.tally.eligible.voters) });
			this.draw();
		} catch (error) {
			const page = this.closest("gov-page");
			if (error instanceof CheckFailed && page instanceof Page) page.fail(error);
			else this.retry();
		}
	}

	draw() {
		const known = proven.get(this.shown.id);
		fill(this, h("p", "turnout", known ? t("tally.voters", { count: known.count, all: known.all }) : "…"));
	}
}
customElements.define("gov-turnout", Turnout);
