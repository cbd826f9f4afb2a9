// A holder's wallet on a network whose voting power comes from a token: the signature of a
// grant, and the token's own delegation. The wallet is trusted for the state of its chain.
import { concat, fixed, fromHex, toHex } from "./bytes.js";
import { isRefusal, Refusal } from "./errors.js";
import { checksumAddress, selector } from "./evm.js";
import { grantDigest, grantText, tokenOf } from "./token-power.js";
import { contractCall } from "./wallet.js";

/** @import { Bytes } from "./bytes.js" */
/** @import { Client } from "./client.js" */
/** @import { Grant } from "./token-power.js" */
/** @import { Wallet } from "./wallet.js" */

const ECRECOVER = `0x${"1".padStart(40, "0")}`;
const IS_VALID = "isValidSignature(bytes32,bytes)";
const SIGNATURE_MAX = 2048;
/** The code of an ordinary account, which may have an EIP-7702 delegation. */
const ORDINARY_CODE = /^0x($|ef0100)/i;
const WORD = 32;

/** @param {Wallet} wallet @param {string} address */
export async function isContract(wallet, address) {
	return await wallet.query("eth_getCode", address, "latest") !== "0x";
}

/** Converts r ‖ s ‖ v to a v of 27 or 28. Some hardware wallets return 0 or 1.
 * @param {Bytes} signature */
export function withStandardV(signature) {
	return signature.length === 65 && signature[64] < 2 ?
		concat(signature.subarray(0, 64), [signature[64] + 27]) : signature;
}

/** The signer of an ECDSA signature, from the chain's precompile, or null.
 * @param {Wallet} wallet @param {Uint8Array} digest @param {Bytes} signature */
export async function recoverSigner(wallet, digest, signature) {
	if (signature.length !== 65)
		return null;
	const data = concat(digest, fixed(withStandardV(signature)[64], WORD), signature.subarray(0, 64));
	const result = await wallet.view({ to: ECRECOVER, data: `0x${toHex(data)}` });
	return result.data.length ? checksumAddress(result.address(0)) : null;
}

/** Whether the contract at the grant's address accepts a signature by ERC-1271.
 * @param {Client} client @param {Wallet} wallet @param {Grant} grant @param {Bytes} signature */
export async function contractAccepts(client, wallet, grant, signature) {
	if (signature.length > SIGNATURE_MAX)
		throw new Refusal("wallet_signature", `the signature exceeds ${SIGNATURE_MAX} bytes`);
	const head = contractCall(grant.address, IS_VALID, `0x${toHex(grantDigest(client, grant))}`,
		BigInt(2 * WORD), BigInt(signature.length));
	const padded = toHex(signature).padEnd(2 * WORD * Math.ceil(signature.length / WORD), "0");
	try {
		const { data } = await wallet.view({ ...head, data: head.data + padded });
		return toHex(data).startsWith(selector(IS_VALID).padEnd(2 * WORD, "0"));
	} catch (error) {
		if (isRefusal(error, "wallet_reverted"))
			return false;
		throw error;
	}
}

/**
 * Has the wallet sign a grant. A contract wallet may return before its owners have approved
 * the message. The grant then stays unsigned: keep it, and repeat the call later.
 * Only a contract wallet must have the token's chain selected.
 * @param {Client} client @param {Wallet} wallet @param {Grant} grant
 * @returns {Promise<Grant>}
 */
export async function signGrant(client, wallet, grant) {
	if (wallet.address !== grant.address)
		throw new Refusal("wallet_account", `${grant.address} is not selected`);
	if (!await wallet.isOnChain() &&
		!ORDINARY_CODE.test(await wallet.query("eth_getCode", grant.address, "latest").catch(() => "0x")))
		await wallet.check();
	const returned = await wallet.signOnAnyChain(grantText(client, grant));
	const signed = (/** @type {Bytes} */ bytes) => ({ ...grant, signature: `0x${toHex(bytes)}` });
	const signature = fromHex(returned);
	// ECDSA comes first, because an account that uses EIP-7702 has code.
	// If the wallet cannot read its chain, only the validators verify such a signature.
	const signer = await recoverSigner(wallet, grantDigest(client, grant), signature)
		.catch(() => grant.address);
	if (signer === grant.address)
		return signed(withStandardV(signature));
	await wallet.check();
	if (!await isContract(wallet, grant.address))
		throw new Refusal("wallet_signature", `the signature is not from ${grant.address}`);
	for (const each of [signature, concat()])
		if (await contractAccepts(client, wallet, grant, each))
			return signed(each);
	return grant;
}

/**
 * Reads an address's balance and current votes in base units, and its delegate, which is null
 * if it has never delegated. If balances count, every address is its own delegate.
 * @param {Client} client @param {Wallet} wallet
 */
export async function tokenPosition(client, wallet, address = wallet.address) {
	const token = tokenOf(client);
	if (!await wallet.isOnChain())
		throw new Refusal("wallet_chain", `chain ${wallet.chain} is not selected`);
	if (token.source === "balances") {
		const owned = await wallet.integer(contractCall(token.address, "balanceOf(address)", address));
		return { balance: owned, votes: owned, delegate: address };
	}
	const [balance, votes, delegate] = await Promise.all(
		["balanceOf", token.source === "compound" ? "getCurrentVotes" : "getVotes", "delegates"].map((name) =>
			wallet.integer(contractCall(token.address, `${name}(address)`, address))));
	return { balance, votes, delegate: delegate ? checksumAddress(toHex(fixed(delegate, 20))) : null };
}

/** Sends the token's `delegate`, which costs gas. It counts from the next reading.
 * @param {Client} client @param {Wallet} wallet
 * @returns {Promise<string>} The transaction's hash. */
export function delegateVotes(client, wallet, to = wallet.address) {
	return wallet.send(contractCall(tokenOf(client).address, "delegate(address)", checksumAddress(to)));
}
