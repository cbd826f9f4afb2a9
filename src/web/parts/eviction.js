// Warnings about browser storage that is not persistent. Safari deletes it after
// as little as seven days of use without a visit, and other browsers when space is
// short or a private window closes.
import { h } from "../lib/dom.js";
import { isPersistent } from "../lib/keyring.js";
import { t } from "../lib/words.js";
import { notice } from "./basics.js";

/** A warning, or false if storage is persistent.
 * @param {"links"} advice */
export function evictionWarning(advice) {
	return (
		!isPersistent() &&
		notice("warn", h("strong", "", t("storage.title")), t(`storage.${advice}`))
	);
}
