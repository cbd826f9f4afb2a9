// The time that remains for a veto. It follows `check_vetoable` in src/governance/proposals/council.c.
import { possibleActions } from "../lib/elections.js";
import { moment } from "../lib/format.js";
import { askRows, session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { isOnChain } from "../protocol/actions.js";
import { readTimelock } from "../protocol/review.js";
import { endText } from "./summary.js";

/** @import { Proposal } from "../lib/answers.js" */

/** @param {string[]} sentences */
const open = (...sentences) => ({ isOver: false, text: sentences.join(" ") });
/** @param {string[]} advice */
const over = (...advice) => ({ isOver: true, text: [t("veto.late"), ...advice].join(" ") });
/** @param {string | number | null} end */
const until = (end) =>
	open(Number(end) > session.client.now() ? t("veto.until", { time: moment(Number(end)) }) : t("veto.anyMoment"));

/** Only the ledger's state ends the period, because a halt extends it beyond this device's clock. A failed request
 * leaves it open. Needs the phrases of lang/pages.
 * @param {Proposal} shown a proposal in progress */
export async function vetoPeriod(shown) {
	const { proposal, state, voting_end_ms, election, review } = shown;
	const actions = possibleActions(shown);
	if (state !== "queued")
		return open(
			t("veto.untilResult"),
			...(voting_end_ms && ["submitted", "voting"].includes(state) ? [t("veto.votingEnds", { time: endText(shown) })] : []),
			...(shown.actions.length ? [t("veto.timelock")] : []),
		);
	if (election?.handover_ms) return over();
	if (review?.waits_until_ms) {
		const timelock = await readTimelock(session.client, proposal).catch(() => null);
		if (!timelock) return open();
		return timelock.hasEnded ? over() : until(timelock.end_ms);
	}
	const batches = actions.some(isOnChain) ? await askRows("execution.list", "executions", { proposal }).catch(() => []) : [];
	// Several chain batches are the separate payments of an election.
	if (batches.length > 1 || batches[0]?.state === "certified") return over(t("veto.guards"));
	return until(shown.execute_after_ms);
}
