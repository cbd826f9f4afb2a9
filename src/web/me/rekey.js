// Replacement of a member's own key: SPEC members 4.5. The new key
// is stored and has a backup before the transaction is signed, and the old
// key is never removed. Each step is derived from the keyring, so that the page
// resumes after a reload.
import { h } from "../lib/dom.js";
import { keyFor, lacksBackup, listKeys, updateKey } from "../lib/keyring.js";
import { derivedKeyFor, proofFor, unlockSeed } from "../lib/passkey.js";
import { go, reload } from "../lib/route.js";
import { ask, hasKeyRecovery, send, session, useKey } from "../lib/session.js";
import { t } from "../lib/words.js";
import { link, notice } from "../parts/basics.js";
import { action, form, submit } from "../parts/form.js";
import { upgradeOffer } from "../parts/problem.js";
import { backupCard } from "./keyfile.js";
import { passkeyChoice } from "./passkey.js";
import { walletLimitNotice } from "../parts/wallet-limit.js";
import { verifyKeyChange } from "./key-change.js";

/** @import { Entry } from "../lib/keyring.js" */

/** @param {string} old @param {string} name */
async function making(old, name) {
	const passkey = await passkeyChoice();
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
	// The passkey may be the only backup, and may have been deleted since.
	if (successor.passkey) await unlockSeed(client, successor);
	const proof = await proofFor(client, successor, member);
	const { height } = await send({
		register_act: { kind: "replace", member, key, proof },
	});
	await verifyKeyChange(member, key, height);
	go("/me", t("rekey.done"));
}

/** The way out if the new key's passkey is lost. The key stays in the keyring, because its
 * transaction may have been sent. @param {Entry} successor */
const startAgain = ({ account }) =>
	action("again", t("rekey.again"), async () => {
		await updateKey(account, () => ({ succeeds: undefined }));
		reload();
	});

/** @param {string} old @param {Entry} successor */
const finishing = (old, successor) => [
	...(lacksBackup(successor)
		? [notice("info", t("rekey.saveFirst")), backupCard(successor, "/me/rekey")]
		: [action("replace", t("rekey.now"), () => replace(old, successor), "primary")]),
	successor.passkey && startAgain(successor),
];

/** @param {import("../lib/answers.js").Answers["member.get"]} me */
export async function rekey(me) {
	if (!hasKeyRecovery()) return notice("info", upgradeOffer(), link("/lost", t("lost.title")));
	const [keys, council, voter] = await Promise.all([
		listKeys(),
		ask("council.get"),
		ask("voter.get", { account: me.account }),
	]);
	const successor = keys.find((each) => each.succeeds === me.account);
	return [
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
