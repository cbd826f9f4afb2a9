// Invitation page: #/join/SEED/GENESIS_HASH[/NAME].
import { h } from "../lib/dom.js";
import { findKey, keyFor, lacksBackup, listKeys } from "../lib/keyring.js";
import { derivedKeyFor, proofFor, signingKey } from "../lib/passkey.js";
import { holdInvitation, isKey, reload } from "../lib/route.js";
import { checkLink, findMember, session, useKey } from "../lib/session.js";
import { communityName } from "../lib/site.js";
import { networkOfLink } from "../lib/successor.js";
import { suggestedName } from "../lib/suggested-name.js";
import { hasPasskeys, prefersPasskey } from "../lib/webauthn.js";
import { rich, t } from "../lib/words.js";
import { verifyKeyChange } from "../me/key-change.js";
import { nameField } from "../me/name.js";
import { loadMePhrases } from "../me/phrases.js";
import { personalData } from "../me/privacy.js";
import { signInCard, signInPage } from "../me/sign-in.js";
import { autosave, forgetInput } from "../parts/autosave.js";
import { button, fold, notice, quiet, row, said } from "../parts/basics.js";
import { contactLine } from "../parts/community.js";
import { form, submit } from "../parts/form.js";
import { insecure } from "../parts/gate.js";
import { keyFromSeed } from "../protocol/keys.js";

/** @import { Entry } from "../lib/keyring.js" */
/** @import { Route } from "../lib/route.js" */
/** @import { Key } from "../protocol/keys.js" */

/** Replaces the invitation in the address. Until then, a mail app can pass it to a browser.
 * @param {Entry} entry @param {string} path */
function enter({ account }, path, message = "") {
	useKey(account);
	holdInvitation([]);
	history.replaceState(null, "", `#${path}`);
	reload(message);
}

/** A mail app's browser may forget the key when it closes, so a backup comes first.
 * @param {Entry} entry */
const firstPage = (entry) => (lacksBackup(entry) ? "/me/keep" : "/");

/** @param {string} invited @param {Entry} entry @param {string | number | bigint} [height] */
async function welcome(invited, entry, height) {
	await verifyKeyChange(invited, entry.account, height);
	enter(entry, firstPage(entry), t("join.welcome"));
}

/** The link of `bcai-gov setup` has the key of the first registrar, which
 * replaces itself (SPEC members 4.5). The name comes first, so that the link still
 * works if the name is refused.
 * @param {Key} first @param {{ key: string, proof: string, name: string }} own */
async function takeOver(first, { key, proof, name }) {
	const { client } = session;
	if (name && (await findMember(first.account))?.name !== name)
		await client.send(first, { set_name: { name } });
	return client.send(first, {
		register_act: { kind: "replace", member: first.account, key, proof },
	});
}

/** Accepts the invitation. The new key is stored before it is sent to the
 * network.
 * @param {Key} invitation @param {string} name @param {boolean} withPasskey
 * @param {boolean} isFirst */
async function accept(invitation, name, withPasskey, isFirst) {
	const { client } = session;
	const invited = invitation.account;
	// An attempt whose answer was lost may have succeeded, with the name from before an edit.
	for (const made of await listKeys()) {
		const member = made.invitation === invited && (await findMember(made.account));
		if (!member) continue;
		if ((member.name ?? "") !== name) await client.send(await signingKey(client, made), { set_name: { name } });
		return welcome(invited, made);
	}
	const entry = await (withPasskey
		? derivedKeyFor(client, name, "invitation", invited)
		: keyFor("invitation", invited));
	const { account } = entry;
	const proof = await proofFor(client, entry, invited);
	const own = { key: account, proof, name };
	const sent = await (isFirst ? takeOver(invitation, own) : client.send(invitation, { accept: own }));
	await welcome(invited, entry, sent.height);
}

/** The link itself gives no access any more, because others may have read it.
 * @param {string} account whose invitation it was */
async function used(account) {
	const entry = await findKey(account);
	if (!entry)
		return [
			h("p", "", t("join.used"), " ", t("join.fetchCode")),
			await signInCard("/"),
			quiet(t("join.notYou")),
		];
	return row(
		button(t("continue"), () => enter(entry, firstPage(entry)), "primary"),
		button(t("join.elsewhere"), () => enter(entry, "/me/code")),
	);
}

/** @param {Key} invitation @param {string} suggested a name, or "" @param {boolean} isFirst */
async function joinForm(invitation, suggested, isFirst) {
	const name = nameField(suggested, isFirst);
	const fields = h("div", "stack", name.element);
	// An interrupted attempt leaves a new key on this device.
	autosave(fields, `invitation ${invitation.account}`, true);
	const withPasskey = (/** @type {string} */ style) => submit(t("join.passkey"), style, "passkey");
	const [usual, other] = (await prefersPasskey())
		? [withPasskey("primary"), submit(t("join.without"), "")]
		: [submit(t("join.accept")), (await hasPasskeys()) && withPasskey("")];
	const otherWays = other && fold(t("join.other"), row(other));
	const element = form("join", fields, usual, async ({ value }) => {
		await accept(invitation, name.read(), value === "passkey", isFirst).catch((error) => {
			if (otherWays && value === "passkey") otherWays.open = true;
			throw error;
		});
		forgetInput(fields);
	});
	element.append(h("div", "", otherWays, fold(t("privacy.title"), personalData())));
	return element;
}

/** @param {string} seed @param {string} suggested */
async function offer(seed, suggested) {
	const invitation = await keyFromSeed(seed);
	const invited = await findMember(invitation.account);
	if (!invited)
		return notice("info", t("join.unknown"), contactLine(), row(button(t("again"), () => reload())));
	const hasNewerLink = invited.former_key && ["invited", "expired"].includes(invited.state);
	if (hasNewerLink) return notice("info", t("error.invitation_void"), contactLine());
	if (invited.former_key) return used(invited.account);
	const isFirst = invited.registrar && !invited.invited_by;
	if (invited.state !== (isFirst ? "member" : "invited"))
		return notice("info", t("error.invitation_void"), contactLine());
	const inviter = invited.invited_by_name;
	return [
		isFirst && h("p", "", t("join.first")),
		inviter && h("p", "", rich("join.by", { name: said(inviter) })),
		session.me && notice("info", t("join.second")),
		h("div", "card", await joinForm(invitation, suggested, isFirst)),
	];
}

/** @param {Route} route */
export default async function join({ args: [seed, network, name] }) {
	await loadMePhrases();
	const heading = h("h1", "", rich("join.title", { name: said(communityName()) }));
	if (!isSecureContext) return [heading, insecure()];
	// Earlier releases left this address, without the invitation, in bookmarks.
	if (!seed) return session.entry ? [heading, await used(session.entry.account)] : signInPage("/");
	checkLink(networkOfLink(network), isKey(seed));
	return [heading, await offer(seed, suggestedName(name))];
}
