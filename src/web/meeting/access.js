// Advance notice of the items in which the member's ballot or proxy will not count, and the
// registrars' way to the members without access.
import { h } from "../lib/dom.js";
import { askRows, hasListVotes, session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { card, linkButton, row, said } from "../parts/basics.js";
import { ignoredProxy, lentNotices, obstacle } from "../parts/summary.js";
import { ownItems } from "./proxies.js";

/** @import { FullMeeting } from "../lib/answers.js" */

/** @param {FullMeeting} meeting */
async function ownLimits(meeting) {
	const limits = (await ownItems(meeting)).flatMap((vote) => {
		const reason = !vote.ballot && (obstacle(vote.obstacle) || ignoredProxy(vote) || (vote.lent[0]?.stranded && lentNotices(vote)));
		return reason ? [h("h3", "", said(vote.title)), reason] : [];
	});
	return limits.length > 0 && card("limits", t("meeting.limits"), limits);
}

async function missingAccess() {
	if (!session.me?.registrar || !(await hasListVotes())) return null;
	const found = await Promise.all(["invited", "expired"].map((state) => askRows("member.list", "members", { state }, 1)));
	return found.flat().length > 0 && row(linkButton("/people?show=waiting", t("meeting.giveLinks")));
}

/** @param {FullMeeting} meeting */
export const accessNotes = (meeting) =>
	meeting.state === "announced" && Promise.all([ownLimits(meeting), missingAccess()]);
