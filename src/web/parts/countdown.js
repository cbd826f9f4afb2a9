// An element that counts down to a deadline.
import { timeLeft } from "../lib/format.js";
import { session } from "../lib/session.js";

/** The time left, by the node's clock. */
export class Countdown extends HTMLElement {
	timer = 0;

	/** @param {string | number | null} untilMs */
	constructor(untilMs) {
		super();
		this.untilMs = Number(untilMs);
	}

	connectedCallback() {
		const left = this.untilMs - session.client.now();
		if (this.textContent !== timeLeft(left))
			this.textContent = timeLeft(left);
		if (left > 0)
			this.timer = setTimeout(
				() => this.connectedCallback(),
				left < 180_000 ? 1000 : 30_000,
			);
	}

	disconnectedCallback() {
		clearTimeout(this.timer);
	}
}
customElements.define("gov-countdown", Countdown);
