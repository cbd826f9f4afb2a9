// The node's forecast of a proposal, and the refusal of a vote that cannot pass. The forecast has no
// proof. SPEC meetings 7.3.
import { decimal, moment } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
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
	too_many_members: "forecast.tooMany",
};

/** Returns null unless members have equal votes and the type permits the actions. No failure may block an emergency.
 * @param {{type: string, actions?: string, starts_ms?: number, ends_ms?: number} | {proposal: number}} plan with encoded actions */
export async function forecastProposal(plan) {
	if (!session.oneVoteEach) return null;
	const isEmergency = "type" in plan && plan.type === "emergency";
	return ask("proposal.forecast", plan).catch(isEmergency ? () => null : noneIf("action_not_allowed", "invalid_params"));
}

/** @typedef {{cannot_pass?: CannotPass | null, blocked?: boolean, awaits?: {ends_ms: string} | null} | null} Outlook */

/** Empty if the vote can pass. @param {Outlook} vote */
function obstacleText(vote) {
	const { cause = "", voters = 0, quorum_required = 0, retry_ms = null } = vote?.cannot_pass ?? {};
	if (!Object.hasOwn(CAUSES, cause)) return "";
	const text = t(CAUSES[cause], { count: decimal(voters), needed: decimal(quorum_required) });
	if (retry_ms) return `${text} ${t("forecast.retry", { time: moment(retry_ms) })}`;
	return vote?.blocked && cause === "quorum" ? `${text} ${t("forecast.split")}` : text;
}

/** @param {Outlook} vote */
export function obstacleNotice(vote) {
	const text = obstacleText(vote);
	return Boolean(text) && notice(vote?.blocked ? "bad" : "warn", text);
}

/** Throws if the forecast blocks the vote. A meeting's item needs the phrases of lang/meeting.
 * @param {Outlook} forecast @param {string} [title] of that item */
export function refuseBlocked(forecast, title) {
	if (!forecast?.blocked) return;
	const reason = forecast.awaits ? t("meeting.stillOpen", { time: moment(forecast.awaits.ends_ms) }) : obstacleText(forecast);
	throw new Mistake("forecast.refused", { reason: title ? `${title}: ${reason}` : reason });
}

/** For a form without a preview. Throws if the vote is blocked, and returns false if the member gives up after a warning.
 * @param {Parameters<typeof forecastProposal>[0]} plan */
export async function confirmObstacle(plan) {
	const forecast = await forecastProposal(plan);
	refuseBlocked(forecast);
	return !obstacleText(forecast) || confirm(`${obstacleText(forecast)} ${t("forecast.anyway")}`);
}
