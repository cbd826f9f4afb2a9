// The warning for a network that lacks the rules of authority, and the proposal that adds them.
import { h } from "../lib/dom.js";
import { ask, session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { linkButton, notice, row } from "./basics.js";

const PROTOCOL_REQUIRED_THRESHOLDS = 11;

/** Neither an upgrade nor the protection can be undone, so no further request is needed. */
let isSettled = false;

async function readExposure() {
	if (isSettled || (!session.oneVoteEach && session.client.protocol >= PROTOCOL_REQUIRED_THRESHOLDS)) return null;
	const found = await ask("exposure.get");
	isSettled = !found?.needs_upgrade && !found?.needs_protection;
	return isSettled ? null : found;
}

/** Only members see it, because nobody else can act on it. A failed request must not keep
 * them from their votes. */
export async function exposureNotice() {
	const found = session.me && (await readExposure().catch(() => null));
	if (!found) return null;
	const { needs_upgrade, needs_protection, remedy } = found;
	return notice(
		"warn",
		h("p", "", t(needs_protection ? "exposure.members" : "exposure.weighted")),
		needs_upgrade && needs_protection && h("p", "", t("exposure.twoSteps")),
		remedy
			? row(
					remedy.proposal !== null &&
						linkButton(`/proposal/${remedy.proposal}`, t("exposure.open", { number: remedy.proposal })),
					linkButton("/propose?remedy", t(needs_upgrade ? "exposure.upgrade" : "exposure.protect")),
				)
			: h("p", "", t("exposure.decided")),
	);
}

/** The content of the next proposal, if one is needed. */
export async function remedyProposal() {
	const found = await readExposure();
	if (!found?.remedy) return undefined;
	return {
		type: found.remedy.type,
		title: t(found.needs_upgrade ? "exposure.upgrade" : "exposure.protect"),
		lead: t(found.needs_upgrade ? "exposure.upgradeLead" : "exposure.protectLead"),
		actions: [found.remedy.action],
	};
}
