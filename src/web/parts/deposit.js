// The notice about a proposal's deposit.
import { ask, session } from "../lib/session.js";
import { tokens } from "../lib/units.js";
import { t } from "../lib/words.js";
import { notice, quiet } from "./basics.js";

/** Shows the required deposit, with a warning if the member has too few
 * tokens. */
export async function depositNote() {
	if (session.oneVoteEach || session.client.token) return null;
	const [{ deposit_next }, voter] = await Promise.all([
		ask("stats.get"),
		ask("voter.get", { account: session.me?.account }),
	]);
	const free = BigInt(voter.stake_mature) - BigInt(voter.stake_locked);
	const words = t("propose.deposit", { amount: tokens(deposit_next) });
	if (free < BigInt(deposit_next))
		return notice("warn", words, " ", t("error.below_minimum_stake"));
	return BigInt(deposit_next) > 0n && quiet(words);
}
