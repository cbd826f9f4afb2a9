// The cards with an account's stake and its withdrawals.
import { confirmed } from "../lib/confirmed.js";
import { h } from "../lib/dom.js";
import { duration, moment } from "../lib/format.js";
import { checkWithdrawal } from "../lib/recipients.js";
import { reload } from "../lib/route.js";
import { send } from "../lib/session.js";
import { tokens } from "../lib/units.js";
import { t } from "../lib/words.js";
import { facts, linkButton, notice, quiet, row } from "./basics.js";
import { form, submit } from "./form.js";
import { obstacle } from "./summary.js";
import { amountField, hex, stageCard } from "./wallet-basics.js";

/** @import { Holdings } from "../lib/holdings.js" */
/** @import { Wallet } from "../protocol/wallet.js" */

/** @typedef {NonNullable<Holdings["mine"]>} Account */

const TONES = { waiting: "info", leaving: "info", released: "good", returned: "warn" };

/** @param {Holdings} holdings */
export const stakeCard = ({ mine }) =>
	mine &&
	stageCard(
		"stake",
		[],
		t("wallet.stake"),
		h("p", "figure", tokens(mine.stake)),
		facts(
			[t("wallet.mature"), tokens(mine.stake_mature)],
			...mine.lots.map((lot) => [
				t("power.maturing", { time: moment(lot.mature_ms) }),
				tokens(lot.amount),
			]),
		),
		mine.power.obstacle?.why !== "maturing" && obstacle(mine.power.obstacle),
		quiet(t("wallet.voting")),
		row(linkButton("/", t("wallet.toVotes"))),
	);

/** @param {Holdings} holdings @param {Account} mine @param {Wallet} wallet */
function withdrawForm({ rules, depositor, progress }, mine, wallet) {
	const least = BigInt(rules["account.min_stake"].value);
	const most = BigInt(mine.power.withdrawable ?? 0);
	const field = amountField(t("withdraw.amount"), least, most);
	const buttons = [submit(t("withdraw.send"), ""), field.all];
	return form("wallet-withdraw", field.element, buttons, async () => {
		const amount = field.read();
		const rest = most - amount;
		const question = [t("withdraw.sure", { amount: tokens(amount), address: wallet.address })];
		if (rest > 0n && rest < least) question.push(t("withdraw.dust", { amount: tokens(rest) }));
		question.push(...(await checkWithdrawal(wallet.chain, wallet.address)));
		await wallet.check();
		if (!confirm(question.join("\n\n"))) return;
		const sent = await send({ withdraw: { to: wallet.address, amount } });
		field.clear();
		await confirmed(sent);
		// An earlier deposit's confirmation would look like the outcome of this withdrawal.
		if (progress?.stage === "settled" && progress.credited === BigInt(progress.plan.amount))
			depositor?.dismiss(progress.plan);
		reload(t("withdraw.accepted"));
	});
}

/** @param {Holdings} holdings */
export function withdrawCard(holdings) {
	const { chain, mine, wallet, rules } = holdings;
	if (!mine?.stake || !chain.open) return null;
	const { withdrawable = "0" } = mine.power;
	const kept = { amount: tokens(rules["account.min_stake"].value) };
	return stageCard(
		"withdraw",
		[wallet?.address],
		t("withdraw.title"),
		quiet(t("withdraw.how", { delay: duration(rules["stake.maturity_ms"].value) })),
		BigInt(withdrawable) < mine.stake && quiet(t("withdraw.limits"), " ", t("withdraw.kept", kept)),
		wallet
			? BigInt(withdrawable) > 0n && withdrawForm(holdings, mine, wallet)
			: h("p", "", t("withdraw.connect")),
	);
}

/** @param {Account["withdrawals"][0]} withdrawal */
const withdrawalLine = ({ amount, to, state, due_ms }) =>
	h(
		"li",
		"stack",
		h("strong", "", tokens(amount)),
		hex(to),
		notice(TONES[state], t(`withdraw.${state}`, { time: moment(due_ms) })),
	);

/** @param {Holdings} holdings */
export const withdrawalsCard = ({ mine }) =>
	mine &&
	mine.withdrawals.length > 0 &&
	stageCard(
		"withdrawals",
		[],
		t("withdraw.list"),
		h("ul", "lines", mine.withdrawals.map(withdrawalLine)),
	);
