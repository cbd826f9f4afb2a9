// Discovery of the browser's wallets (EIP-6963, or else `window.ethereum`), and
// the member's choice among them.
import { connectWallet, reconnectWallet } from "../protocol/wallet.js";
import { recall, remember } from "./storage.js";
import { t } from "./words.js";

/** @import { Provider } from "../protocol/wallet.js" */

/** A wallet chooses its own `name` and `rdns`, so neither is verified.
 * @typedef {{name: string, rdns: string, provider: Provider}} Offer */

const WALLETS_MAX = 16;
const NAME_MAX = 40;

/** Dispatches "change" after a wallet appears or changes its address or chain. */
export const walletNews = new EventTarget();
const changed = () => walletNews.dispatchEvent(new Event("change"));

/** By UUID. @type {Map<string, Offer>} */
const announced = new Map();
/** @type {Provider | undefined} */
let chosen;
const watched = new WeakSet();

addEventListener("eip6963:announceProvider", (event) => {
	const { info, provider } = /** @type {CustomEvent} */ (event).detail ?? {};
	if (!info?.name || typeof provider?.request !== "function") return;
	if (announced.has(info.uuid) || announced.size >= WALLETS_MAX) return;
	const name = String(info.name).slice(0, NAME_MAX);
	announced.set(info.uuid, { name, rdns: String(info.rdns), provider });
	changed();
});
addEventListener("ethereum#initialized", changed);
dispatchEvent(new Event("eip6963:requestProvider"));

/** @returns {Offer[]} */
export function walletOffers() {
	const provider = Reflect.get(window, "ethereum");
	return announced.size || typeof provider?.request !== "function"
		? [...announced.values()]
		: [{ name: t("wallet.injected"), rdns: "window.ethereum", provider }];
}

/** @param {Offer} offer @param {bigint} chain */
export async function chooseWallet({ provider, rdns }, chain) {
	await connectWallet(provider, chain);
	chosen = provider;
	remember("wallet", rdns);
}

export function forgetWallet() {
	chosen = undefined;
	remember("wallet", null);
}

/** The chosen wallet with its selected address. It never prompts.
 * @param {bigint} chain */
export async function currentWallet(chain) {
	const known = walletOffers().filter(({ rdns }) => rdns === recall("wallet"));
	if (known.length === 1) chosen ??= known[0].provider;
	if (!chosen) return null;
	if (!watched.has(chosen)) {
		watched.add(chosen);
		chosen.on?.("accountsChanged", changed);
		chosen.on?.("chainChanged", changed);
	}
	return reconnectWallet(chosen, chain);
}
