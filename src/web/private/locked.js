// The pages for a device that a members-only site refuses.
import { access } from "../lib/access.js";
import { h } from "../lib/dom.js";
import { listKeys } from "../lib/keyring.js";
import { failedImport } from "../lib/on-demand.js";
import { signingKey } from "../lib/passkey.js";
import { isKey, reload } from "../lib/route.js";
import { checkLink, chosenEntry, network, session } from "../lib/session.js";
import { communityName, loadSite } from "../lib/site.js";
import { networkOfLink } from "../lib/successor.js";
import { rich, t } from "../lib/words.js";
import { accountChoices, signOutButton } from "../me/accounts.js";
import { linkPage } from "../me/device.js";
import { backupCard } from "../me/keyfile.js";
import { delayNotice, hasAnswered, isLostLink, lostLinkPage } from "../me/lost-link.js";
import { loadMePhrases } from "../me/phrases.js";
import { signInCard } from "../me/sign-in.js";
import { button, card, fold, link, notice, quiet, row, said } from "../parts/basics.js";
import { action } from "../parts/form.js";
import { insecure } from "../parts/gate.js";
import { Access } from "../protocol/access.js";
import { request } from "../protocol/http.js";
import { keyFromSeed, newSeed } from "../protocol/keys.js";
import { wasAdmitted } from "./admission.js";
import { appealOffer } from "./appeal.js";
import { pendingRequest } from "./lost.js";
import { passOf } from "./passes.js";
import { restoreNotice } from "./refusal.js";

/** @import { Entry } from "../lib/keyring.js" */
/** @import { Route } from "../lib/route.js" */

const checkAgain = () => button(t("private.check"), () => reload());

/** @param {Route} route */
function invitationRefused({ args: [seed, genesisHash] }) {
	checkLink(networkOfLink(genesisHash), isKey(seed));
	return [h("p", "", t("private.invitation")), h("p", "", t("join.fetchCode"))];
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
	if (entry?.replaces && !wasAdmitted(entry)) return notice("info", link("/lost", t("gate.waiting")));
	if (!entry) return undefined;
	const appeal = await appealOffer(entry);
	return [!appeal && restoreNotice(error), notice("warn", h("p", "", t("private.former")), row(checkAgain())), appeal];
}

/** @param {Route} route @param {Error} error @param {Entry[]} keys */
async function entrance(route, error, keys) {
	const { entry } = session;
	const here = ["join", "me"].includes(route.name) ? "" : location.hash.slice(1);
	const back = route.query.get("back") || here || "/";
	const heading = [
		h("h1", "", t("private.title")),
		h("p", "", rich("private.what", { name: h("strong", "", said(communityName())) })),
	];
	if (!isSecureContext) return [heading, insecure()];
	return [
		heading,
		await reason(route, error),
		keys.length > 1 && card("who", t("me.who"), await accountChoices(back)),
		await signInCard(back),
		quiet(t("key.invited")),
		entry && [backupCard(entry, back), signOutButton(entry)],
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
export async function entrancePage(route, error) {
	const [keys] = await Promise.all([isSecureContext ? listKeys() : [], loadSite(), loadMePhrases()]);
	const entry = chosenEntry(keys);
	Object.assign(session, { entry, me: null, replaced: null, pending: null });
	const [section, offer] = route.args;
	if (isSecureContext && route.name === "me" && section === "link") return linkPage(offer);
	const forHolders = isSecureContext && !route.query.has("file") && (await tokenEntrance(route));
	if (forHolders) return forHolders;
	const isWaiting = error.name === "not_a_member" && !wasAdmitted(entry);
	if (isLostLink(route) && !(isWaiting && hasAnswered(route))) return lostLinkPage(route);
	if (entry?.replaces && isWaiting && !["join", "me"].includes(route.name))
		return pendingRequest(entry, entry.replaces);
	if (route.name === "lost")
		return [h("h1", "", t("lost.title")), await delayNotice(), h("p", "", t("private.lostHow"))];
	return entrance(route, error, keys);
}
