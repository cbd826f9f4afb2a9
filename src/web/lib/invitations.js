// Creation of invitations. Their secrets are stored on this device, indexed by
// public key.
import { isRefusal } from "../protocol/errors.js";
import { keyFromSeed, newSeed } from "../protocol/keys.js";
import { Mistake } from "./mistake.js";
import { fullLink } from "./route.js";
import { send, session } from "./session.js";
import { recall, remember } from "./storage.js";

/** @returns {Record<string, {label: string, link: string} | undefined>} */
export const heldInvitations = () => recall("invitations") ?? {};

/** @param {string[]} accounts */
export function forgetInvitations(accounts) {
	const held = heldInvitations();
	for (const account of accounts) delete held[account];
	remember("invitations", held);
}

/** @param {string} label */
async function newSecret(label) {
	const seed = newSeed();
	const link = fullLink(`/join/${seed}/${session.client.genesisHash}`);
	return [(await keyFromSeed(seed)).account, { label, link }];
}

/** The last attempt, reused on a retry so that nobody is invited twice.
 * @type {{list: string, secrets: unknown[][]} | undefined} */
let unsettled;

/** Creates invitations. The secrets are stored before the act is sent,
 * because no other copy exists.
 * @param {string[]} labels whom each is for; they stay on this device
 * @param {number} expires_ms */
export async function invite(labels, expires_ms) {
	const list = labels.join("\n");
	const triedBefore = unsettled?.list === list;
	if (!unsettled || !triedBefore)
		unsettled = { list, secrets: await Promise.all(labels.map(newSecret)) };
	const made = Object.fromEntries(unsettled.secrets);
	const keys = Object.keys(made).sort();
	remember("invitations", { ...heldInvitations(), ...made });
	if (!heldInvitations()[keys[0]]) throw new Mistake("key.notKept");
	navigator.storage?.persist?.();
	try {
		await send({ register_act: { kind: "invite", keys, expires_ms } });
		unsettled = undefined;
	} catch (error) {
		// After any other error this attempt or an earlier one may have become
		// final, so keep the secrets.
		if (
			!triedBefore &&
			isRefusal(error, "bad_dates", "unauthorised", "member_rate_limited")
		) {
			forgetInvitations(keys);
			unsettled = undefined;
		}
		throw error;
	}
}
