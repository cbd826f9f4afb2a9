// The Me tab: #/me[/SECTION]. It also has the steps for signing in and choosing the voter.
import { fill, h } from "../lib/dom.js";
import { lacksBackup } from "../lib/keyring.js";
import { hasKeyRecovery, session } from "../lib/session.js";
import { uses } from "../lib/site.js";
import { tokenPower } from "../lib/token-power.js";
import { t } from "../lib/words.js";
import { signOutButton, switchPage } from "../me/accounts.js";
import { ownBallots } from "../me/ballots.js";
import { codeOffer, codeSheet } from "../me/code.js";
import { deviceOffer, linkPage } from "../me/device.js";
import { guardians } from "../me/guardians.js";
import { saveKeyForm } from "../me/keyfile.js";
import { membership } from "../me/membership.js";
import { passkeyStatus } from "../me/passkey.js";
import { loadMePhrases } from "../me/phrases.js";
import { personalData } from "../me/privacy.js";
import { rekey } from "../me/rekey.js";
import { reminders } from "../me/reminders.js";
import { signInPage } from "../me/sign-in.js";
import { fold, link, linkButton, notice, quiet, said } from "../parts/basics.js";
import { backupReminder, gate, insecure } from "../parts/gate.js";
import { problem } from "../parts/problem.js";

/** @import { Child } from "../lib/dom.js" */
/** @import { Entry } from "../lib/keyring.js" */
/** @import { Route } from "../lib/route.js" */
/** @import { Phrase } from "../lib/words.js" */

/** The name in the address, the title, and the content.
 * @typedef {[string, Phrase, () => Child | Promise<Child>]} Section */

/** @param {Entry} entry @returns {Child} */
function security(entry) {
	const file = saveKeyForm(entry, "/me");
	return [
		passkeyStatus(entry),
		file && [h("h2", "", t("key.file")), file],
		session.me && linkButton("/me/guardians", t("guardians.title")),
		session.me && linkButton("/me/rekey", t("rekey.title")),
		quiet(t("key.public"), " ", h("code", "", entry.account)),
	];
}

/** Rare sections are listed only if they are in use or requested.
 * @param {string} wanted @returns {(Section | false | null | undefined)[]} */
function sections(wanted) {
	const { me, entry } = session;
	// A token holder's wallet grants each device its own key.
	const own = !entry?.holder && entry;
	const member = !tokenPower.parts && me;
	return [
		own && ["device", "device.title", () => deviceOffer(own)],
		own && ["code", "code.title", () => codeOffer(own, "/me")],
		["ballots", "ballots.title", ownBallots],
		["reminders", "calendar.title", reminders],
		member && ["name", "me.membership", () => membership(member)],
		own && ["key", "me.security", () => security(own)],
		member &&
			(wanted === "guardians" || member.guardians.length > 0) && [
				"guardians",
				"guardians.title",
				() => guardians(member),
			],
		member && wanted === "rekey" && ["rekey", "rekey.title", () => rekey(member)],
		["privacy", "privacy.title", personalData],
	];
}

/** One section is open at a time, and the address names it. A closed section is emptied,
 * which hides a recovery code and ends a device's link.
 * @param {Section} section @param {Route} route */
async function sectionFold([name, title, content], route) {
	const body = h("div", "stack");
	const summary = h("summary", "", t(title));
	const element = h("details", { id: `me-${name}`, open: name === route.args[0] }, summary, body);
	if (element.open) fill(body, await content());
	summary.onclick = async () => {
		const opens = !element.open;
		for (const other of element.parentElement?.children ?? []) {
			other.lastElementChild?.replaceChildren();
			if (other !== element) other.removeAttribute("open");
		}
		// Unsent input is saved under the route.
		route.args = opens ? [name] : [];
		history.replaceState(history.state, "", ["#/me", ...route.args].join("/"));
		if (opens) fill(body, await Promise.resolve().then(content).catch(problem));
	};
	return element;
}

/** @param {Route} route */
async function sectionList(route) {
	const folds = sections(route.args[0]).map((each) => each && sectionFold(each, route));
	return h("div", "card sections", await Promise.all(folds));
}

/** The step after making a key that needs a backup. @param {Entry} entry @param {string} back */
function keepPage(entry, back) {
	const file = saveKeyForm(entry, back);
	return [
		h("h1", "", t("code.title")),
		entry.passkey && h("p", "", t("passkey.unsaved")),
		h(
			"div",
			"card",
			entry.seed ? codeSheet(entry, entry.seed, back) : codeOffer(entry, back),
			file && fold(t("join.other"), file),
		),
	];
}

/** The missing safeguards against the loss of this device. @param {Entry} entry */
function precautions({ passkey, hasBackup }) {
	if (!session.oneVoteEach || session.me?.state !== "member" || !hasKeyRecovery()) return null;
	const steps = [
		passkey && !hasBackup && link("/me/keep", t("first.code")),
		session.me.guardians.length === 0 && link("/me/guardians", t("guardians.gone")),
	];
	return steps.some(Boolean) && notice("info precautions", t("me.precautions"), steps);
}

/** @param {Entry} entry @param {Route} route */
async function overview(entry, route) {
	const { me } = session;
	return [
		h(
			"div",
			"split",
			h("h1", "", me?.name ? said(me.name) : t("tab.me")),
			h("span", "whole", link("/me/switch", t("me.switch"))),
		),
		!entry.holder && gate(),
		backupReminder() || precautions(entry),
		await sectionList(route),
		(me || entry.holder || uses().wallet) &&
			h(
				"div",
				"card menu",
				(me || entry.holder) && link("/power", t("power.title")),
				uses().wallet && link("/wallet", t("wallet.title")),
			),
		tokenPower.parts?.holderAccount() || signOutButton(entry),
	];
}

/** @param {Route} route */
export default async function me(route) {
	await loadMePhrases();
	const [wanted, offer] = route.args;
	const back = route.query.get("back") || "/";
	const { entry } = session;
	if (!isSecureContext || (!entry && sections(wanted).some((each) => each && each[0] === wanted)))
		return [h("h1", "", t("tab.me")), insecure(), await sectionList(route)];
	if (wanted === "link") return linkPage(offer);
	if (wanted === "sign-in") return signInPage(back);
	if (!entry) return [...(await signInPage(back)), await sectionList(route)];
	if (wanted === "switch") return switchPage(back);
	if (wanted === "keep" && !entry.holder && (lacksBackup(entry) || !entry.hasBackup)) return keepPage(entry, back);
	return overview(entry, route);
}
