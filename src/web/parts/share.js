// Controls for sharing and copying links.
import { h } from "../lib/dom.js";
import { t } from "../lib/words.js";
import { quiet } from "./basics.js";
import { field, form, input, submit } from "./form.js";

/** @import { Child } from "../lib/dom.js" */

/** Hands a link to the phone's share sheet, or else to the clipboard.
 * @param {string} url */
export async function pass(url, copy = !navigator.share) {
	try {
		await (copy
			? navigator.clipboard.writeText(url)
			: navigator.share({ url }));
		return copy && quiet(t("share.copied"));
	} catch {
		return quiet(t("share.byHand"), " ", h("code", "", url));
	}
}

/** @param {Child} label @param {string} url */
export function shareBox(label, url) {
	const shown = input("link", { value: url, readonly: true });
	shown.onfocus = () => shown.select();
	return form(
		"share",
		field(label, shown),
		[
			"share" in navigator && submit(t("share")),
			submit(t("share.copy"), "", "copy"),
		],
		({ value }) => pass(url, value === "copy"),
	);
}
