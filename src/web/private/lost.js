// Recovery of a lost key without access to the site.
import { fill, h } from "../lib/dom.js";
import { proofFor } from "../lib/passkey.js";
import { fullLink, reload } from "../lib/route.js";
import { ask, network, session } from "../lib/session.js";
import { nameSuffix } from "../lib/suggested-name.js";
import { t } from "../lib/words.js";
import { backupCard } from "../me/keyfile.js";
import { delayNotice } from "../me/lost-link.js";
import { keyCode } from "../parts/acts.js";
import { button, card, fold, row } from "../parts/basics.js";
import { form, submit } from "../parts/form.js";
import { Picker } from "../parts/picker.js";
import { shareBox } from "../parts/share.js";

/** @import { Entry } from "../lib/keyring.js" */

/** @typedef {{account: string, name: string | null}} Who */

/** @param {Who} member */
const linkBox = ({ account, name }) =>
	shareBox(
		t("private.lostLink"),
		fullLink(`/lost/${account}/${network().genesisHash}${nameSuffix(name ?? "")}`),
	);

/** The link on a member's profile. @param {Who} member */
export const lostLinkOffer = (member) =>
	member.account !== session.me?.account &&
	fold(t("private.lostOffer"), h("p", "", t("private.lostSend")), linkBox(member));

/** The link on the registrar's desk. */
export function lostLinkCard() {
	const who = new Picker(t("private.lostWho"));
	const result = h("div", { role: "status" });
	// A link for the previous choice must not be sent by mistake.
	who.addEventListener("input", () => fill(result));
	return h(
		"section",
		{ id: "lost-link", class: "card" },
		h("h2", "", t("lost.title")),
		h("p", "", t("private.lostSend")),
		form("lost-link", who, submit(t("private.lostShow"), ""), async () => {
			fill(result, linkBox(await ask("member.get", { account: who.read()[0] })));
		}),
		result,
	);
}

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
			shareBox(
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
