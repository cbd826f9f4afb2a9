// List of the member's ballots, with links to their receipts.
import { agenda } from "../lib/agenda.js";
import { h } from "../lib/dom.js";
import { session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { card, linkButton, proposalLink, quiet, row } from "../parts/basics.js";
import { gate } from "../parts/gate.js";
import { ballotHistory } from "../parts/history.js";
import { lentNotices } from "../parts/summary.js";

/** The open votes in which a delegate has cast the member's vote. */
async function represented() {
	const votes = (await agenda()).filter(({ lent }) => lent?.some((each) => each.choice));
	return (
		votes.length > 0 &&
		card(
			"represented",
			t("counts.represented"),
			votes.map((vote) => h("div", "stack", proposalLink(vote), lentNotices(vote))),
		)
	);
}

export async function ownBallots() {
	return [
		session.me
			? [
					await represented(),
					await ballotHistory(session.me.account),
					quiet(t("counts.ownOnly")),
				]
			: gate(),
		row(linkButton("/receipt", t("receipt.check"))),
	];
}
