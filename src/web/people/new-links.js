// New links for listed members without access, who keep their accounts: SPEC members 4.9.
import { nodeHeight } from "../lib/checks.js";
import { confirmed } from "../lib/confirmed.js";
import { h } from "../lib/dom.js";
import { heldInvitations, newSecret } from "../lib/invitations.js";
import { Mistake } from "../lib/mistake.js";
import { reload } from "../lib/route.js";
import { askRows, findMember, hasListVotes, parameters, session } from "../lib/session.js";
import { remember } from "../lib/storage.js";
import { nameSuffix } from "../lib/suggested-name.js";
import { t } from "../lib/words.js";
import { quiet } from "../parts/basics.js";
import { action } from "../parts/form.js";
import { provenRegisterAct } from "../protocol/proven.js";
import { isMailed, mailRequest } from "./addresses.js";
import { forgetMembers, isUsable, readDirectory } from "./directory.js";
import { changeRoster, unlockDesk } from "./roster.js";

/** @import { Key } from "../protocol/keys.js" */
/** @import { Entry } from "./directory.js" */
/** @import { Roster } from "./roster.js" */

const LINKS_MAX = 1000;

/** The secrets are stored before the act is sent, because no other copy exists.
 * @param {Key} key the registrar's @param {Entry[]} entries at most `LINKS_MAX`
 * @returns {Promise<Entry[]>} the entries with their new links */
export async function giveLinks(key, entries, expires_ms = 0) {
	if (entries.length === 0) return [];
	const renewed = await Promise.all(entries.map(async (entry) => {
		const { account, link } = await newSecret();
		return { ...entry, account, held: { label: entry.label, link: link + nameSuffix(entry.label), text: "", cells: new Map() } };
	}));
	renewed.sort((a, b) => (a.account < b.account ? -1 : 1));
	const made = renewed.map(({ account, row, held: { label, link } }) => [account, { label, link, renews: row }]);
	remember("invitations", { ...heldInvitations(), ...Object.fromEntries(made) });
	if (!heldInvitations()[renewed[0].account]) throw new Mistake("key.notKept");
	const act = { kind: "link", keys: renewed.map(({ account }) => account), accounts: renewed.map(({ index }) => Number(index)), expires_ms };
	await confirmed(await session.client.send(key, { register_act: act }).finally(forgetMembers));
	return renewed;
}

/** Whether the act that gave this link has all its approvals. @param {Entry} renewed */
export const isInEffect = async ({ account }) => Boolean(await findMember(account));

/** The end of the last announced meeting through which a new link would work, or now. */
async function neededUntil() {
	const now = session.client.now();
	const meetings = session.oneVoteEach ? await askRows("meeting.list", "meetings", { state: "announced" }) : [];
	const limit = now + Number((await parameters())["invitation.expiry_ms"].value);
	return Math.max(now, ...meetings.map(({ ends_ms }) => Number(ends_ms)).filter((ms) => ms < limit));
}

/** @param {Entry[]} atHand @param {Entry[]} lacking */
async function mailLinks(atHand, lacking) {
	const key = await unlockDesk();
	const renewed = await giveLinks(key, lacking);
	await changeRoster(key, [...atHand, ...renewed].map((entry) => mailRequest(entry)));
	const needsApproval = !(await isInEffect(renewed[0]));
	reload(`${t("mail.requested", { count: atHand.length + renewed.length })} ${needsApproval ? t("people.linksLater") : ""}`);
}

/** @param {Entry} entry */
const isReachable = ({ contact }) => Boolean(contact?.address && !contact.problem && contact.mail !== "failed");

/** The one step that mails a working link to everybody who lacks it. A link at hand is
 * reused, because a new link costs a founding member the exemption from probation.
 * Returns null if nobody needs a new link.
 * @param {Entry[]} entries @param {Roster} roster */
export async function mailMissingLinks(entries, { sender }) {
	const reachable = entries.filter((entry) => ["invited", "expired"].includes(entry.state) && !entry.isRenewing && isReachable(entry));
	if (sender === "none" || reachable.length === 0 || !(await hasListVotes())) return null;
	const untilMs = await neededUntil();
	const lasts = (/** @type {Entry} */ entry) => isUsable(entry) && Number(entry.expires_ms) > untilMs;
	const unserved = reachable.filter((entry) => !lasts(entry) || !isMailed(entry));
	const atHand = unserved.filter((entry) => lasts(entry) && entry.held);
	const lacking = unserved.filter((entry) => !lasts(entry) || !entry.held).slice(0, LINKS_MAX);
	const voided = lacking.filter(isUsable).length;
	return lacking.length === 0 ? null : h(
		"div",
		"field",
		action("mail-links", t("mail.links", { count: atHand.length + lacking.length }), () => mailLinks(atHand, lacking), "primary"),
		voided > 0 && quiet(t("mail.voids", { count: voided })),
	);
}

/** The step that renews the expired links that cannot be mailed, so that they can be printed or saved.
 * @param {Entry[]} entries @param {Roster} roster */
export async function renewUnmailed(entries, { sender, isLocked }) {
	const expired = entries.filter((entry) =>
		entry.state === "expired" && entry.label && !entry.isRenewing && (sender === "none" || !isReachable(entry))).slice(0, LINKS_MAX);
	return !isLocked && expired.length > 0 && (await hasListVotes()) &&
		action("renew-all", t("people.renewAll", { count: expired.length }), async () => {
			const [renewed] = await giveLinks(await unlockDesk(), expired);
			reload(t((await isInEffect(renewed)) ? "saved" : "people.linksLater"));
		});
}

/** The members whom a link act names, according to a state proof.
 * @param {number} act @param {Roster} roster */
export async function linkedEntries(act, roster) {
	const [{ value }, entries] = await Promise.all([provenRegisterAct(session.client, act, await nodeHeight()), readDirectory(roster)]);
	const indices = new Set(value?.accounts);
	return entries.filter(({ index }) => indices.has(index ?? -1));
}
