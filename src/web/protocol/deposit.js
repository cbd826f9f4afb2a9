// A deposit from a wallet into the vault, which can be resumed after an
// interruption: SPEC main-chain 7.
//
// Each request is written to a journal before the wallet receives it, and no
// other request is made until its outcome is known. The approval covers exactly
// the amount, so that a duplicate of the deposit would revert.
import { fromHex, toHex } from "./bytes.js";
import { allowanceOf, trackDeposit } from "./deposit-tracking.js";
import { isRefusal, Refusal } from "./errors.js";
import { provenAccount } from "./proven.js";
import { checkVault, MICRO_TOKEN } from "./vault-checks.js";
import { provenDeposits, provenMainChain } from "./vault-records.js";
import { contractCall } from "./wallet.js";

/** @import { Client } from "./client.js" */
/** @import { ChainStage } from "./deposit-tracking.js" */
/** @import { Call, Wallet } from "./wallet.js" */

/**
 * The journal's entry. It is plain JSON, with numbers as decimal strings.
 * @typedef {object} Plan
 * @property {"approve" | "deposit"} step The last request to the wallet.
 * @property {string} account
 * @property {string} from
 * @property {string} amount In micro-tokens.
 * @property {string} chain
 * @property {string} vault
 * @property {string} token
 * @property {string} block The latest EVM block before the request.
 * @property {string} number The ledger's next deposit before the request.
 * @property {string} [tx] The hash, once the wallet has returned it.
 * @property {string} [nonce] The EVM nonce, once the chain has reported it.
 * @property {boolean} [partlyChecked] The wallet did not return all delayed rotations,
 *   so a forged rotation may be pending. Warn before `advance`.
 */
/** Called before the deposit is sent, if its plan is `partlyChecked` and no earlier
 * plan was. Nothing is sent if it returns false.
 * @typedef {() => boolean | Promise<boolean>} Consent */
/** Durable storage for one account's plan. `write` must throw if it fails.
 * @typedef {{read: () => Plan | null, write: (plan: Plan | null) => void}} Journal */
/**
 * `settled` and `credited` are proven. The network refunds the part that it does
 * not credit. The stage is `unchecked` if the ledger does not contain the deposit
 * and no wallet was given.
 * @typedef {{plan: Plan, stage: ChainStage | "settled" | "unchecked",
 *   tx?: string, credited?: bigint}} Progress
 */

const VAULT_MINIMUM = 1_000_000n;
const SEARCH_PAGE = 8;
/** The errors after which the wallet has certainly sent nothing. */
const NOT_SENT = ["wallet_rejected", "wallet_account", "wallet_chain", "wallet_no_gas"];
/** The stages in which `advance` is possible. */
export const RESUMABLE = ["unapproved", "approved", "reverted", "replaced"];

/** The wallet's tokens in micro-tokens. The vault refuses the smaller remainder.
 * @param {Wallet} wallet @param {string} token */
export async function tokenBalance(wallet, token) {
	return await wallet.integer(
		contractCall(token, "balanceOf(address)", wallet.address)) / MICRO_TOKEN;
}

/** The facts that decide the consequences of a deposit. A fact that cannot be read
 * counts as true. ERC-5805 and Compound's older tokens both have `delegates`.
 * @param {Wallet} wallet @param {string} token */
export async function depositTraits(wallet, token) {
	const [isContract, hasVotes] = await Promise.all([
		// The key of an account with an EIP-7702 delegation can still sign.
		wallet.query("eth_getCode", wallet.address, "latest").then(
			(code) => code !== "0x" && !code.startsWith("0xef0100"), () => true),
		wallet.view(contractCall(token, "delegates(address)", wallet.address)).then(
			({ data }) => data.length > 0, (error) => !isRefusal(error, "wallet_reverted")),
	]);
	return { isContract, hasVotes };
}

/** The smallest deposit that is credited, in micro-tokens.
 * @param {bigint} accountMinimum The parameter `account.min_stake`.
 * @param {boolean} hasAccount */
export function minimumDeposit(accountMinimum, hasAccount) {
	return hasAccount || accountMinimum < VAULT_MINIMUM ? VAULT_MINIMUM : accountMinimum;
}

/** Refuses a deposit that would be refunded, or credited to another key.
 * @param {Client} client @param {string} account @param {bigint} amount */
async function checkRecipient(client, account, amount) {
	const [{ value }, { params }, registrars] = await Promise.all([
		provenAccount(client, account), client.call("params.list"),
		client.call("registrars.get")]);
	if (value && value.account !== account)
		throw new Refusal("key_replaced", "the account has another key now");
	if (registrars.one_member_one_vote || value?.standing === "invited")
		throw new Refusal("action_not_allowed", "this account cannot receive stake");
	const minimum = minimumDeposit(BigInt(params.find(
		(/** @type {{name: string}} */ { name }) => name === "account.min_stake").value),
	Boolean(value));
	if (amount < minimum)
		throw new Refusal("below_minimum_stake", `the minimum is ${minimum} micro-tokens`);
}

/** The next transaction, after a simulation.
 * @param {Wallet} wallet @param {Plan} plan
 * @returns {Promise<{step: Plan["step"], call: Call}>} */
async function nextCall(wallet, plan) {
	const units = BigInt(plan.amount) * MICRO_TOKEN;
	const allowance = await allowanceOf(wallet, plan);
	const approve = (/** @type {bigint} */ value) =>
		contractCall(plan.token, "approve(address,uint256)", plan.vault, value);
	const step = allowance < units ? "approve" : "deposit";
	const call = step === "approve" ? approve(units) :
		contractCall(plan.vault, "deposit(bytes32,uint256)", `0x${plan.account}`, units);
	try {
		await wallet.view(call);
	} catch (error) {
		// Some tokens change an allowance only from or to zero.
		if (step === "approve" && allowance && isRefusal(error, "wallet_reverted"))
			return { step, call: approve(0n) };
		throw error;
	}
	return { step, call };
}

