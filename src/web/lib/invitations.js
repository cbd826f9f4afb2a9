// The secrets of the invitations made on this device, by their public keys.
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

/** Trying the same list again must not invite everybody twice.
 * @type {{list: string, secrets: unknown[][]} | undefined} */
let unsettled;

/** The secrets are stored before the act is sent: nobody else has them.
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
		// After other errors the act, or the one tried before, may be final.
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
