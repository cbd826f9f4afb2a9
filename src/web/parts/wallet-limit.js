// The warning that a wallet is close to its limit of key changes. SPEC members 4.7.
import { hasPacedRecovery } from "../lib/session.js";
import { t } from "../lib/words.js";
import { notice } from "./basics.js";

const LIMIT_BEFORE_PACING = 16;
const LIMIT = 108;
const PACED_FROM = 24;
const PACE_DAYS = 90;
const WARN_AHEAD = 4;

/** @param {number} changes The number of the account's former keys. */
export const recoveriesLeft = (changes) =>
	Math.max(0, (hasPacedRecovery() ? LIMIT : LIMIT_BEFORE_PACING) - changes);

/** @param {number} changes The number of the account's former keys. */
export function walletLimitNotice(changes) {
	const left = recoveriesLeft(changes);
	if (left <= WARN_AHEAD) return notice("warn", t("wallet.recoveryEnds", { left }));
	if (changes + WARN_AHEAD < PACED_FROM) return null;
	return notice("warn", t("wallet.recoveryPaced", { from: PACED_FROM, days: PACE_DAYS }));
}
