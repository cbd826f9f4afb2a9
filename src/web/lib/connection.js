// The state of the connection to the node, and of the network as the node reports
// it. The state is polled, because a halted network produces no events.
import { privateSite } from "./access.js";
import { markStale, news, staggered } from "./live.js";
import { session } from "./session.js";

/** @typedef {"offline" | "halted" | "unready" | null} Outage */

const POLL_MS = 15_000;

let offline = false;
/** @type {Outage} */
let reported = null;
/** @type {Promise<void> | undefined} */
let checking;

/** `news` dispatches "outage" whenever this may have changed.
 * @returns {Outage} */
export const outage = () => (offline ? "offline" : reported);

/** @param {boolean} value */
export function setOffline(value) {
	offline = value;
	news.dispatchEvent(new Event("outage"));
}

async function readStatus() {
	try {
		const { quorum, ready } = await session.client.call("node.status");
		if (quorum === false) reported = "halted";
		else reported = ready ? null : "unready";
		if (offline) markStale();
		setOffline(false);
	} catch (error) {
		if (/** @type {Error} */ (error).name === "unreachable") setOffline(true);
	}
}

/** Requests the node's status, unless a request is already in progress. */
export function checkConnection() {
	if (!session.client || privateSite.isLocked || document.hidden) return;
	checking ??= readStatus().finally(() => {
		checking = undefined;
	});
}

export function watchConnection() {
	/** @type {() => void} */
	const poll = staggered(() => {
		checkConnection();
		poll();
	}, POLL_MS);
	news.addEventListener("open", () => setOffline(false));
	news.addEventListener("lost", () => setOffline(true));
	news.addEventListener("stale", () => reported && checkConnection());
	addEventListener("offline", () => setOffline(true));
	addEventListener("online", checkConnection);
	document.addEventListener("visibilitychange", checkConnection);
	if (!session.wasHealthy) checkConnection();
	poll();
}
