// Signing in with a wallet: one signature grants this device's key.
import { h } from "../lib/dom.js";
import { shortKey } from "../lib/format.js";
import { go, reload } from "../lib/route.js";
import { t } from "../lib/words.js";
import { link, notice, quiet } from "../parts/basics.js";
import { action } from "../parts/form.js";
import { prompting } from "../parts/wallet-basics.js";
import { isContract } from "../protocol/token-wallet.js";
import { connectedWallet, signInWallet, walletForms, WalletView } from "./connection.js";
import { forgetKey, holder, keepGrant, keyForAddress, lapsed } from "./session.js";

/** @import { Wallet } from "../protocol/wallet.js" */

/** @param {Wallet} wallet @param {string} [back] the path to open afterwards */
async function signIn(wallet, back) {
	const entry = await keyForAddress(wallet.address);
	let { grant } = entry;
	if (grant.signature === null) {
		grant = await signInWallet(wallet, grant).catch(async (error) => {
			// The owners of a contract wallet may still sign after an error.
			const isKept = await isContract(wallet, wallet.address).catch(() => false);
			if (!isKept) await forgetKey(entry);
			throw error;
		});
	}
	await keepGrant(entry, grant);
	if (grant.signature === null) go("/wallet");
	else if (back) go(back);
	else reload();
}

/** @param {string} [back] the path to open afterwards (default: this page) */
export const signInOffer = (back) => [
	lapsed && notice("warn", t(`holder.${lapsed.state}`, { address: shortKey(lapsed.address) })),
	h("p", "", t("holder.how")),
	new WalletView(() => walletForms((wallet) => signIn(wallet, back))),
	quiet(link("/wallet", t("safe.title"))),
];

/** A notice while the wallet has selected another address than the address that votes. An
 * owner's wallet is expected to differ from its Safe. */
export const switchNotice = () =>
	new WalletView(async () => {
		const [wallet, grant] = [await connectedWallet(), holder()?.grant];
		if (!wallet || !grant || grant.owners || wallet.address === grant.address) return null;
		const addresses = { address: shortKey(grant.address), other: shortKey(wallet.address) };
		return notice(
			"warn",
			h("p", { role: "status" }, t("holder.switched", addresses)),
			action(
				"holder-switch",
				t("holder.continueAs", addresses),
				prompting(() => signIn(wallet)),
			),
		);
	});
