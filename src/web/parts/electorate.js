// The number of members who could vote on a proposal, for its preview. The figure is the
// node's unverified estimate, because the electorate is fixed only when voting opens.
import { definitionOf, possibleActions } from "../lib/elections.js";
import { duration } from "../lib/format.js";
import { allMembers } from "../lib/member-search.js";
import { ask, hasElectorates, parameters, session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { notice, quiet } from "./basics.js";

/** @import { Action } from "../lib/answers.js" */

/** SPEC members 5.4. @param {Action[]} actions */
const concernsRegister = (actions) =>
	definitionOf({ actions })?.office === "registrars" ||
	possibleActions({ actions }).some(
		({ kind, key, office }) =>
			kind === "registrars" ||
			office === "registrars" ||
			(kind === "parameter" && /^(register|invitation)\./.test(key)),
	);

/** Returns null if no member is on probation. */
async function probationNotice() {
	const probationMs = Number((await parameters())["register.probation_ms"].value);
	if (!probationMs) return null;
	const rule = t("propose.probation", { period: duration(probationMs) });
	const members = (await allMembers({ state: "member" }))?.filter(({ eligible }) => eligible);
	if (!members) return notice("warn", rule);
	const since = session.client.now() - probationMs;
	const count = members.filter(({ joined_ms }) => Number(joined_ms) < since).length;
	const all = members.length;
	return count < all ? notice("warn", rule, " ", t("propose.someVoters", { count, all })) : null;
}

/** @param {Action[]} actions */
export async function electorateNote(actions) {
	if (session.client.token) return quiet(t("holder.electorate"));
	const probation = hasElectorates() && concernsRegister(actions) && (await probationNotice());
	if (probation) return probation;
	const { voters } = await ask("stats.get");
	return quiet(t("propose.voters", { count: voters }));
}
