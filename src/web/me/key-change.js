// Verification that an account has passed to a new key.
import { ask, session } from "../lib/session.js";
import { CheckFailed } from "../protocol/errors.js";
import { provenAccount } from "../protocol/proven.js";

/** @param {string} old @param {string} key
 * @param {string | number | bigint} [height] of the change (default: the latest block) */
export async function verifyKeyChange(old, key, height) {
	height ??= (await ask("node.status")).height;
	const { value } = await provenAccount(session.client, old, BigInt(height));
	if (value?.account !== key) throw new CheckFailed("account", "the key differs from the ledger");
}
