// Key management page: save, open, select and remove the keys on this device.
import { privateSite } from "../lib/access.js";
import { h } from "../lib/dom.js";
import { dropKey, listKeys, newKey } from "../lib/keyring.js";
import { newDerivedKey } from "../lib/passkey.js";
import { go, reload } from "../lib/route.js";
import {
	findMember,
	hasKeyRecovery,
	hasRegister,
	session,
	useKey,
} from "../lib/session.js";
import { uses } from "../lib/site.js";
import { forgetUnsent } from "../lib/unsent.js";
import { t } from "../lib/words.js";
import {
	badge,
	card,
	link,
	linkButton,
	nameOf,
	quiet,
	row,
	split,
} from "../parts/basics.js";
import { homeScreenHint } from "../parts/eviction.js";
import { form, submit } from "../parts/form.js";
import { insecure, replacedKey } from "../parts/gate.js";
import { openKeyCard, saveKeyCard } from "../parts/keyfile.js";
import { passkeyCard, passkeyChoice, passkeySignIn } from "../parts/passkey.js";

/** @import { Entry } from "../lib/keyring.js" */
/** @import { Route } from "../lib/route.js" */

/** @param {Entry} entry */
function removalWarning({ seed, passkey }) {
	if (passkey && !passkey.wrapped) return t("passkey.removeSure");
	return t(seed ? "key.removeOnly" : "key.removeSure");
}

/** @param {Entry} entry */
export async function heldKey(entry) {
	const { account } = entry;
	const member = privateSite.isLocked ? null : await findMember(account);
	const warnings = () => [removalWarning(entry), privateSite.parts?.signOutWarning(account)];
	const current = account === session.entry?.account;
	return h(
		"li",
		"stack",
		split(
			h("strong", "", nameOf(account, member?.name)),
			current && badge("info", t("key.inUse")),
		),
		member?.former_key && quiet(t(replacedKey())),
		entry.succeeds && !member && quiet(t("gate.waiting")),
		quiet(t("key.public"), " ", h("code", "", account)),
		form(
			"held",
			null,
			[
				!current && submit(t("key.use"), "", "use"),
				submit(t("key.remove"), "danger"),
			],
			async ({ value }) => {
				if (value === "use") {
					useKey(account);
					go("/");
				} else if (confirm(warnings().filter(Boolean).join("\n\n"))) {
					await dropKey(account);
					forgetUnsent(account);
					await privateSite.parts?.signOut(account);
					reload();
				}
			},
		),
	);
}

async function makeKeyForm() {
	const passkey = await passkeyChoice();
	return form("make", passkey.element, submit(t("key.make"), ""), async () => {
		const entry = await (passkey.read()
			? newDerivedKey(session.client, "")
			: newKey());
		useKey(entry.account);
		reload();
	});
}

/** Help for visitors without a key. On a token network, a new key needs no
 * invitation. */
const newcomers = async () =>
	card(
		"new",
		t("key.none"),
		uses().wallet && row(linkButton("/wallet", t("deposit.title"))),
		hasRegister() && [
			uses().register && h("p", "", t("key.invited")),
			link("/lost", t("lost.title")),
		],
		!session.oneVoteEach && [
			h("p", "", t("key.makeWhy")),
			await makeKeyForm(),
		],
	);

/** @param {Route} route */
export default async function key({ query }) {
	const { entry } = session;
	const heading = h("h1", "", t(entry ? "key.title" : "signIn"));
	if (!isSecureContext) return [heading, insecure()];
	const keys = await Promise.all((await listKeys()).map(heldKey));
	const back = query.get("back") || "/";
	return [
		heading,
		entry && saveKeyCard(entry),
		entry && homeScreenHint(),
		entry && (await passkeyCard(entry)),
		entry && card("keys", t("key.held"), h("ul", "lines", keys)),
		session.me &&
			hasKeyRecovery() &&
			row(linkButton("/rekey", t("rekey.title"))),
		await passkeySignIn(back),
		openKeyCard(back),
		!entry && (await newcomers()),
	];
}
