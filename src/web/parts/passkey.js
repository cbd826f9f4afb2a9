// Forms for creating a key with a passkey, protecting an existing key and
// signing in.
import { privateSite } from "../lib/access.js";
import { h } from "../lib/dom.js";
import { listKeys } from "../lib/keyring.js";
import { Mistake } from "../lib/mistake.js";
import { choosePasskey, keepLocked, wrapKey } from "../lib/passkey.js";
import { go, reload } from "../lib/route.js";
import { findMember, network, session, useKey } from "../lib/session.js";
import { hasPasskeys } from "../lib/webauthn.js";
import { t } from "../lib/words.js";
import { equal } from "../protocol/bytes.js";
import { readKeyFile } from "../protocol/keyfile.js";
import { accountOf } from "../protocol/keys.js";
import { card, quiet } from "./basics.js";
import { action, field, form, submit, tick } from "./form.js";
import { progressBar, secret } from "./keyfile.js";

/** @import { Entry } from "../lib/keyring.js" */

/** For a form that makes a key. */
export async function passkeyChoice(checked = false) {
	const offered = await hasPasskeys();
	const box = h("input", { type: "checkbox", name: "passkey", checked });
	return {
		element:
			offered &&
			h(
				"div",
				"field",
				tick(box, t("passkey.protect")),
				h("small", "", t("passkey.what"), " ", t("passkey.travels")),
			),
		read: () => offered && box.checked,
	};
}

/** Protects an existing key. The seed is read from the key file, which proves
 * that the member can recover from losing the passkey.
 * @param {Entry} entry @param {Uint8Array} file */
function lockForm(entry, file) {
	const passphrase = secret("passphrase", "current-password");
	return form(
		"lock",
		field(t("passkey.passphrase"), passphrase),
		submit(t("passkey.protect")),
		async ({ progress }) => {
			const name = session.me?.name ?? "";
			const seed = await readKeyFile(
				file,
				passphrase.value,
				progressBar(progress),
			);
			await wrapKey(session.client, name, entry, seed);
			reload(t("saved"));
		},
	);
}

/** @param {Entry} entry */
export async function passkeyCard(entry) {
	const { passkey, file } = entry;
	if (passkey)
		return card(
			"passkey",
			t("passkey.protected"),
			h("p", "", t(passkey.wrapped ? "passkey.stays" : "passkey.travels")),
			quiet(t("passkey.undo")),
		);
	return (
		(await hasPasskeys()) &&
		card(
			"passkey",
			t("passkey.title"),
			h("p", "", t("passkey.what")),
			file ? lockForm(entry, file) : quiet(t("passkey.fileFirst")),
		)
	);
}

/** The entry of the passkey that the member chooses. */
async function chosenEntry() {
	const { id, seed } = await choosePasskey(network());
	const keys = await listKeys();
	const known = keys.find(({ passkey }) => passkey && equal(passkey.id, id));
	if (known) return known;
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
export const passkeySignIn = async (back) =>
	(await hasPasskeys()) &&
	card(
		"sign-in",
		t(session.entry ? "passkey.another" : "passkey.title"),
		action("passkey", t("passkey.signIn"), async () => {
			useKey((await chosenEntry()).account);
			go(back);
		}),
	);
