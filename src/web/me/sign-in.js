// The ways to sign in, which also work while a members-only site refuses this device.
import { h } from "../lib/dom.js";
import { lacksBackup, newKey } from "../lib/keyring.js";
import { newDerivedKey } from "../lib/passkey.js";
import { go } from "../lib/route.js";
import { session, useKey } from "../lib/session.js";
import { uses } from "../lib/site.js";
import { t } from "../lib/words.js";
import { card, fold, link, linkButton, quiet, row } from "../parts/basics.js";
import { form, submit } from "../parts/form.js";
import { codeSignIn } from "./code.js";
import { openKeyForm } from "./keyfile.js";
import { passkeyChoice, passkeySignIn } from "./passkey.js";

/** @param {string} back the path after signing in */
export const signInCard = async (back) =>
	h(
		"div",
		{ id: "sign-in", class: "card" },
		await passkeySignIn(back),
		codeSignIn(back),
		fold(t("join.other"), h("p", "", t("device.how")), openKeyForm(back)),
		link("/lost", t("lost.title")),
	);

/** On a network with tokens, a new key needs no invitation. */
async function newKeyCard() {
	const passkey = await passkeyChoice();
	return card(
		"new",
		t("key.none"),
		uses().wallet && row(linkButton("/wallet", t("deposit.title"))),
		h("p", "", t("key.makeWhy")),
		form("make", passkey.element, submit(t("key.make"), ""), async () => {
			const entry = await (passkey.read() ? newDerivedKey(session.client, "") : newKey());
			useKey(entry.account);
			go(lacksBackup(entry) ? "/me/keep?back=/me/key" : "/me/key");
		}),
	);
}

/** @param {string} back */
export const signInPage = async (back) => [
	h("h1", "", t("signIn")),
	await signInCard(back),
	!session.entry && uses().register && quiet(t("key.invited")),
	!session.entry && !session.oneVoteEach && (await newKeyCard()),
];
