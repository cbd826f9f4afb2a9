// The losses that a proposal would cause, and the limits up to which its author accepts them. The rules are those of
// src/cli/signing/losses.c and stranded.c.
import { fill, h } from "../lib/dom.js";
import { COIN_PLACES, decimal, parseDecimal } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { burntBy, isOwnerless, UNITS_PER_MICRO_TOKEN } from "../lib/recipients.js";
import { ask, session } from "../lib/session.js";
import { tokenPower } from "../lib/token-power.js";
import { t } from "../lib/words.js";
import { asset } from "../parts/assets.js";
import { notice } from "../parts/basics.js";
import { field, input, tick } from "../parts/form.js";

/** @import { Action, Chain, ChainStatus } from "../lib/answers.js" */
/** @import { Loss } from "../lib/recipients.js" */

/** @param {string} chain @returns {Loss} */
const unreadable = (chain) => ({ chain, token: null, amount: null, cause: "loss.unknown" });

/** @param {ChainStatus} status @param {Chain[] | null} funds @returns {Loss[]} */
function leftInTreasury({ chain, safe }, funds) {
	const row = funds?.find((each) => each.chain === chain);
	if (safe || row?.safe) return [];
	/** @type {Loss[]} */
	const losses = (row?.balances ?? []).map(({ token, amount }) => ({ chain, token, amount: BigInt(amount), cause: "loss.treasury" }));
	return !funds || row?.problem ? [...losses, unreadable(chain)] : losses;
}

/** @param {ChainStatus} status @returns {Loss[]} */
function leftInVault({ chain, contracts, vault, vault_tokens, vault_closed, anchor_only }) {
	if (!vault && vault_tokens === undefined)
		return vault_closed || anchor_only || tokenPower.parts || session.oneVoteEach ? [] : [unreadable(chain)];
	const [read, recorded] = [BigInt(vault_tokens ?? 0), BigInt(vault?.state ?? 0)];
	const amount = (read > recorded ? read : recorded) * UNITS_PER_MICRO_TOKEN;
	return [{ chain, token: contracts?.token ?? null, amount, cause: "loss.vault" }];
}

/** @param {Action} action @param {ChainStatus[] | null} chains @param {Chain[] | null} funds @returns {Loss[]} */
function strandedBy({ chain, stake_to }, chains, funds) {
	if (!chains) return [unreadable(`${chain}`)];
	const status = chains.find((each) => each.chain === `${chain}`);
	if (!status?.open || status.closing) return [];
	const losesVault = status.main && isOwnerless(BigInt(stake_to ?? 0));
	return [...leftInTreasury(status, funds), ...(losesVault ? leftInVault(status) : [])];
}

/** One total for each asset. @param {Action[]} actions */
async function totalsOf(actions) {
	const burnt = await burntBy(actions);
	const closings = actions.filter(({ kind }) => kind === "close-chain");
	if (!burnt.length && !closings.length) return [];
	const chains = await ask("chain.status").catch(() => null);
	const funds = (await ask("treasury.get", { fresh: closings.length > 0 }).catch(() => null))?.chains ?? null;
	const losses = [...burnt, ...closings.flatMap((each) => strandedBy(each, chains, funds))].filter(({ amount }) => amount !== 0n);
	/** @param {Loss} loss */
	const keyOf = ({ chain, token, amount }) => (amount === null ? "unknown" : `${chain} ${token?.toLowerCase()}`);
	return [...new Set(losses.map(keyOf))].map((key) => {
		const same = losses.filter((each) => keyOf(each) === key);
		const { chain, token, amount } = same[0];
		const isStake = chains?.some((each) => each.chain === chain && token && each.contracts?.token.toLowerCase() === token.toLowerCase());
		const listed = asset(funds ?? [], chain, token);
		return {
			key,
			causes: [...new Set(same.map(({ cause }) => cause))],
			amount: amount === null ? null : same.reduce((sum, each) => sum + (each.amount ?? 0n), 0n),
			unit: isStake && !listed.places ? { places: COIN_PLACES, symbol: t("asset.tokens") } : listed,
		};
	});
}

/** A notice and a field for each asset that the actions would lose. `check` throws unless each field has at least the
 * amount. It reads the balances again, because they may have grown since the preview.
 * @param {Action[]} actions */
export async function lossConfirmation(actions) {
	const element = h("div", "stack");
	/** @type {Map<string, HTMLInputElement>} */
	const controls = new Map();
	/** @param {Awaited<ReturnType<typeof totalsOf>>[0]} total */
	function line({ key, causes, amount, unit: { places, symbol } }) {
		const more = amount === null ? { type: "checkbox" } : { inputmode: "decimal" };
		const control = controls.get(key) ?? input("accept-loss", { ...more, "data-transient": true });
		controls.set(key, control);
		const reasons = causes.map((cause) => h("p", "", t(cause)));
		if (amount === null) return { isAccepted: control.checked, shown: notice("warn", reasons, tick(control, t("loss.acceptUnknown"))) };
		const limit = parseDecimal(control.value, places);
		const lost = h("strong", "", t("loss.amount", { amount: `${decimal(amount, places)} ${symbol}` }));
		return { isAccepted: limit !== null && amount <= limit, shown: notice("warn", lost, reasons, field(t("loss.limit", { symbol }), control)) };
	}
	async function search() {
		const lines = (await totalsOf(actions)).map(line);
		fill(element, lines.map(({ shown }) => shown));
		return lines.every(({ isAccepted }) => isAccepted);
	}
	await search();
	return {
		element,
		async check() {
			if (!(await search())) throw new Mistake("loss.refused");
		},
	};
}
