// The connection to the holder's wallet, and elements that follow its changes.
import { chainName } from "../lib/chain-name.js";
import { fill, h } from "../lib/dom.js";
import { Mistake } from "../lib/mistake.js";
import { chooseWallet, currentWallet, walletNews, walletOffers } from "../lib/wallets.js";
import { rich, t } from "../lib/words.js";
import { notice, said } from "../parts/basics.js";
import { form } from "../parts/form.js";
import { problem } from "../parts/problem.js";
import { prompting } from "../parts/wallet-basics.js";
import { isRefusal, Refusal } from "../protocol/errors.js";
import { signGrant } from "../protocol/token-wallet.js";
import { client, token } from "./session.js";

/** @import { Child } from "../lib/dom.js" */
/** @import { Wallet } from "../protocol/wallet.js" */

/** The connected wallet, whichever chain it has selected. It never prompts. */
export const connectedWallet = () => currentWallet(token().chain).catch(() => null);

/** The connected wallet, if it can read the token's chain. */
export async function walletOnChain() {
	const wallet = await connectedWallet();
	return (await wallet?.isOnChain().catch(() => false)) ? wallet : null;
}

/** Prompts for the token's chain, unless it is selected. @param {Wallet} wallet */
async function selectChain(wallet) {
	if (await wallet.isOnChain()) return;
	await wallet.switchChain().catch((error) => {
		if (isRefusal(error, "wallet_unknown_chain"))
			throw new Mistake("holder.addChain", { chain: chainName(wallet.chain), id: `${wallet.chain}` });
		if (!isRefusal(error, "wallet_rejected")) throw error;
	});
	if (!(await wallet.isOnChain()))
		throw new Mistake("wallet.wrongChain", { chain: chainName(wallet.chain) });
}

/** Changes the chain only if the wallet cannot sign otherwise.
 * @param {Wallet} wallet @param {import("../protocol/token-power.js").Grant} grant */
export const signInWallet = (wallet, grant) =>
	signGrant(client(), wallet, grant).catch(async (error) => {
		if (!isRefusal(error, "wallet_chain", "wallet_failed") || (await wallet.isOnChain())) throw error;
		await selectChain(wallet);
		return signGrant(client(), wallet, grant);
	});

/** Like `walletForms`, but selects the token's chain.
 * @param {(wallet: Wallet) => Promise<Child | void> | void} next */
export const connectForms = (next, style = "primary") =>
	walletForms(async (wallet) => {
		await selectChain(wallet);
		return next(wallet);
	}, style);

/** A button for each wallet, which connects it and continues with `next`.
 * @param {(wallet: Wallet) => Promise<Child | void> | void} next */
export function walletForms(next, style = "primary") {
	const offers = walletOffers();
	if (!offers.length) return [notice("info", t("wallet.none"))];
	return offers.map((offer) =>
		form(
			"wallet-connect",
			null,
			h("button", style, h("span", "", rich("wallet.connect", { name: said(offer.name) }))),
			prompting(async () => {
				await chooseWallet(offer, token().chain);
				const wallet = await currentWallet(token().chain);
				if (!wallet) throw new Refusal("wallet_account", "the wallet is locked");
				return next(wallet);
			}),
		),
	);
}

/** Content that depends on the wallet. It loads in the background, because a wallet may never
 * respond, and again when a wallet appears or changes its address or chain. */
export class WalletView extends HTMLElement {
	serial = 0;

	/** @param {(view: WalletView) => Promise<Child> | Child} content */
	constructor(content) {
		super();
		this.className = "stack";
		this.content = content;
	}

	connectedCallback() {
		walletNews.addEventListener("change", this);
		this.draw();
	}

	disconnectedCallback() {
		walletNews.removeEventListener("change", this);
	}

	/** A form that waits for the wallet stays, so that it can show the outcome. */
	handleEvent() {
		if (!this.querySelector("[aria-busy=true]")) this.draw();
	}

	async draw() {
		const serial = ++this.serial;
		const content = await Promise.resolve(this.content(this)).catch(problem);
		if (serial !== this.serial) return;
		const hadFocus = this.contains(document.activeElement);
		fill(this, content);
		if (!hadFocus) return;
		this.tabIndex = -1;
		this.focus({ preventScroll: true });
	}
}
customElements.define("gov-wallet-view", WalletView);
