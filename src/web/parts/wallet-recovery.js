// The cards that link a wallet to an account, and replace a lost key with it.
import { confirmed } from "../lib/confirmed.js";
import { h } from "../lib/dom.js";
import { duration, moment } from "../lib/format.js";
import { keyFor, lacksBackup, listKeys } from "../lib/keyring.js";
import { derivedKeyFor, signingKey } from "../lib/passkey.js";
import { reload } from "../lib/route.js";
import { hasKeyRecovery, sender, session, useKey } from "../lib/session.js";
import { rich, t } from "../lib/words.js";
import { recoverKey, signLink } from "../protocol/wallet-link.js";
import { facts, linkButton, notice, person, quiet, row } from "./basics.js";
import { action, form, submit } from "./form.js";
import { backupCard } from "../me/keyfile.js";
import { waiting } from "./outage.js";
import { passkeyChoice } from "../me/passkey.js";
import { hex, prompting, stageCard } from "./wallet-basics.js";
import { recoveriesLeft, walletLimitNotice } from "./wallet-limit.js";

/** @import { Holder, Holdings } from "../lib/holdings.js" */
/** @import { Entry } from "../lib/keyring.js" */
/** @import { Wallet } from "../protocol/wallet.js" */

/** @param {Holdings["rules"]} rules */
const delayOf = (rules) => ({ delay: duration(rules["register.replace_delay_ms"].value) });

/** @param {Holder} mine @param {Wallet} wallet */
function linkForm(mine, wallet) {
	const isLinked = mine.address === wallet.address;
	const recovery = isLinked ? !mine.recovery : hasKeyRecovery();
	const toggle = recovery ? "wallet.allow" : "wallet.forbid";
	return action(
		"wallet-link",
		t(isLinked ? toggle : "wallet.link"),
		prompting(async ({ progress }) => {
			// A passkey prompt needs the focus, which the wallet's window takes.
			const send = await sender();
			const payload = await signLink(session.client, wallet, mine.account, recovery);
			progress(waiting());
			await confirmed(await send(payload));
			reload(t(isLinked ? "saved" : "wallet.linked"));
		}),
		mine.address ? "" : "primary",
	);
}

/** @param {Holdings} holdings */
export const linkCard = ({ mine, wallet, other, rules }) =>
	mine &&
	stageCard(
		"link",
		[wallet?.address],
		t("wallet.linkTitle"),
		mine.address && facts([t("wallet.address"), hex(mine.address)]),
		mine.recovery && recoveriesLeft(mine.former_keys.length) > 0
			? notice("good", t("wallet.recoveryOn"))
			: notice("warn", t("wallet.recoveryOff")),
		mine.recovery && walletLimitNotice(mine.former_keys.length),
		hasKeyRecovery() && quiet(t("wallet.linkWhy", delayOf(rules))),
		wallet && !other && linkForm(mine, wallet),
	);

/** @param {Holder} holder */
async function newKeyForm({ account, name }) {
	const passkey = await passkeyChoice();
	return form("wallet-new-key", passkey.element, submit(t("lost.make"), ""), async () => {
		const entry = await (passkey.read()
			? derivedKeyFor(session.client, name ?? "", "replaces", account)
			: keyFor("replaces", account));
		useKey(entry.account);
		reload();
	});
}

/** @param {Holder} holder @param {Wallet} wallet @param {Entry} entry the new key */
const requestForm = (holder, wallet, entry) =>
	action(
		"wallet-recover",
		t("wallet.recover"),
		prompting(async () => {
			const { client } = session;
			const key = await signingKey(client, entry);
			await confirmed(await recoverKey(client, wallet, holder.account, key));
			reload();
		}),
		"primary",
	);

/** The steps for a wallet that is linked to the account of another key.
 * @param {Holdings} holdings @param {Holder} other */
async function otherAccount({ wallet, rules }, other) {
	const { account, name, recovery } = other;
	const isHere = (await listKeys()).some((each) => each.account === account);
	const successor = session.entry?.replaces === account ? session.entry : null;
	const canRecover = recovery && wallet;
	const use = () => {
		useKey(account);
		reload();
	};
	const nextStep = async (/** @type {Wallet} */ signer) => {
		if (!successor) return newKeyForm(other);
		return lacksBackup(successor)
			? notice("info", t("wallet.saveFirst"))
			: requestForm(other, signer, successor);
	};
	return [
		stageCard(
			"recovery",
			[account, wallet?.address],
			t("wallet.key"),
			h("p", "", rich("wallet.belongs", { name: person(account, name) })),
			isHere
				? action("wallet-use", t("key.use"), use, "primary")
				: row(linkButton("/me/sign-in?back=/wallet", t("signIn"))),
			recovery
				? h("p", "", t("wallet.recoverHow", delayOf(rules)))
				: notice("warn", t("wallet.cannotRecover")),
			canRecover && (await nextStep(wallet)),
		),
		canRecover && successor && backupCard(successor, "/wallet"),
	];
}

/** @param {Holdings} holdings */
export async function recoveryCards(holdings) {
	const act = holdings.replacement;
	if (!act) return holdings.other && otherAccount(holdings, holdings.other);
	return stageCard(
		"recovery",
		[],
		t("wallet.key"),
		notice("info", t("wallet.recovering", { time: moment(act.due_ms) })),
		quiet(t("lost.later")),
	);
}
