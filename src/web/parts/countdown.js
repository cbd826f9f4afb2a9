// An element that counts down to a deadline.
import { timeLeft } from "../lib/format.js";
import { markStale } from "../lib/live.js";
import { session } from "../lib/session.js";

/** The time left, by the node's clock. */
export class Countdown extends HTMLElement {
	timer = 0;

	/** @param {string | number | null} untilMs @param {boolean} refreshes false if events report every change of the deadline */
	constructor(untilMs, refreshes = true) {
		super();
		this.refreshes = refreshes;
		this.untilMs = Number(untilMs);
	}

	connectedCallback() {
		const left = this.untilMs - session.client.now();
		if (this.textContent !== timeLeft(left))
			this.textContent = timeLeft(left);
		if (left > 0)
			this.timer = setTimeout(
				() => this.tick(),
				left < 180_000 ? 1000 : 30_000,
			);
	}

	tick() {
		// A late change of the outcome extends a vote without an event.
		if (this.refreshes && session.client.now() >= this.untilMs) markStale();
		this.connectedCallback();
	}

	disconnectedCallback() {
		clearTimeout(this.timer);
	}
}
customElements.define("gov-countdown", Countdown);
