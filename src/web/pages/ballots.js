// List of the member's ballots, with links to their receipts.
import { h } from "../lib/dom.js";
import { session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { linkButton, quiet, row } from "../parts/basics.js";
import { gate } from "../parts/gate.js";
import { ballotHistory } from "../parts/history.js";

export default async function ballots() {
	return [
		h("h1", "", t("ballots.title")),
		quiet(t("ballot.public")),
		session.me ? await ballotHistory(session.me.account) : gate(),
		row(linkButton("/receipt", t("receipt.check"))),
	];
}
