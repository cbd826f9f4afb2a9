// The page shown instead of any other while the only copy of the member's key is in
// storage that the browser may delete.
import { h } from "../lib/dom.js";
import { session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { link } from "../parts/basics.js";
import { homeScreenHint } from "../parts/eviction.js";
import { saveKeyCard } from "../parts/keyfile.js";

export default async function backup() {
	return [
		h("h1", "", t("storage.first")),
		session.entry && saveKeyCard(session.entry, location.hash.slice(1) || "/"),
		homeScreenHint(),
		link("/key", t("key.title")),
	];
}
