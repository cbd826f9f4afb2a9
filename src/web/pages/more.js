// Menu of the pages that have no tab.
import { h } from "../lib/dom.js";
import { ask, hasOffices, hasRegister, session } from "../lib/session.js";
import { loadFeatures, uses } from "../lib/site.js";
import { t } from "../lib/words.js";
import { link } from "../parts/basics.js";

/** @typedef {"account" | "ballots" | "calendar" | "lost" | "members" | "power" |
 *	"delegates" | "register" | "registrar" | "council" | "treasury" | "wallet" |
 *	"offices"} Name */

/** @param {(Name | false | undefined)[]} names */
export const menu = (...names) =>
	h(
		"div",
		"card menu",
		names.map(
			(name) =>
				name &&
				link(
					`/${name}`,
					t(`${name}.title`),
					h("small", "", t(`more.${name}`)),
				),
		),
	);

export default async function more() {
	// A vote may have appointed a council or opened a chain in the meantime.
	await loadFeatures(session.client, ask);
	const { tokens, register, council, treasury, wallet } = uses();
	return [
		h("h1", "", t("tab.more")),
		menu(
			session.me?.registrar && "registrar",
			"account",
			!tokens && "power",
			wallet && "wallet",
			"ballots",
			"calendar",
			hasRegister() && "lost",
		),
		menu(
			tokens && "members",
			hasOffices() && "offices",
			"delegates",
			hasRegister() && register && "register",
			council && "council",
			treasury && "treasury",
		),
	];
}
