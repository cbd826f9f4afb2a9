// Entry point of the app. It loads the page that the URL fragment selects and
// refreshes it after events.
import { access, privateSite } from "./lib/access.js";
import { reviewBallots } from "./lib/cast-ballots.js";
import { setOffline, watchConnection } from "./lib/connection.js";
import { byId, fill, focusOn } from "./lib/dom.js";
import { forgetListsWithoutAccess, forgetListsWithoutOffice } from "./lib/former-registrar.js";
import { listen, markStale, news, stopListening, stream } from "./lib/live.js";
import { loadPage } from "./lib/load-page.js";
import { watchFeed } from "./lib/notify.js";
import { failedImport, isFailedImport, reloadScripts } from "./lib/on-demand.js";
import { beginReading, prefetch } from "./lib/reading.js";
import { currentRoute, navigation, takeMessage } from "./lib/route.js";
import { ask, findMember, hasAccountChanged, refreshSession, session, useKey } from "./lib/session.js";
import { communityName, loadFeatures } from "./lib/site.js";
import { recall } from "./lib/storage.js";
import { loadTokenPhrases, tokenPower } from "./lib/token-power.js";
import { saveScroll, scrollPage } from "./lib/visit.js";
import { loadLanguage, loadPhrases } from "./lib/words.js";
import { reviewOldKey, showAlarms } from "./parts/alarms.js";
import { Ballot } from "./parts/ballot.js";
import { notice } from "./parts/basics.js";
import { contactLine } from "./parts/community.js";
import { showFrame } from "./parts/frame.js";
import { showOutage, unreachablePage } from "./parts/outage.js";
import { Page } from "./parts/page.js";
import { problemPage } from "./parts/problem.js";
import * as privateParts from "./private/index.js";
import { isDenied } from "./protocol/access.js";
import { CheckFailed, isRefusal } from "./protocol/errors.js";
import { backoffMs, PASSING } from "./protocol/http.js";

// For tests and the browser's console, which cannot import a module of a bundle.
Object.assign(window, { bcai: { session, useKey } });

/** The most recently requested page. An earlier, slower load must not replace
 * it.
 * @type {Page | undefined} */
let wanted;
/** False after an event, because a vote may have appointed a council or closed a chain. */
let areFeaturesFresh = false;
let loading = Promise.resolve();
/** The page whose refresh waits for `loading`. @type {Page | undefined} */
let queued;
/** The number of consecutive loads that failed for a temporary reason. */
let failures = 0;
let retryTimer = 0;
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
	if (page !== wanted || page.isLocked) return undefined;
	privateSite.isLocked = true;
	stopListening();
	setOffline(false);
	await forgetListsWithoutAccess(refusal);
	fill(page, await lockedPage(page.route, refusal));
	Object.assign(page, { view: undefined, hasFailed: false, isLocked: true });
	return {};
}

/** Refreshes the session, with the code for voting power from a token if the network needs it.
 * @param {Parameters<typeof refreshSession>[0]} [streamed] */
