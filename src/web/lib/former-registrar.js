// Deletion of a registrar's lists and links from a device on which nobody has that office any more.
import { isRefusal } from "../protocol/errors.js";
import { heldInvitations } from "./invitations.js";
import { listKeys } from "./keyring.js";
import { ask, findMember, session } from "./session.js";
import { deskPassName, remember } from "./storage.js";
import { forgetUnsent } from "./unsent.js";

const holdsLinks = () => Object.keys(heldInvitations()).length > 0;

/** @param {string} account */
function forgetDesk(account) {
	forgetUnsent(account, "people/add/");
	remember(deskPassName(account), null, "sessionStorage");
}

/** A seat that has not yet followed its registrar's new key still has the former key. */
async function hasRegistrarKey() {
	const [keys, { members }] = await Promise.all([listKeys(), ask("registrars.get")]);
	const seats = await Promise.all(members.map(async (seat) => [seat, (await findMember(seat))?.account]));
	// A browser that fails to list its keys must not lose the only copy of the links.
	return keys.length === 0 || keys.some(({ account }) => seats.flat().includes(account));
}

/** The links belong to the device, so they stay while any of its keys is a registrar's. Never fails. */
export async function forgetListsWithoutOffice() {
	const { entry, me } = session;
	if (!entry || me?.registrar) return;
	forgetDesk(entry.account);
	if (holdsLinks() && !(await hasRegistrarKey().catch(() => true))) remember("invitations", null);
}

/** The same after a members-only site has refused the device's only key. Other keys could not be checked.
 * @param {Error} refusal */
export async function forgetListsWithoutAccess(refusal) {
	const keys = isSecureContext && isRefusal(refusal, "not_a_member") ? await listKeys() : [];
	if (keys.length !== 1) return;
	forgetDesk(keys[0].account);
	remember("invitations", null);
}
