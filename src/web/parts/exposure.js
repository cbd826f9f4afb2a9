// The notice for a network that lacks the newest protocol version or member protection, and the
// proposal that enables the protection.
import { h } from "../lib/dom.js";
import { ask, hasNewestRules, session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { linkButton, notice, row } from "./basics.js";

/** @typedef {import("../lib/answers.js").Answers["exposure.get"]} Exposure */

/** Neither an upgrade nor the protection can be undone, so no further request is needed. */
let isSettled = false;

/** Returns null if nothing is missing. */
export async function readExposure() {
	if (isSettled || (!session.oneVoteEach && hasNewestRules())) return null;
	const found = await ask("exposure.get");
	isSettled = !found.needs_upgrade && !found.needs_protection;
	return isSettled ? null : found;
}

/** For a member who asks for an upgrade that the app does not advise. Returns null if the network has the newest version. */
export async function readUpgrade() {
	const found = await ask("exposure.get", { newest: true });
	return found.needs_upgrade ? found : null;
}

/** @param {Exposure} found */
function risk({ needs_protection, upgrade }) {
	if (needs_protection) return "exposure.members";
	return upgrade?.changes.some(({ id }) => id === "thresholds") ? "exposure.weighted" : null;
}

/** The link to a proposal that already takes the next step. @param {Exposure} found */
export const openRemedy = ({ remedy }) =>
	remedy?.proposal ? linkButton(`/proposal/${remedy.proposal}`, t("exposure.open", { number: remedy.proposal })) : null;

/** Only members see it, because nobody else can act on it. A failed request must not keep
 * them from their votes. */
export async function exposureNotice() {
	const found = session.me && (await readExposure().catch(() => null));
	if (!found) return null;
	const { needs_upgrade, needs_protection, remedy } = found;
	return notice(
		risk(found) ? "warn" : "info",
		h("p", "", t(risk(found) ?? "exposure.older")),
		needs_upgrade && needs_protection && h("p", "", t("exposure.twoSteps")),
		remedy
			? row(openRemedy(found), linkButton("/propose?remedy", t(needs_upgrade ? "exposure.upgrade" : "exposure.protect")))
			: h("p", "", t("exposure.decided")),
	);
}

/** @param {NonNullable<Exposure["remedy"]>} remedy */
export const protectionProposal = ({ type, action }) => ({
	type,
	title: t("exposure.protect"),
	lead: t("exposure.protectLead"),
	actions: [action],
});
