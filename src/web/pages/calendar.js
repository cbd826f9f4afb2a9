// The feed of deadlines.
import { h } from "../lib/dom.js";
import { session } from "../lib/session.js";
import { language, t } from "../lib/words.js";
import { row } from "../parts/basics.js";
import { shareBox } from "../parts/share.js";

export default async function calendar() {
	const feed = new URL("api/calendar.ics", location.href);
	if (session.me) feed.searchParams.set("account", session.me.account);
	feed.searchParams.set("lang", language);
	const href = feed.href.replace(/^https?/, "webcal");
	return [
		h("h1", "", t("calendar.title")),
		h("p", "", t("calendar.what"), " ", session.me && t("calendar.mine")),
		row(h("a", { href, class: "button primary" }, t("calendar.subscribe"))),
		h("div", "card", shareBox(t("calendar.address"), feed.href)),
	];
}
