// The card that connects a wallet and selects the main chain in it.
import { chainName } from "../lib/chain-name.js";
import { h } from "../lib/dom.js";
import { reload } from "../lib/route.js";
import { tokens } from "../lib/units.js";
import { chooseWallet, forgetWallet, walletOffers } from "../lib/wallets.js";
import { rich, t } from "../lib/words.js";
import { button, facts, notice, row, said } from "./basics.js";
import { action, form } from "./form.js";
import { problem } from "./problem.js";
import { hex, prompting, stageCard } from "./wallet-basics.js";

/** @import { Holdings } from "../lib/holdings.js" */
/** @import { Offer } from "../lib/wallets.js" */
/** @import { Wallet } from "../protocol/wallet.js" */

/** Each wallet has its own form, so that a wallet that never responds does not
 * block the others.
 * @param {Offer} offer @param {bigint} chain */
const connectForm = (offer, chain) =>
	form(
		"wallet-connect",
		null,
		h("button", "primary", h("span", "", rich("wallet.connect", { name: said(offer.name) }))),
		prompting(async () => {
			await chooseWallet(offer, chain);
			reload();
		}),
	);

/** @param {Wallet} wallet */
const wrongChain = (wallet) => [
	notice("warn", t("wallet.wrongChain", { chain: chainName(wallet.chain) })),
	action(
		"wallet-switch",
		t("wallet.switch"),
		prompting(async () => {
			await wallet.switchChain();
			reload();
		}),
		"primary",
	),
];

function disconnect() {
	forgetWallet();
	reload();
}

/** @param {Holdings} holdings */
export function connectionCard({ chain, connected, wallet, balance, failure }) {
	const offers = walletOffers();
	const content = connected
		? [
				facts(
					[t("wallet.address"), hex(connected.address)],
					[t("wallet.balance"), wallet && tokens(balance)],
				),
				!wallet && !failure && wrongChain(connected),
				row(button(t("wallet.disconnect"), disconnect)),
			]
		: [
				h("p", "", t("wallet.how")),
				offers.map((offer) => connectForm(offer, chain.id)),
				!offers.length && notice("info", t("wallet.none")),
			];
	return stageCard(
		"connection",
		[],
		t("wallet.yours"),
		failure && problem(failure),
		content,
	);
}
