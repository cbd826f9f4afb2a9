// The name, powers and rules of an office, in words.
import { decimal, duration } from "../lib/format.js";
import { failedImport } from "../lib/on-demand.js";
import { loadPhrases, rich, t, term } from "../lib/words.js";
import { h } from "../lib/dom.js";
import { facts, said } from "./basics.js";

/** @import { Rules } from "../protocol/offices.js" */

/** @param {string | null} office */
export const hasPowers = (office) => office === "council" || office === "registrars";

/** @param {string} office */
export const officeName = (office) => (hasPowers(office) ? term("kind", office) : office);

/** Needs the phrases of elections. @param {string} office */
export const officePowers = (office) => (hasPowers(office) ? term("powers", office) : "");

export const loadOfficePhrases = () => Promise.all(["election", "offices"].map(loadPhrases)).catch(failedImport);

/** @param {Rules} rules */
export const officeFacts = (rules) =>
	facts(
		[t("elect.seats"), decimal(rules.seats)],
		[t("office.term"), Number(rules.term_ms) ? duration(rules.term_ms) : t("office.noTerm")],
		[t("office.groups"), rules.groups > 1 && decimal(rules.groups)],
		[t("office.method"), term("method", `${rules.election_method}`)],
		[t("office.nominations"), duration(rules.nomination_ms)],
		[t("office.endorsers"), rules.endorsers > 0 && decimal(rules.endorsers)],
		[t("office.marks"), rules.limits_marks && t("office.marksPerSeat")],
		[t("office.singleSeat"), rules.plurality && t("office.plurality")],
		[t("office.vacancies"), t(rules.appoints ? "office.byHolders" : "office.byElection")],
		[t("office.convenes"), rules.convenes && t("yes")],
	);

/** The effect of an `office` action. @param {Rules} rules */
export async function describeOffice(rules) {
	await loadOfficePhrases();
	const name = said(officeName(rules.office));
	if (!rules.seats)
		return h("p", "", rich(hasPowers(rules.office) ? "office.resets" : "office.ends", { name }));
	return [
		h("p", "", rich("office.defines", { name }), " ", officePowers(rules.office)),
		officeFacts(rules),
	];
}

/** The effect of a `dismiss` action.
 * @param {string} office @param {Node | string} holder */
export async function describeDismissal(office, holder) {
	await loadOfficePhrases();
	return h("p", "", rich("office.dismisses", { holder, name: said(officeName(office)) }));
}
