// Recovery of a lost key without access to the site.
import { access } from "../lib/access.js";
import { h } from "../lib/dom.js";
import { proofFor } from "../lib/passkey.js";
import { fullLink, reload } from "../lib/route.js";
import { network } from "../lib/session.js";
import { t } from "../lib/words.js";
import { backupCard } from "../me/keyfile.js";
import { delayNotice, requestBox } from "../me/lost-link.js";
import { keyCode } from "../parts/acts.js";
import { card, link, notice, quiet } from "../parts/basics.js";
import { request } from "../protocol/http.js";
import { wasApproved } from "./admission.js";

/** @import { Entry } from "../lib/keyring.js" */

const POLL_MS = 3000;

/** Reloads the page once the site admits the key. A key without access has no event stream. */
class AwaitAccess extends HTMLElement {
	timer = 0;

	connectedCallback() {
		this.hidden = true;
		this.timer = setTimeout(() => this.poll(), POLL_MS);
	}

	disconnectedCallback() {
		clearTimeout(this.timer);
	}

	async poll() {
		const isAdmitted = !document.hidden && (await request(access, "node.status", {}).catch(() => false));
		if (!this.isConnected) return;
		this.connectedCallback();
		if (isAdmitted) reload();
	}
}
customElements.define("gov-await-access", AwaitAccess);

/** The request of a key that has no access yet. @param {Entry} entry @param {string} old */
export async function pendingRequest(entry, old) {
	const { account } = entry;
	const proof = await proofFor(network(), entry, old);
	const isStopped = wasApproved(entry);
	return [
		h("h1", "", t("lost.title")),
		isStopped
			? notice("bad", h("strong", "", t("private.stopped")), h("p", "", t("private.insist")), link("/me/sign-in?back=%2Fme%2Frekey", t("lost.stolen")))
			: await delayNotice(),
		!isStopped && quiet(t("private.maybeStopped"), " ", t("private.insist")),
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
		new AwaitAccess(),
		backupCard(entry, "/lost"),
	];
}
