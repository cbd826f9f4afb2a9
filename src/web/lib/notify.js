// Optional browser notifications for new entries of the node's Atom feed. The
// feed is polled, because a hidden tab has no event stream and no event
// announces that a vote is about to end.
import { Refusal } from "../protocol/errors.js";
import { access, privateSite } from "./access.js";
import { scoped } from "./base.js";
import { news } from "./live.js";
import { Mistake } from "./mistake.js";
import { fullLink } from "./route.js";
import { session } from "./session.js";
import { recall, remember } from "./storage.js";
import { language, locale, t } from "./words.js";

/** @typedef {{id: string, title: string, body?: string, path: string,
 *	urgent?: boolean}} Item */

const POLL_MS = 180_000;
const ANSWER_MS = 30_000;
/** More new entries than this are combined into one notification. */
const BURST = 4;
/** Storage key for the ids already shown, by account. The value is null while
 * notifications are off. */
const SETTING = "notified";

export const canNotify = () =>
	"Notification" in window && "serviceWorker" in navigator;

export const isNotifying = () =>
	canNotify() && Notification.permission === "granted" && !!recall(SETTING);

/** The account to follow. A replaced key still gets notifications about its
 * account. */
const followed = () =>
	(session.me ?? session.replaced) ? (session.entry?.account ?? "") : "";

/** @param {string} account @param {string} [pass] */
const feedQuery = (account, pass) =>
	new URLSearchParams({ ...(account && { account }), lang: language, ...(pass && { pass }) });

/** @param {"calendar.ics" | "feed.atom"} name
 * @param {string | undefined} pass for a members-only site */
export const feedAddress = (name, pass, account = followed()) =>
	new URL(`api/${name}?${feedQuery(account, pass)}`, location.href).href;

/** @param {string} text */
const inLocalTime = (text) =>
	text.replace(/(\S+) (\S+) UTC$/, (_, day, time) =>
		new Date(`${day}T${time}Z`).toLocaleString(locale, {
			dateStyle: "medium",
			timeStyle: "short",
		}),
	);

/** @param {Element} entry @returns {Item} */
function readEntry(entry) {
	const text = (/** @type {string} */ name) =>
		entry.querySelector(name)?.textContent ?? "";
	const link = entry.querySelector("link")?.getAttribute("href");
	return {
		id: text("id"),
		title: text("title"),
		body: inLocalTime(text("content")),
		path: link?.split("#")[1] ?? "/",
		urgent: !!entry.querySelector("category[term^=key-]"),
	};
}

/** @param {string} account */
async function readFeed(account) {
	const text = await access
		.fetch(`/api/feed.atom?${feedQuery(account)}`, {
			signal: AbortSignal.timeout(ANSWER_MS),
			cache: access.isPrivate ? "no-store" : "default",
		})
		.then((response) => response.text())
		.catch(() => "");
	// If an error page counted as an empty feed, all entries would later seem
	// new.
	if (!text.endsWith("</feed>\n"))
		throw new Refusal("unreachable", "the node is not responding");
	const feed = new DOMParser().parseFromString(text, "application/xml");
	return [...feed.querySelectorAll("entry")].map(readEntry);
}

const WORKER = new URL("notify-worker.js", import.meta.url);

async function activeWorker() {
	const registration = await navigator.serviceWorker.register(WORKER);
	while (!registration.active) {
		const coming = registration.installing ?? registration.waiting;
		if (!coming) throw new Mistake("notify.unable");
		await new Promise((resolve) => {
			coming.addEventListener("statechange", resolve, { once: true });
		});
	}
	return registration;
}

/** @param {Item} item */
async function show({ id, title, body, path, urgent }) {
	const registration = await activeWorker();
	await registration.showNotification(title, {
		body,
		tag: id,
		lang: language,
		data: fullLink(path),
		requireInteraction: urgent,
		...{ renotify: true }, // The DOM's types lack it.
	});
}

/** Combines a burst of entries. Entries about the member's key are always
 * shown separately.
 * @param {Item[]} items */
function condense(items) {
	const count = items.filter((item) => !item.urgent).length;
	if (count <= BURST) return items;
	return [
		{ id: "many", title: t("notify.many", { count }), path: "/" },
		...items.filter((item) => item.urgent),
	];
}

async function tellNews() {
	const account = followed();
	const items = await readFeed(account);
	if (!isNotifying()) return;
	const ids = items.map((item) => item.id);
	// Entries found on an account's first poll do not count as new.
	const told = new Set(recall(SETTING)[account] ?? ids);
	const fresh = items.filter((item) => !told.has(item.id)).reverse();
	for (const item of condense(fresh)) await show(item);
	if (isNotifying()) remember(SETTING, { ...recall(SETTING), [account]: ids });
}

/** Polls the feed under a lock, so that only one tab shows each notification. */
async function look() {
	if (!session.client || privateSite.isLocked || !isNotifying()) return;
	try {
		await navigator.locks.request(scoped(SETTING), tellNews);
	} catch {
		// Nothing was marked as shown, so the next poll tries again.
	}
}

export async function startNotifying() {
	if ((await Notification.requestPermission()) !== "granted")
		throw new Mistake("notify.denied");
	const account = followed();
	const items = await readFeed(account);
	await activeWorker().catch(() => {
		throw new Mistake("notify.unable");
	});
	remember(SETTING, { [account]: items.map((item) => item.id) });
	if (!isNotifying()) throw new Mistake("notify.unable");
}

export async function stopNotifying() {
	remember(SETTING, null);
	const registration = await navigator.serviceWorker.getRegistration(WORKER);
	for (const shown of (await registration?.getNotifications()) ?? []) shown.close();
	await registration?.unregister();
}

export function watchFeed() {
	news.addEventListener("stale", look);
	setInterval(look, POLL_MS);
	look();
}
