// The requests for the voting power of the key in use, one for each reading of the token.
import { news } from "../lib/live.js";
import { session } from "../lib/session.js";
import { attestPower, isFinal, usableReading } from "../protocol/token-power.js";
import { client } from "./session.js";

/** @import { PowerStatus, Reading } from "../protocol/token-power.js" */
/** @import { HolderKey } from "./session.js" */

/** A request repeats until it has a verdict or no listener, and dispatches "change". */
class PowerRequest extends EventTarget {
	/** @type {PowerStatus | undefined} */
	status;
	/** The failure of the last attempt, if it has no status. @type {unknown} */
	error;
	listeners = 0;
	/** @type {AbortController | undefined} */
	running;

	/** @param {HolderKey} entry @param {Reading} reading */
	constructor(entry, reading) {
		super();
		this.entry = entry;
		this.reading = reading;
	}

	get isOver() {
		return Boolean(this.error) || Boolean(this.status && isFinal(this.status));
	}

	/** Whether the power is unknown because the reading is lost. The node then reports 0. */
	get isLost() {
		return Boolean(this.reading.lost) && !this.status?.power;
	}

	/** Returns a function that ends the interest. @param {() => void} listener */
	follow(listener) {
		this.addEventListener("change", listener);
		this.listeners++;
		if (this.error || this.status?.state === "refused") this.status = this.error = undefined;
		if (!this.isOver && !this.running) this.run();
		return () => {
			this.removeEventListener("change", listener);
			this.listeners--;
		};
	}

	async run() {
		const running = (this.running = new AbortController());
		const { key, grant } = this.entry;
		let reports = 0;
		try {
			const verdict = await attestPower(client(), key, grant, {
				reading: this.reading.number,
				signal: running.signal,
				onStatus: (status) => {
					reports++;
					if (isFinal(status)) return;
					this.status = status;
					if (!this.listeners) running.abort();
					this.dispatchEvent(new Event("change"));
				},
			});
			// The reading may have been lost since it was fetched.
			if (!verdict.power && verdict.state !== "refused")
				this.reading = (await client().call("power.get", { reading: this.reading.number })).reading;
			this.status = verdict;
			this.dispatchEvent(new Event("change"));
			// The verdict may have created the account, or decided the holder's part in votes.
			const isNews = reports > 1 || !session.me || lacksPower(this.status);
			if (isNews && this.status?.state !== "refused") news.dispatchEvent(new Event("stale"));
		} catch (error) {
			if (!running.signal.aborted) this.error = error;
			this.dispatchEvent(new Event("change"));
		}
		this.running = undefined;
		if (!this.isOver && this.listeners) this.run();
	}
}

/** @type {Map<string, PowerRequest>} */
const requests = new Map();
/** The readings of proposals whose voting has opened. @type {Map<number, Reading>} */
const readings = new Map();

/** @param {number | undefined} proposal @param {boolean} isVoting
 * @returns {Promise<Reading | null>} */
async function readingOf(proposal, isVoting) {
	const known = isVoting && proposal && readings.get(proposal);
	const reading = known || (await usableReading(client(), proposal));
	if (isVoting && proposal && reading) readings.set(proposal, reading);
	return reading;
}

/** Returns null before the token's first reading.
 * @param {HolderKey} entry @param {number} [proposal] (default: the newest reading)
 * @param {boolean} [isVoting] False for nominations, whose reading the vote replaces. */
export async function powerRequest(entry, proposal, isVoting = true) {
	const reading = await readingOf(proposal, isVoting);
	if (!reading) return null;
	const name = `${entry.account} ${reading.number}`;
	const request = requests.get(name) ?? new PowerRequest(entry, reading);
	requests.set(name, request);
	return request;
}

/** Whether the verdict leaves the holder without a vote. @param {PowerStatus} [status] */
export const lacksPower = (status) =>
	status?.state === "no_power" || (status?.state === "attested" && status.power === 0n);

/** @typedef {PowerRequest} Request */
