// Forms for saving and opening a key file. The command line reads the same
// format.
import { download, fill, focusOn, h } from "../lib/dom.js";
import { findKey, keepKey, lacksBackup } from "../lib/keyring.js";
import { Mistake } from "../lib/mistake.js";
import { go } from "../lib/route.js";
import { network, session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { button, card, fold } from "../parts/basics.js";
import { field, form, submit } from "../parts/form.js";
import { equal } from "../protocol/bytes.js";
import { inspectKeyFile, readKeyFile, writeKeyFile } from "../protocol/keyfile.js";
import { codeOffer } from "./code.js";
import { fileField, needsFile, progressBar, secret, seedOf, signInWith } from "./seed.js";

/** @import { Entry } from "../lib/keyring.js" */

const PASSPHRASE_MIN = 10;
const NAME_LETTERS = 20;

/** The member's name distinguishes the files on a shared device. It is reduced to ASCII where
 * possible, for the command line.
 * @param {string} account @param {Uint8Array} file */
function save(account, file) {
	const name = (session.me?.name ?? "").normalize("NFKD");
	const letters = name.match(/[a-z\d]/gi) ?? name.match(/\p{L}/gu) ?? [];
	const parts = [network().chainId, letters.slice(0, NAME_LETTERS).join(""), account.slice(0, 8)];
	download(`${parts.filter(Boolean).join("-")}.key`, file.slice(), "application/octet-stream");
}

/** Reads the entry again, because another tab may have protected the key.
 * @param {Entry} entry @param {Partial<Entry>} change */
const update = async (entry, change) =>
	keepKey({ ...((await findKey(entry.account)) ?? entry), ...change });

/** A browser can refuse a download silently, so the file counts only once it is read back.
 * @param {Entry} entry @param {Uint8Array} file @param {string} next */
function checkForm(entry, file, next) {
	const chosen = fileField();
	return form(
		"check",
		[h("p", "", t("key.checkHow")), chosen.element],
		[submit(t("key.check")), button(t("key.again"), () => save(entry.account, file))],
		async () => {
			if (!equal(await chosen.read(), file)) throw new Mistake("key.otherFile");
			await update(entry, { seed: undefined, hasBackup: true });
			go(next, t("key.saved"));
		},
	);
}

/** Returns false if the key came from a file that this device did not keep.
 * @param {Entry} entry @param {string} next the path once the file is verified */
export function saveKeyForm(entry, next) {
	const place = h("div", { id: "save", class: "stack" });
	if (entry.file) return fill(place, checkForm(entry, entry.file, next));
	if (needsFile(entry)) return false;
	const first = secret("passphrase", "new-password");
	const second = secret("repeat", "new-password");
	const hint = { count: PASSPHRASE_MIN };
	const fields = [
		field(t("key.passphrase"), first, t("key.passphraseHint", hint)),
		field(t("key.repeat"), second),
	];
	return fill(
		place,
		form("save", fields, submit(t("key.save"), ""), async ({ progress }) => {
			if (first.value.length < PASSPHRASE_MIN) throw new Mistake("key.short", hint, first);
			if (first.value !== second.value) throw new Mistake("key.differ", {}, second);
			const file = await writeKeyFile(await seedOf(entry), first.value, progressBar(progress));
			await update(entry, { file });
			save(entry.account, file);
			focusOn(fill(place, checkForm(entry, file, next)));
		}),
	);
}

/** Both kinds of backup, for a key that has none. @param {Entry} entry @param {string} next */
export const backupCard = (entry, next) =>
	lacksBackup(entry) &&
	card("backup", t("code.title"), codeOffer(entry, next), fold(t("join.other"), saveKeyForm(entry, next)));

/** @param {string} back the path after signing in */
export function openKeyForm(back) {
	const chosen = fileField();
	const passphrase = secret("passphrase", "current-password");
	const element = form(
		"open",
		[chosen.element, field(t("key.passphrase"), passphrase)],
		submit(t("key.open"), ""),
		async ({ progress }) => {
			const file = await chosen.read();
			const seed = await readKeyFile(file, passphrase.value, progressBar(progress));
			await signInWith(seed, { hasBackup: true, ...(inspectKeyFile(file).encrypted && { file }) });
			go(back);
		},
	);
	element.id = "open";
	return element;
}
