// The check of everything that names a recipient on an EVM chain. It has the rules of
// src/cli/signing/recipients.c, and also protects networks whose ledger lacks them.
import { argumentsOf } from "../protocol/abi.js";
import { isCall } from "../protocol/actions.js";
import { toHex } from "../protocol/bytes.js";
import { checksumAddress } from "../protocol/evm.js";
import { Mistake } from "./mistake.js";
import { ask } from "./session.js";
import { t } from "./words.js";

/** @import { Action, ChainStatus } from "./answers.js" */
/** @import { Phrase } from "./words.js" */

/** `token` is null for the native coin, and 0n for the network's token. With
 * `mayBurn`, a call may burn funds on purpose.
 * @typedef {{kind: string, chain: string, to: bigint, token: bigint | null, amount?: bigint,
 *	mayBurn?: boolean}} Payment */
/** `amount` is in base units, or null if it is unknown.
 * @typedef {{chain: string, token: string | null, amount: bigint | null, cause: Phrase}} Loss */

// Addresses up to this one are zero or reserved for precompiled contracts.
const PRECOMPILE_LAST = 0x100n;
// Burn and system addresses. They often have coins, so they look used.
const OWNERLESS = /^0x(0{36}|0{32}deadbeef|dead0{16}|420{34}|e{36}|f{36})/;
const SELECTOR_DIGITS = 8;
const WORD_DIGITS = 64;
export const UNITS_PER_MICRO_TOKEN = 10n ** 12n;

/** The well-known functions that pay: the signature, the token or its position, the
 * position of the recipient, and `mayBurn`.
 * @type {[string, number | "coin" | "target" | "stake", number, boolean][]} */
const PAYING = [
	["sendNative(address,uint256)", "coin", 0, false],
	["sendToken(address,address,uint256)", 0, 1, false],
	["sendERC721(address,address,uint256)", 0, 1, false],
	["transfer(address,uint256)", "target", 0, false],
	["sweep(address,address,uint256)", 0, 1, true],
	["release(address,uint64)", "stake", 0, true],
	["transferFrom(address,address,uint256)", "target", 1, true],
	["safeTransferFrom(address,address,uint256)", "target", 1, true],
];

/** The call that the treasury's `callAsset` would make, or the call itself.
 * @param {Action} call @returns {{target: bigint, data: string}} */
function unwrap({ target, data }) {
	try {
		const inner = argumentsOf(data, "callAsset(address,bytes)");
		if (inner) return { target: inner.integer(0), data: toHex(inner.bytes(1)) };
	} catch {
		// Malformed arguments make the call revert, so it pays nothing.
	}
	return { target: BigInt(target), data };
}

/** @param {Action} call @returns {Payment[]} */
function paymentsOfCall(call) {
	const coins = { kind: "call", chain: `${call.chain}`, to: BigInt(call.target), token: null, amount: BigInt(call.value ?? 0) };
	const hasValue = coins.amount > 0n;
	if (hasValue && coins.to === 0n) return [coins];
	const { target, data } = unwrap(call);
	for (const [signature, asset, position, mayBurn] of PAYING) {
		const words =
			data.length >= SELECTOR_DIGITS + (position + 1) * WORD_DIGITS &&
			argumentsOf(data, signature);
		if (!words) continue;
		const token =
			typeof asset === "number" ? words.integer(asset) : { coin: null, target, stake: 0n }[asset];
		// An NFT counts as 1. In transferFrom, 0 can be the id of an NFT.
		const hasAmount = !/ERC721|safeTransfer/.test(signature) && data.length >= SELECTOR_DIGITS + (position + 2) * WORD_DIGITS;
		const amount = (hasAmount && words.integer(position + 1) * (asset === "stake" ? UNITS_PER_MICRO_TOKEN : 1n)) || 1n;
		return [{ ...coins, to: words.integer(position), token, amount, mayBurn }];
	}
	return hasValue && !call.data ? [{ ...coins, mayBurn: true }] : [];
}

/** @param {Action} action @returns {Payment[]} */
function paymentsOf(action) {
	const { kind, token } = action;
	if (isCall(action)) return paymentsOfCall(action);
	const chain = `${action.chain}`;
	if (kind === "transfer")
		return [{ kind, chain, to: BigInt(action.to), token: token ? BigInt(token) : null, amount: BigInt(action.amount) }];
	const to = kind === "close-chain" && BigInt(action.stake_to ?? 0);
	return to ? [{ kind, chain, to, token: 0n }] : [];
}

