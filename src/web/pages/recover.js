// Page on which a guardian or registrar approves a request for a new key:
// #/recover/OLD_KEY/NEW_KEY/GENESIS_HASH/PROOF.
import { checkName, checkRegisterAct } from "../lib/checks.js";
import { h } from "../lib/dom.js";
import { go, isKey } from "../lib/route.js";
import { ask, checkLink, send, session } from "../lib/session.js";
import { rich, t } from "../lib/words.js";
import { actCard, keyCode, showOwnAct, vouching } from "../parts/acts.js";
import { nameOf, notice } from "../parts/basics.js";
import { form, submit } from "../parts/form.js";
import { gate } from "../parts/gate.js";

/** @import { Answers } from "../lib/answers.js" */
/** @import { Route } from "../lib/route.js" */

/** @param {Answers["member.get"]} member
 * @param {string} key */
const actFor = (member, key) => member.acts.find((act) => act.new_key === key);

/** Creates the replacement act, or approves it if another guardian or
 * registrar has already created it.
 * @param {string} member @param {string} key @param {string} proof */
async function confirmKey(member, key, proof) {
	const act = actFor(await ask("member.get", { account: member }), key)?.act;
	if (act) {
		await checkRegisterAct(act, { old_key: member, new_key: key });
		await send({ register_approve: { act } });
		go(`/act/${act}`, t("saved"));
	} else {
		await send({ register_act: { kind: "replace", member, key, proof } });
		await showOwnAct();
	}
}

/** @param {Route} route */
export default async function recover({ args: [old, key, network, proof] }) {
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
	if (member.former_key)
		return [heading, notice("info", t("error.key_replaced"))];
	if (!me) return [heading, gate()];
	if (act && (act.state !== "open" || act.approvals.includes(me.account)))
		return [heading, h("h2", "", t("filter.state")), actCard(act)];
	if (
		!me.registrar &&
		!member.guardians.some((who) => who.account === me.account)
	)
		return [heading, notice("warn", t("recover.notYou"))];
	const vouch = vouching();
	return [
		heading,
		h(
			"div",
			"card",
			h("p", "", t("recover.what")),
			keyCode(key),
			form(
				"approve",
				vouch.element,
				submit(t("act.approve")),
				async () => {
					vouch.demand();
					await checkName({ account: old, name: member.name });
					await confirmKey(old, key, proof);
				},
			),
		),
	];
}
