// The printable recovery code, and the form that signs in with it.
import { fill, focusOn, h } from "../lib/dom.js";
import { updateKey } from "../lib/keyring.js";
import { Mistake } from "../lib/mistake.js";
import { go } from "../lib/route.js";
import { session } from "../lib/session.js";
import { communityName, uses } from "../lib/site.js";
import { t } from "../lib/words.js";
import { button, quiet, said } from "../parts/basics.js";
import { action, field, form, submit } from "../parts/form.js";
import { CODE_LENGTH, decodeCode, encodeCode, normaliseCode } from "./code-format.js";
import { seedForm, signInWith } from "./seed.js";

/** @import { Entry } from "../lib/keyring.js" */

const purpose = () => h("p", "", t("code.what"), uses().wallet && ` ${t("code.withdraws")}`);

/** @param {string} code */
async function copy(code) {
	try {
		await navigator.clipboard.writeText(code);
	} catch {
		throw new Mistake("code.notCopied");
	}
	return quiet(t("code.copied"));
}

/** @param {string} account */
const markSaved = (account) =>
	updateKey(account, ({ seed, savedSeed }) => ({
		seed: undefined,
		savedSeed: seed ?? savedSeed,
		hasBackup: true,
	}));

/** @param {Entry} entry @param {string} seed @param {string} next the path once it is kept */
export function codeSheet(entry, seed, next) {
	const code = encodeCode(seed).replace(/.{4}(?!$)/g, "$& ");
	const owner = [communityName(), session.me?.name].filter(Boolean).join(" · ");
	return h(
		"div",
		// A live update must not hide the code while the member writes it down.
		{ class: "stack", "data-touched": true },
		h(
			"div",
			{ id: "code-sheet", class: "stack" },
			h("strong", "printed", t("code.title"), ": ", said(owner)),
			h("p", "printed", location.origin + location.pathname),
			h("code", { id: "recovery-code", translate: "no" }, code),
			purpose(),
			h("p", "", t("code.lost")),
		),
		form("copy", null, [button(t("code.print"), () => print()), submit(t("code.copy"), "")], () =>
			copy(code),
		),
		action("kept", t("code.kept"), () => markSaved(entry.account).then(() => go(next)), "primary"),
	);
}

/** The code appears only on request, because others may see the screen.
 * @param {Entry} entry @param {string} next */
export function codeOffer(entry, next) {
	const place = h("div", "stack");
	return fill(
		place,
		purpose(),
		seedForm("show-code", entry, t("code.show"), (seed) =>
			focusOn(fill(place, codeSheet(entry, seed, next))),
		),
	);
}

/** @param {string} back the path after signing in */
export function codeSignIn(back) {
	// Spelling checkers can send the text to a server.
	const code = h("textarea", {
		name: "code",
		rows: 3,
		autocomplete: "off",
		autocapitalize: "characters",
		autocorrect: "off",
		spellcheck: "false",
		"data-transient": true,
	});
	return form("code", field(t("code.title"), code), submit(t("code.use"), ""), async () => {
		const count = normaliseCode(code.value).length;
		if (count !== CODE_LENGTH) throw new Mistake("code.length", { count, needed: CODE_LENGTH }, code);
		const seed = decodeCode(code.value);
		if (!seed) throw new Mistake("code.wrong", {}, code);
		await signInWith(seed, { savedSeed: seed, hasBackup: true });
		go(back);
	});
}
