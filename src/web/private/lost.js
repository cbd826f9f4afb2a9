// Recovery of a lost key without access to the site. A guardian or registrar sends the
// link #/lost/ACCOUNT/GENESIS_HASH[/NAME], because the member cannot search the names.
import { fill, h } from "../lib/dom.js";
import { shortKey } from "../lib/format.js";
import { proofFor } from "../lib/passkey.js";
import { fullLink, isKey, reload } from "../lib/route.js";
import { ask, checkLink, network, session } from "../lib/session.js";
import { nameSuffix, suggestedName } from "../lib/suggested-name.js";
import { rich, t } from "../lib/words.js";
import { makeKey } from "../pages/lost.js";
import { keyCode } from "../parts/acts.js";
import { button, card, fold, link, notice, quiet, row, said } from "../parts/basics.js";
import { form, submit } from "../parts/form.js";
import { insecure } from "../parts/gate.js";
import { saveKeyCard } from "../parts/keyfile.js";
import { passkeyChoice } from "../parts/passkey.js";
import { Picker } from "../parts/picker.js";
import { shareBox } from "../parts/share.js";

/** @import { Entry } from "../lib/keyring.js" */
/** @import { Route } from "../lib/route.js" */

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

/** @param {Route} route */
export const isLostLink = ({ name, args }) =>
	name === "lost" && args.length > 0 && args[0] !== "anew";

/** Whether the key in use was made for the link's account. Members return through the
 * same link, and a second key would not have the approvals of the first.
 * @param {Route} route */
export const hasAnswered = ({ args }) => session.entry?.replaces === args[0];

/** The page that the link opens. @param {Route} route */
export async function lostLinkPage({ args: [account, genesisHash, suffix] }) {
	checkLink(genesisHash, isKey(account));
	const passkey = await passkeyChoice();
	const name = h("strong", "", said(suggestedName(suffix)), " ", h("code", "", shortKey(account)));
	return [
		h("h1", "", t("lost.title")),
		insecure() ||
			h(
				"div",
				"card",
				h("p", "", rich("private.lostFor", { name })),
				h("p", "", t("lost.how")),
				form("lost", passkey.element, submit(t("lost.make")), () =>
					makeKey(account, passkey.read()),
				),
			),
		link("/key", t("lost.haveFile")),
	];
}

/** The request of a key that has no access yet. @param {Entry} entry @param {string} old */
export async function pendingRequest(entry, old) {
	const { account } = entry;
	const proof = await proofFor(network(), entry, old);
	return [
		h("h1", "", t("lost.title")),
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
		card(
			"progress",
			t("filter.state"),
			notice("info", t("gate.waiting")),
			quiet(t("private.lostWait")),
			row(button(t("private.check"), () => reload())),
		),
		saveKeyCard(entry, "/lost"),
	];
}
