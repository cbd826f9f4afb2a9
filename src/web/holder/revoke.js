// The page #/wallet/revoke, which ends a grant with this device's key, with a wallet, or with the
// signatures of a Safe's owners.
import { h } from "../lib/dom.js";
import { shortKey } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { reload } from "../lib/route.js";
import { session } from "../lib/session.js";
import { recall, remember } from "../lib/storage.js";
import { t } from "../lib/words.js";
import { card, notice, quiet } from "../parts/basics.js";
import { action } from "../parts/form.js";
import { insecure } from "../parts/gate.js";
import { grantState, newRevocation, revokeGrant } from "../protocol/token-power.js";
import { isContract } from "../protocol/token-wallet.js";
import { signInWallet, walletForms, WalletView } from "./connection.js";
import { safePage, signatures, startForm, terms, withWallet } from "./safe.js";
import { client, holder } from "./session.js";

/** @import { Key } from "../protocol/keys.js" */
/** @import { Grant } from "../protocol/token-power.js" */
/** @import { Wallet } from "../protocol/wallet.js" */

const WAIT_MS = 60_000;
/** The storage item with the revocation that a contract wallet has not completed. */
const PENDING = "revocation";

/** @param {Grant} grant @param {Key} [key] */
async function send(grant, key) {
	const signal = AbortSignal.timeout(WAIT_MS);
	await revokeGrant(client(), grant, { key, signal }).catch((error) => {
		throw signal.aborted ? new Mistake("revoke.late") : error;
	});
	if (recall(PENDING)?.address === grant.address) remember(PENDING, null);
	reload(t("revoke.done", { address: shortKey(grant.address) }));
}

/** @param {Grant | null} revocation */
function keep(revocation) {
	remember(PENDING, revocation);
	reload();
}

/** @param {Wallet} wallet */
async function revokeByWallet(wallet) {
	const unsigned = await newRevocation(client(), wallet.address);
	// The owners of a contract wallet may sign after this page is closed.
	if (!recall(PENDING) && (await isContract(wallet, wallet.address).catch(() => false)))
		remember(PENDING, unsigned);
	const revocation = await signInWallet(wallet, unsigned);
	await (revocation.signature === null ? keep(revocation) : send(revocation));
}

async function safeSteps() {
	/** @type {Grant | null} */
	const pending = recall(PENDING);
	const start = async (/** @type {string} */ address) => keep(await newRevocation(client(), address));
	if (!pending) return withWallet((wallet) => startForm(wallet, start));
	const state = await grantState(client(), pending);
	return [
		terms(pending),
		state === "unsigned" && [
			withWallet((wallet) => signatures(pending, wallet, keep)),
			quiet(t("safe.kept")),
		],
		state === "valid" && action("revoke-send", t("revoke.send"), () => send(pending), "primary"),
		state === "revoked" && notice("good", t("revoke.done", { address: shortKey(pending.address) })),
		["expired", "replaced"].includes(state) && notice("warn", t("safe.outdated")),
		action("safe-discard", t("safe.discard"), () => {
			if (confirm(t("safe.discardSure"))) keep(null);
		}),
	];
}

/** @param {import("../lib/route.js").Route} route */
export async function walletPage(route) {
	if (route.args[0] !== "revoke") return safePage(route);
	const heading = h("h1", "", t("revoke.title"));
	if (!isSecureContext) return [heading, insecure()];
	const entry = session.me && holder();
	return [
		heading,
		h("p", "", t("revoke.how")),
		quiet(t("revoke.newOwners")),
		entry && action("revoke-key", t("revoke.device"), () => send(entry.grant, entry.key), "danger"),
		card("revoke-wallet", t("revoke.wallet"), new WalletView(() => walletForms(revokeByWallet))),
		card("revoke-safe", t("revoke.safe"), await safeSteps()),
	];
}
