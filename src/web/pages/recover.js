// Page on which a guardian or registrar approves a request for a new key, or
// insists on it after an objection: #/recover/OLD_KEY/NEW_KEY/GENESIS_HASH/PROOF.
import { checkName, checkRegisterAct, nodeHeight } from "../lib/checks.js";
import { confirmed } from "../lib/confirmed.js";
import { h } from "../lib/dom.js";
import { duration, moment } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { mayInsist, replacementsOf } from "../lib/register.js";
import { loadPagePhrases } from "../lib/on-demand.js";
import { go, isKey } from "../lib/route.js";
import {
	ask,
	checkLink,
	findMember,
	hasKeyRecovery,
	parameters,
	send,
	session,
} from "../lib/session.js";
import { rich, t } from "../lib/words.js";
import {
	actCard,
	keyCode,
	mayApprove,
	recoveryRisks,
	showOwnAct,
	vouching,
} from "../parts/acts.js";
import { nameOf, notice } from "../parts/basics.js";
import { form, submit } from "../parts/form.js";
import { gate } from "../parts/gate.js";
import { provenRegisterAct } from "../protocol/proven.js";

/** @import { Answers } from "../lib/answers.js" */
/** @import { Route } from "../lib/route.js" */

/** @param {Answers["member.get"]} member
 * @param {string} key */
const actFor = (member, key) => member.acts.find((act) => act.new_key === key);

/** Creates the replacement act, or approves it if another guardian or
 * registrar has already created it.
 * @param {string} member @param {string} key @param {string} proof
 * @param {boolean} contested as the page has shown it
 * @param {{act: number} | false} [earlier] the approver's own act, to withdraw first */
async function confirmKey(member, key, proof, contested, earlier) {
	const current = await ask("member.get", { account: member });
	const found = actFor(current, key);
	if (earlier && current.acts.some(({ act }) => act === earlier.act)) {
		const { value } = await provenRegisterAct(session.client, earlier.act, await nodeHeight());
		if (value?.old_key !== member) throw new Mistake("error.wrong_state");
		await confirmed(await send({ register_object: { act: earlier.act } }));
	}
	if (found) {
		const { act } = found;
		if (Boolean(found.contested) !== contested)
			throw new Mistake("error.wrong_state");
		await checkRegisterAct(act, { old_key: member, new_key: key, contested });
		await confirmed(await send({ register_approve: { act } }));
		go(`/act/${act}`, t("saved"));
	} else {
		await confirmed(await send({ register_act: { kind: "replace", member, key, proof } }));
		await showOwnAct();
	}
}

/** The warning for an approver who overrides an objection. */
async function contestWarning() {
	const { value } = (await parameters())["register.contested_delay_ms"];
	return notice("warn", t("recover.contested", { time: duration(value) }));
}

/** @param {Route} route */
export default async function recover({ args: [old, key, network, proof] }) {
	await loadPagePhrases();
	checkLink(
		network,
		isKey(old) && isKey(key) && /^[0-9a-f]{128}$/.test(proof),
	);
	const member = await ask("member.get", { account: old });
	const { me } = session;
	const act = actFor(member, key);
	const heading = h(
		"h1",
		"",
		rich("act.replace", { name: nameOf(old, member.name) }),
	);
	// A thief cannot escape a recovery by changing the key: SPEC members 4.5.
	if (member.former_key && (await findMember(key)))
		return [heading, notice("info", t("error.key_replaced"))];
	if (!me) return [heading, gate()];
	if (act && (act.state !== "open" || act.approvals.includes(me.account)))
		return [heading, h("h2", "", t("filter.state")), actCard(act)];
	const contested = act
		? Boolean(act.contested)
		: await mayInsist(await replacementsOf(old), key);
	const fromMs = Number(member.guardians_from_ms);
	const changed = !act && !contested && fromMs > session.client.now();
	// The node does not list previous guardians, so the ledger has to decide.
	const allowed = act
		? await mayApprove(act)
		: me.registrar ||
			contested ||
			changed ||
			member.guardians.some((who) => who.account === me.account);
	// If the member signed this, the key would be replaced without any delay.
	const own = hasKeyRecovery() && me.account === member.account;
	if (!allowed || own)
		return [heading, notice("warn", t(own ? "recover.own" : "recover.notYou"))];
	// An author can have only one pending replacement for each member.
	const earlier = !act && member.acts.find(({ old_key, author }) => old_key === old && author === me.account);
	const vouch = vouching();
	return [
		heading,
		h(
			"div",
			"card",
			h("p", "", t("recover.what")),
			member.former_key && notice("warn", t("recover.keyChanged")),
			changed &&
				notice("info", t("guardians.changed", { time: moment(fromMs) })),
			contested && (await contestWarning()),
			earlier && notice("warn", t("recover.earlier")),
			await recoveryRisks(old),
			keyCode(key),
			form(
				"approve",
				vouch.element,
				submit(t(contested ? "recover.insist" : "act.approve")),
				async () => {
					vouch.demand();
					await checkName({ account: old, name: member.name });
					await confirmKey(old, key, proof, contested, earlier);
				},
			),
		),
	];
}
