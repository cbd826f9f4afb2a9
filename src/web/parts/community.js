// The community's contact and privacy link.
import { h } from "../lib/dom.js";
import { site } from "../lib/site.js";
import { rich, t } from "../lib/words.js";
import { said } from "./basics.js";

const EMAIL = /^[\w.+-]+@[\w-]+(\.[\w-]+)+$/;
const WEB = /^https?:\/\/\S+$/i;

/** @param {string} href @param {Node | string} label */
const outside = (href, label) =>
	h("a", { href, target: "_blank", rel: "noreferrer" }, label);

/** @param {string} contact */
function contactLink(contact) {
	const address = contact.replace(/^mailto:/i, "");
	if (EMAIL.test(address))
		return h("a", { href: `mailto:${address}` }, said(address));
	return WEB.test(contact) ? outside(contact, said(contact)) : said(contact);
}

export const contactLine = () =>
	site.contact &&
	h("p", "", rich("site.contact", { contact: contactLink(site.contact) }));

export const privacyLine = () =>
	site.privacy_url &&
	WEB.test(site.privacy_url) &&
	h("p", "", outside(site.privacy_url, t("site.privacy")));
