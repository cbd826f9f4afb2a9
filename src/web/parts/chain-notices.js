// Notices about the state of an EVM chain's contracts, and about proposals whose
// result on the chain is unknown. The node's reports are not verified.
import { chainName } from "../lib/chain-name.js";
import { possibleActions } from "../lib/elections.js";
import { moment } from "../lib/format.js";
import { ask, askRows, session } from "../lib/session.js";
import { uses } from "../lib/site.js";
import { t, term } from "../lib/words.js";
import { isOnChain } from "../protocol/actions.js";
import { notice } from "./basics.js";
import { loadCalls } from "./effects.js";

/** @import { ChainStatus, Proposal } from "../lib/answers.js" */

/** @returns {Promise<ChainStatus[]>} */
export const chainStatuses = (params = {}) => ask("chain.status", params).catch(() => []);

/** @param {ChainStatus | undefined} status */
export const chainNotices = (status) =>
	status && [
		status.keys_stolen && notice("bad", session.wasRestored ? t("gateway.stolenOrLost") : t("gateway.stolen")),
		status.frozen_since_ms &&
			notice(
				"bad",
				t("gateway.frozen", { time: moment(status.frozen_since_ms) }),
			),
		status.handover_from_ms &&
			notice(
				"warn",
				t("gateway.handover", { time: moment(status.handover_from_ms) }),
			),
		status.closing && notice("warn", t("gateway.closing")),
		status.closed &&
			notice("warn", t("gateway.closed", { chain: chainName(status.chain) })),
		status.deposits_refused && uses().tokens && uses().stake && notice("warn", t("gateway.noDeposits")),
	];

const MAY_HAVE_RUN = "it may have been executed before a restore";

/** The state alone shows neither the gateway's delay nor whether an expired proposal was paid.
 * @param {Proposal} shown */
export async function outcomeNotice({ proposal, state, actions, reason, submitted_ms }) {
	const isForChain = possibleActions({ actions }).some(isOnChain);
	if (state === "execution-failed" && reason?.includes("Overtaken(")) return notice("warn", t("outcome.overtaken"));
	if (!["expired", "queued"].includes(state) || !isForChain) return null;
	if (reason === MAY_HAVE_RUN) return notice("warn", t("outcome.restored"));
	const [batch] = await askRows("execution.list", "executions", { proposal }).catch(() => []);
	const isFromBackup = state === "queued" && !batch && Number(submitted_ms) <= Number(session.lostFrom);
	if (isFromBackup && (await chainStatuses()).some((status) => status.keys_stolen))
		return notice("warn", t("outcome.restored"));
	if (state === "queued") return batch && (await loadCalls()).waitingNotice(batch);
	if (batch?.state === "cancelled") return (await loadCalls()).cancellationNotice(batch);
	return ["abandoned", "lost"].includes(batch?.state) && notice("warn", term("outcome", batch.state));
}
