// The node's forecast of a proposal, and the warning that a vote cannot pass. Neither has a
// proof. SPEC meetings 7.3.
import { decimal, moment } from "../lib/format.js";
import { ask, noneIf, session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { notice } from "./basics.js";

/** @import { CannotPass } from "../lib/answers.js" */

/** A veto has its own notice. @type {Record<string, import("../lib/words.js").Phrase>} */
const CAUSES = {
	quorum: "forecast.quorum",
	roll_doubles: "forecast.doubles",
	roll_doubles_later: "forecast.doublesLater",
	no_seat: "forecast.noSeat",
};

/** Returns null unless members have equal votes and the type permits the actions.
 * @param {{type: string, actions?: string, starts_ms?: number, ends_ms?: number} | {proposal: number}} plan with encoded actions */
export const forecastProposal = async (plan) =>
	session.oneVoteEach ? ask("proposal.forecast", plan).catch(noneIf("action_not_allowed", "invalid_params")) : null;

/** @param {{cannot_pass?: CannotPass | null} | null} vote */
export function obstacleNotice(vote) {
	const { cause = "", voters = 0, quorum_required = 0, retry_ms = null } = vote?.cannot_pass ?? {};
	return Object.hasOwn(CAUSES, cause) && notice(
		"warn",
		t(CAUSES[cause], { count: decimal(voters), needed: decimal(quorum_required) }),
		retry_ms && ` ${t("forecast.retry", { time: moment(retry_ms) })}`,
	);
}

/** For a form without a preview. Returns false if the member gives up after the warning.
 * @param {Parameters<typeof forecastProposal>[0]} plan */
export async function confirmObstacle(plan) {
	const warning = obstacleNotice(await forecastProposal(plan));
	return !warning || confirm(`${warning.textContent} ${t("forecast.anyway")}`);
}
