// Timers for work that follows events or failures.
import { backoffMs } from "../protocol/http.js";

/** Wraps `work` with a delay. Calls during the delay are coalesced.
 * @param {() => unknown} work @param {() => number} delayMs */
export function delayed(work, delayMs) {
	let timer = 0;
	return () => {
		timer ||= setTimeout(() => {
			timer = 0;
			work();
		}, delayMs());
	};
}

/** Like `delayed`, but the delay is random and doubles up to a limit, because all
 * open pages may be waiting for the same thing. @param {() => unknown} work */
export function retrying(work) {
	// About two seconds.
	let attempt = 3;
	return delayed(work, () => backoffMs(attempt++));
}
