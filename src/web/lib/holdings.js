// The data of the wallet page. Each step of the page is derived from the ledger,
// the chain and this browser's storage, so the page resumes after a reload.
import { Depositor, tokenBalance } from "../protocol/deposit.js";
import { Refusal } from "../protocol/errors.js";
import { provenRegisterAct } from "../protocol/proven.js";
import { mainChainStatus, provenWithdrawals } from "../protocol/vault-records.js";
import { holderOf, provenHolder } from "../protocol/wallet-link.js";
import { Mistake } from "./mistake.js";
import { ask, findMember, parameters, session } from "./session.js";
import { depositName, recall, remember } from "./storage.js";
import { currentWallet } from "./wallets.js";

/** @import { Journal } from "../protocol/deposit.js" */
/** @import { MainChain } from "../protocol/vault-records.js" */

/** @typedef {Awaited<ReturnType<typeof loadHoldings>>} Holdings */
/** @typedef {NonNullable<Awaited<ReturnType<typeof provenHolder>>>} Holder */

const WITHDRAWALS_SHOWN = 20;

/** @param {string} account @returns {Journal} */
function journalOf(account) {
	const name = depositName(session.client.genesisHash, account);
	return {
		read: () => recall(name),
		write(plan) {
			remember(name, plan);
			if (JSON.stringify(recall(name)) !== JSON.stringify(plan))
				throw new Mistake("deposit.notStored");
		},
	};
}

/** @type {Depositor | undefined} */
let lastDepositor;

/** Returns null unless the key in use can receive stake. A key that was made for
 * an existing account must not get an account of its own. */
function currentDepositor() {
	const { client, entry, me, replaced } = session;
	if (!entry || replaced) return null;
	if (!me && (entry.replaces || entry.succeeds || entry.invitation)) return null;
	if (lastDepositor?.account !== entry.account)
		lastDepositor = new Depositor(client, entry.account, journalOf(entry.account));
	return lastDepositor;
}

/** A `catch` handler, because the page remains useful if the wallet fails.
 * @param {unknown} error */
function walletFailure(error) {
	if (error instanceof Refusal && error.name.startsWith("wallet_")) return error;
	throw error;
}

/** `wallet` is set only if the `connected` wallet responds on the main chain.
 * @param {MainChain} chain @param {Depositor | null} depositor */
async function readWallet(chain, depositor) {
	let connected, failure;
	try {
		connected = await currentWallet(chain.id);
		if (connected && (await connected.isOnChain())) {
			const progress = await depositor?.progress(connected);
			const balance = await tokenBalance(connected, chain.token);
			return { connected, wallet: connected, balance, progress, failure };
		}
	} catch (error) {
		failure = walletFailure(error);
	}
	const progress = await depositor?.progress(null);
	return { connected, wallet: null, balance: 0n, progress, failure };
}

/** The node searches only the network's latest withdrawals. Their numbers are
 * stored, so that their outcomes can be proven later.
 * @param {Holder} holder */
async function withdrawalsOf({ account, index }) {
	const { client } = session;
	const name = `withdrawals/${client.genesisHash}/${index}`;
	/** @type {{withdrawals: {number: number}[], ended_withdrawals?: number[]}} */
	const { withdrawals, ended_withdrawals = [] } = await client.call("voter.get", { account });
	const pending = withdrawals.map(({ number }) => Number(number));
	const numbers = [...new Set([...pending, ...ended_withdrawals.map(Number), ...(recall(name) ?? [])])]
		.sort((a, b) => b - a)
		.slice(0, WITHDRAWALS_SHOWN);
	remember(name, numbers);
	return (await provenWithdrawals(client, numbers)).filter(
		(each) => each.account_index === index,
	);
}

/** The account of the key in use, if that key is proven to be its current key. */
async function ownAccount() {
	const { client, entry } = session;
	const holder = entry && (await provenHolder(client, entry.account));
	if (!holder || holder.account !== entry.account) return null;
	const [power, withdrawals] = await Promise.all([
		ask("voter.power", { account: holder.account }),
		withdrawalsOf(holder),
	]);
	return { ...holder, power, withdrawals };
}

/** The pending act that gives an account the key in use. A key file does not record
 * that account, so the wallet's link is the fallback.
 * @param {Holder | null | undefined} linked */
async function pendingReplacement(linked) {
	const { client, entry, me } = session;
	const account = entry?.replaces ?? linked?.account;
	if (!entry || !account || me) return null;
	const member = await findMember(account);
	const act = member?.acts.find((each) => each.wallet && each.new_key === entry.account);
	const proven = act && (await provenRegisterAct(client, act.act));
	return proven?.value?.new_key === entry.account ? act : null;
}

/** `other` is the account of another key to which the wallet is linked.
 * @param {MainChain} chain */
export async function loadHoldings(chain) {
	const { client, entry } = session;
	const depositor = currentDepositor();
	const [side, status, rules] = await Promise.all([
		readWallet(chain, depositor),
		mainChainStatus(client),
		parameters(),
	]);
	const [mine, linked] = await Promise.all([
		ownAccount(),
		side.connected && holderOf(client, side.connected.address),
	]);
	const other = linked?.account === entry?.account ? null : linked;
	const replacement = await pendingReplacement(other);
	return { ...side, chain, status, rules, depositor, mine, other, replacement };
}
