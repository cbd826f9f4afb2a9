// Warnings shown above every page when the member faces a key replacement or an
// exclusion, relies on a former member, or has an old key that acts.
import { privateSite } from "../lib/access.js";
import { confirmed } from "../lib/confirmed.js";
import { departureOf, shownGround } from "../lib/departure.js";
import { byId, fill, h } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { news } from "../lib/live.js";
import { reload } from "../lib/route.js";
import { hasNewestRules, send, session } from "../lib/session.js";
import { delayed } from "../lib/timers.js";
import { language, rich, t } from "../lib/words.js";
import { link, notice, person, quote } from "./basics.js";
import { action } from "./form.js";

/** @import { Act } from "../lib/answers.js" */

const BALLOT_CHECK_MS = 1000;

/** @param {Act} act */
function due({ state, appeal_state, general_appeal, due_ms }) {
	if (general_appeal || ["submitted", "voting", "queued"].includes(appeal_state ?? ""))
		return t("alarm.suspended");
	return state === "delayed" && t("alarm.due", { time: moment(due_ms) });
}

/** @param {Act} act */
const objection = ({ act, wallet, departure }) =>
	action(
		"object",
		t(departure ? "alarm.deny" : "alarm.object"),
		async () => {
			await confirmed(await send({ register_object: { act } }));
			if (departure) reload(t("alarm.denied"));
			else if (wallet) reload(t("alarm.walletStopped"));
			else reload(t("alarm.objected") + (hasNewestRules() ? ` ${t("alarm.objectedForNow")}` : ""));
		},
		"danger",
	);

/** @param {Act} act */
const replacement = (act) =>
	notice(
		"bad loud",
		h("strong", "", t("alarm.replace")),
		h(
			"p",
			"",
			act.wallet
				? t("alarm.wallet")
				: rich("alarm.replaceBy", { name: person(act.author, act.author_name) }),
			" ",
			due(act),
		),
		act.contested
			? [
					h("p", "", t("act.contested")),
					link(`/act/${act.act}`, t("alarm.appeal")),
				]
			: objection(act),
	);

/** @param {Act} act */
const exclusion = (act) =>
	notice(
		"bad",
		h("strong", "", t(departureOf(act) ? "alarm.departure" : "alarm.exclude")),
		quote(shownGround(act)),
		due(act),
		act.departure && objection(act),
		link(`/act/${act.act}`, t("alarm.appeal")),
	);

/** A failed check keeps the alerts, and the next refresh repeats it. */
export async function reviewOldKey() {
	const { client, entry, me, pending, replaced } = session;
	const isDue = me ? me.has_old_key : !replaced && (pending || entry?.replaces);
	if (!client || !entry || !isDue || privateSite.isLocked) fill(byId("old-key"));
	else await import("./old-key.js").then((code) => code.showOldKeyAlerts(entry)).catch(() => null);
}

// A meeting's page is not refreshed after a ballot.
news.addEventListener("ballot", delayed(reviewOldKey, () => BALLOT_CHECK_MS));

let shown = "";

export function showAlarms() {
	const { me, replaced } = session;
	const excludedBy = me?.state === "excluded" ? me.removed_act : null;
	// Skip an unchanged redraw: screen readers would repeat the alarm, and it
	// would lose the focus.
	const now = JSON.stringify([
		me?.acts,
		me?.ended_roles,
		excludedBy,
		replaced?.account,
		language,
	]);
	if (now === shown) return;
	shown = now;
	fill(
		byId("alarms"),
		me?.acts.map((act) => (act.kind === "replace" ? replacement : exclusion)(act)),
		me?.ended_roles?.map(({ role, account, name }) =>
			notice(
				"warn ended-role",
				h("p", "", rich(role === "delegate" ? "alarm.delegateLeft" : "alarm.guardianLeft", {
					name: person(account, name),
				})),
				link(role === "delegate" ? "/power" : "/me/guardians", t("alarm.chooseAnother")),
			),
		),
		excludedBy !== null &&
			notice(
				"bad",
				t("alarm.excluded"),
				link(`/act/${excludedBy}`, t("alarm.appeal")),
			),
		replaced &&
			notice(
				"bad",
				t("alarm.replaced"),
				link(`/people/${replaced.account}`, t("alarm.appeal")),
			),
	);
}
