// The present registrars and council, with which a proposal about them begins, because its list replaces theirs.
import { ask, findMember, session } from "../lib/session.js";
import { uses } from "../lib/site.js";
import { t } from "../lib/words.js";
import { isVacancy } from "./basics.js";

/** @typedef {{members: string[], threshold: number, threshold_delayed?: number}} Holders */

/** A proposal must name current keys, and a seat can still have a former key.
 * @param {Holders} office @returns {Promise<Holders>} */
async function currentHolders({ members: seats, threshold, threshold_delayed }) {
	const found = await Promise.all(seats.filter((seat) => !isVacancy(seat)).map(async (seat) => (await findMember(seat))?.account ?? seat));
	const members = [...new Set(found)];
	const reachable = (/** @type {number} */ count) => Math.max(1, Math.min(count, members.length));
	return { members, threshold: reachable(threshold), ...(threshold_delayed && { threshold_delayed: reachable(threshold_delayed) }) };
}

/** The holders by the kind of action that replaces them. @returns {Promise<Record<string, Holders | undefined>>} */
export async function presentHolders() {
	const [registrars, council] = await Promise.all([
		session.client.token ? undefined : ask("registrars.get").then(currentHolders),
		uses().council ? ask("council.get").then(currentHolders) : undefined,
	]);
	return { registrars, council };
}

/** @param {Holders} present
 * @param {string | null} account the further registrar, unless the proposer has yet to choose */
export async function registrarProposal({ members, threshold }, account) {
	const added = account ? await findMember(account) : null;
	return {
		type: "constitutional",
		title: added?.name ? t("propose.registrar", { name: added.name }) : t("propose.registrars"),
		lead: "",
		actions: [{ kind: "registrars", members: [...new Set([...members, ...(added ? [added.account] : [])])], threshold }],
	};
}
