// Warnings on a proposal: council vetoes and detector alerts.
import { h } from "../lib/dom.js";
import { fullKey } from "../lib/format.js";
import { askRows } from "../lib/session.js";
import { isVetoed } from "../lib/vetoes.js";
import { rich, t, term } from "../lib/words.js";
import { link, notice, person, quote } from "./basics.js";

/** @import { Answers, Proposal } from "../lib/answers.js" */

/** A wallet without a name is known only by its address, so a ballot shows it too.
 * @param {string} account @param {string | null} name */
const councillor = (account, name) =>
	name || fullKey(account) === account ? person(account, name) : link(`/people/${account}`, h("code", "recipient", fullKey(account)));

/** Fetches the detector alerts and returns the notices to show.
 * @param {Proposal} shown
 * @param {Answers["alert.list"]["alerts"]} [fetched] its alerts, if the caller has them */
export async function warnings(shown, fetched) {
	const { proposal, vetoes, minutes, ended_ms } = shown;
	const alerts = fetched ?? (await askRows("alert.list", "alerts", { proposal }));
	const findings = new Set(
		alerts.map(({ kind, says }) => term("alert", kind, says)),
	);
	return [
		findings.size > 0 &&
			notice(
				"warn",
				h("strong", "", t("alert.title")),
				[...findings].map((finding) => h("p", "", finding)),
			),
		minutes?.cancelled_by &&
			h("p", "", rich("minutes.cancelledBy", {
				name: person(minutes.cancelled_by, minutes.cancelled_by_name),
			})),
		minutes?.unusable_seats.map((key, i) =>
			notice("warn", h("p", "", rich("minutes.seatUnusable", {
				name: person(key, minutes.unusable_seats_names[i]),
			}))),
		),
		vetoes.accounts.length > 0 &&
			notice(
				"bad",
				isVetoed(shown) && h("p", "", h("strong", "", t("veto.reached")), " ", shown.state === "voting" && t("veto.stillOpen")),
				h(
					"strong",
					"",
					vetoes.overridden
						? t("veto.overridden")
						: t(ended_ms && !minutes ? "veto.past" : "veto.count", {
								count: vetoes.of_members,
								needed: vetoes.needed,
							}),
				),
				vetoes.accounts.map((account, i) => [
					councillor(account, vetoes.accounts_names[i]),
					quote(vetoes.reasons[i]),
				]),
			),
	];
}
