// Pending keys: new keys that can vote before their replacement takes effect. SPEC members 6.9.
import { toInteger } from "./bytes.js";
import { isRefusal } from "./errors.js";
import { decodeAccount, decodeRegisterAct, recordKey } from "./records.js";

/** @import { Client } from "./client.js" */

const NONCE_MIN = 1n << 63n;

/** @param {bigint | string | null} nonce */
export const isPendingNonce = (nonce) => BigInt(nonce ?? 0) >= NONCE_MIN;

export const pendingNonce = () => NONCE_MIN | toInteger(crypto.getRandomValues(new Uint8Array(8)));

/** The unverified result of member.get for the key's future account, or null.
 * @param {Client} client @param {string} key */
export async function findPendingMember(client, key) {
	return client.call("member.get", { pending_key: key }).catch((error) => {
		if (isRefusal(error, "unknown_account"))
			return null;
		throw error;
	});
}

/**
 * The index of the account that a proven replacement names for the key, or null.
 * @param {Client} client @param {string} key
 * @param {string} [account] Also find a replacement of this account that was stopped.
 */
export async function provenPendingIndex(client, key, account) {
	/** @type {{acts: {act: number, new_key: string | null}[]} | null} */
	const found = account ? await client.call("register.acts", { account }) : await findPendingMember(client, key);
	const number = found?.acts.find(({ new_key }) => new_key === key)?.act;
	if (!number)
		return null;
	const { records: [record] } = await client.state.read([recordKey("a", number)]);
	const act = record && decodeRegisterAct(record);
	return act?.new_key === key ? act.account_index : null;
}

/** The current key of that account, or null.
 * @param {Client} client @param {string} key */
export async function provenPendingAccount(client, key) {
	const index = await provenPendingIndex(client, key);
	if (index === null)
		return null;
	const { records: [record] } = await client.state.read([recordKey("A", index)]);
	return record && decodeAccount(record).account;
}
