// Subscription to a node's event stream. After a disconnection it resumes from
// the last event received.
import { backoffMs } from "./http.js";

/** @typedef {{types?: string[], account?: string, proposal?: number}} Filter */

const END_OF_BLOCK = 2 ** 32 - 1;

/** @param {Filter} filter @param {string} lastId HEIGHT:POSITION, or empty. */
function queryOf(filter, lastId) {
	const query = new URLSearchParams();
	for (const [name, value] of Object.entries(filter))
		if (value)
			query.set(name, String(value));
	if (lastId) {
		const [height, position] = lastId.split(":").map(Number);
		const isOver = position === END_OF_BLOCK;
		query.set("from_height", String(isOver ? height + 1 : height));
		query.set("from_position", String(isOver ? 0 : position + 1));
	}
	return query;
}

/**
 * @param {string} base
 * @param {Filter} filter
 * @param {(event: any) => void} onEvent
 * @param {(live: boolean) => void} [onState] Tallies and pruned events are not
 *   replayed, so reload the data whenever the stream becomes live.
 * @returns {() => void} Closes the stream.
 */
export function listen(base, filter, onEvent, onState) {
	/** @type {EventSource} */
	let source;
	let lastId = "";
	let failures = 0;
	let timer = 0;

	function reopen() {
		source.close();
		timer = setTimeout(open, backoffMs(failures++, 1000));
		onState?.(false);
	}

	function open() {
		source = new EventSource(
			`${base}/api/events?${queryOf(filter, lastId)}`);
		source.onopen = () => onState?.(true);
		source.onmessage = ({ data, lastEventId }) => {
			failures = 0;
			lastId = lastEventId || lastId;
			onEvent(JSON.parse(data));
		};
		source.addEventListener("refused", ({ data }) => {
			if (JSON.parse(data).error?.data?.name === "pruned")
				lastId = "";
			reopen();
		});
		// Browsers reconnect automatically, except after a status such as 503.
		source.onerror = () => source.readyState === EventSource.CLOSED ?
			reopen() : onState?.(false);
	}

	open();
	return () => {
		clearTimeout(timer);
		source.close();
	};
}
