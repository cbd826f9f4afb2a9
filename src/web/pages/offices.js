// The offices with their holders. `?define` proposes a new office, and `?define=NAME`
// new rules for an office.
import { h } from "../lib/dom.js";
import { ask, askRows, session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { officeCard } from "../offices/card.js";
import { defineForm, foundForm, hasUnfinishedBoard } from "../offices/propose.js";
import { card, linkButton, quiet, row } from "../parts/basics.js";
import { gate } from "../parts/gate.js";
import { hasPowers, loadOfficePhrases } from "../parts/office-rules.js";

/** @import { Route } from "../lib/route.js" */

/** The acts that are searched for a reported death or resignation of a holder. */
const RECENT_ACTS = 500;

export const live = () => ({ types: ["office"], everybody: true });

/** Open nominations come first, and the built-in offices last.
 * @param {import("../protocol/offices.js").Office} office */
const rank = ({ nominations_end_ms, shortlist_end_ms, office }) =>
	nominations_end_ms || shortlist_end_ms ? -1 : Number(hasPowers(office));

/** @param {Route} route */
export default async function officesPage({ query }) {
	await loadOfficePhrases();
	const heading = h("h1", "", t("offices.title"));
	const { offices, founder } = await ask("office.list", { founder: true });
	const isFounder = Boolean(founder) && founder === session.me?.account;
	const define = t(isFounder ? "office.found" : "office.define");
	if (query.has("define")) {
		const current = offices.find(({ office }) => office === query.get("define"));
		const title = current ? t("office.change") : define;
		const form = () => (isFounder && !current ? foundForm(offices, false) : defineForm(offices, current));
		return [h("h1", "", title), gate() || h("div", "card", await form())];
	}
	const acts = await askRows("register.acts", "acts", {}, RECENT_ACTS);
	const shown = offices
		.filter(({ seats, proposal }) => seats > 0 || proposal)
		.sort((a, b) => rank(a) - rank(b));
	return [
		heading,
		isFounder && (offices.every(({ office }) => hasPowers(office)) || hasUnfinishedBoard()) &&
			card("board", t("office.enterBoard"), await foundForm(offices, true)),
		shown.length ? await Promise.all(shown.map((each) => officeCard(each, isFounder, acts))) : quiet(t("noneYet")),
		session.me ? row(linkButton("/offices?define", define)) : gate(),
	];
}
