// The pages for a device that a members-only site refuses.
import { access, privateSite } from "../lib/access.js";
import { h } from "../lib/dom.js";
import { listKeys } from "../lib/keyring.js";
import { failedImport } from "../lib/on-demand.js";
import { signingKey } from "../lib/passkey.js";
import { isKey, reload } from "../lib/route.js";
import { checkLink, chosenEntry, network, session } from "../lib/session.js";
import { communityName, loadSite } from "../lib/site.js";
import { recall, remember } from "../lib/storage.js";
import { rich, t } from "../lib/words.js";
import { heldKey } from "../pages/key.js";
import { button, card, fold, linkButton, notice, row, said } from "../parts/basics.js";
import { action } from "../parts/form.js";
import { insecure } from "../parts/gate.js";
import { openKeyCard, saveKeyCard } from "../parts/keyfile.js";
import { passkeySignIn } from "../parts/passkey.js";
import { Access } from "../protocol/access.js";
import { request } from "../protocol/http.js";
import { keyFromSeed, newSeed } from "../protocol/keys.js";
import { appealOffer } from "./appeal.js";
import { hasAnswered, isLostLink, lostLinkPage, pendingRequest } from "./lost.js";
import { passOf } from "./passes.js";

/** @import { Entry } from "../lib/keyring.js" */
/** @import { Route } from "../lib/route.js" */

/** The site gives the same refusal before a recovery takes effect and after the
 * membership ends, so the device records that a key has had access.
 * @param {Entry | undefined} entry */
const wasAdmitted = (entry) => Boolean(recall(`admitted ${entry?.account}`));

let hasMembersSettings = false;

/** Call whenever the site has admitted this device. */
export async function unlock() {
	const { entry, me } = session;
	privateSite.isLocked = false;
	remember("private", true);
	if (me && entry?.replaces) remember(`admitted ${entry.account}`, true);
	if (!hasMembersSettings) await loadSite(access);
	hasMembersSettings = true;
}

const checkAgain = () => button(t("private.check"), () => reload());

/** @param {Route} route @param {Entry[]} keys */
async function keysPage({ query }, keys) {
	const { entry } = session;
	const back = query.get("back") || "/";
	return [
		h("h1", "", t("signIn")),
		await passkeySignIn(back),
		openKeyCard(back),
		entry && card("keys", t("key.held"), h("ul", "lines", await Promise.all(keys.map(heldKey)))),
		entry && saveKeyCard(entry),
	];
}

/** @param {Route} route */
function invitationRefused({ args: [seed, genesisHash] }) {
	checkLink(genesisHash, isKey(seed));
	return notice("warn", h("p", "", t("private.invitation")), row(checkAgain()));
}

/** The prompt for a passkey whose passes have run out. @param {Entry} entry */
function passkeyPrompt(entry) {
	const prompt = async () => {
		await signingKey(network(), entry);
		reload();
	};
	return action("unlock", t("private.unlock"), prompt, "primary");
}

/** The reason for the refusal, unless the device has no key.
 * @param {Route} route @param {Error} error */
async function reason(route, error) {
	const { entry } = session;
	if (entry && !(await passOf(entry))) return passkeyPrompt(entry);
	if (["pass_invalid", "pass_expired"].includes(error.name))
		return notice(
			"bad",
			h("p", "", t("private.badPass")),
			fold(t("details"), h("code", { lang: "en" }, `${error.name}: ${error.message}`)),
		);
	if (route.name === "join" && route.args.length) return invitationRefused(route);
	return (
		entry && [
			notice("warn", h("p", "", t("private.former")), row(checkAgain())),
			await appealOffer(entry),
		]
	);
}

/** @param {Route} route @param {Error} error */
async function entrance(route, error) {
	const back = new URLSearchParams({
		back: ["join", "lost"].includes(route.name) ? "/" : location.hash.slice(1),
	});
	return [
		h("h1", "", t("private.title")),
		h("p", "", rich("private.what", { name: h("strong", "", said(communityName())) })),
		insecure() || (await reason(route, error)),
		card(
			"member",
			t("private.member"),
			h("p", "", t("private.memberHow")),
			row(linkButton(`/key?${back}`, t("signIn"), session.entry ? "" : "primary")),
		),
		card("invited", t("private.new"), h("p", "", t("private.newHow"))),
		card("lost", t("lost.title"), h("p", "", t("private.lostHow"))),
	];
}

/** The entrance for a token's holders, or null on another network. Only `power.get` shows the
 * difference, and it accepts the pass of any key.
 * @param {Route} route */
async function tokenEntrance(route) {
	const guest = new Access(access.base, access.genesisHash);
	guest.useKey(await keyFromSeed(newSeed()));
	const call = (/** @type {string} */ method, params = {}) => request(guest, method, params);
	const { token } = await call("power.get").catch(() => ({}));
	if (!token) return null;
	return (await import("../holder/index.js").catch(failedImport)).holderEntrance(route, call, token);
}

/** Replaces any page while the site refuses this device.
 * @param {Route} route @param {Error} error the refusal */
export async function lockedPage(route, error) {
	const [keys] = await Promise.all([isSecureContext ? listKeys() : [], loadSite()]);
	const entry = chosenEntry(keys);
	hasMembersSettings = false;
	Object.assign(session, { entry, me: null, replaced: null });
	const forHolders = isSecureContext && !route.query.has("file") && (await tokenEntrance(route));
	if (forHolders) return forHolders;
	if (isSecureContext && route.name === "key") return keysPage(route, keys);
	const isWaiting = error.name === "not_a_member" && !wasAdmitted(entry);
	if (isLostLink(route) && !(isWaiting && hasAnswered(route))) return lostLinkPage(route);
	if (entry?.replaces && isWaiting && route.name !== "join")
		return pendingRequest(entry, entry.replaces);
	return entrance(route, error);
}
