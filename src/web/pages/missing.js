// The "not found" page.
import { h } from "../lib/dom.js";
import { t } from "../lib/words.js";
import { linkButton, row } from "../parts/basics.js";

export default async function missing() {
	return [
		h("h1", "", t("nothingFound")),
		h("p", "", t("error.not_found")),
		row(linkButton("/", t("toStart"))),
	];
}
