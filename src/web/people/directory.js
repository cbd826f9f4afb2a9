// Everybody in the register, joined with the site's list and this device's links.
import { listedPeople } from "../desk/listed.js";
import { h } from "../lib/dom.js";
import { ask, askRows, session } from "../lib/session.js";
import { t, term } from "../lib/words.js";
import { badge, nameOf } from "../parts/basics.js";
import { contactOf } from "./contact.js";
import { FORMER, WAITING } from "./states.js";

/** @import { Listed } from "../desk/listed.js" */
/** @import { Member } from "../lib/answers.js" */
/** @import { Contact, Delivery, Roster } from "./roster.js" */
/** Besides the register's states, an invitation can be "unapproved" or "withdrawing".
 * `isRenewing` means that a new link awaits approval. `endingAct` is the pending act that ends the membership or withdraws the invitation.
 * @typedef {Partial<Member> & {account: string, state: string, isRenewing?: boolean, endingAct?: number}} Account */
/** `row` is the key under which the site's list has, or would have, the person. `renewal` is a new link on this device that awaits approval.
 * @typedef {Account & {label: string, row: string, contact?: Contact & Delivery, held?: Listed,
 *	renewal?: {account: string, held: Listed}}} Entry */

export { FORMER, WAITING };
/** A larger register is loaded in the background, and reused for `KEPT_MS`. */
export const SMALL = 1000;
const KEPT_MS = 600_000;
const PAGE_ROWS = 200;
const LANES = 4;

/** The cursor of `member.list` is an account's index, so ranges can be read concurrently. */
async function fetchMembers() {
	/** @type {Map<number | string, Member>} */
	const found = new Map();
	let next = 0;
	let hasEnded = false;
	async function readRange() {
		let at = next;
		for (const end = (next += PAGE_ROWS); at < end; ) {
			const { members, cursor } = await ask("member.list", { limit: end - at, cursor: at ? `${at}` : undefined });
			for (const member of members) found.set(member.index ?? member.account, member);
			hasEnded ||= !cursor;
			at = Number(cursor ?? end);
		}
	}
	const hasMore = () => !hasEnded;
	await readRange();
	await Promise.all(Array.from({ length: LANES }, async () => {
		while (hasMore()) await readRange();
	}));
	return [...found.values()].sort((a, b) => a.index - b.index);
}

/** @type {{members: Member[], untilMs: number} | undefined} */
let kept;

export const hasKeptMembers = () => Number(kept?.untilMs) > Date.now();

export function forgetMembers() {
	kept = undefined;
}

async function readMembers() {
	if (kept && hasKeptMembers()) return kept.members;
	const members = await fetchMembers();
	if (members.length > SMALL) kept = { members, untilMs: Date.now() + KEPT_MS };
	return members;
}

/** The invitations of pending acts, by key, the keys of pending new links, and the acts of pending exclusions, by member. */
async function readPending() {
	/** @type {Map<string, Account>} */
	const found = new Map();
	const acts = session.me?.registrar ? await askRows("register.acts", "acts", { pending: true }) : [];
	for (const { act, kind, expires_ms } of acts.filter((each) => ["invite", "withdraw"].includes(each.kind))) {
		const state = kind === "invite" ? "unapproved" : "withdrawing";
		for (const { invitation } of (await ask("register.act", { act })).invitations)
			found.set(invitation, { account: invitation, invitation, state, expires_ms, invited_act: act });
	}
	const links = await Promise.all(acts.filter(({ kind }) => kind === "link").map(({ act }) => ask("register.act", { act })));
	const leaving = new Map(acts.filter(({ kind }) => kind === "exclude").map(({ account, act }) => [account, act]));
	return { pending: found, leaving, links: new Set(links.flatMap(({ invitations }) => invitations.map(({ invitation }) => invitation))) };
}

/** The row of the device's list, with the account's current link.
 * @param {Map<string | null | undefined, Listed>} listed @param {Account} account */
function heldFor(listed, { account, invitation, link_act, state }) {
	const first = listed.get(invitation);
	if (!link_act || state !== "invited") return first;
	const renewed = listed.get(account);
	return renewed && { ...(first ?? renewed), link: renewed.link, isSent: renewed.isSent };
}

/** The state of a mail concerns only the link that it contained.
 * @param {(Contact & Delivery) | undefined} stored @param {Account} account */
const currentMail = (stored, { account, invitation, state }) =>
	stored && state === "invited" && (stored.link ?? invitation) !== account
		? { ...stored, mail: undefined, reply: undefined }
		: stored;

/** @param {Account[]} accounts @param {Roster} roster @returns {Entry[]} */
export function withContacts(accounts, roster) {
	const listed = session.me?.registrar ? listedPeople() : new Map();
	/** An account without an invitation may have changed its key since its row was stored. */
	const byIndex = new Map(Object.entries(roster.people).flatMap(([key, { index }]) => (index === undefined ? [] : [[index, key]])));
	return accounts.map((account) => {
		const first = listed.get(account.invitation);
		const row = account.invitation ?? byIndex.get(account.index ?? -1) ?? account.account;
		const contact = currentMail(roster.people[row], account) ?? (first && contactOf(first));
		const expires_ms = account.link_expires_ms ?? account.expires_ms;
		return { ...account, expires_ms, row, held: heldFor(listed, account), contact, label: account.name ?? contact?.name ?? "" };
	});
}

/** Pending acts are read first, so that an approval in between hides nobody.
 * @param {Roster} roster */
export async function readDirectory(roster) {
	const { pending, leaving, links } = await readPending();
	const members = (await readMembers()).map((member) => {
		const waiting = pending.get(member.account);
		pending.delete(member.invitation ?? "");
		if (leaving.has(member.account)) return { ...member, endingAct: leaving.get(member.account) };
		return waiting?.state === "withdrawing" ? { ...member, state: "withdrawing", endingAct: waiting.invited_act } : member;
	});
	const renewals = new Map([...(links.size > 0 ? listedPeople() : [])].flatMap(([account, held]) =>
		links.has(account) ? [[held.renews, { account, held }]] : []));
	return withContacts([...members, ...pending.values()], roster).map((entry) =>
		({ ...entry, isRenewing: links.has(entry.contact?.link ?? ""), renewal: renewals.get(entry.row) }));
}

/** Whether the invitation works, or will once it is approved. @param {Account} entry */
export const isUsable = ({ state, expires_ms }) =>
	["invited", "unapproved"].includes(state) && Number(expires_ms) > session.client.now();

/** @param {Entry} entry */
export const shownName = ({ account, label, index, invitation }) =>
	label || !(session.oneVoteEach || invitation)
		? nameOf(account, label)
		: h("i", "", t("people.nameless"), index !== undefined && ` (${index + 1})`);

/** A death is an exclusion in the ledger, so all former members get the same words.
 * @param {Entry} entry */
export const stateBadge = ({ state, endingAct }) =>
	state === "member"
		? Boolean(endingAct) && badge("plain", t("list.leaving"))
		: badge("plain", FORMER.includes(state) ? t("member.ended") : term("people", state, term("standing", state)));
