// Export of a vote: the embed code for its tally and the download of its full
// record.
import { access } from "../lib/access.js";
import { download, h } from "../lib/dom.js";
import { failedImport } from "../lib/on-demand.js";
import { hasClosedVotes, session } from "../lib/session.js";
import { language, t } from "../lib/words.js";
import { fold, quiet } from "./basics.js";
import { action, field, textarea } from "./form.js";

/** @import { Proposal } from "../lib/answers.js" */

/** @param {Proposal} shown */
export function embedding({ proposal }) {
	if (access.isPrivate) return null;
	const address = `embed.html#${proposal}/${session.client.genesisHash}/${language}`;
	const { href } = new URL(address, location.href);
	const title = t("embed.name", { number: proposal });
	const snippet = textarea(
		"snippet",
		6,
		`<iframe src="${href}" title="${title}" width="100%" height="900" style="border:0" loading="lazy"></iframe>`,
	);
	snippet.readOnly = true;
	snippet.onfocus = () => snippet.select();
	return fold(
		t("embed.offer"),
		field(t("embed.code"), snippet, t("embed.hint")),
	);
}

/** @param {number} proposal */
const recordName = (proposal) => `vote-${proposal}.json`;

/** @param {number} proposal */
export const recountCommand = (proposal) =>
	`bcai-gov tally ${proposal} --record ${recordName(proposal)} --genesis-hash ${session.client.genesisHash}`;

/** @param {Proposal} shown An ended vote. */
export async function verifyRecord(shown) {
	const { checkRecord } = await import("./record-check.js").catch(failedImport);
	return checkRecord(shown, recountCommand(shown.proposal));
}

/** @param {Proposal} shown */
async function saveRecord(shown) {
	const { proposal } = shown;
	const { file, named, needsCommand, notices } = await verifyRecord(shown);
	download(recordName(proposal), JSON.stringify(file), "application/json");
	return h(
		"div",
		"stack",
		notices,
		!named && quiet(t("record.unnamed")),
		!needsCommand && [quiet(t("record.recount")), h("code", "", recountCommand(proposal))],
	);
}

/** @param {Proposal} shown one whose voting has opened */
export const recordOffer = (shown) =>
	hasClosedVotes() &&
	(["voting", "decrypting", "counting"].includes(shown.state)
		? quiet(t("record.later"))
		: action("record", t("record.save"), () => saveRecord(shown)));
