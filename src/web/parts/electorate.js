// The number of members who could vote on a proposal, for its preview. The figure is the
// node's unverified estimate, because the electorate is fixed only when voting opens.
import { definitionOf, possibleActions } from "../lib/elections.js";
import { duration } from "../lib/format.js";
import { allMembers } from "../lib/member-search.js";
import { ask, askRows, hasElectorates, hasListVotes, parameters, session } from "../lib/session.js";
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

/** SPEC authority 2. @param {Action[]} actions @param {boolean} hasList */
function isRollVote(actions, hasList) {
	const office = definitionOf({ actions })?.office;
	return (
		(hasList ? ["registrars", "council"].includes(office ?? "") : Boolean(office)) ||
		possibleActions({ actions }).some(({ kind }) => kind !== "text" && kind !== "election")
	);
}

/** Returns null without member protection. The roll is counted only when voting opens. */
async function rollNote() {
	const rules = await parameters();
	const probationMs = Number(rules["register.probation_ms"]?.value);
	return Number(rules["members.protection"]?.value) && probationMs
		? quiet(t("propose.roll", { period: duration(probationMs) }))
		: null;
}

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

/** The number of invited people who could join an open vote: SPEC members 7.4.
 * @param {boolean} hasList */
async function invitedVoters(hasList) {
	if (!session.oneVoteEach || (await parameters())["invitation.may_vote"]?.value !== "1") return 0;
	const states = hasList ? ["invited", "expired"] : ["invited"];
	return (await Promise.all(states.map((state) => askRows("member.list", "members", { state })))).flat().length;
}

/** @param {Action[]} actions */
export async function electorateNote(actions) {
	if (session.client.token) return quiet(t("holder.electorate"));
	const hasList = await hasListVotes();
	const roll = isRollVote(actions, hasList) && (await rollNote());
	if (roll) return roll;
	const probation = hasElectorates() && concernsRegister(actions) && (await probationNotice());
	if (probation) return probation;
	const [{ voters }, invited] = await Promise.all([ask("stats.get"), invitedVoters(hasList)]);
	return quiet(t("propose.voters", { count: voters + invited }));
}
