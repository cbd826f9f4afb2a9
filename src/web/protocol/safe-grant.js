// Collection of the owners' signatures for the grant of a Safe, version 1.3 or later. It needs
// only a wallet on the Safe's chain, and no service.
import { keccak_256 } from "../vendor/hashes/sha3.js";
import { concat, fixed, fromHex, toHex, utf8 } from "./bytes.js";
import { isRefusal, Refusal } from "./errors.js";
import { checksumAddress } from "./evm.js";
import { grantDigest, tokenOf } from "./token-power.js";
import { contractAccepts, recoverSigner, withStandardV } from "./token-wallet.js";
import { contractCall } from "./wallet.js";

/** @import { Client } from "./client.js" */
/** @import { Grant } from "./token-power.js" */
/** @import { Wallet } from "./wallet.js" */

const TYPES = {
	EIP712Domain: [{ name: "chainId", type: "uint256" }, { name: "verifyingContract", type: "address" }],
	SafeMessage: [{ name: "message", type: "bytes" }],
};

/** Returns null if the contract is no Safe. @param {Wallet} wallet @param {string} address */
export async function safeOwners(wallet, address) {
	try {
		const [owners, threshold] = await Promise.all(["getOwners()", "getThreshold()"]
			.map((name) => wallet.view(contractCall(address, name))));
		return { owners: owners.addresses(0).map(checksumAddress), threshold: Number(threshold.integer(0)) };
	} catch (error) {
		if (isRefusal(error, "wallet_reverted", "malformed"))
			return null;
		throw error;
	}
}

/** @param {keyof typeof TYPES} name @param {Uint8Array[]} words */
function hashStruct(name, ...words) {
	const fields = TYPES[name].map((field) => `${field.type} ${field.name}`);
	return keccak_256(concat(keccak_256(utf8(`${name}(${fields})`)), ...words));
}

/** The EIP-712 hash that an owner signs. @param {Client} client @param {Grant} grant */
function ownerDigest(client, grant) {
	return keccak_256(concat([0x19, 0x01],
		hashStruct("EIP712Domain", fixed(tokenOf(client).chain, 32), fixed(BigInt(grant.address), 32)),
		hashStruct("SafeMessage", keccak_256(grantDigest(client, grant)))));
}

/** Has an owner's wallet sign the Safe's grant, and returns the signature for `addSignature`.
 * @param {Client} client @param {Wallet} wallet @param {Grant} grant */
export async function signAsOwner(client, wallet, grant) {
	if (!(await safeOwners(wallet, grant.address))?.owners.includes(wallet.address))
		throw new Refusal("wallet_not_owner", `${wallet.address} is no owner of ${grant.address}`);
	return wallet.sign("eth_signTypedData_v4", wallet.address, JSON.stringify({
		types: TYPES,
		primaryType: "SafeMessage",
		domain: { chainId: Number(tokenOf(client).chain), verifyingContract: grant.address },
		message: { message: `0x${toHex(grantDigest(client, grant))}` },
	}));
}

/**
 * Adds an owner's signature, or the contract's complete signature, to a grant. The returned
 * grant is signed as soon as the contract accepts the collected signatures, or has approved
 * the message on the chain.
 * @param {Client} client @param {Wallet} wallet Any wallet on the Safe's chain.
 * @param {Grant} grant @param {string} [signature] Without it, the grant is only checked again.
 * @returns {Promise<Grant>}
 */
export async function addSignature(client, wallet, grant, signature = "") {
	const given = fromHex(signature);
	const accepts = (/** @type {string} */ hex) => contractAccepts(client, wallet, grant, fromHex(hex));
	if (await accepts(signature))
		return { ...grant, signature: `0x${toHex(given)}` };
	const safe = await safeOwners(wallet, grant.address);
	const owners = { ...grant.owners };
	if (given.length) {
		const signer = await recoverSigner(wallet, ownerDigest(client, grant), given);
		if (!signer || !safe?.owners.includes(signer))
			throw new Refusal("wallet_not_owner",
				`no owner of ${grant.address} made this signature for this grant`);
		owners[signer] = toHex(withStandardV(given));
	}
	// A Safe requires ascending addresses.
	const signers = safe?.owners.filter((owner) => owners[owner])
		.sort((a, b) => Number(BigInt(a) - BigInt(b))).slice(0, safe.threshold) ?? [];
	const joined = `0x${signers.map((owner) => owners[owner]).join("")}`;
	if (signers.length !== safe?.threshold)
		return { ...grant, owners };
	if (!await accepts(joined))
		throw new Refusal("wallet_no_erc1271", `${grant.address} does not accept its owners' signatures`);
	return { ...grant, owners, signature: joined };
}
