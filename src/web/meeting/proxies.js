// The part of the notice that explains proxies, and names the members whom the reader represents.
import { agenda } from "../lib/agenda.js";
import { h } from "../lib/dom.js";
import { fullLink } from "../lib/route.js";
import { parameters } from "../lib/session.js";
import { rich, t } from "../lib/words.js";
import { card, notice, people, said } from "../parts/basics.js";
import { isInSession } from "../parts/meeting-card.js";

/** @import { FullMeeting, Standing } from "../lib/answers.js" */

/** The member's status in the items that are open or still to come. @param {FullMeeting} meeting */
export const ownItems = async ({ items }) => (await agenda(false)).filter(({ proposal }) => items.includes(proposal));

/** The items are named only if their members differ. @param {Standing[]} items */
function principalLines(items) {
	const isUniform = items.every(({ principals }) => `${principals}` === `${items[0].principals}`);
	return items.slice(0, isUniform ? 1 : undefined).flatMap(({ title, principals, principals_names }) =>
		principals ? h("p", "", !isUniform && [said(title), " · "], rich("meeting.proxyFor", { names: people(principals, principals_names) })) : []);
}

/** @param {FullMeeting} meeting */
export async function proxiesCard(meeting) {
	if (meeting.state !== "announced") return null;
	// A whole hall loads the page in session, so the limit is worth a request only before.
	const [items, rules] = await Promise.all([ownItems(meeting), !isInSession(meeting) && parameters()]);
	const count = rules ? Number(rules["delegation.max_proxies"]?.value) : 0;
	const lines = principalLines(items);
	return card(
		"proxies",
		t("minutes.proxies"),
		lines.length > 0 && notice("info", lines),
		h("p", "", t("meeting.proxyNotice"), count > 0 && ` ${t("delegate.cap", { count })}`),
		h("p", "printed", h("code", "", fullLink(`/meeting/${meeting.meeting}`))),
	);
}
