// The notice for a visitor who has no account yet.
import { h } from "../lib/dom.js";
import { session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { card } from "../parts/basics.js";
import { PowerNote } from "./power-note.js";
import { holder } from "./session.js";
import { signInOffer, switchNotice } from "./sign-in.js";

/** Replaces `gate`. Attested voting power creates a holder's account. */
export function holderGate() {
	if (!holder()) return !session.me && card("sign-in", t("holder.title"), signInOffer());
	return session.me ? switchNotice() : h("div", "card", new PowerNote());
}