/** @param {bigint} to @param {(string | null | undefined | false)[]} addresses */
const isAmong = (to, addresses) => addresses.some((each) => each && BigInt(each) === to);

/** The native coin may go to a token, because a wrapped coin accepts it as a deposit.
 * A call may replace tokens that the vault has lost.
 * @param {Payment} payment @param {ChainStatus["contracts"] | undefined} ours
 * @param {(string | null)[]} listed */
const isLostAt = ({ kind, to, token }, ours, listed) =>
	isAmong(to, [
		ours?.parameters,
		kind !== "call" && ours?.vault,
		...(token === null ? [] : [ours?.token, ...listed]),
		...(kind === "close-chain" ? [ours?.gateway, ours?.treasury] : []),
	]);

/** @param {bigint} to */
const addressOf = (to) => `0x${to.toString(16).padStart(40, "0")}`;

/** @param {bigint} to */
export const isOwnerless = (to) => OWNERLESS.test(addressOf(to));

/** The warning about an address that somebody could control.
 * @param {Payment} payment @param {ChainStatus} status
 * @returns {Promise<Phrase | null>} */
async function doubtOf({ kind, chain, to }, { contracts, safe }) {
	if (isAmong(to, [contracts?.gateway, contracts?.treasury, safe]))
		return kind === "close-chain" ? null : "propose.ownRecipient";
	const account = await ask("chain.account", { chain, address: addressOf(to) }).catch(() => null);
	if (!account) return "recipient.unchecked";
	const isUsed = account.has_code || account.nonce !== "0" || account.balance_wei !== "0";
	return isUsed ? null : "recipient.unused";
}

/** @param {Payment[]} payments @param {Loss[]} [losses] Receives the burnt funds; no account is then looked up.
 * @returns {Promise<string[]>} */
async function check(payments, losses) {
	if (!payments.length) return [];
	const chains = await ask("chain.status").catch(() => []);
	const treasury = payments.some(({ token }) => token !== null)
		? await ask("treasury.get").catch(() => null)
		: null;
	/** The recipients that each warning concerns. @type {Map<Phrase, Set<string>>} */
	const warnings = new Map();
	for (const payment of payments) {
		const { kind, chain, to, token, amount = 0n } = payment;
		const status = chains.find((each) => each.chain === chain);
		const held = treasury?.chains.find((each) => each.chain === chain);
		const listed = held?.balances.map((each) => each.token) ?? [];
		const burns = to <= PRECOMPILE_LAST || to === token;
		const isLost = burns || isLostAt(payment, status?.contracts, listed);
		const isRefused = isLost ? kind !== "call" || (burns && !payment.mayBurn) : kind === "withdrawal" && isOwnerless(to);
		if (isRefused) {
			const mistake = new Mistake("error.unusable_recipient");
			if (payments.length > 1) mistake.message += ` (${addressOf(to)})`;
			throw mistake;
		}
		if (!status?.contracts || (token !== null && (!held || held.problem)))
			warnings.set("recipient.unchecked", new Set());
		if (isLost || isOwnerless(to)) {
			const address = token ? addressOf(token) : token === 0n ? (status?.contracts?.token ?? addressOf(0n)) : null;
			losses?.push({ chain, token: address, amount, cause: "loss.burnt" });
		} else if (status && !losses && !warnings.has("recipient.unchecked")) {
			const doubt = await doubtOf(payment, status);
			if (doubt) warnings.set(doubt, (warnings.get(doubt) ?? new Set()).add(checksumAddress(addressOf(to))));
		}
	}
	return [...warnings].map(([phrase, recipients]) =>
		payments.length > 1 && phrase !== "recipient.unchecked" ? `${t(phrase)} (${[...recipients].join(", ")})` : t(phrase));
}

/** Throws if an action pays to an address that nobody can control. Returns the
 * texts of the warnings, including one for an incomplete check.
 * @param {Action[]} actions */
export const checkRecipients = (actions) => check(actions.flatMap(paymentsOf));

/** The funds that the actions send to addresses without an owner, which their author may intend.
 * @param {Action[]} actions */
export async function burntBy(actions) {
	/** @type {Loss[]} */
	const losses = [];
	await check(actions.flatMap(paymentsOf), losses);
	return losses;
}

/** Like `checkRecipients`, for a withdrawal.
 * @param {bigint} chain @param {string} to */
export const checkWithdrawal = (chain, to) =>
	check([{ kind: "withdrawal", chain: `${chain}`, to: BigInt(to), token: 0n }]);
