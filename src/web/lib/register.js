// Queries about a member's key replacements. They use the node's unverified list
// of acts, and only decide what a page offers. The ledger enforces the rules.
import { askRows, hasKeyRecovery, parameters, session } from "./session.js";

/** @import { Act } from "./answers.js" */

/** The replacements of a member's key in any state, newest first.
 * @param {string} account a current or former key */
export const replacementsOf = async (account) =>
	(await askRows("register.acts", "acts", { account })).filter((act) => act.kind === "replace");

/** The key that casts the member's ballot in a vote on the register: SPEC
 * members 5.4.
 * @param {string} current the member's key
 * @param {string} sinceMs the vote's electorate time */
export async function votingKey(current, sinceMs) {
	const recent = (await replacementsOf(current))
		.filter(
			(act) => act.state === "done" && Number(act.due_ms) >= Number(sinceMs),
		)
		.sort((a, b) => Number(b.due_ms) - Number(a.due_ms));
	/** @type {string | null} */
	let key = current;
	let voting = current;
	for (const act of recent) {
		if (act.new_key !== key) continue;
		key = act.old_key;
		if (key && !act.own) voting = key;
	}
	return voting;
}

/** Whether the holder of the old key has stopped a recovery, and proposing it
 * again would make it contested: SPEC members 4.6.
 * @param {Act[]} acts from `replacementsOf` @param {string | null} key the new key */
export async function mayInsist(acts, key) {
	const last = acts.find((act) => act.new_key === key);
	const stopped = last?.state === "objected" || last?.failure === "key_replaced";
	if (!last || last.wallet || !stopped || !hasKeyRecovery()) return false;
	const windowMs = Number((await parameters())["register.appeal_ms"].value);
	return (
		session.client.now() < Number(last.created_ms) + windowMs &&
		!acts.some(
			(act) =>
				act.contested &&
				act.state === "done" &&
				Number(act.due_ms) >= Number(last.due_ms),
		)
	);
}
