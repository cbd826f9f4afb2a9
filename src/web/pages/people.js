// The People tab: the list, #/people/ACCOUNT, and for registrars #/people/add and #/people/slips.
import { h } from "../lib/dom.js";
import { failedImport } from "../lib/on-demand.js";
import { session } from "../lib/session.js";
import { uses } from "../lib/site.js";
import { loadPhrases, t, term } from "../lib/words.js";
import { actsToApprove, heldSeats } from "../parts/acts.js";
import { link, linkButton, notice, row } from "../parts/basics.js";
import { gate } from "../parts/gate.js";
import { addPage } from "../people/add.js";
import { followMail, rosterNotice } from "../people/links.js";
import { peopleList } from "../people/list.js";
import { profilePage } from "../people/profile.js";
import { readRoster } from "../people/roster.js";
import { slipsPage } from "../people/slips.js";

export const live = () => ({ types: ["register", "member", "alert"], everybody: true });

const related = () =>
	row(
		link("/offices", t("offices.title")),
		uses().council && link("/council", term("kind", "council")),
		session.me?.registrar && link("/reminders", t("reminders.title")),
	);

/** @param {import("../lib/route.js").Route} route */
export default async function people(route) {
	const [view, subject] = route.args;
	const { me } = session;
	const [roster] = await Promise.all([readRoster(), loadPhrases("people"), me?.registrar && loadPhrases("desk")])
		.catch(failedImport);
	const heading = h("h1", "", t("tab.people"));
	if (session.client.token)
		return [heading, related(), h("p", "", t(route.query.get("show") === "delegates" ? "holder.noDelegation" : "holder.noList"))];
	if (view === "add" || view === "slips") {
		if (me?.registrar) return view === "add" ? addPage(roster) : slipsPage(roster, subject);
		return [heading, gate() || notice("info", t("registrar.only")), me && (await heldSeats(me.account))];
	}
	if (roster.sender !== "none") followMail(roster);
	if (view) return profilePage(view, roster);
	const [approvals, list] = await Promise.all([actsToApprove(), peopleList(route, roster)]);
	return [
		h("div", "row spread", heading, me?.registrar && linkButton("/people/add", t("people.add"), "primary")),
		related(),
		approvals,
		rosterNotice(roster),
		list,
	];
}