async function loadSession(streamed) {
	await refreshSession(streamed);
	await forgetListsWithoutOffice();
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
async function refreshFeatures({ route, view }) {
	if (view || areFeaturesFresh || (route.name === "proposal" && session.me)) return;
	await loadFeatures(ask);
	areFeaturesFresh = true;
}

/** Starts the reads of the account and of the page, so that they share a request.
 * @param {import("./parts/page.js").View} view @param {Page["route"]} route */
function readAhead(view, route) {
	const { entry } = session;
	prefetch(entry && findMember(entry.holder ?? entry.account), view.firstReads?.(route));
}

/** Reads the session and the page's data. Returns the result of `Page.show`. @param {Page} page */
async function read(page) {
	const { route } = page;
	const { entry } = session;
	if (page.view) readAhead(page.view, route);
	const code = loadPage(route.name).catch(failedImport);
	const [requested] = await Promise.all([code, loadSession(listenEarly(page, code))]);
	if (page !== wanted) return undefined;
	// Another tab removed the key, and an open form would sign with a different key.
	// An invitation's form stores a key itself, and must stay to show the outcome.
	if (page.isConnected && entry?.account !== session.entry?.account && route.name !== "join") {
		message = "";
		navigate();
		return undefined;
	}
	if (access.isPrivate) await (await loadPrivate()).unlock();
	if (page.isConnected) showAlarms();
	/** @type {import("./parts/page.js").View} */
	const view = page.view ?? tokenPower.parts?.replacementView(route) ?? requested;
	if (page === wanted) await listen(view.live?.(route));
	// After a change of the stream, `catchUp` needs the account again.
	readAhead(view, route);
	await refreshFeatures(page);
	const replaced = await page.show(view);
	failures = 0;
	if (page.isConnected) setOffline(false);
	return replaced;
}

/** A page that is shown stays during an outage, and any other page is replaced by the error.
 * @param {Page} page @param {unknown} error @returns {ReturnType<Page["show"]>} */
async function handleFailure(page, error) {
	if (page !== wanted) return undefined;
	if (isDenied(error)) return lock(page, /** @type {Error} */ (error)).catch((other) => handleFailure(page, other));
	const isPassing = isRefusal(error, ...PASSING, "not_proven");
	if (isPassing) retryTimer = setTimeout(retry, backoffMs(failures++, error.retryAfterMs), error);
	if (page.isConnected && !(error instanceof CheckFailed) && (page.view || isPassing)) {
		if (page.view) setOffline(true);
		return undefined;
	}
	if (page.hasFailed) return undefined;
	if (!isPassing) page.fail(error);
	else fill(page, isRefusal(error, "unreachable") ? unreachablePage() : problemPage(error));
	page.append(contactLine() || "");
	return {};
}

/** @param {unknown} error */
async function retry(error) {
	if (isFailedImport(error)) await reloadScripts(() => Ballot.inProgress > 0 || document.querySelector("form[aria-busy]"));
	markStale();
}

/** Shows a page that is new to the member. @param {Page} page @param {boolean} restoresScroll */
function present(page, restoresScroll) {
	const isFirst = !byId("header").firstChild;
	const heading = page.querySelector("h1");
	const told = message && (typeof message === "string" ? notice("good message", message) : message);
	showFrame(page.route);
	showOutage();
	showAlarms();
	if (!page.isConnected) fill(byId("page"), page);
	while (page.previousSibling) page.previousSibling.remove();
	if (told) page.before(told);
	byId("main").setAttribute("aria-busy", "false");
	document.title = [heading?.textContent, communityName()]
		.filter(Boolean)
		.map((part) => `\u2068${part}\u2069`)
		.join(" · ");
	if (!isFirst) focusOn(told || heading);
	scrollPage(restoresScroll);
}

/** Loads a page, refreshes it, or repeats a load that failed. @param {Page} page */
async function load(page, restoresScroll = false) {
	const endReading = beginReading();
	clearTimeout(retryTimer);
	const replaced = await read(page).catch((error) => handleFailure(page, error));
	endReading();
	if (page !== wanted) return;
	message = replaced?.notice ?? message;
	if (replaced) present(page, restoresScroll);
	else if (!failures) news.dispatchEvent(new Event("refreshed"));
	reviewBallots();
	reviewOldKey();
}

/** @param {Event} [event] */
function navigate(event) {
	saveScroll();
	wanted = new Page(currentRoute());
	// A redraw that the member did not cause keeps the outcome of their last step.
	if (event) message = takeMessage();
	byId("main").setAttribute("aria-busy", "true");
	loading = load(wanted, event?.type !== "go");
}

/** A page has one load in progress, so a slow server gets fewer requests. */
async function refresh() {
	const page = wanted;
	areFeaturesFresh = false;
	if (!page || page === queued) return;
	queued = page;
	await loading;
	if (page !== wanted) return;
	queued = undefined;
	loading = load(page);
}

/** Most filters depend on the account, which is then read before the stream
 * opens, and no event reports a change in between. */
async function catchUp() {
	await loading;
	if (stream === accountStream) return;
	if (await hasAccountChanged().catch(() => true)) markStale();
}

async function start() {
	await loadLanguage().catch((error) => {
		setInterval(() => reloadScripts(), backoffMs(Infinity));
		throw error;
	});
	if (recall("private") && access.genesisHash) await privateParts.resume();
	addEventListener("hashchange", navigate);
	navigation.addEventListener("go", navigate);
	news.addEventListener("filter", catchUp);
	news.addEventListener("stale", refresh);
	news.addEventListener("outage", showOutage);
	addEventListener("pagehide", saveScroll);
	navigate();
	await loading;
	watchConnection();
	watchFeed();
}

// Not awaited: a script that is loaded on demand imports this bundle, and would wait
// for it forever.
start();
