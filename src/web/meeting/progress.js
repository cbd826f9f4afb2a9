// The elements of a meeting's page that change without a request.
import { fill, h } from "../lib/dom.js";
import { lastTally, markStale, news } from "../lib/live.js";
import { session } from "../lib/session.js";
import { rich } from "../lib/words.js";
import { notice } from "../parts/basics.js";
import { Countdown } from "../parts/countdown.js";

/** @import { Proposal } from "../lib/answers.js" */

const TIMEOUT_MAX_MS = 2 ** 31 - 1;

/** The countdown of an open item, which each new voter restarts. */
export class Progress extends HTMLElement {
	/** @param {Proposal} shown */
	constructor(shown) {
		super();
		this.className = "stack";
		this.shown = shown;
		this.tally = shown.tally;
	}

	connectedCallback() {
		news.addEventListener("tally", this);
		this.handleEvent();
	}

	disconnectedCallback() {
		news.removeEventListener("tally", this);
	}

	handleEvent() {
		const { proposal, closing, voting_end_ms } = this.shown;
		if (lastTally?.proposal === proposal) this.tally = lastTally;
		const { tally } = this;
		const endMs = Math.max(Number(voting_end_ms), Number(tally.closes_ms ?? 0));
		fill(
			this,
			closing && notice("info", h("strong", { role: "timer" }, rich("meeting.closesIn", { time: new Countdown(endMs, false) }))),
		);
	}
}
customElements.define("gov-item-progress", Progress);

/** Refreshes the page at a time that has no event, such as the start of a meeting. */
export class RefreshAt extends HTMLElement {
	timer = 0;

	/** @param {number} timeMs */
	constructor(timeMs) {
		super();
		this.hidden = true;
		this.waitMs = timeMs - session.client.now();
	}

	connectedCallback() {
		if (this.waitMs > 0) this.timer = setTimeout(markStale, Math.min(this.waitMs, TIMEOUT_MAX_MS));
	}

	disconnectedCallback() {
		clearTimeout(this.timer);
	}
}
customElements.define("gov-refresh-at", RefreshAt);
