// Advance notice of the items in which the member's ballot or proxy will not count, and the
// registrars' way to the members without access.
import { agenda } from "../lib/agenda.js";
import { h } from "../lib/dom.js";
import { askRows, hasListVotes, session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { card, linkButton, row, said } from "../parts/basics.js";
import { ignoredProxy, obstacle } from "../parts/summary.js";

/** @import { FullMeeting } from "../lib/answers.js" */

/** @param {FullMeeting} meeting */
async function ownLimits({ items }) {
	const limits = (await agenda(false)).flatMap((vote) => {
		const reason = items.includes(vote.proposal) && !vote.ballot && (obstacle(vote.obstacle) || ignoredProxy(vote));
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
