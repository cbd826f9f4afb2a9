// The accounts on this device: choosing the voter, and signing out.
import { privateSite } from "../lib/access.js";
import { h } from "../lib/dom.js";
import { dropKey, listKeys } from "../lib/keyring.js";
import { go, reload } from "../lib/route.js";
import { findMember, session, useKey } from "../lib/session.js";
import { deskPassName, remember } from "../lib/storage.js";
import { forgetUnsent } from "../lib/unsent.js";
import { t } from "../lib/words.js";
import { badge, button, linkButton, nameOf, row } from "../parts/basics.js";
import { action } from "../parts/form.js";

/** @import { Entry } from "../lib/keyring.js" */

/** @param {Entry} entry */
export const signOutButton = ({ account, seed, passkey, hasBackup }) =>
	action("sign-out", t("key.remove"), async () => {
		const warnings = [
			t(seed || (passkey?.wrapped && !hasBackup) ? "key.removeOnly" : "key.removeSure"),
			privateSite.parts?.signOutWarning(account),
		];
		if (!confirm(warnings.filter(Boolean).join("\n\n"))) return;
		await dropKey(account);
		forgetUnsent(account);
		remember(deskPassName(account), null, "sessionStorage");
		await privateSite.parts?.signOut(account);
		reload();
	});

/** @param {Entry} entry @param {string} back */
async function choice({ account, holder = account }, back) {
	const member = privateSite.isLocked ? undefined : await findMember(holder);
	const isInvalid = member === null || Boolean(member?.former_key);
	const choose = () => {
		useKey(account);
		go(back);
	};
	return button(
		[
			nameOf(holder, member?.name),
			isInvalid && badge("plain", t(member ? "me.replaced" : "me.noAccount")),
			account === session.entry?.account && badge("info", t("key.inUse")),
		],
		choose,
		"entry",
	);
}

/** @param {string} back the path after the choice */
export async function accountChoices(back) {
	const choices = await Promise.all((await listKeys()).map((entry) => choice(entry, back)));
	return h("div", { id: "keys", class: "stack" }, choices);
}

/** @param {string} back */
export const switchPage = async (back) => [
	h("h1", "", t("me.who")),
	await accountChoices(back),
	row(linkButton(`/me/sign-in?${new URLSearchParams({ back })}`, t("signIn"))),
];
