// Notices about the state of an EVM chain's contracts, and about proposals whose
// result on the chain is unknown. The node's reports are not verified.
import { chainName } from "../lib/chain-name.js";
import { possibleActions } from "../lib/elections.js";
import { moment } from "../lib/format.js";
import { ask } from "../lib/session.js";
import { t } from "../lib/words.js";
import { isOnChain } from "../protocol/actions.js";
import { notice } from "./basics.js";

/** @import { ChainStatus, Proposal } from "../lib/answers.js" */

/** @returns {Promise<ChainStatus[]>} */
export const chainStatuses = (params = {}) => ask("chain.status", params).catch(() => []);

/** @param {ChainStatus | undefined} status */
export const chainNotices = (status) =>
	status && [
		status.keys_stolen && notice("bad", t("gateway.stolen")),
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
		status.deposits_refused && notice("warn", t("gateway.noDeposits")),
	];

/** "Expired" alone would suggest that nothing was paid.
 * @param {Proposal} shown */
export async function outcomeNotice({ proposal, state, actions }) {
	const isForChain = possibleActions({ actions }).some(isOnChain);
	if (state !== "expired" || !isForChain) return null;
	const batch = await ask("execution.show", { proposal }).catch(() => null);
	if (batch?.state === "abandoned")
		return notice("warn", t("outcome.abandoned"));
	return batch?.state === "lost" && notice("warn", t("outcome.lost"));
}
