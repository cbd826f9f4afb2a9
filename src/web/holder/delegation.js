// The holder's tokens and their delegation, as the wallet reads them from the chain.
import { h } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { ask, session } from "../lib/session.js";
import { tokens } from "../lib/units.js";
import { rich, t } from "../lib/words.js";
import { notice, quiet } from "../parts/basics.js";
import { action } from "../parts/form.js";
import { hex, prompting } from "../parts/wallet-basics.js";
import { pause } from "../protocol/http.js";
import { delegateVotes, tokenPosition } from "../protocol/token-wallet.js";
import { connectForms, walletOnChain, WalletView } from "./connection.js";
import { token } from "./session.js";

/** @import { Wallet } from "../protocol/wallet.js" */

const POLL_MS = 1500;

/** Polls the token, not the receipt, because the wallet may replace the transaction, and a
 * Safe returns another hash.
 * @param {Wallet} wallet @param {WalletView} view */
const delegateForm = (wallet, view) =>
	action(
		"delegate-self",
		t("holder.delegate"),
		prompting(async ({ progress }) => {
			const tx = await delegateVotes(session.client, wallet);
			progress(quiet(t("holder.delegating"), " ", hex(tx)));
			while (view.isConnected) {
				const [position, receipt] = await Promise.all([
					tokenPosition(session.client, wallet),
					wallet.query("eth_getTransactionReceipt", tx),
				]).catch(() => []);
				if (position?.delegate === wallet.address) return view.draw();
				if (receipt && !Number(receipt.status))
					return notice("bad", t("holder.delegateFailed"));
				await pause(POLL_MS);
			}
			return null;
		}),
		"primary",
	);

/** @param {string} address @param {WalletView} view */
async function advice(address, view) {
	const wallet = await walletOnChain();
	if (!wallet) return [quiet(t("holder.connectToSee")), connectForms(() => view.draw(), "")];
	const [{ balance, votes, delegate }, { epoch_ends_ms }] = await Promise.all([
		tokenPosition(session.client, wallet, address),
		ask("stats.get"),
	]);
	const unit = 10n ** BigInt(token().unit_exponent);
	const values = {
		amount: tokens(balance / unit),
		votes: tokens(votes / unit),
		time: moment(epoch_ends_ms),
	};
	const isUnused = balance > 0n && delegate !== address;
	return [
		votes > 0n && h("p", "", t("holder.votesNow", values)),
		!votes && !balance && quiet(t("holder.noTokens")),
		isUnused &&
			notice(
				"info",
				h(
					"p",
					"",
					delegate
						? rich("holder.delegatedTo", { ...values, delegate: hex(delegate) })
						: t("holder.undelegated", values),
				),
				h("p", "", t("holder.delegateWhen", values)),
				wallet.address === address
					? delegateForm(wallet, view)
					: h(
							"p",
							"",
							rich("holder.delegateElsewhere", {
								call: hex(`delegate(${address})`),
								token: hex(token().address),
							}),
						),
			),
	];
}

/** @param {string} address */
export const delegationView = (address) => new WalletView((view) => advice(address, view));
