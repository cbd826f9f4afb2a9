// The meaning of a mark's value in each method: SPEC counting 2.

/** @import { Election } from "./election.js" */
/** @import { Mark } from "./marks.js" */

/** @param {Pick<Election, "method" | "points">} election */
export function ballotKind({ method, points }) {
	if (["stv", "irv", "meek", "schulze"].includes(method))
		return "ranking";
	if (method === "single" || method === "score")
		return method;
	return points ? "points" : "approval";
}

/** Sorts marks from the most preferred to the least.
 * @param {Election} election @param {Mark[]} marks */
export function byPreference(election, marks) {
	const sign = ballotKind(election) === "ranking" ? 1 : -1;
	return [...marks].sort((a, b) => sign * (a.value - b.value));
}
