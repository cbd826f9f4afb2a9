// Notices that explain why a visitor cannot sign.
import { h } from "../lib/dom.js";
import { hasElectorates, hasRegister, session } from "../lib/session.js";
import { uses } from "../lib/site.js";
import { depositName, recall } from "../lib/storage.js";
import { tokenPower } from "../lib/token-power.js";
import { t } from "../lib/words.js";
import { linkButton, notice, row } from "./basics.js";

/** A warning if the connection is too insecure for keys, otherwise false. */
export const insecure = () =>
	!isSecureContext &&
	notice("warn", h("strong", "", t("gate.readOnly")), t("gate.noTls"));

/** The phrase about what a replaced key can still do. */
export const replacedKey = () =>
	hasElectorates() ? "gate.replacedMostly" : "gate.replaced";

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
			t("gate.waiting"),
			row(linkButton("/lost", t("lost.request"))),
		);
	const back = new URLSearchParams({ back: location.hash.slice(1) });
	const why = session.replaced ? replacedKey() : "gate.unknown";
	const offersWallet = uses().wallet && !session.replaced;
	if (offersWallet && hasStartedDeposit())
		return notice("info", t("gate.depositing"), row(linkButton("/wallet", t("wallet.title"))));
	return notice(
		"info",
		offersWallet ? t("gate.wallet") : t(session.entry ? why : "gate.noKey"),
		row(
			offersWallet && linkButton("/wallet", t("deposit.title"), "primary"),
			linkButton(`/me/sign-in?${back}`, t("signIn")),
			hasRegister() && linkButton("/lost", t("lost.title")),
		),
	);
}