export class Depositor {
	/** @param {Client} client
	 * @param {string} account The voting key. Store it safely first.
	 * @param {Journal} journal */
	constructor(client, account, journal) {
		this.client = client;
		this.account = toHex(fromHex(account, 32));
		this.journal = journal;
	}

	/** The ledger's deposits below `next` do not belong to that plan. */
	#searched = { plan: "", next: 0n };

	/** Writes the journal unless another tab has changed it.
	 * @param {Plan | null} expected @param {Plan | null} plan */
	#swap(expected, plan) {
		const isSame = JSON.stringify(this.journal.read()) === JSON.stringify(expected);
		if (isSame)
			this.journal.write(plan);
		return isSame;
	}

	/** @param {Plan} plan */
	async #findSettled(plan) {
		const id = JSON.stringify(plan);
		let next = this.#searched.plan === id ? this.#searched.next : BigInt(plan.number);
		for (;;) {
			const page = await provenDeposits(this.client, BigInt(plan.chain), next,
				SEARCH_PAGE);
			const found = page.find(({ account, from, amount, block, tx }) =>
				account === plan.account && from === plan.from &&
				amount === BigInt(plan.amount) &&
				(tx === plan.tx || block > BigInt(plan.block)));
			if (found)
				return found;
			next += BigInt(page.length);
			this.#searched = { plan: id, next };
			if (page.length < SEARCH_PAGE)
				return null;
		}
	}

	/** Reports the journal's deposit. It sends nothing, and can be polled.
	 * @param {Wallet | null} wallet With any address.
	 * @returns {Promise<Progress | null>} */
	async progress(wallet) {
		const plan = this.journal.read();
		if (!plan)
			return null;
		const settled = plan.step === "deposit" && await this.#findSettled(plan);
		if (settled)
			return { plan, stage: "settled", tx: settled.tx, credited: settled.credited };
		if (!wallet)
			return { plan, stage: "unchecked", tx: plan.tx };
		const { nonce, ...tracked } = await trackDeposit(wallet, plan);
		await wallet.check();
		if (nonce && !plan.nonce)
			this.#swap(plan, { ...plan, nonce });
		return { plan, tx: plan.tx, ...tracked };
	}

	/** Makes all checks, which are repeated before each transaction.
	 * @param {Wallet} wallet @param {bigint} amount @returns {Promise<Plan>} */
	async #prepare(wallet, amount) {
		const { client, account } = this;
		await wallet.check();
		const { height, synced } = await client.call("node.status");
		if (!synced)
			throw new Refusal("not_ready", "the node is not in sync");
		const chain = await provenMainChain(client, height);
		if (chain?.id !== wallet.chain)
			throw new Refusal("no_main_chain", `chain ${wallet.chain} is not the main chain`);
		await checkRecipient(client, account, amount);
		const isComplete = await checkVault(client, wallet, chain);
		if (await tokenBalance(wallet, chain.token) < amount)
			throw new Refusal("wallet_balance", "the wallet has too few tokens");
		return {
			step: "approve", account, from: wallet.address, amount: `${amount}`,
			chain: `${chain.id}`, vault: chain.vault, token: chain.token,
			block: `${await wallet.number("eth_blockNumber")}`,
			number: `${chain.next_deposit}`,
			...(isComplete ? {} : { partlyChecked: true }),
		};
	}

	/** @param {Wallet} wallet @param {bigint} amount @param {Plan | null} before
	 * @param {Consent} [consent] */
	async #request(wallet, amount, before, consent) {
		const prepared = await this.#prepare(wallet, amount);
		const { step, call } = await nextCall(wallet, prepared);
		const plan = { ...prepared, step };
		const isNewRisk = step === "deposit" && plan.partlyChecked && !before?.partlyChecked;
		if (isNewRisk && consent && !await consent())
			return;
		if (!this.#swap(before, plan))
			throw new Refusal("deposit_in_progress", "the journal has another request");
		const tx = await wallet.send(call).catch((error) => {
			if (isRefusal(error, ...NOT_SENT))
				this.#swap(plan, before);
			throw error;
		});
		// The plan may have been dismissed while the wallet showed the request.
		if (!this.#swap(plan, { ...plan, tx }))
			this.#swap(null, { ...plan, tx });
	}

	/** Sends the first transaction: the approval, unless the allowance suffices.
	 * The journal must be empty.
	 * @param {Wallet} wallet @param {bigint} amount In micro-tokens.
	 * @param {Consent} [consent] */
	begin(wallet, amount, consent) {
		return this.#request(wallet, amount, null, consent);
	}

	/** Sends the next transaction, or repeats a failed transaction.
	 * @param {Wallet} wallet @param {Plan} plan From `progress`.
	 * @param {Consent} [consent] */
	async advance(wallet, plan, consent) {
		if (wallet.address !== plan.from)
			throw new Refusal("wallet_account", `${plan.from} is not selected`);
		if (!RESUMABLE.includes((await this.progress(wallet))?.stage ?? ""))
			throw new Refusal("deposit_in_progress", "the last request has not failed");
		await this.#request(wallet, BigInt(plan.amount), plan, consent);
	}

	/** Empties the journal, which cancels no transaction. In the stage `unknown`,
	 * the user must check the wallet first.
	 * @param {Plan} plan From `progress`. */
	dismiss(plan) {
		this.#swap(plan, null);
	}
}
