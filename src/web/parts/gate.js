// Notices that explain why a visitor cannot sign, or could lose the ability to sign.
import { h } from "../lib/dom.js";
import { lacksBackup } from "../lib/keyring.js";
import { session } from "../lib/session.js";
import { uses } from "../lib/site.js";
import { depositName, recall } from "../lib/storage.js";
import { tokenPower } from "../lib/token-power.js";
import { t } from "../lib/words.js";
import { link, linkButton, notice, row } from "./basics.js";
import { newestRule } from "./problem.js";

/** A warning if the connection is too insecure for keys, otherwise false. */
export const insecure = () =>
	!isSecureContext &&
	notice("warn", h("strong", "", t("gate.readOnly")), t("gate.noTls"));

/** A reminder if the key in use needs a backup. */
export function backupReminder() {
	const { entry } = session;
	if (!entry || !lacksBackup(entry)) return null;
	return notice("info", t(entry.passkey ? "passkey.unsaved" : "key.unsaved"), link("/me/keep", t("code.title")));
}

const hasStartedDeposit = () =>
	session.entry && recall(depositName(session.client.genesisHash, session.entry.account));

/** A notice with the reason why the visitor cannot sign, or false if they
 * can. */
export function gate() {
	if (tokenPower.parts && isSecureContext) return tokenPower.parts.holderGate();
	if (session.me || !isSecureContext) return insecure();
	if (session.entry?.replaces && !session.replaced)
		return notice(
			"info",
			t(session.pending ? "why.pending_key" : "gate.waiting"),
			row(linkButton("/lost", t("lost.request"))),
		);
	const back = new URLSearchParams({ back: location.hash.slice(1) });
	const why = session.replaced ? [t("gate.replaced"), " ", newestRule(t("gate.replacedMostly"))] : t("gate.unknown");
	const offersWallet = uses().wallet && !session.replaced;
	if (offersWallet && hasStartedDeposit())
		return notice("info", t("gate.depositing"), row(linkButton("/wallet", t("wallet.title"))));
	return notice(
		"info",
		offersWallet ? t("gate.wallet") : session.entry ? why : t("gate.noKey"),
		row(
			offersWallet && linkButton("/wallet", t("deposit.title"), "primary"),
			linkButton(`/me/sign-in?${back}`, t("signIn")),
			linkButton("/lost", t("lost.title")),
		),
	);
}
