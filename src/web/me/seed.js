// Access to the seed of a stored key, and sign-in with a seed.
import { h } from "../lib/dom.js";
import { findKey, keepKey } from "../lib/keyring.js";
import { Mistake } from "../lib/mistake.js";
import { unlockSeed } from "../lib/passkey.js";
import { network, session, useKey } from "../lib/session.js";
import { t } from "../lib/words.js";
import { link, quiet } from "../parts/basics.js";
import { field, form, input, submit } from "../parts/form.js";
import { readKeyFile } from "../protocol/keyfile.js";
import { accountOf, keyFromSeed } from "../protocol/keys.js";

/** @import { Child } from "../lib/dom.js" */
/** @import { Entry } from "../lib/keyring.js" */

const FILE_MAX_BYTES = 65_536;

/** @param {(shown: Child) => void} progress */
export function progressBar(progress) {
	const bar = h("progress", { "aria-label": t("form.working") });
	progress([quiet(t("key.slow")), bar]);
	return (/** @type {number} */ done) => {
		bar.value = done;
	};
}

/** Transient, because an extension that reveals passwords changes the type.
 * @param {string} name @param {string} autocomplete */
export const secret = (name, autocomplete) =>
	input(name, { type: "password", autocomplete, "data-transient": true });

export function fileField() {
	const chooser = h("input", { type: "file", name: "file" });
	return {
		element: field(t("key.file"), chooser),
		async read() {
			const chosen = chooser.files?.[0];
			if (!chosen) throw new Mistake("form.file", {}, chooser);
			return new Uint8Array(await chosen.slice(0, FILE_MAX_BYTES).arrayBuffer());
		},
	};
}

/** Whether only a key file has the seed. A stored CryptoKey cannot be exported.
 * @param {Entry} entry */
export const needsFile = (entry) => !(entry.seed ?? entry.savedSeed ?? entry.passkey);

/** Prompts for the passkey if necessary. @param {Entry} entry that does not need a file */
export const seedOf = async (entry) =>
	entry.seed ?? entry.savedSeed ?? unlockSeed(network(), entry);

/** A form that obtains the seed of any entry, with the passphrase of its file if necessary.
 * @param {string} name @param {Entry} entry @param {string} label
 * @param {(seed: string) => Promise<void> | void} work */
export function seedForm(name, entry, label, work) {
	if (!needsFile(entry))
		return form(name, null, submit(label), async () => work(await seedOf(entry)));
	const file = fileField();
	const passphrase = secret("passphrase", "current-password");
	const forgotten = session.me && link("/me/rekey", t("key.forgotten"));
	return form(
		name,
		[!entry.file && file.element, field(t("passkey.passphrase"), passphrase, forgotten)],
		submit(label),
		async ({ progress }) => {
			const bytes = entry.file ?? (await file.read());
			const seed = await readKeyFile(bytes, passphrase.value, progressBar(progress));
			if (accountOf(seed) !== entry.account) throw new Mistake("key.otherFile");
			await work(seed);
		},
	);
}

/** Stores a key without a passkey, which may be lost, and switches to that key.
 * @param {string} seed @param {Partial<Entry>} copy the form in which the seed is kept */
export async function signInWith(seed, copy) {
	const key = await keyFromSeed(seed);
	const { account } = key;
	const held = await findKey(account);
	await keepKey({ ...held, account, key, passkey: undefined, seed: undefined, ...copy }, seed);
	useKey(account);
}
