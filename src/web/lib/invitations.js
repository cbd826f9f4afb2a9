// Creation of invitations. Their secrets are stored on this device, indexed by
// public key, in the order of the registrar's list.
import { isRefusal } from "../protocol/errors.js";
import { keyFromSeed, newSeed } from "../protocol/keys.js";
import { confirmed } from "./confirmed.js";
import { Mistake } from "./mistake.js";
import { fullLink } from "./route.js";
import { session } from "./session.js";
import { recall, remember } from "./storage.js";
import { nameSuffix } from "./suggested-name.js";

/** @typedef {Pick<import("./people.js").People, "people" | "columns">} People */

/** An invitation with its row of the list. Only a list's first invitation has
 * `columns`, and a list without a header has neither `columns` nor `cells`.
 * A new link has no row of its own, but names the invitation that it `renews`.
 * `isSent` means that the link was passed to the registrar's own mail program.
 * @typedef {{label: string, link: string, cells?: string[],
 *	columns?: string[], renews?: string, isSent?: boolean}} Held */

/** @returns {Record<string, Held>} */
export const heldInvitations = () => recall("invitations") ?? {};

/** @param {string[]} accounts */
export function forgetInvitations(accounts) {
	const held = heldInvitations();
	const unwanted = new Set(accounts);
	/** The titles of a removed row pass to the next row. @type {string[] | undefined} */
	let columns;
	for (const [account, row] of Object.entries(held)) {
		row.columns ??= columns;
		columns = unwanted.has(account) ? row.columns : undefined;
		if (unwanted.has(account) || unwanted.has(row.renews ?? "")) delete held[account];
	}
	remember("invitations", held);
}

/** @param {string} account */
export function markSent(account) {
	const held = heldInvitations();
	if (held[account]) remember("invitations", { ...held, [account]: { ...held[account], isSent: true } });
}

export async function newSecret() {
	const seed = newSeed();
	const link = fullLink(`/join/${seed}/${session.client.genesisHash}`);
	return { account: (await keyFromSeed(seed)).account, link };
}

/** The last attempt, reused on a retry so that nobody is invited twice.
 * @type {{rows: string, secrets: {account: string, link: string}[]} | undefined} */
let unsettled;

/** @param {People} list */
const rowsOf = ({ people }) => JSON.stringify(people.map(({ cells }) => cells));

/** @param {People} list */
export const isRetry = (list) => unsettled?.rows === rowsOf(list);

/** Creates invitations. The secrets are stored before the act is sent,
 * because no other copy exists.
 * @param {import("../protocol/keys.js").Key} key the registrar's
 * @param {People} list @param {number} expires_ms
 * @returns the invitations' public keys, in the order of the list */
export async function invite(key, list, expires_ms) {
	const { people, columns } = list;
	const triedBefore = isRetry(list);
	if (!unsettled || !triedBefore)
		unsettled = {
			rows: rowsOf(list),
			secrets: await Promise.all(people.map(newSecret)),
		};
	/** @type {Record<string, Held>} */
	const made = {};
	unsettled.secrets.forEach(({ account, link }, i) => {
		const { label, name, cells } = people[i];
		made[account] = {
			label,
			link: link + nameSuffix(name),
			...(columns.length > 0 && (i === 0 ? { cells, columns } : { cells })),
		};
	});
	const keys = Object.keys(made).sort();
	remember("invitations", { ...heldInvitations(), ...made });
	if (!heldInvitations()[keys[0]]) throw new Mistake("key.notKept");
	navigator.storage?.persist?.();
	try {
		await confirmed(await session.client.send(key, { register_act: { kind: "invite", keys, expires_ms } }));
		unsettled = undefined;
		return Object.keys(made);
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
