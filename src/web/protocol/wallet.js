// An EVM wallet, reached through its EIP-1193 provider. The provider is also the
// only connection to the chain, so the node cannot alter what is read there.
import { Tuple } from "./abi.js";
import { fixed, fromHex, toHex, utf8 } from "./bytes.js";
import { Refusal } from "./errors.js";
import { checksumAddress, selector } from "./evm.js";
import { keccak_256 } from "../vendor/hashes/sha3.js";

/**
 * @typedef {object} Provider
 * @property {(call: {method: string, params?: any}) => Promise<any>} request
 * @property {(event: any, listener: () => void) => unknown} [on]
 */
/** A contract call. @typedef {{to: string, data: string}} Call */

const READ_TIMEOUT_MS = 20000;
/** EIP-1193, EIP-1474 and EIP-3326. */
const ERROR_NAMES = new Map([[3, "wallet_reverted"], [4001, "wallet_rejected"],
	[4100, "wallet_account"], [4902, "wallet_unknown_chain"],
	[-32002, "wallet_busy"]]);

/** @param {any} error Providers reject with plain objects, too. */
function refusalOf(error) {
	const cause = error?.data?.originalError ?? error?.data;
	const message = [error?.message ?? error, cause?.message].filter(Boolean)
		.join(": ").slice(0, 500);
	const name = ERROR_NAMES.get(error?.code) ?? ERROR_NAMES.get(cause?.code);
	if (name)
		return new Refusal(name, message);
	if (/insufficient funds/i.test(message))
		return new Refusal("wallet_no_gas", message);
	return new Refusal(
		/revert/i.test(message) ? "wallet_reverted" : "wallet_failed", message);
}

/** A number in the form of the EVM's JSON-RPC. @param {bigint} value */
export function quantity(value) {
	return `0x${value.toString(16)}`;
}

/**
 * @param {string} to
 * @param {string} signature A function whose arguments are single EVM words.
 * @param {...(bigint | string)} words Strings are hex with "0x".
 * @returns {Call}
 */
export function contractCall(to, signature, ...words) {
	const encoded = words.map((word) => toHex(fixed(BigInt(word), 32)));
	return { to, data: `0x${selector(signature)}${encoded.join("")}` };
}

/** @param {string} signature An event, such as "Released(address,uint64)". */
export function eventTopic(signature) {
	return `0x${toHex(keccak_256(utf8(signature)))}`;
}

/** Converts r ‖ s ‖ v to EIP-2098. Some hardware wallets return a v of 0 or 1.
 * @param {unknown} text */
function compactSignature(text) {
	if (!/^0x[\da-f]{64}[0-7][\da-f]{63}(0[01]|1[bc])$/i.test(String(text)))
		throw new Refusal("wallet_signature",
			"the wallet did not return a plain ECDSA signature");
	const bytes = fromHex(text);
	bytes[32] |= bytes[64] % 27 << 7;
	return toHex(bytes.subarray(0, 64));
}

/** Sends a request that may wait for the user.
 * @param {Provider} provider @param {string} method @param {unknown[]} params */
async function prompt(provider, method, ...params) {
	try {
		return await provider.request({ method, params });
	} catch (error) {
		throw refusalOf(error);
	}
}

/** Sends a request that needs no confirmation, with a time limit.
 * @param {Provider} provider @param {string} method @param {unknown[]} params
 * @returns {Promise<any>} */
function query(provider, method, ...params) {
	return new Promise((resolve, reject) => {
		const timer = setTimeout(() => reject(new Refusal("wallet_failed",
			`timeout of ${method}`)), READ_TIMEOUT_MS);
		prompt(provider, method, ...params).then(resolve, reject)
			.finally(() => clearTimeout(timer));
	});
}

/** One address on one chain. It refuses to sign after the user has selected
 * another address or chain in the wallet. */
export class Wallet {
	/** @param {Provider} provider @param {string} address
	 * @param {bigint} chain The EVM chain ID. */
	constructor(provider, address, chain) {
		this.provider = provider;
		this.address = checksumAddress(address);
		this.chain = chain;
	}

	/** @param {string} method @param {unknown[]} params */
	query(method, ...params) {
		return query(this.provider, method, ...params);
	}

	/** @param {string} method @param {unknown[]} params */
	async number(method, ...params) {
		return BigInt(await this.query(method, ...params));
	}

	async isOnChain() {
		return await this.number("eth_chainId") === this.chain;
	}

	async switchChain() {
		await prompt(this.provider, "wallet_switchEthereumChain",
			{ chainId: quantity(this.chain) });
	}

	async checkAddress() {
		const [selected] = await this.query("eth_accounts");
		if (selected?.toLowerCase() !== this.address.toLowerCase())
			throw new Refusal("wallet_account", `${this.address} is not selected`);
	}

	/** Throws unless the wallet still has this address and chain selected. */
	async check() {
		await this.checkAddress();
		if (!await this.isOnChain())
			throw new Refusal("wallet_chain", `chain ${this.chain} is not selected`);
	}

	/** Runs a call without a transaction.
	 * @param {Call} call @param {string} block */
	async view(call, block = "latest") {
		return new Tuple(fromHex(await this.query("eth_call",
			{ from: this.address, ...call }, block)));
	}

	/** The first EVM word of a call's result.
	 * @param {Call} call @param {string} [block] */
	async integer(call, block) {
		const result = await this.view(call, block);
		if (!result.data.length)
			throw new Refusal("wallet_failed", `no contract responds at ${call.to}`);
		return result.integer(0);
	}

	/** @param {Call} call @returns {Promise<string>} The transaction's hash. */
	async send(call) {
		await this.check();
		return prompt(this.provider, "eth_sendTransaction",
			{ from: this.address, chainId: quantity(this.chain), ...call });
	}

	/** @param {string} method @param {string[]} params @returns {Promise<string>} */
	async sign(method, ...params) {
		await this.check();
		return prompt(this.provider, method, ...params);
	}

	/** The result of personal_sign, whichever chain is selected.
	 * @param {string} text @returns {Promise<string>} */
	async signOnAnyChain(text) {
		await this.checkAddress();
		return prompt(this.provider, "personal_sign", `0x${toHex(utf8(text))}`, this.address);
	}

	/** An EIP-191 signature, in EIP-2098 form. @param {string} text */
	async signText(text) {
		return compactSignature(
			await this.sign("personal_sign", `0x${toHex(utf8(text))}`, this.address));
	}
}

/** Requests access to the wallet's selected address.
 * @param {Provider} provider @param {bigint} chain */
export async function connectWallet(provider, chain) {
	const [address] = await prompt(provider, "eth_requestAccounts");
	if (!address)
		throw new Refusal("wallet_rejected", "the wallet returned no address");
	return new Wallet(provider, address, chain);
}

/** Resumes a connection without a prompt. Returns null if the wallet is locked
 * or has not granted access.
 * @param {Provider} provider @param {bigint} chain */
export async function reconnectWallet(provider, chain) {
	const [address] = await query(provider, "eth_accounts");
	return address ? new Wallet(provider, address, chain) : null;
}
