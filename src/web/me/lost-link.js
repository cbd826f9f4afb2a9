// Recovery of a lost key through a link from a guardian or registrar:
// #/lost/ACCOUNT/GENESIS_HASH[/NAME][?wait=MILLISECONDS[&votes=1]]. It needs no access to the site.
import { qrCode } from "../desk/qr.js";
import { privateSite } from "../lib/access.js";
import { h } from "../lib/dom.js";
import { duration } from "../lib/format.js";
import { keyFor } from "../lib/keyring.js";
import { derivedKeyFor } from "../lib/passkey.js";
import { go, isKey } from "../lib/route.js";
import { checkLink, hasListVotes, network, parameters, session, useKey } from "../lib/session.js";
import { recall, remember } from "../lib/storage.js";
import { networkOfLink } from "../lib/successor.js";
import { suggestedName } from "../lib/suggested-name.js";
import { rich, t } from "../lib/words.js";
import { link, nameOf, notice } from "../parts/basics.js";
import { form, submit } from "../parts/form.js";
import { insecure } from "../parts/gate.js";
import { shareBox } from "../parts/share.js";
import { passkeyChoice } from "./passkey.js";

/** @import { Route } from "../lib/route.js" */

/** The start of every recovery page. A locked site's delay is known only from a link. */
export async function delayNotice() {
	const ms = privateSite.isLocked
		? recall("recovery-delay")
		: (await parameters())["register.replace_delay_ms"].value;
	const canVote = privateSite.isLocked ? recall("recovery-votes") : await hasListVotes();
	return notice(
		"info",
		h("strong", "", ms ? t(canVote ? "lost.delayMostly" : "lost.delay", { time: duration(ms) }) : t("lost.usualDelay")),
		link("/me/sign-in", t("lost.faster")),
		link("/me/sign-in?back=%2Fme%2Frekey", t("lost.stolen")),
	);
}

/** The request as a link, and as a code for an approver who is present. @param {string} label @param {string} url */
export const requestBox = (label, url) => [h("div", "qr", qrCode(url, t("lost.request"))), shareBox(label, url)];

/** @param {string} old @param {boolean} withPasskey */
export async function makeKey(old, withPasskey, name = "") {
	const entry = await (withPasskey
		? derivedKeyFor(network(), name, "replaces", old)
		: keyFor("replaces", old));
	useKey(entry.account);
	go("/lost");
}

/** @param {Route} route */
export const isLostLink = ({ name, args }) =>
	name === "lost" && args.length > 0 && args[0] !== "anew";

/** Whether the key in use was made for the link's account. Members return through the
 * same link, and a second key would not have the approvals of the first.
 * @param {Route} route */
export const hasAnswered = ({ args }) => session.entry?.replaces === args[0];

/** @param {Route} route */
export async function lostLinkPage({ args: [account, genesisHash, suffix], query }) {
	checkLink(networkOfLink(genesisHash), isKey(account));
	remember("recovery-delay", /^\d{1,12}\b/.exec(query.get("wait") ?? "")?.[0] ?? null);
	remember("recovery-votes", query.has("votes") || null);
	const passkey = await passkeyChoice();
	const name = suggestedName(suffix);
	return [
		h("h1", "", t("lost.title")),
		await delayNotice(),
		insecure() ||
			h(
				"div",
				"card",
				h("p", "", rich("lost.for", { name: h("strong", "", nameOf(account, name)) })),
				form("lost", passkey.element, submit(t("lost.make")), () =>
					makeKey(account, passkey.read(), name),
				),
			),
	];
}
