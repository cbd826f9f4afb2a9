// Notices about a lost connection or a halted network: the banner that stays at the
// top of the window, and the explanation in a form that has to wait.
import { checkConnection, outage } from "../lib/connection.js";
import { byId, fill, h } from "../lib/dom.js";
import { hasHaltExtension } from "../lib/session.js";
import { t } from "../lib/words.js";
import { notice, quiet } from "./basics.js";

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
