// Reminders: the calendar, the news feed and the browser's notifications.
import { privateSite } from "../lib/access.js";
import { h } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import {
	canNotify,
	feedAddress,
	isNotifying,
	startNotifying,
	stopNotifying,
} from "../lib/notify.js";
import { loadPagePhrases } from "../lib/on-demand.js";
import { reload } from "../lib/route.js";
import { session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { card, notice, quiet, row } from "../parts/basics.js";
import { action } from "../parts/form.js";
import { gate } from "../parts/gate.js";
import { shareBox } from "../parts/share.js";

/** @param {string} [pass] */
function deadlines(pass) {
	const address = feedAddress("calendar.ics", pass, session.me?.account ?? "");
	const href = address.replace(/^https?/, "webcal");
	return card(
		"deadlines",
		t("calendar.heading"),
		h("p", "", t("calendar.what"), " ", session.me && t("calendar.mine")),
		row(h("a", { href, class: "button primary" }, t("calendar.subscribe"))),
		shareBox(t("calendar.address"), address),
	);
}

/** @param {string} [pass] */
const feed = (pass) =>
	card(
		"feed",
		t("feed.title"),
		h("p", "", t("feed.what"), " ", session.me && t("feed.mine")),
		shareBox(t("feed.address"), feedAddress("feed.atom", pass)),
	);

function toggle() {
	const on = isNotifying();
	return action("notify", t(on ? "notify.stop" : "notify.start"), async () => {
		await (on ? stopNotifying() : startNotifying());
		reload(t(on ? "notify.off" : "notify.on"));
	});
}

export async function reminders() {
	await loadPagePhrases();
	const personal = await privateSite.parts?.feedPass();
	if (privateSite.parts && !personal) return gate();
	return [
		personal && quiet(t("private.feed", { time: moment(personal.expiresMs) })),
		deadlines(personal?.pass),
		feed(personal?.pass),
		session.me && !personal && quiet(t("feed.public")),
		card(
			"notifications",
			t("notify.title"),
			h("p", "", t("notify.what")),
			canNotify() ? toggle() : notice("warn", t("notify.unable")),
		),
	];
}
