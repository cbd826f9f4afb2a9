// Menu of the pages that have no tab.
import { h } from "../lib/dom.js";
import { hasRegister, session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { link } from "../parts/basics.js";

/** @typedef {"account" | "ballots" | "calendar" | "lost" | "members" |
 *	"delegates" | "register" | "registrar" | "council" | "treasury"} Name */

/** @param {(Name | false | undefined)[]} names */
const menu = (...names) =>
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
	return [
		h("h1", "", t("tab.more")),
		menu(
			session.me?.registrar && "registrar",
			"account",
			"ballots",
			"calendar",
			hasRegister() && "lost",
		),
		menu(
			"members",
			"delegates",
			hasRegister() && "register",
			"council",
			"treasury",
		),
	];
}
