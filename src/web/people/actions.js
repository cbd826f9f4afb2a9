// The steps that are offered for one person, in their row and on their page.
import { qrCode } from "../desk/qr.js";
import { checkName } from "../lib/checks.js";
import { confirmed } from "../lib/confirmed.js";
import { departureOf, MARKS } from "../lib/departure.js";
import { h } from "../lib/dom.js";
import { duration } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { fullLink, reload } from "../lib/route.js";
import { ask, askRows, hasListVotes, parameters, send, session } from "../lib/session.js";
import { nameSuffix } from "../lib/suggested-name.js";
import { forgetUnsent } from "../lib/unsent.js";
import { t } from "../lib/words.js";
import { showOwnAct } from "../parts/acts.js";
import { fold, linkButton, quiet, row as buttonRow } from "../parts/basics.js";
import { action, field, form, input, readText, submit } from "../parts/form.js";
import { shareBox } from "../parts/share.js";
import { isRefusal } from "../protocol/errors.js";
import { forgetMembers, FORMER, WAITING } from "./directory.js";
import { contactForm, invitationActions } from "./links.js";
import { unlockDesk } from "./roster.js";
import { forgetRows } from "./voiding.js";

/** @import { Entry } from "./directory.js" */

/** Short, because a reference needs no more and an accusation should not fit. */
const REFERENCE_BYTES = 200;

/** Any member can pass this link on, because it only starts a request.
 * @param {Entry} entry @param {string} waitMs @param {boolean} canVote before the wait ends */
function newPhone({ account, name }, waitMs, canVote) {
	const url = fullLink(`/lost/${account}/${session.client.genesisHash}${nameSuffix(name ?? "")}?wait=${waitMs}${canVote ? "&votes=1" : ""}`);
	return fold(
		t("people.phone"),
		h("p", "", t(canVote ? "people.phoneNow" : "people.phoneHint", { time: duration(waitMs) })),
		h("div", { class: "person-code" }, qrCode(url, t("people.phone"))),
		shareBox(t("link"), url),
	);
}

/** @param {Entry} entry @param {"resignation" | "death" | "exclude"} cause @param {string} delayMs */
function ending({ account, name = null }, cause, delayMs) {
	const isExclusion = cause === "exclude";
	const reference = input("ground");
	const fields = [
		field(t(isExclusion ? "reference" : "reference.optional"), reference, t("reference.hint")),
		quiet(t("people.endHint", { time: duration(delayMs) })),
	];
	return fold(
		t(`people.${cause}`),
		form(cause, fields, submit(t("people.end"), "danger"), async () => {
			const text = readText(reference, REFERENCE_BYTES, isExclusion);
			const ground = isExclusion ? text : `${MARKS[cause]} ${text}`.trim();
			if (isExclusion && departureOf({ kind: "exclude", ground }))
				throw new Mistake("people.marked", {}, reference);
			await checkName({ account, name });
			await send({ register_act: { kind: "exclude", member: account, ground } });
			await showOwnAct();
		}),
	);
}

/** The ledger allows one pending end of a membership, so its act replaces the forms.
 * @param {Entry} entry @param {string} delayMs */
async function endings(entry, delayMs) {
	const { account } = entry;
	const acts = await askRows("register.acts", "acts", { account, pending: true });
	const pending = acts.find((act) => act.kind === "exclude" && act.account === account);
	return pending
		? [buttonRow(linkButton(`/act/${pending.act}`, t("list.leaving")))]
		: /** @type {const} */ (["resignation", "death", "exclude"]).map((cause) => ending(entry, cause, delayMs));
}

/** @param {Entry} entry */
async function removeName({ account, name, row }) {
	const key = await unlockDesk();
	if (name) {
		await checkName({ account, name });
		const sent = await session.client.send(key, { set_name: { member: account } }).catch((error) => {
			throw isRefusal(error, "wrong_state") ? new Mistake("people.appealFirst") : error;
		});
		forgetMembers();
		await confirmed(sent);
	}
	// The site may have a row even if the page failed to read its list.
	await forgetRows(key, [row]);
	// A list that was pasted but not saved would invite the person again.
	forgetUnsent(session.me?.account ?? "", "people/add/");
	reload(t("saved"));
}

/** @param {Entry} entry */
const nameRemoval = (entry) =>
	(entry.name || entry.contact) &&
	fold(
		t("people.removeName"),
		quiet(t("people.removeHint")),
		action("unname", t("remove"), () => removeName(entry), "danger"),
	);

/** @param {Entry} entry @param {import("./roster.js").Roster} roster */
export async function personActions(entry, roster) {
	const { me } = session;
	const { account, state } = entry;
	if (!me) return [];
	const address = me.registrar && state === "member" && !roster.isLocked && !roster.failure && contactForm(entry);
	if (account === me.account) return [address];
	if (WAITING.includes(state)) return me.registrar ? invitationActions(entry, roster) : [];
	const rules = await parameters();
	const mayBeAdded = me.registrar && state === "member" && !(await ask("registrars.get")).members.includes(account);
	return [
		address,
		mayBeAdded && buttonRow(linkButton(`/propose?registrar=${account}`, t("people.registrar"))),
		["member", "excluded"].includes(state) && newPhone(entry, rules["register.replace_delay_ms"].value, await hasListVotes()),
		...(me.registrar && state === "member" ? await endings(entry, rules["register.exclude_delay_ms"].value) : []),
		me.registrar && !roster.isLocked && [...FORMER, "withdrawn"].includes(state) && nameRemoval(entry),
	];
}
