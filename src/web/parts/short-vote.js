// The proposer's notice about short votes: SPEC authority 2.6.
import { duration } from "../lib/format.js";
import { parameters, session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { notice } from "./basics.js";

const SHORT_VOTE_MS = 3 * 86_400_000;

/** Returns null if the rule cannot apply.
 * @param {string} type
 * @param {{starts_ms: number, ends_ms: number}} [dates] absent while the period is unknown */
export async function shortVoteNote(type, dates) {
	const all = await parameters();
	if (all["members.protection"]?.value !== "1" || type === "emergency") return null;
	const [delay, usual, least] = ["delay", "voting", "voting_min"].map((rule) =>
		Number(all[`${type}.${rule}_ms`].value),
	);
	const period = dates ? dates.ends_ms - (dates.starts_ms || session.client.now() + delay) : least;
	const limit = Math.min(usual, SHORT_VOTE_MS);
	if (period <= 0 || period >= limit) return null;
	return notice("info", t("short.rule", { limit: duration(limit), time: duration(usual) }));
}
