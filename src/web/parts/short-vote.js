// The proposer's notices about short votes: SPEC authority 2.6.
import { decimal, duration } from "../lib/format.js";
import { parameters } from "../lib/session.js";
import { t } from "../lib/words.js";
import { notice } from "./basics.js";

/** @import { VoteForecast } from "../lib/answers.js" */

export const SHORT_VOTE_MS = 3 * 86_400_000;

/** The rule, for a form whose dates are not known yet. Returns null if it cannot apply.
 * @param {string} type */
export async function shortVoteNote(type) {
	const all = await parameters();
	if (all["members.protection"]?.value !== "1") return null;
	const [usual, least] = ["voting", "voting_min"].map((rule) => Number(all[`${type}.${rule}_ms`].value));
	const limit = Math.min(usual, SHORT_VOTE_MS);
	if (least <= 0 || least >= limit) return null;
	return notice("info", t("short.rule", { limit: duration(limit), time: duration(usual) }));
}

/** The attendance that a vote needs to end on time. Returns null unless the vote is short.
 * @param {VoteForecast | null} forecast @param {"short.forecast" | "short.poll"} phrase */
export const attendanceLine = (forecast, phrase) =>
	forecast?.continuation_ms
		? t(phrase, {
			needed: decimal(forecast.attendance_required ?? 0),
			all: decimal(forecast.base),
			time: duration(Number(forecast.continuation_ms)),
		})
		: null;
