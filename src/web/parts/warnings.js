// Warnings on a proposal: council vetoes and detector alerts.
import { h } from "../lib/dom.js";
import { askRows } from "../lib/session.js";
import { t, term } from "../lib/words.js";
import { notice, person, quote } from "./basics.js";

/** @import { Answers, Proposal } from "../lib/answers.js" */

/** Fetches the detector alerts and returns the notices to show.
 * @param {Proposal} shown
 * @param {Answers["alert.list"]["alerts"]} [fetched] its alerts, if the caller has them */
export async function warnings({ proposal, vetoes }, fetched) {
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
		vetoes.accounts.length > 0 &&
			notice(
				"bad",
				h(
					"strong",
					"",
					vetoes.overridden
						? t("veto.overridden")
						: t("veto.count", {
								count: vetoes.of_members,
								needed: vetoes.needed,
							}),
				),
				vetoes.accounts.map((account, i) => [
					person(account, vetoes.accounts_names[i]),
					quote(vetoes.reasons[i]),
				]),
			),
	];
}
