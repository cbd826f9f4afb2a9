// Page of one register act, with forms to approve, withdraw or appeal it.
import { checkName, checkRegisterAct, registerTerms } from "../lib/checks.js";
import { departureOf, shownGround } from "../lib/departure.js";
import { h } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { failedImport } from "../lib/on-demand.js";
import { loadPagePhrases } from "../lib/on-demand.js";
import { mayInsist, replacementsOf } from "../lib/register.js";
import { go, reload } from "../lib/route.js";
import { ask, send, session } from "../lib/session.js";
import { loadPhrases, t, term } from "../lib/words.js";
import {
	actByline,
	actDue,
	actLabels,
	actTitle,
	generalAppealLink,
	heldSeats,
	keyCode,
	mayApprove,
	recoveryRisks,
	vouching,
} from "../parts/acts.js";
import {
	facts,
	fold,
	link,
	notice,
	people,
	person,
	quote,
} from "../parts/basics.js";
import { depositNote } from "../parts/deposit.js";
import {
	action,
	field,
	form,
	input,
	readText,
	submit,
	textarea,
} from "../parts/form.js";
import { invitationReview } from "../parts/invite-review.js";
import { explain, newestRule } from "../parts/problem.js";
import { forgetMembers } from "../people/directory.js";

/** @import { Answers, Say } from "../lib/answers.js" */
/** @import { Route } from "../lib/route.js" */

/** @typedef {Answers["register.act"]} Act */

export const live = () => ({ types: ["register"], everybody: true });

/** @param {Say} say */
const tallied = (say) => say.needed > 0 && t("act.approvals", say);

/** @param {Act} act */
const particulars = (act) =>
	h(
		"div",
		"card",
		quote(shownGround(act)),
		facts(
			[
				t("standing.member"),
				act.account && person(act.account, act.name),
			],
			[
				t("act.approvedBy"),
				act.approvals.length > 0 &&
					people(act.approvals, act.approvals_names),
			],
			[t("register.registrars"), act.pending && tallied(act.registrars)],
			[t("guardians.title"), act.pending && tallied(act.guardians)],
			actDue(act),
			[
				t("act.appealUntil"),
				act.appeal_until_ms && moment(act.appeal_until_ms),
			],
			[t("registrar.expires"), act.expires_ms && moment(act.expires_ms)],
			[
				t("act.appeal"),
				act.appeal_state &&
					link(
						`/proposal/${act.appeal}`,
						term("state", act.appeal_state),
					),
			],
		),
		act.new_key && keyCode(act.new_key),
		act.failure && notice("bad", explain(act.failure)),
	);

/** Notices about the special cases of a key replacement. @param {Act} act */
async function replacementNotes(act) {
	const { account, new_key, pending } = act;
	if (!account || !new_key) return null;
	const insist =
		!pending && (await mayInsist(await replacementsOf(account), new_key));
	return [
		act.wallet && notice("info", t("act.wallet")),
		act.own && notice("info", t("act.own")),
		act.contested && pending && notice("warn", t("act.contested")),
		insist && notice("info", t("act.insist")),
		...(pending ? await recoveryRisks(account) : []),
		...(act.holds_seat ? await heldSeats(account) : []),
	];
}

/** @param {Act} act */
async function approve(act) {
	const { account, name, author, author_name } = act;
	await checkRegisterAct(act.act, registerTerms(act));
	// Invitations contain no names, so verify the author's name instead.
	await checkName(
		account ? { account, name } : { account: author, name: author_name },
	);
	await send({ register_approve: { act: act.act } });
	forgetMembers();
	reload(t("saved"));
}

/** @param {Act} act */
async function approval(act) {
	const { kind, state, approvals } = act;
	const { me } = session;
	if (!me || state !== "open" || approvals.includes(me.account)) return null;
	const vouch = kind === "replace" ? vouching() : null;
	return (
		(await mayApprove(act)) &&
		h(
			"div",
			{ id: "approve" },
			form(
				"approve",
				vouch?.element,
				submit(t("act.approve")),
				async () => {
					vouch?.demand();
					await approve(act);
				},
			),
		)
	);
}

/** @param {Act} act */
const retraction = ({ act, pending, author }) =>
	pending &&
	author === session.me?.account &&
	action(
		"retract",
		t("act.retract"),
		async () => {
			await send({ register_object: { act } });
			reload(t("saved"));
		},
		"danger",
	);

/** The appeal form. A replaced key may appeal against its replacement: SPEC
 * members 5.1.
 * @param {Act} act */
async function appeal(act) {
	const own =
		act.kind === "replace" && act.state === "done"
			? session.entry?.account === act.old_key
			: session.me?.account === act.account;
	if (
		!(own
			? act.member_may_appeal
			: act.may_appeal && session.me?.state === "member")
	)
		return null;
	// The title names no member, because it outlasts the removal of a name.
	const title = t("act.appealTitle", { number: act.act });
	return fold(
		t("act.toVote"),
		h("p", "", t("act.appealWhat"), " ", newestRule(t("act.appealWho"))),
		await appealForm(act.act, title, own),
	);
}

/** @param {number} act @param {string} proposedTitle @param {boolean} isFree */
export async function appealForm(act, proposedTitle, isFree) {
	const title = input("title", { value: proposedTitle });
	const reason = textarea("reason", 2);
	return form(
		"appeal",
		[
			field(t("propose.heading"), title),
			field(t("reference.optional"), reason, t("reference.appeal")),
			!isFree && (await depositNote()),
		],
		submit(t("propose.submit")),
		async () => {
			const { proposal } = await send({
				submit: {
					type: "standard",
					title: readText(title, 200, true),
					description: readText(reason, 16_384),
					actions: [{ kind: "appeal", act }],
				},
			});
			go(`/proposal/${proposal}`, t("propose.submitted"));
		},
	);
}

/** @param {Route} route */
export default async function actPage({ args }) {
	await loadPagePhrases();
	const act = await ask("register.act", { act: Number(args[0]) });
	const id = JSON.stringify([registerTerms(act), act.name, act.author_name]);
	const hasPeople = act.invitations.length > 0;
	if (hasPeople) await Promise.all(["desk", "people"].map(loadPhrases)).catch(failedImport);
	return [
		actLabels(act),
		h("h1", { "data-id": id }, actTitle(act)),
		actByline(act),
		generalAppealLink(act),
		particulars(act),
		await replacementNotes(act),
		departureOf(act) && notice("info", t(act.departure && act.pending ? "act.reported" : "act.recorded")),
		hasPeople && (await invitationReview(act)),
		await approval(act),
		retraction(act),
		await appeal(act),
	];
}
