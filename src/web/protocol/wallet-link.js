// The link between an EVM address and an account, and the replacement of a lost
// voting key by the linked wallet: SPEC main-chain 4.1.
import { Reader } from "./bytes.js";
import { isRefusal } from "./errors.js";
import { checksumAddress } from "./evm.js";
import { caughtUp } from "./nonce.js";
import { provenAccount } from "./proven.js";
import { recordKey } from "./records.js";
import { Sender } from "./sender.js";
import { signTx } from "./tx.js";

/** @import { Client } from "./client.js" */
/** @import { Key } from "./keys.js" */
/** @import { Wallet } from "./wallet.js" */

const VALID_MS = 600000;

/**
 * Reads an account and its link with state proofs. `recovery` is true if the
 * wallet of `address` can replace the key.
 * @param {Client} client
 * @param {string} account The current key, or a former key.
 */
export async function provenHolder(client, account) {
	const { value } = await provenAccount(client, account);
	if (!value)
		return null;
	const { records: [record] } = await client.state.read([recordKey("M", value.index)]);
	return {
		...value,
		address: record && checksumAddress(new Reader(record).hex(20)),
		recovery: record?.[20] === 1,
	};
}

/**
 * Finds the account to which an address is linked. The link is proven, but its
 * absence is not.
 * @param {Client} client
 * @param {string} address
 */
export async function holderOf(client, address) {
	const member = await client.call("member.get", { address }).catch((error) => {
		if (!isRefusal(error, "unknown_account"))
			throw error;
	});
	const holder = member ? await provenHolder(client, member.account) : null;
	return holder?.address === checksumAddress(address) ? holder : null;
}

/**
 * Has the wallet sign a link, and returns the payload for `client.send`.
 * @param {Client} client
 * @param {Wallet} wallet
 * @param {string} account
 * @param {boolean} recovery Let the wallet replace the key (protocol version 9).
 */
export async function signLink(client, wallet, account, recovery) {
	const lines = ["bcai-gov link", `network ${client.genesisHash}`, `account ${account}`];
	if (recovery)
		lines.push("This wallet can replace the voting key of this account.");
	const signature = await wallet.signText(lines.join("\n"));
	return { link: { address: wallet.address, signature, recovery } };
}

/**
 * Submits the linked wallet's request for a new key. The key takes effect after
 * `register.replace_delay_ms`, unless the current key objects.
 * @param {Client} client
 * @param {Wallet} wallet
 * @param {string} member The account's current key.
 * @param {Key} newKey Store it safely first.
 * @returns {Promise<{tx: string}>} `client.receipt` proves the result.
 */
export async function recoverKey(client, wallet, member, newKey) {
	await caughtUp(client, false);
	const nonce = BigInt((await client.call("voter.get", { account: member })).nonce);
	const signature = await wallet.signText([
		"bcai-gov replace voting key", `network ${client.genesisHash}`,
		`account ${member}`, `new key ${newKey.account}`, `nonce ${nonce}`,
		"The new key will control this account and its stake."].join("\n"));
	await client.refresh();
	const signed = await signTx(newKey, client.genesisHash, {
		nonce, valid_until_ms: client.now() + VALID_MS,
		payload: { recover: { member, address: wallet.address, signature } },
	});
	await new Sender(client, newKey).deliver({ signed: { ...signed, nonce }, arrived: [] });
	return { tx: signed.id };
}
