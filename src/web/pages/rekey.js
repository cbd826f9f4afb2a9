// Page on which a member replaces their own key: SPEC members 4.5. The new key
// is stored and saved as a key file before the transaction is signed, and the old
// key is never removed. Each step is derived from the keyring, so that the page
// resumes after a reload.
import { h } from "../lib/dom.js";
import { keyFor, listKeys } from "../lib/keyring.js";
import { derivedKeyFor, proofFor } from "../lib/passkey.js";
import { go, reload } from "../lib/route.js";
import { ask, hasKeyRecovery, send, session, useKey } from "../lib/session.js";
import { t } from "../lib/words.js";
import { card, link, notice } from "../parts/basics.js";
import { action, form, submit } from "../parts/form.js";
import { gate } from "../parts/gate.js";
import { saveKeyCard } from "../parts/keyfile.js";
import { passkeyChoice } from "../parts/passkey.js";
import { walletLimitNotice } from "../parts/wallet-limit.js";
import { CheckFailed } from "../protocol/errors.js";
import { provenAccount } from "../protocol/proven.js";

/** @import { Entry } from "../lib/keyring.js" */

/** @param {string} old @param {string} name */
async function making(old, name) {
	const passkey = await passkeyChoice(Boolean(session.entry?.passkey));
	return form("make", passkey.element, submit(t("lost.make")), async () => {
		// Without a stored choice, a reload could select the new key too early.
		useKey(old);
		await (passkey.read()
			? derivedKeyFor(session.client, name, "succeeds", old)
			: keyFor("succeeds", old));
		reload();
	});
}

/** Reports success only with a state proof, because the member may then discard
 * the old key. `refreshSession` switches to the new key.
 * @param {string} member the old key @param {Entry} successor */
async function replace(member, successor) {
	const { client } = session;
	const key = successor.account;
	const proof = await proofFor(client, successor, member);
	const { height } = await send({
		register_act: { kind: "replace", member, key, proof },
	});
	const { value } = await provenAccount(client, member, BigInt(height));
	if (value?.account !== key)
		throw new CheckFailed("account", "the key differs from the ledger");
	go("/key", t("rekey.done"));
}

/** @param {string} old @param {Entry} successor */
const finishing = (old, successor) => [
	!successor.file && notice("info", t("rekey.saveFirst")),
	saveKeyCard(successor, "/rekey"),
	successor.file &&
		card(
			"replace",
			t("join.last"),
			h("p", "", t("rekey.ready")),
			action("replace", t("rekey.now"), () => replace(old, successor), "primary"),
		),
];

export default async function rekey() {
	const heading = h("h1", "", t("rekey.title"));
	const { me } = session;
	if (!me) return [heading, gate()];
	if (!hasKeyRecovery())
		return [heading, notice("info", t("rekey.none"), link("/lost", t("lost.title")))];
	const [keys, council, voter] = await Promise.all([
		listKeys(),
		ask("council.get"),
		ask("voter.get", { account: me.account }),
	]);
	const successor = keys.find((each) => each.succeeds === me.account);
	return [
		heading,
		h("p", "", t("rekey.what")),
		council.members.includes(me.account) && notice("warn", t("rekey.council")),
		voter.wallet_recovery &&
			notice("warn", t("rekey.wallet", { address: `${voter.eth_address}` })),
		voter.wallet_recovery && walletLimitNotice((voter.key_changes ?? 0) + 1),
		successor
			? finishing(me.account, successor)
			: await making(me.account, me.name ?? ""),
	];
}
