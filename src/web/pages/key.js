// The keys on this device: save, open, change, remove.
import { h } from "../lib/dom.js";
import { dropKey, listKeys, newKey } from "../lib/keyring.js";
import { go, reload } from "../lib/route.js";
import { findMember, hasRegister, session, useKey } from "../lib/session.js";
import { t } from "../lib/words.js";
import { badge, card, link, nameOf, quiet, split } from "../parts/basics.js";
import { action, form, submit } from "../parts/form.js";
import { insecure } from "../parts/gate.js";
import { openKeyCard, saveKeyCard } from "../parts/keyfile.js";

/** @import { Entry } from "../lib/keyring.js" */
/** @import { Route } from "../lib/route.js" */

/** @param {Entry} entry */
async function held({ account, seed }) {
	const member = await findMember(account);
	const current = account === session.entry?.account;
	return h(
		"li",
		"stack",
		split(
			h("strong", "", nameOf(account, member?.name)),
			current && badge("info", t("key.inUse")),
		),
		member?.former_key && quiet(t("gate.replaced")),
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
				} else if (
					confirm(t(seed ? "key.removeOnly" : "key.removeSure"))
				) {
					await dropKey(account);
					reload();
				}
			},
		),
	);
}

async function makeKey() {
	useKey((await newKey()).account);
	reload();
}

/** Where tokens make a voter, a key needs no invitation. */
const newcomers = () =>
	card(
		"new",
		t("key.none"),
		hasRegister() && [
			h("p", "", t("key.invited")),
			link("/lost", t("lost.title")),
		],
		!session.oneVoteEach && [
			h("p", "", t("key.makeWhy")),
			action("make", t("key.make"), makeKey),
		],
	);

/** @param {Route} route */
export default async function key({ query }) {
	const { entry } = session;
	const heading = h("h1", "", t(entry ? "key.title" : "signIn"));
	if (!isSecureContext) return [heading, insecure()];
	const keys = await Promise.all((await listKeys()).map(held));
	return [
		heading,
		entry && saveKeyCard(entry),
		entry && card("keys", t("key.held"), h("ul", "lines", keys)),
		openKeyCard(query.get("back") || "/"),
		!entry && newcomers(),
	];
}
