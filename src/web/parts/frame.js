// The header and footer of every page: the community's name and contact, the
// tabs and the language selector.
import { privateSite } from "../lib/access.js";
import { setOffline } from "../lib/connection.js";
import { byId, fill, focusOn, h } from "../lib/dom.js";
import { reload } from "../lib/route.js";
import { session } from "../lib/session.js";
import { communityName, site } from "../lib/site.js";
import { LANGUAGES, language, loadLanguage, t } from "../lib/words.js";
import { fingerprint } from "../protocol/network.js";
import { button, nameOf, said } from "./basics.js";
import { contactLine, privacyLine } from "./community.js";
import { select } from "./form.js";

/** @import { Route } from "../lib/route.js" */

const ICONS = {
	logo: "m8 10 3 3 5.5-6.3M6 17.3h12",
	home: "M4 14v6h16v-6M8 10l3 3 6-8",
	people: "M9 11a3 3 0 1 0 0-6 3 3 0 0 0 0 6M3 20c0-8 12-8 12 0M16 5a3 3 0 0 1 0 6M17 14c3 1 4 3 4 6",
	me: "M12 12a4 4 0 1 0 0-8 4 4 0 0 0 0 8M4 21c1-7 15-7 16 0",
};

/** @param {keyof typeof ICONS} name */
function icon(name) {
	const [svg, path] = ["svg", "path"].map((tag) =>
		document.createElementNS("http://www.w3.org/2000/svg", tag),
	);
	svg.setAttribute("viewBox", "0 0 24 24");
	svg.setAttribute("aria-hidden", "true");
	path.setAttribute("d", ICONS[name]);
	return fill(svg, path);
}

/** @param {string} current */
function tabs(current) {
	const names = /** @type {const} */ (["home", "people", "me"]);
	return h(
		"nav",
		{ id: "tabs", "aria-label": t("tab.label") },
		names.map((name) =>
			h(
				"a",
				{
					href: name === "home" ? "#/" : `#/${name}`,
					"aria-current": name === current && "true",
				},
				icon(name),
				h("span", "", t(`tab.${name}`)),
			),
		),
	);
}

/** Reuses the image, which would otherwise be requested for every page. */
function logo() {
	const src = site.logo;
	if (!src) return icon("logo");
	const shown = document.querySelector("#brand img");
	return shown?.getAttribute("src") === src ? shown : h("img", { src, alt: "" });
}

function languageChoice() {
	const choice = select("language", Object.entries(LANGUAGES), language);
	choice.setAttribute("aria-label", t("language"));
	choice.onchange = () =>
		loadLanguage(choice.value).then(
			() => reload(),
			() => {
				choice.value = language;
				setOffline(true);
			},
		);
	return choice;
}

/** A browser fetches the manifest and its icon immediately, and a vote needs neither.
 * @param {Route} route */
function linkManifest({ name }) {
	if (["proposal", "meeting"].includes(name) || document.querySelector("link[rel=manifest]")) return;
	document.head.append(h("link", { rel: "manifest", href: "app.webmanifest", crossorigin: "use-credentials" }));
}

/** @param {Route} route */
export function showFrame(route) {
	linkManifest(route);
	const { client, entry, me, pending } = session;
	fill(
		byId("header"),
		button(t("skip"), () => focusOn(byId("main")), "skip"),
		h(
			"div",
			"masthead",
			h(
				"a",
				{ id: "brand", href: "#/" },
				logo(),
				said(communityName()),
			),
			!privateSite.isLocked && tabs(route.tab),
			h(
				"a",
				{ id: "me", href: entry && !privateSite.isLocked ? "#/me" : "#/me/sign-in" },
				icon("me"),
				entry
					? nameOf(entry.holder ?? entry.account, (me ?? pending)?.name)
					: h("span", "", t("signIn")),
			),
		),
	);
	fill(
		byId("footer"),
		h(
			"div",
			"field quiet",
			contactLine(),
			privacyLine(),
			client &&
				h(
					"p",
					"printed",
					`${t("fingerprint")}: `,
					h("code", "", fingerprint(client.genesisHash)),
				),
		),
		languageChoice(),
	);
}
