// The members' summary of doc/guide/personal-data.md.
import { h } from "../lib/dom.js";
import { t } from "../lib/words.js";
import { privacyLine } from "../parts/community.js";

export const personalData = () => [
	h("p", "", t("data.stored")),
	h("p", "", t("data.readers")),
	h("p", "", t("data.removal")),
	privacyLine(),
];
