// Forms for saving and opening a key file. The command line reads the same
// format.
import { download, h } from "../lib/dom.js";
import { keepKey, listKeys, needsBackup } from "../lib/keyring.js";
import { Mistake } from "../lib/mistake.js";
import { unlockSeed } from "../lib/passkey.js";
import { go } from "../lib/route.js";
import { network, useKey } from "../lib/session.js";
import { t } from "../lib/words.js";
import {
	inspectKeyFile,
	readKeyFile,
	writeKeyFile,
} from "../protocol/keyfile.js";
import { keyFromSeed } from "../protocol/keys.js";
import { button, card, quiet, row } from "./basics.js";
import { evictionWarning } from "./eviction.js";
import { field, form, input, submit } from "./form.js";

/** @import { Child } from "../lib/dom.js" */
/** @import { Entry } from "../lib/keyring.js" */

const PASSPHRASE_MIN = 10;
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

/** @param {string} account @param {Uint8Array} file */
const save = (account, file) =>
	download(
		`${network().chainId}-${account.slice(0, 8)}.key`,
		file.slice(),
		"application/octet-stream",
	);

/** @param {string} account */
const stored = async (account) =>
	(await listKeys()).find((each) => each.account === account);

/** @param {Entry} entry @param {string} next where to go once it is saved */
export function saveKeyCard({ seed, ...entry }, next = "/") {
	const { account, file, passkey } = entry;
	if (!seed && (file || !passkey))
		return (
			file &&
			card(
				"save",
				t("key.file"),
				(!passkey || passkey.wrapped) && evictionWarning("keep"),
				quiet(t("key.have")),
				row(button(t("key.again"), () => save(account, file))),
			)
		);
	const first = secret("passphrase", "new-password");
	const second = secret("repeat", "new-password");
	const hint = { count: PASSPHRASE_MIN };
	return card(
		"save",
		t("key.save"),
		needsBackup({ ...entry, seed }) && evictionWarning("save"),
		h("p", "", t(passkey ? "passkey.fileWhy" : "key.why")),
		form(
			"save",
			[
				field(
					t("key.passphrase"),
					first,
					t("key.passphraseHint", hint),
				),
				field(t("key.repeat"), second),
			],
			submit(t("key.save")),
			async ({ progress }) => {
				if (first.value.length < PASSPHRASE_MIN)
					throw new Mistake("key.short", hint, first);
				if (first.value !== second.value)
					throw new Mistake("key.differ", {}, second);
				const made = await writeKeyFile(
					seed ?? (await unlockSeed(network(), entry)),
					first.value,
					progressBar(progress),
				);
				// Another tab may have protected the key since this form was drawn.
				const now = (await stored(account)) ?? entry;
				await keepKey({ ...now, seed: undefined, file: made });
				save(account, made);
				go(next, t("key.saved"));
			},
		),
	);
}

/** @param {string} back where to go with the key */
export function openKeyCard(back) {
	const chooser = h("input", { type: "file", name: "file" });
	const passphrase = secret("passphrase", "current-password");
	return card(
		"open",
		t("key.open"),
		quiet(t("key.stays")),
		form(
			"open",
			[
				field(t("key.file"), chooser),
				field(t("key.passphrase"), passphrase),
			],
			submit(t("key.open")),
			async ({ progress }) => {
				const chosen = chooser.files?.[0];
				if (!chosen) throw new Mistake("form.file", {}, chooser);
				const file = new Uint8Array(
					await chosen.slice(0, FILE_MAX_BYTES).arrayBuffer(),
				);
				const seed = await readKeyFile(
					file,
					passphrase.value,
					progressBar(progress),
				);
				const key = await keyFromSeed(seed);
				const entry = {
					...(await stored(key.account)),
					account: key.account,
					key,
					passkey: undefined,
					file: inspectKeyFile(file).encrypted ? file : undefined,
				};
				await keepKey(entry, seed);
				useKey(key.account);
				go(back);
			},
		),
	);
}
