// Queries about a member's key replacements. They use the node's unverified list
// of acts, and only decide what a page offers. The ledger enforces the rules.
import { askRows, hasKeyRecovery, parameters, session } from "./session.js";

/** @import { Act } from "./answers.js" */

/** The act number of a general appeal: SPEC authority 2.4. */
export const GENERAL_APPEAL = 0xffff_ffff;

/** The replacements of a member's key in any state, newest first.
 * @param {string} account a current or former key */
export const replacementsOf = async (account) =>
	(await askRows("register.acts", "acts", { account })).filter((act) => act.kind === "replace");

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
