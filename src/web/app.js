// Entry point of the app. It loads the page that the URL fragment selects and
// refreshes it after events.
import { byId, fill, focusOn } from "./lib/dom.js";
import { listen, news } from "./lib/live.js";
import { watchFeed } from "./lib/notify.js";
import { currentRoute, navigation, takeMessage } from "./lib/route.js";
import { refreshSession, session } from "./lib/session.js";
import { communityName } from "./lib/site.js";
import { loadLanguage } from "./lib/words.js";
import { showAlarms } from "./parts/alarms.js";
import { notice } from "./parts/basics.js";
import { showFrame, showOffline } from "./parts/frame.js";
import { Page } from "./parts/page.js";
import { problemPage } from "./parts/problem.js";

/** The most recently requested page. An earlier, slower load must not replace
 * it.
 * @type {Page | undefined} */
let wanted;
let loading = Promise.resolve();

/** @param {Page} page */
async function load(page) {
	try {
		const [view] = await Promise.all([
			import(`./pages/${page.route.name}.js`),
			refreshSession(),
		]);
		if (page === wanted) await listen(view.live?.(page.route));
		await page.show(view);
	} catch (error) {
		fill(page, problemPage(error));
	}
}

async function navigate() {
	const first = !wanted;
	const page = (wanted = new Page(currentRoute()));
	const message = takeMessage();
	byId("main").setAttribute("aria-busy", "true");
	await (loading = load(page));
	if (page !== wanted) return;
	const heading = page.querySelector("h1");
	const told = message ? notice("good message", message) : null;
	showFrame(page.route);
	showAlarms();
	fill(byId("page"), told, page);
	byId("main").setAttribute("aria-busy", "false");
	document.title = [heading?.textContent, communityName()]
		.filter(Boolean)
		.map((part) => `\u2068${part}\u2069`)
		.join(" · ");
	if (!first) focusOn(told ?? heading);
	scrollTo(0, 0);
}

async function refresh() {
	try {
		const page = wanted;
		await loading;
		const signer = session.entry?.account;
		await refreshSession();
		// Another tab removed the key. Reload, or an open form would sign with
		// a different key.
		if (page === wanted && signer !== session.entry?.account)
			await navigate();
		showAlarms();
		if (wanted?.view) await listen(wanted.view.live?.(wanted.route));
		await wanted?.refresh();
		showOffline(false);
	} catch {
		showOffline(true);
	}
}

await loadLanguage();
addEventListener("hashchange", navigate);
navigation.addEventListener("go", navigate);
news.addEventListener("stale", refresh);
news.addEventListener("open", () => showOffline(false));
news.addEventListener("lost", () => showOffline(true));
await navigate();
watchFeed();
