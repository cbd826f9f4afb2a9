// Components that summarise register acts.
import { departureOf } from "../lib/departure.js";
import { h } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { replacementsOf } from "../lib/register.js";
import { go } from "../lib/route.js";
import {
	ask,
	askRows,
	hasTrustedRecovery,
	session,
} from "../lib/session.js";
import { rich, t, term } from "../lib/words.js";
import { fingerprint } from "../protocol/network.js";
import { badge, isVacancy, link, nameOf, notice, person, quiet, row } from "./basics.js";
import { tick } from "./form.js";
import { newestRule } from "./problem.js";

/** @import { Act, AnyAct, CouncilAct } from "../lib/answers.js" */

/** @type {Record<string, string>} */
const TONES = { open: "info", delayed: "warn", done: "good", failed: "bad", unreversed: "bad" };

/** @param {Act} act */
function titlePhrase(act) {
	const { kind, own, contested } = act;
	if (own) return "act.replaceOwn";
	if (contested) return "act.replaceContested";
	return /** @type {"act.invite"} */ (`act.${departureOf(act) ?? kind}`);
}

/** @param {Act} act */
export const actTitle = (act) =>
	rich(titlePhrase(act), {
		count: act.count,
		name: nameOf(act.account ?? "", act.name),
	});

/** @param {AnyAct & Partial<Act>} act */
const isReport = ({ kind = "", ground = "" }) => Boolean(departureOf({ kind, ground }));

/** A council act stays "done" in the ledger after the voters have rejected it.
 * @param {AnyAct & Partial<CouncilAct>} act */
function shownActState({ state, ratification_state, revert_failure }) {
	if (ratification_state !== "rejected") return state;
	return revert_failure ? "unreversed" : "reversed";
}

/** @param {AnyAct} act */
export const actLabels = (act) =>
	row(
		isReport(act) && act.state === "done"
			? badge("plain", t("member.ended"))
			: badge(TONES[shownActState(act)] ?? "plain", term("actState", shownActState(act))),
		h("span", "quiet", t("act.number", { number: act.act })),
	);

/** @param {AnyAct} act */
export const actByline = (act) =>
	quiet(
		rich(isReport(act) ? "act.recordedBy" : "act.by", {
			name: person(act.author, act.author_name),
			time: moment(act.created_ms),
		}),
	);

/** @param {AnyAct} act */
export const actDue = (act) => [
	term("due", act.state, t("due.past")),
	moment(act.due_ms),
];

/** @param {Act} act */
export const generalAppealLink = ({ general_appeal }) =>
	general_appeal !== undefined && h("p", "", link(`/proposal/${general_appeal}`, t("general.covered")));

/** @param {Act} act */
export const actCard = (act) =>
	h(
		"article",
		{ id: `act-${act.act}`, class: "card" },
		actLabels(act),
		h("h3", "", link(`/act/${act.act}`, actTitle(act))),
		actByline(act),
		generalAppealLink(act),
	);

/** The acts that wait for the member as a registrar or a guardian. */
export async function actsToApprove() {
	const approver = session.me?.account;
	const acts = approver ? await askRows("register.acts", "acts", { approver }) : [];
	return (
		acts.length > 0 &&
		h(
			"section",
			{ id: "approvals", class: "stack" },
			h("h2", "", t("register.waiting")),
			acts.map(actCard),
		)
	);
}

/** Whether the member may approve an open act. A replacement has its own
 * guardians, who need not be those that the account names now.
 * @param {Act} act */
export async function mayApprove({ act, account, kind }) {
	const { me } = session;
	if (!me || me.registrar || kind !== "replace") return Boolean(me?.registrar);
	const acts = await askRows("register.acts", "acts", { account, approver: me.account });
	return acts.some((each) => each.act === act);
}

/** Notices about registrars who cannot act, because their seat has not followed
 * their new key: SPEC members 6.5.
 * @param {string | null} [only] the current key of the one registrar to report */
export async function heldSeats(only) {
	const { members } = await ask("registrars.get");
	return Promise.all(
		members.map(async (seat) => {
			if (isVacancy(seat)) return null;
			const { account, name, former_key } = await ask("member.get", {
				account: seat,
			});
			if (!former_key || (only && only !== account)) return null;
			const held = (await replacementsOf(seat)).some((act) => act.holds_seat);
			return notice(
				"warn",
				h(
					"p",
					"",
					rich(held ? "register.seatHeld" : "register.seatLost", {
						name: nameOf(account, name),
					}),
				),
			);
		}),
	);
}

/** Notices about the council seat and the guardians that a recovery can cost a
 * member: SPEC members 4.6 and 6.5.
 * @param {string} key a current or former key of the member */
export async function recoveryRisks(key) {
	const [member, council] = await Promise.all([
		ask("member.get", { account: key }),
		ask("council.get"),
	]);
	return [
		council.members.includes(member.account) &&
			notice("warn", t("recover.council"), hasTrustedRecovery() && ` ${t("recover.keepsSeat")}`),
		member.guardians.length > 0 && notice("info", newestRule(t("guardians.removal"))),
	];
}

/** The new key's fingerprint. Both devices show it, so that it can be
 * compared by voice.
 * @param {string} key */
export const keyCode = (key) =>
	h(
		"p",
		"change",
		h("small", "", t("lost.code")),
		h("strong", "", h("code", { id: "key-code" }, fingerprint(key))),
	);

/** A checkbox with which the approver confirms having spoken to the member,
 * because anybody can request a new key for any account. */
export function vouching() {
	const box = h("input", { type: "checkbox", name: "vouch", "data-transient": true });
	return {
		element: h("div", "field", tick(box, t("recover.vouch"))),
		demand() {
			if (!box.checked) throw new Mistake("recover.askFirst", {}, box);
		},
	};
}

/** Goes to the act that the member has just proposed. */
export async function showOwnAct() {
	const page = await ask("register.acts").catch(() => null);
	const own = page?.acts.find((act) => act.author === session.me?.account);
	go(own ? `/act/${own.act}` : "/people?show=history", t("saved"));
}
