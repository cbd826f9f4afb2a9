// The texts for the states of a request for voting power.
import { h } from "../lib/dom.js";
import { moment, shortKey } from "../lib/format.js";
import { tokens } from "../lib/units.js";
import { t, term } from "../lib/words.js";
import { fold, notice, quiet } from "../parts/basics.js";
import { problem } from "../parts/problem.js";
import { lacksPower } from "./requests.js";

/** @import { Request } from "./requests.js" */

/** @param {Request} request @param {boolean} [isPowerless]
 * @param {boolean} isShort true on a ballot, which omits the address */
export function statusText({ status, error, reading, entry, isLost }, isPowerless = lacksPower(status), isShort = false) {
	if (error) return problem(error);
	if (isLost) return notice("warn", t("holder.lost"));
	const values = {
		address: shortKey(entry.grant.address),
		time: moment(reading.time_ms),
		amount: tokens(status?.power ?? 0, reading.scale),
	};
	if (isPowerless) {
		const minimum =
			status?.power && status.minimum
				? ` ${t("wallet.tooLittle", { amount: tokens(status.minimum, reading.scale) })}`
				: "";
		return notice(
			"warn",
			t(status?.power ? "holder.tooLittle" : "holder.none", values) + minimum,
		);
	}
	switch (status?.state) {
		case "attested":
			return h("p", "", t(isShort ? "ballot.own" : "holder.power", values));
		case "unavailable":
			return notice(
				"warn",
				t(status.reason === "chain_unreachable" ? "holder.endpoints" : "holder.delayed"),
			);
		case "refused":
			return notice(
				"bad",
				h("p", "", term("error", `${status.reason}`, t("holder.refused"))),
				fold(t("details"), h("code", { lang: "en" }, `${status.reason}: ${status.text}`)),
			);
		default:
			return quiet(t("holder.pending"));
	}
}

/** Replaces the content of a live region, unless a screen reader would only repeat it.
 * @param {Element} region @param {Element} content */
export function announce(region, content) {
	if (region.textContent !== content.textContent) region.replaceChildren(content);
}
