// Subscription to a node's event stream. After a disconnection it resumes from
// the last event received.
import { accessTo } from "./access.js";
import { CheckFailed, demand, Refusal } from "./errors.js";
import { backoffMs, noResponse, refusalOf } from "./http.js";
import { blockOf, checkHistory, latestBlock } from "./rollback.js";
import { readMessages } from "./sse.js";

/** @import { Access } from "./access.js" */
/** @import { SeenBlock } from "./rollback.js" */

/**
 * The parameters of the stream: SPEC http 4.
 * @typedef {{types?: string[], account?: string, proposal?: number, voters?: string[],
 *   closing?: boolean, from_height?: number | string, from_position?: number}} Filter
 */
/**
 * Called when the stream opens, and with the error when it breaks or cannot be
 * opened. Tallies and pruned events are not replayed, so reload the data
 * whenever the stream becomes live. After a rollback of the node, the error is
 * `check_failed`, and the stream continues with the node's next block.
 * @typedef {(live: boolean, error?: Refusal) => void} OnState
 */

const END_OF_BLOCK = 2 ** 32 - 1;
const RETRY_MS = 1000;
// A node sends a comment at least every 30 s.
const SILENCE_MS = 75000;
// A reader of status events relies on the stream to notice a lost connection.
const STATUS_SILENCE_MS = 45000;
// During a meeting, it gets a status at least every 7.5 s.
const MEETING_OVERDUE_MS = 8500;
const MEETING_SILENCE_MS = 12000;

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

/** @param {Access} access @param {URLSearchParams} query @param {AbortSignal} signal */
async function openStream(access, query, signal) {
	const type = "text/event-stream";
	const response = await access.fetch(`/api/events?${query}`,
		{ signal, cache: "no-store", headers: { Accept: type } });
	if (!response.ok || !response.body ||
		!response.headers.get("Content-Type")?.startsWith(type))
		throw refusalOf(response, await response.json().catch(() => null));
	return { response, messages: readMessages(response.body) };
}

/**
 * @param {Access | string} site
 * @param {Filter} filter
 * @param {(event: any) => void} onEvent
 * @param {OnState} [onState]
 * @param {boolean} [resumes] If false, each connection starts at the next block.
 * @returns {() => void} Closes the stream.
 */
export function listen(site, filter, onEvent, onState, resumes = true) {
	const access = accessTo(site);
	// A stream that resumes needs the hashes of the block events.
	const { types = [] } = filter;
	const hidesBlocks = resumes && types.length > 0 && !types.includes("block");
	if (hidesBlocks)
		filter = { ...filter, types: [types, "block"].flat() };
	/** @type {SeenBlock | undefined} */
	let seen;
	let lastId = "";
	let failures = 0;
	let retryMs = RETRY_MS;
	let isClosed = false;
	let isInMeeting = false;
	/** @type {AbortController} */
	let connection;
	/** @type {ReturnType<typeof setTimeout>} */
	let timer;

	/** Replaces the pending timer. @param {number} ms @param {() => void} work */
	function schedule(ms, work) {
		clearTimeout(timer);
		if (!isClosed)
			timer = setTimeout(work, ms);
	}

	/** Runs a callback separately, so that its exception is not mistaken for a
	 * broken stream.
	 * @param {() => void} callback */
	const notify = (callback) => queueMicrotask(() => isClosed || callback());
	const silenceMs = types.includes("status") ? STATUS_SILENCE_MS : SILENCE_MS;
	const giveUp = () => connection.abort(noResponse());
	function onOverdue() {
		access.onSilence?.();
		schedule(MEETING_SILENCE_MS - MEETING_OVERDUE_MS, giveUp);
	}
	const expectData = () =>
		isInMeeting ? schedule(MEETING_OVERDUE_MS, onOverdue) : schedule(silenceMs, giveUp);

	async function read() {
		expectData();
		const { response, messages } = await openStream(
			access, queryOf(filter, lastId), connection.signal);
		if (seen)
			await checkHistory(access, seen);
		else if (resumes)
			seen = await latestBlock(access).catch(() => undefined);
		notify(() => onState?.(true));
		for await (const { data, event, id, retry } of messages) {
			const value = data && JSON.parse(data);
			if (value?.type === "status")
				isInMeeting = Boolean(value.meeting_in_session);
			expectData();
			if (event === "refused")
				throw refusalOf(response, value);
			demand(!id || /^\d+:\d+$/.test(id), "an event has an invalid id");
			lastId = id || lastId;
			// Only the opening message has `retry`. A refusal can still follow it.
			if (retry)
				retryMs = Number(retry) || RETRY_MS;
			else if (value?.type !== "status")
				failures = 0;
			const isBlock = value?.type === "block";
			if (isBlock)
				seen = blockOf(value);
			if (value && !(isBlock && hidesBlocks))
				notify(() => onEvent(value));
		}
	}

	async function follow() {
		connection = new AbortController();
		const cause = await read().catch((error) => error);
		const error = cause instanceof Refusal ? cause : noResponse();
		// Silent streams end at different times, so their clients are already spread out.
		const leastMs = connection.signal.aborted || cause?.name === "AbortError" ? 0 : retryMs;
		connection.abort();
		if (!resumes || error.name === "pruned" || error instanceof CheckFailed) {
			seen = undefined;
			lastId = "";
			filter = { ...filter, from_height: 0, from_position: 0 };
		}
		schedule(backoffMs(failures++, Math.max(leastMs, error.retryAfterMs ?? 0)),
			follow);
		notify(() => onState?.(false, error));
	}

	follow();
	return () => {
		isClosed = true;
		clearTimeout(timer);
		connection.abort();
	};
}
