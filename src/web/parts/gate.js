import { h } from "../lib/dom.js";
import { hasRegister, session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { linkButton, notice, row } from "./basics.js";

/** Why no key is made or opened here; false if one may be. */
export const insecure = () =>
	!isSecureContext &&
	notice("warn", h("strong", "", t("gate.readOnly")), t("gate.noTls"));

/** What stands between the visitor and signing; false if nothing does. */
export function gate() {
	if (session.me || !isSecureContext) return insecure();
	if (session.entry?.replaces && !session.replaced)
		return notice(
			"info",
			t("gate.waiting"),
			row(linkButton("/lost", t("lost.request"))),
		);
	const back = new URLSearchParams({ back: location.hash.slice(1) });
	const why = session.replaced ? "gate.replaced" : "gate.unknown";
	return notice(
		"info",
		t(session.entry ? why : "gate.noKey"),
		row(
			linkButton(`/key?${back}`, t("signIn")),
			hasRegister() && linkButton("/lost", t("lost.title")),
		),
	);
}
