// Forms for creating a key with a passkey, and for signing in with a passkey.
import { access, privateSite } from "../lib/access.js";
import { h } from "../lib/dom.js";
import { dropKey, listKeys } from "../lib/keyring.js";
import { Mistake } from "../lib/mistake.js";
import { choosePasskey, keepLocked } from "../lib/passkey.js";
import { go } from "../lib/route.js";
import { findMember, network, session, useKey } from "../lib/session.js";
import { confirmSuccessor } from "../lib/successor.js";
import { hasPasskeys, prefersPasskey } from "../lib/webauthn.js";
import { t } from "../lib/words.js";
import { Access } from "../protocol/access.js";
import { equal } from "../protocol/bytes.js";
import { Refusal } from "../protocol/errors.js";
import { PASSING, persist, READ_PATIENCE_MS, request } from "../protocol/http.js";
import { accountOf, keyFromSeed } from "../protocol/keys.js";
import { findPendingMember } from "../protocol/pending-key.js";
import { action, tick } from "../parts/form.js";
import { problem } from "../parts/problem.js";
import { refusalOfKey, restoreNotice } from "../private/refusal.js";

/** @import { Entry } from "../lib/keyring.js" */
/** @import { Phrase } from "../lib/words.js" */

/** For a form that makes a key. */
export async function passkeyChoice() {
	const offered = await hasPasskeys();
	const box = h("input", { type: "checkbox", name: "passkey", checked: await prefersPasskey() });
	return {
		element: offered && tick(box, t("passkey.protect")),
		read: () => offered && box.checked,
	};
}

/** @param {Entry} entry */
export const passkeyStatus = ({ passkey }) =>
	passkey && h("p", "", t("passkey.protected"), " ", passkey.wrapped && t("passkey.stays"));

/** Throws unless the seed belongs to an account. Every passkey gives some seed, even one
 * that was never used, was made for another network, or returns a wrong secret.
 * @param {string} seed @param {Phrase} phrase the error message */
async function requireAccount(seed, phrase) {
	const refusal = privateSite.isLocked && (await refusalOfKey(seed));
	if (refusal) throw Object.assign(new Mistake(phrase), { cause: refusal });
	if (!privateSite.isLocked && !(await findMember(accountOf(seed)))) throw new Mistake(phrase);
}

/** The lost key that the seed's key will replace, if that recovery is approved: SPEC members 6.9.
 * @param {string} seed @returns {Promise<string | undefined>} */
async function lostKeyOf(seed) {
	const key = await keyFromSeed(seed);
	if (!privateSite.isLocked) return (await findPendingMember(session.client, key.account))?.account;
	const guest = new Access(access.base, access.genesisHash);
	guest.useKey(key);
	try {
		return (await persist(READ_PATIENCE_MS, () => request(guest, "member.get", { pending_key: key.account }))).account;
	} catch (error) {
		if (error instanceof Refusal && !PASSING.includes(error.name)) return undefined;
		throw error;
	}
}

/** The entry of the passkey that the member chooses. */
async function chosenEntry() {
	confirmSuccessor();
	const { passkey, seed } = await choosePasskey(network());
	const keys = await listKeys();
	const known = keys.filter((each) => each.passkey && equal(each.passkey.id, passkey.id));
	if (!seed) {
		if (!known.length) throw new Mistake("passkey.keyGone");
		return known[0];
	}
	const held = keys.find((each) => each.account === accountOf(seed));
	const others = known.filter((each) => each !== held);
	const replaces = held ? held.replaces : await lostKeyOf(seed);
	// A stored key may be waiting for a recovery or a deposit. The key of an invitation
	// has an account unless joining failed.
	if (held ? held.invitation : !replaces)
		await requireAccount(seed, others.length ? "passkey.wrong" : "passkey.noAccount");
	const entry = await keepLocked(network(), seed, { ...held, passkey, replaces });
	// Earlier releases stored the key of a wrong secret.
	if (!held) for (const { account } of others) await dropKey(account);
	return entry;
}

/** @param {string} back where to go with the key */
export async function passkeySignIn(back) {
	const signIn = () =>
		chosenEntry().then(
			({ account }) => {
				useKey(account);
				go(back);
			},
			(error) => [problem(error), error.cause instanceof Error && restoreNotice(error.cause)],
		);
	return (await hasPasskeys()) && action("passkey", t("passkey.signIn"), signIn, "primary");
}
