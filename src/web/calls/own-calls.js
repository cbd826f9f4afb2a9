// Plain-language descriptions of the gateway and treasury calls that change who
// controls the funds. The arguments are read from the signed call data.
import { h } from "../lib/dom.js";
import { COIN_PLACES, decimal, duration } from "../lib/format.js";
import { rich, t } from "../lib/words.js";
import { argumentsOf } from "../protocol/abi.js";
import { toHex, toInteger } from "../protocol/bytes.js";
import { isRefusal } from "../protocol/errors.js";
import { address, asset, money } from "../parts/assets.js";
import { facts, notice, quiet } from "../parts/basics.js";

/** @import { Chain, ChainStatus } from "../lib/answers.js" */
/** @import { Child } from "../lib/dom.js" */
/** @import { Tuple } from "../protocol/abi.js" */

/** @typedef {{chain: string, chains: Chain[], status?: ChainStatus}} Place */
/** @typedef {(args: Tuple, place: Place) => Child} Describer */

const TERMS = "(uint32,uint32,uint32,uint32,address[],uint8,address[],uint8)";
const ALL_FIELDS = 63;
const SIGNER_BYTES = 32;

/** @type {(...phrase: Parameters<typeof rich>) => HTMLElement} */
const sentence = (...phrase) => h("p", "", rich(...phrase));
/** @param {Uint8Array} bytes */
const hash = (bytes) => h("code", "", toHex(bytes));

/** @param {string[]} members @param {bigint} needed */
const group = (members, needed) =>
	members.length
		? [
				t("own.needed", { needed: Number(needed) }),
				members.map((each) => h("p", "", address(each))),
			]
		: t("nobody");

/** @param {Tuple} terms @param {number} fields a bit for each row */
function policy(terms, fields) {
	/** @param {number} index */
	const time = (index) =>
		terms.integer(index)
			? duration(Number(terms.integer(index)) * 1000)
			: t("own.off");
	/** @type {[string, () => Child][]} */
	const rows = [
		[t("own.retry"), () => time(0)],
		[t("own.delay"), () => time(1)],
		[t("own.silence"), () => time(2)],
		[t("own.notice"), () => time(3)],
		[t("own.guards"), () => group(terms.addresses(4), terms.integer(5))],
		[t("own.recovery"), () => group(terms.addresses(6), terms.integer(7))],
	];
	return [
		h("p", "", t(fields === ALL_FIELDS ? "own.setTerms" : "own.amendTerms")),
		facts(
			...rows
				.filter((_, i) => fields & (1 << i))
				.map(
					([label, value]) =>
						/** @type {[string, Child]} */ ([label, value()]),
				),
		),
	];
}

/** @type {Describer} */
function limit(args, { chain, chains, status }) {
	const token = args.address(0);
	if (token === status?.contracts?.vault.toLowerCase())
		return sentence("own.stakeLimit", {
			amount: decimal(args.integer(1), COIN_PLACES),
		});
	const isToken = BigInt(token) !== 0n;
	return [
		sentence("own.limit", {
			amount: money(
				args.integer(1),
				asset(chains, chain, isToken ? token : null),
			),
		}),
		isToken &&
			quiet(
				rich("does.exactly", {
					amount: decimal(args.integer(1)),
					token: address(token),
				}),
			),
	];
}

/** @type {Describer} */
function handOver(args) {
	if (!args.integer(0)) return h("p", "", t("own.noHandOver"));
	const signers = args.bytes(1);
	const length = Math.floor(signers.length / SIGNER_BYTES);
	return [
		notice("warn", sentence("own.handOver", { network: hash(args.word(0)) })),
		Array.from({ length }, (_, i) => {
			const signer = signers.subarray(i * SIGNER_BYTES, (i + 1) * SIGNER_BYTES);
			return sentence("own.signer", {
				signer: address(`0x${toHex(signer.subarray(0, 20))}`),
				weight: decimal(toInteger(signer.subarray(20))),
			});
		}),
	];
}

/** @type {Describer} */
const asHolder = (args) => notice("warn", sentence("own.callAsset", { contract: address(args.address(0)) }));

/** @type {Record<string, Record<string, Describer>>} */
const FUNCTIONS = {
	gateway: {
		[`setTerms(${TERMS})`]: (args) => policy(args.tuple(0), ALL_FIELDS),
		[`amendTerms(uint8,${TERMS})`]: (args) =>
			policy(args.tuple(1), Number(args.integer(0))),
		"setLimit(address,uint112)": limit,
		"bind(bytes32)": (args) =>
			sentence("own.bind", { network: hash(args.word(0)) }),
		"handOver(bytes32,bytes,uint64,uint64)": handOver,
		"replaceGuards(address[],uint8)": (args) => [
			h("p", "", t("own.replaceGuards")),
			facts([t("own.guards"), group(args.addresses(0), args.integer(1))]),
		],
		"upgradeToAndCall(address,bytes)": (args, place) => [
			sentence("own.upgrade", { code: address(args.address(0)) }),
			describeOwnCall("gateway", toHex(args.bytes(1)), place),
		],
	},
	treasury: {
		"callAsset(address,bytes)": asHolder,
		"perform(address,uint256,bytes,bytes32)": asHolder,
		"performReserved(address,uint256,bytes,bytes32)": asHolder,
	},
};

/** @param {string} contract its role */
export const ownSignatures = (contract) => Object.keys(FUNCTIONS[contract] ?? {});

/** Returns null for another function, and for data that cannot be decoded.
 * @param {string} contract its role, such as "gateway"
 * @param {string} data in hex @param {Place} place
 * @returns {HTMLElement | null} */
export function describeOwnCall(contract, data, place) {
	try {
		for (const [signature, describe] of Object.entries(
			FUNCTIONS[contract] ?? {},
		)) {
			const args = argumentsOf(data, signature);
			if (args) return h("div", "stack", describe(args, place));
		}
	} catch (error) {
		if (!isRefusal(error, "malformed")) throw error;
	}
	return null;
}
