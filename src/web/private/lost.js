// Recovery of a lost key without access to the site.
import { h } from "../lib/dom.js";
import { proofFor } from "../lib/passkey.js";
import { fullLink, reload } from "../lib/route.js";
import { network } from "../lib/session.js";
import { t } from "../lib/words.js";
import { backupCard } from "../me/keyfile.js";
import { delayNotice, requestBox } from "../me/lost-link.js";
import { keyCode } from "../parts/acts.js";
import { button, card, row } from "../parts/basics.js";

/** @import { Entry } from "../lib/keyring.js" */

/** The request of a key that has no access yet. @param {Entry} entry @param {string} old */
export async function pendingRequest(entry, old) {
	const { account } = entry;
	const proof = await proofFor(network(), entry, old);
	return [
		h("h1", "", t("lost.title")),
		await delayNotice(),
		card(
			"request",
			t("lost.request"),
			h("p", "", t("private.lostReply")),
			requestBox(
				t("link"),
				fullLink(`/recover/${old}/${account}/${network().genesisHash}/${proof}`),
			),
			keyCode(account),
		),
		h("p", "", t("gate.waiting")),
		row(button(t("private.check"), () => reload())),
		backupCard(entry, "/lost"),
	];
}
