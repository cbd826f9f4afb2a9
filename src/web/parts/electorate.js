// The number of members who could vote on a proposal, for its preview. The figure is the
// node's unverified forecast, because the electorate is fixed only when voting opens.
import { duration } from "../lib/format.js";
import { ask, parameters, session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { notice, quiet } from "./basics.js";

/** @import { VoteForecast } from "../lib/answers.js" */

/** Returns null if the probation excludes nobody. @param {VoteForecast} forecast of a roll vote */
async function probationNote({ voters: count, on_probation }) {
	const rules = await parameters();
	const probationMs = Number(rules["register.probation_ms"]?.value);
	const period = duration(probationMs);
	if (probationMs && Number(rules["members.protection"]?.value)) return quiet(t("propose.roll", { period }));
	return on_probation > 0 ? notice("warn", t("propose.probation", { period }), " ", t("propose.voters", { count })) : null;
}

/** @param {VoteForecast | null} forecast */
export async function electorateNote(forecast) {
	if (session.client.token) return quiet(t("holder.electorate"));
	const probation = forecast?.vote_kind === "roll" && (await probationNote(forecast));
	return probation || quiet(t("propose.voters", { count: (forecast ?? (await ask("stats.get"))).voters }));
}
