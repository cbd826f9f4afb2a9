// Forms for creating a key with a passkey, protecting an existing key and
// signing in.
import { privateSite } from "../lib/access.js";
import { h } from "../lib/dom.js";
import { listKeys } from "../lib/keyring.js";
import { Mistake } from "../lib/mistake.js";
import { choosePasskey, keepLocked, wrapKey } from "../lib/passkey.js";
import { go, reload } from "../lib/route.js";
import { findMember, network, session, useKey } from "../lib/session.js";
import { confirmSuccessor } from "../lib/successor.js";
import { hasPasskeys, prefersPasskey } from "../lib/webauthn.js";
import { t } from "../lib/words.js";
import { equal } from "../protocol/bytes.js";
import { accountOf } from "../protocol/keys.js";
import { action, tick } from "../parts/form.js";
import { seedForm } from "./seed.js";

/** @import { Entry } from "../lib/keyring.js" */

/** For a form that makes a key. */
export async function passkeyChoice() {
	const offered = await hasPasskeys();
	const box = h("input", { type: "checkbox", name: "passkey", checked: await prefersPasskey() });
	return {
		element: offered && tick(box, t("passkey.protect")),
		read: () => offered && box.checked,
	};
}

/** An existing key can be protected once it has a backup, in case the passkey is lost.
 * @param {Entry} entry */
export async function passkeyProtection(entry) {
	const { passkey } = entry;
	if (passkey) return h("p", "", t("passkey.protected"), " ", passkey.wrapped && t("passkey.stays"));
	return (
		!entry.seed &&
		(await hasPasskeys()) &&
		seedForm("lock", entry, t("passkey.protect"), async (seed) => {
			await wrapKey(session.client, session.me?.name ?? "", entry, seed);
			reload();
		})
	);
}

/** The entry of the passkey that the member chooses. */
async function chosenEntry() {
	confirmSuccessor();
	const { id, seed } = await choosePasskey(network());
	const keys = await listKeys();
	const known = keys.find(({ passkey }) => passkey && equal(passkey.id, id));
	if (known && !seed) return known;
	if (known && seed && accountOf(seed) !== known.account) throw new Mistake("passkey.wrong");
	if (!seed) throw new Mistake("passkey.stays");
	const account = accountOf(seed);
	const held = keys.find((each) => each.account === account);
	// Every passkey gives some key, even one made for another network. A locked site
	// reports that only once the key has signed a pass.
	if (!held && !privateSite.isLocked && !(await findMember(account)))
		throw new Mistake("passkey.noAccount");
	return keepLocked(network(), seed, { ...held, passkey: { id } });
}

/** @param {string} back where to go with the key */
export async function passkeySignIn(back) {
	const signIn = async () => {
		useKey((await chosenEntry()).account);
		go(back);
	};
	return (await hasPasskeys()) && action("passkey", t("passkey.signIn"), signIn, "primary");
}
