// The members' summary of doc/guide/personal-data.md.
import { h } from "../lib/dom.js";
import { loadPhrases, t } from "../lib/words.js";
import { button, card, row } from "../parts/basics.js";
import { contactLine, privacyLine } from "../parts/community.js";

export default async function privacy() {
	await loadPhrases("desk");
	return [
		h("h1", "", t("privacy.title")),
		/** @type {const} */ (["stored", "readers", "removal"]).map((topic) =>
			card(topic, t(`privacy.${topic}`), h("p", "", t(`privacy.${topic}Text`))),
		),
		privacyLine(),
		contactLine(),
		history.length > 1 && row(button(t("privacy.back"), () => history.back())),
	];
}
