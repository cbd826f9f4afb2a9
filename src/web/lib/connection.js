// The state of the connection to the node, and of the network as the node reports
// it. The event stream delivers that state, which is polled only without a stream.
import { CheckFailed } from "../protocol/errors.js";
import { privateSite } from "./access.js";
import { markStale, news, stream } from "./live.js";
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

/** @param {import("./session.js").Status} status */
function noteStatus({ quorum, ready, now_ms, protocol_supported }) {
	if (quorum === false) reported = "halted";
	else reported = ready ? null : "unready";
	session.client.confirmClock(now_ms, protocol_supported);
	if (offline) markStale();
	setOffline(false);
}

const noteStream = () => session.client && stream?.status && noteStatus(stream.status);

/** Reloads the app if the site has changed its network, because only the start-up
 * compares the new genesis with the pinned hash and lets the member confirm it. */
async function readStatus() {
	try {
		const status = await session.client.call("node.status");
		if (status.genesis_hash === session.client.genesisHash) noteStatus({ ...status, protocol_supported: status.protocol.version });
		else location.reload();
	} catch (error) {
		if (error instanceof CheckFailed && error.step === "network") location.reload();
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
	setInterval(() => {
		if (offline || !stream?.status) checkConnection();
	}, POLL_MS);
	news.addEventListener("open", () => {
		if (offline) checkConnection();
		setOffline(false);
	});
	news.addEventListener("lost", () => setOffline(true));
	news.addEventListener("stale", () => reported && !stream?.status && checkConnection());
	news.addEventListener("status", noteStream);
	addEventListener("offline", () => setOffline(true));
	addEventListener("online", checkConnection);
	if (!session.wasHealthy && !stream?.status) checkConnection();
	noteStream();
}
