// Entry point of the app. It loads the page that the URL fragment selects and
// refreshes it after events.
import { access, privateSite } from "./lib/access.js";
import { reviewBallots } from "./lib/cast-ballots.js";
import { setOffline, watchConnection } from "./lib/connection.js";
import { byId, fill, focusOn } from "./lib/dom.js";
import { listen, markStale, news, stopListening, stream } from "./lib/live.js";
import { loadPage } from "./lib/load-page.js";
import { watchFeed } from "./lib/notify.js";
import { failedImport } from "./lib/on-demand.js";
import { currentRoute, navigation, takeMessage } from "./lib/route.js";
import { ask, hasAccountChanged, refreshSession, session, useKey } from "./lib/session.js";
import { communityName, loadFeatures } from "./lib/site.js";
import { recall } from "./lib/storage.js";
import { loadTokenPhrases, tokenPower } from "./lib/token-power.js";
import { saveScroll, scrollPage } from "./lib/visit.js";
import { loadLanguage, loadPhrases } from "./lib/words.js";
import { showAlarms } from "./parts/alarms.js";
import { notice } from "./parts/basics.js";
import { contactLine } from "./parts/community.js";
import { showFrame } from "./parts/frame.js";
import { showOutage, unreachablePage } from "./parts/outage.js";
import { Page } from "./parts/page.js";
import { problemPage } from "./parts/problem.js";
import * as privateParts from "./private/index.js";
import { isDenied } from "./protocol/access.js";
import { isRefusal } from "./protocol/errors.js";

// For tests and the browser's console, which cannot import a module of a bundle.
Object.assign(window, { bcai: { session, useKey } });

/** The most recently requested page. An earlier, slower load must not replace
 * it.
 * @type {Page | undefined} */
let wanted;
/** False after an event, because a vote may have appointed a council or closed a chain. */
let areFeaturesFresh = false;
let loading = Promise.resolve();
/** @type {string | HTMLElement} */
let message = "";
/** The stream that was already open when the account was read. @type {typeof stream} */
let accountStream;

/** Enables the code for a members-only site, and the phrases that differ there. */
async function loadPrivate() {
	await loadPhrases("private").catch(failedImport);
	return (privateSite.parts = privateParts);
}

access.passes = async () => (access.isPrivate ? await loadPrivate() : privateParts).passes();

/** @param {Page} page @param {Error} refusal */
async function lock(page, refusal) {
	const { lockedPage } = await loadPrivate();
	if (page !== wanted) return;
	privateSite.isLocked = true;
	stopListening();
	setOffline(false);
	fill(page, await lockedPage(page.route, refusal));
}

/** Refreshes the session, with the code for voting power from a token if the network needs it.
 * @param {Parameters<typeof refreshSession>[0]} [streamed] */
async function loadSession(streamed) {
	await refreshSession(streamed);
	const { token } = session.client;
	if (!token) return;
	[tokenPower.parts] = await Promise.all([
		import("./holder/index.js").catch(failedImport),
		loadTokenPhrases(token),
	]);
	await tokenPower.parts.reviewSession();
}

/** Opens the stream of a page whose filter needs only the key, and returns its first status.
 * @param {Page} page @param {Promise<import("./parts/page.js").View>} requested */
async function listenEarly(page, requested) {
	if (session.client || !["proposal", "details"].includes(page.route.name)) return undefined;
	const view = await requested.catch(() => null);
	if (view && page === wanted && !privateSite.isLocked) await listen(view.live?.(page.route));
	accountStream = stream;
	return stream?.status;
}

/** A member's ballot does not depend on the optional features. @param {Page} page */
async function refreshFeatures({ route }) {
	if (areFeaturesFresh || (route.name === "proposal" && session.me)) return;
	await loadFeatures(ask);
	areFeaturesFresh = true;
}

/** @param {Page} page */
async function show(page) {
	const code = loadPage(page.route.name).catch(failedImport);
	const [requested] = await Promise.all([code, loadSession(listenEarly(page, code))]);
	if (access.isPrivate) await (await loadPrivate()).unlock();
	/** @type {import("./parts/page.js").View} */
	const view = tokenPower.parts?.replacementView(page.route) ?? requested;
	await Promise.all([page === wanted && listen(view.live?.(page.route)), refreshFeatures(page)]);
	await page.show(view);
}

/** @param {Page} page */
async function load(page) {
	try {
		await show(page).catch((error) => {
			if (!isDenied(error)) throw error;
			return lock(page, error);
		});
	} catch (error) {
		const lost = isRefusal(error, "unreachable");
		fill(page, lost ? unreachablePage() : problemPage(error), contactLine());
	}
}

/** @param {Event} [event] */
async function navigate(event) {
	saveScroll();
	const first = !wanted;
	const page = (wanted = new Page(currentRoute()));
	// A redraw that the member did not cause keeps the outcome of their last step.
	if (event) message = takeMessage();
	byId("main").setAttribute("aria-busy", "true");
	await (loading = load(page));
	if (page !== wanted) return;
	const heading = page.querySelector("h1");
	const told = message && (typeof message === "string" ? notice("good message", message) : message);
	showFrame(page.route);
	showOutage();
	showAlarms();
	reviewBallots();
	fill(byId("page"), told, page);
	byId("main").setAttribute("aria-busy", "false");
	document.title = [heading?.textContent, communityName()]
		.filter(Boolean)
		.map((part) => `\u2068${part}\u2069`)
		.join(" · ");
	if (!first) focusOn(told || heading);
	scrollPage(event?.type !== "go");
}

async function refresh() {
	areFeaturesFresh = false;
	try {
		const page = wanted;
		await loading;
		const signer = session.entry?.account;
		await loadSession();
		// Another tab removed the key. Reload, or an open form would sign with
		// a different key. A locked site may also have admitted the device.
		// An invitation's form stores a key itself, and must stay to show the outcome.
		const hasOtherSigner = signer !== session.entry?.account && page?.route.name !== "join";
		if (hasOtherSigner && page === wanted) message = "";
		if (page === wanted && (privateSite.isLocked || hasOtherSigner)) await navigate();
		showAlarms();
		reviewBallots();
		if (wanted?.view) await listen(wanted.view.live?.(wanted.route));
		await wanted?.refresh();
		setOffline(false);
	} catch (error) {
		if (!isDenied(error)) setOffline(true);
		else if (!privateSite.isLocked) await navigate();
	}
}

/** Most filters depend on the account, which is then read before the stream
 * opens, and no event reports a change in between. */
async function catchUp() {
	await loading;
	if (stream === accountStream) return;
	if (await hasAccountChanged().catch(() => true)) markStale();
}

async function start() {
	await loadLanguage();
	if (recall("private") && access.genesisHash) await privateParts.resume();
	addEventListener("hashchange", navigate);
	navigation.addEventListener("go", navigate);
	news.addEventListener("open", catchUp);
	news.addEventListener("stale", refresh);
	news.addEventListener("outage", showOutage);
	addEventListener("pagehide", saveScroll);
	await navigate();
	watchConnection();
	watchFeed();
}

// Not awaited: a script that is loaded on demand imports this bundle, and would wait
// for it forever.
start();
