// The entrance of a members-only site. Such a site answers a key without access only about
// voting power, and admits the key once the ledger has its grant.
import { access } from "../lib/access.js";
import { h } from "../lib/dom.js";
import { loadTokenPhrases } from "../lib/token-power.js";
import { t } from "../lib/words.js";
import { card, link } from "../parts/basics.js";
import { fromHex } from "../protocol/bytes.js";
import { checksumAddress } from "../protocol/evm.js";
import { PowerNote } from "./power-note.js";
import { walletPage } from "./revoke.js";
import { holder, reviewSession, useGuest } from "./session.js";
import { signInOffer } from "./sign-in.js";

/** @import { Route } from "../lib/route.js" */
/** @import { Client } from "../lib/session.js" */

/** The token is not verified here, because the genesis is unavailable. A grant names the pinned
 * genesis hash, so it is useless with a false token.
 * @param {Route} route @param {Client["call"]} call @param {any} reported the token */
export async function holderEntrance(route, call, reported) {
	const token = {
		...reported,
		chain: BigInt(reported.chain),
		address: checksumAddress(reported.address),
	};
	const { genesisHash } = access;
	const network = { genesis: fromHex(genesisHash) };
	useGuest({ call, token, genesisHash, network, now: () => access.now(), refresh() {} });
	await Promise.all([loadTokenPhrases(token), reviewSession()]);
	if (route.name === "wallet") return walletPage(route);
	return [
		h("h1", "", t("signIn")),
		h("p", "", t("holder.private")),
		holder() && h("div", "card", new PowerNote(undefined, { advises: false })),
		card("sign-in", t("holder.title"), signInOffer()),
		link("/wallet/revoke", t("revoke.title")),
		link("/me/sign-in?file", t("holder.keyFile")),
	];
}
