// Notices about a lost connection or a halted network: the banner that stays at the
// top of the window, the explanation in a form that has to wait, and the page that
// could not be loaded.
import { checkConnection, outage } from "../lib/connection.js";
import { byId, fill, h } from "../lib/dom.js";
import { isSiteReachable } from "../lib/on-demand.js";
import { hasHaltExtension } from "../lib/session.js";
import { t } from "../lib/words.js";
import { button, notice, quiet, row } from "./basics.js";

/** A submission normally takes less time. */
const SLOW_MS = 2000;

function bannerText() {
	const kind = outage();
	if (kind === "halted" && hasHaltExtension())
		return `${t("outage.halted")} ${t("outage.extended")}`;
	return kind ? t(kind === "offline" ? kind : `outage.${kind}`) : "";
}

/** Skips an unchanged text, which screen readers would repeat.
 * @param {HTMLElement} place @param {string} text */
function warn(place, text) {
	if (place.textContent !== text) fill(place, text && notice("warn", text));
}

export const showOutage = () => warn(byId("offline"), bannerText());

/** The status of a submission in progress, with the reason if it is slow. */
export function waiting() {
	const reason = h("div", "stack");
	let ticks = 0;
	const timer = setInterval(() => {
		if (!reason.isConnected) return clearInterval(timer);
		// Only once, because the node may be slow from overload.
		if (!ticks++) checkConnection();
		const kind = outage();
		return warn(reason, kind ? t(`outage.${kind}Wait`) : "");
	}, SLOW_MS);
	return [quiet(t("form.working")), reason];
}

/** Replaces a page that could not be loaded. The app retries automatically, and the
 * button only shortens the wait. */
export function unreachablePage() {
	const status = h("p", { role: "status" });
	async function retry() {
		if (!status.isConnected) return;
		fill(status, t("form.working"));
		if ((await isSiteReachable()) && status.isConnected) location.reload();
		else fill(status, t("outage.still"));
	}
	return [
		h("h1", "", t("error.title")),
		notice("bad", t("error.unreachable")),
		row(button(t("again"), retry, "primary")),
		status,
	];
}
