// The cards that lead from a new voting key to a credited deposit.
import { chainName } from "../lib/chain-name.js";
import { h } from "../lib/dom.js";
import { duration } from "../lib/format.js";
import { lacksBackup, newKey } from "../lib/keyring.js";
import { newDerivedKey } from "../lib/passkey.js";
import { reload } from "../lib/route.js";
import { session, useKey } from "../lib/session.js";
import { tokens } from "../lib/units.js";
import { t } from "../lib/words.js";
import { depositTraits, minimumDeposit, RESUMABLE } from "../protocol/deposit.js";
import { hasReadEvents } from "../protocol/vault-checks.js";
import { facts, fold, linkButton, nameOf, notice, quiet } from "./basics.js";
import { form, submit } from "./form.js";
import { backupCard } from "../me/keyfile.js";
import { passkeyChoice } from "../me/passkey.js";
import { amountField, hex, prompting, stageCard } from "./wallet-basics.js";

/** @import { Holdings } from "../lib/holdings.js" */
/** @import { Depositor, Progress } from "../protocol/deposit.js" */
/** @import { Wallet } from "../protocol/wallet.js" */

async function newKeyCard() {
	const passkey = await passkeyChoice();
	return stageCard(
		"voting-key",
		[],
		t("wallet.key"),
		h("p", "", t("wallet.keyWhy")),
		form(
			"wallet-key",
			passkey.element,
			[submit(t("wallet.makeKey")), linkButton("/me/sign-in?back=/wallet", t("signIn"))],
			async () => {
				const entry = await (passkey.read()
					? newDerivedKey(session.client, "")
					: newKey());
				useKey(entry.account);
				reload();
			},
		),
	);
}

/** @param {Holdings["chain"]} chain */
const contracts = (chain) =>
	fold(
		t("deposit.contracts"),
		quiet(t("deposit.proven", { chain: chainName(chain.id) })),
		facts([t("deposit.vault"), hex(chain.vault)], [t("deposit.token"), hex(chain.token)]),
	);

const acceptsPartialCheck = () =>
	confirm(`${t("deposit.rotationsUnread")}\n\n${t("deposit.anyway")}`);

/** @param {Holdings} holdings @param {Depositor} depositor @param {Wallet} wallet
 * @param {bigint} least */
async function amountCard({ chain, status, rules, balance, mine }, depositor, wallet, least) {
	const kept = { amount: tokens(rules["account.min_stake"].value) };
	const amount = amountField(t("deposit.amount"), least, balance);
	const { isContract, hasVotes } = await depositTraits(wallet, chain.token);
	return stageCard(
		"deposit",
		[least],
		t("deposit.title"),
		quiet(
			t("deposit.how", {
				delay: duration(rules["stake.maturity_ms"].value),
				amount: tokens(rules["vote.min_stake"].value),
			}),
		),
		!hasReadEvents(status) && notice("warn", t("deposit.partlyChecked")),
		!mine && notice("warn", t("deposit.kept", kept)),
		hasVotes && notice("warn", t("deposit.votesLost")),
		isContract && notice("warn", t("deposit.contractWallet")),
		!isContract && !mine?.recovery && notice("info", t("deposit.noRecovery")),
		!mine && session.entry?.file && notice("info", t("deposit.checkFile")),
		facts(
			[t("deposit.from"), hex(wallet.address)],
			[t("deposit.account"), nameOf(depositor.account, mine?.name)],
		),
		form(
			"wallet-deposit",
			amount.element,
			[submit(t("deposit.begin")), amount.all],
			prompting(async () => {
				await depositor.begin(wallet, amount.read(), acceptsPartialCheck);
				amount.clear();
				reload();
			}),
		),
		contracts(chain),
	);
}

/** @param {Progress} progress */
function stageNotice({ plan, stage, credited = 0n }) {
	const refund = BigInt(plan.amount) - credited;
	if (stage === "settled")
		return [
			credited > 0n && notice("good", t("deposit.credited", { amount: tokens(credited) })),
			refund > 0n && notice("warn", t("deposit.refund", { amount: tokens(refund) })),
		];
	if (stage === "pending" && plan.step === "approve")
		return notice("info", t("deposit.approving"));
	const isNormal = ["approved", "pending", "mined"].includes(stage);
	return notice(isNormal ? "info" : "warn", t(`deposit.${stage}`));
}

/** @param {Holdings} holdings @param {Depositor} depositor @param {Progress} progress */
function progressCard({ chain, wallet }, depositor, progress) {
	const { plan, stage, tx } = progress;
	const amount = tokens(plan.amount);
	const isResumable = RESUMABLE.includes(stage);
	const isPayer = wallet?.address === plan.from;
	const isStranded = stage === "mined" && (!chain.open || chain.vault !== plan.vault);
	const isUncertain = stage === "unknown" || isStranded;
	const buttons = [
		isResumable &&
			isPayer &&
			submit(t(stage === "approved" ? "deposit.send" : "again", { amount }), "primary", "send"),
		(isResumable || isUncertain) && submit(t("deposit.discard"), ""),
		stage === "settled" && submit(t("deposit.another"), ""),
	];
	return stageCard(
		"deposit",
		[JSON.stringify(plan)],
		t("deposit.of", { amount }),
		isStranded ? notice("bad", t("deposit.stranded")) : stageNotice(progress),
		plan.partlyChecked &&
			!["mined", "settled"].includes(stage) &&
			notice("warn", t("deposit.rotationsUnread")),
		isResumable && !isPayer && notice("warn", t("deposit.otherAddress")),
		facts(
			[t("deposit.from"), !isPayer && hex(plan.from)],
			[t("deposit.vault"), isResumable && hex(plan.vault)],
			[t("deposit.tx"), tx && hex(tx)],
		),
		buttons.some(Boolean) &&
			form(
				"wallet-advance",
				null,
				buttons,
				prompting(async ({ value }) => {
					if (value && wallet) await depositor.advance(wallet, plan, acceptsPartialCheck);
					else if (!isUncertain || confirm(t("deposit.discardSure")))
						depositor.dismiss(plan);
					reload();
				}),
			),
	);
}

/** The next step towards a deposit. No tokens move while the browser has the only
 * copy of the key.
 * @param {Holdings} holdings */
export async function depositCards(holdings) {
	const { chain, wallet, depositor, progress, other, rules, balance, mine } = holdings;
	const { entry } = session;
	if (depositor && progress) return progressCard(holdings, depositor, progress);
	// The network would refund a deposit for a key that is reserved for a replacement.
	if (holdings.replacement) return null;
	if (!wallet || !chain.open || (!depositor && other?.recovery)) return null;
	const least = minimumDeposit(BigInt(rules["account.min_stake"].value), Boolean(mine));
	if (balance < least)
		return stageCard(
			"deposit",
			[],
			t("deposit.title"),
			h("p", "", t("deposit.tooFew", { amount: tokens(least), balance: tokens(balance) })),
			contracts(chain),
		);
	if (!depositor) return newKeyCard();
	return entry && lacksBackup(entry)
		? [notice("info", t("wallet.saveFirst")), backupCard(entry, "/wallet")]
		: amountCard(holdings, depositor, wallet, least);
}
