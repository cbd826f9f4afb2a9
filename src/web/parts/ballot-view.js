// The short view of an open vote: its text, its effects and the ballot. The proposal's
// page and a meeting's page show it below their own title.
import { standingIn, voter } from "../lib/agenda.js";
import { splitDiscussion } from "../lib/discussion.js";
import { h } from "../lib/dom.js";
import { definitionOf, loadElections } from "../lib/elections.js";
import { earlier, moment } from "../lib/format.js";
import { listKeys } from "../lib/keyring.js";
import { askRows, session } from "../lib/session.js";
import { retrying } from "../lib/timers.js";
import { proveText } from "../lib/voting.js";
import { rich, t } from "../lib/words.js";
import { isRefusal } from "../protocol/errors.js";
import { Ballot, formatOf } from "./ballot.js";
import { fold, link, notice, quiet, said } from "./basics.js";
import { discussionLink } from "./brief.js";
import { concise } from "./concise.js";
import { proposalEffects } from "./effects.js";
import { gate } from "./gate.js";
import { Page } from "./page.js";
import { prose } from "./prose.js";
import { warnings } from "./warnings.js";

/** @import { Answers, Proposal, Standing } from "../lib/answers.js" */

/** A longer text would push an election's options off the first screen. */
const UNFOLDED_LENGTH = 160;
/** These alerts concern the count, which only the details page shows. */
const COUNT_ALERTS = ["power-surge", "dormant-accounts", "late-swing", "sybil-burst", "quorum-sniping"];

/** Verifies the text against a state proof without delaying the ballot. A failure replaces the page. */
class TextCheck extends HTMLElement {
	retry = retrying(() => this.isConnected && this.prove());

	/** @param {Proposal} shown */
	constructor(shown) {
		super();
		this.hidden = true;
		this.shown = shown;
	}

	connectedCallback() {
		this.prove();
	}

	prove() {
		proveText(this.shown).catch((error) => {
			const page = this.closest("gov-page");
			if (isRefusal(error, "check_failed", "needs_newer_client") && page instanceof Page) page.fail(error);
			else this.retry();
		});
	}
}
customElements.define("gov-text-check", TextCheck);

async function votingAs() {
	const name = voter()?.name;
	const hasOthers = session.entry && !session.client.token && (await listKeys()).length > 1;
	const back = new URLSearchParams({ back: location.hash.slice(1) });
	return quiet(
		name && rich("ballot.as", { name: h("strong", "", said(name)) }),
		hasOthers && [name && " · ", link(`/me/switch?${back}`, t("ballot.switch"))],
	);
}

/** SPEC authority 4.1. @param {Proposal} shown */
function restored({ tally, privacy, reported_loss_ms }) {
	const from = earlier(tally.lost_from_ms, reported_loss_ms);
	if (!from) return null;
	// Before protocol version 11, a vote stays open without its key.
	const isAtRisk = privacy && !tally.lost_from_ms;
	return notice("bad", h("p", "", t("ballot.restored", { time: moment(from) }), " ", isAtRisk && t("ballot.atRisk")));
}

/** @param {Proposal} shown */
function description(shown) {
	const { text, discussion } = splitDiscussion(shown.description);
	if (!text && !discussion) return null;
	const body = () => [prose(text, 2), discussionLink(discussion)];
	return definitionOf(shown) && text.length > UNFOLDED_LENGTH
		? h("div", { id: "text", class: "drawer" }, fold(t("proposal.read"), body()), h("div", "printed", body()))
		: h("div", { id: "text", class: "card" }, body());
}

/** @param {Proposal} shown @param {Answers["alert.list"]["alerts"]} [fetched] */
async function findings(shown, fetched) {
	const alerts = fetched ?? (await askRows("alert.list", "alerts", { proposal: shown.proposal }));
	return concise(await warnings(shown, alerts.filter(({ kind }) => !COUNT_ALERTS.includes(kind))));
}

/** @param {Proposal} shown a vote that is open
 * @param {{hasNext?: boolean, isCandidacyOpen?: boolean, standing?: Standing,
 *	alerts?: Answers["alert.list"]["alerts"]}} [options] `standing` and `alerts` save a request each. */
export async function ballotView(shown, { hasNext = true, isCandidacyOpen, ...fetched } = {}) {
	const { proposal } = shown;
	const isElection = Boolean(definitionOf(shown));
	const [standing, format, warned, who, consent, does] = await Promise.all([
		fetched.standing ?? standingIn(proposal),
		formatOf(shown, fetched.standing),
		findings(shown, fetched.alerts),
		votingAs(),
		isElection && loadElections().then(({ consentCard }) => consentCard(shown, !isCandidacyOpen, fetched.standing)),
		!isElection && shown.actions.length > 0 && proposalEffects(shown, true),
	]);
	const attributes = { id: "ballot", class: "card", "aria-label": t("ballot.title"), "data-merge": true };
	return h(
		"div",
		{ id: `vote-${proposal}`, class: "stack ballot-view", "data-merge": true },
		h("div", "row spread", who, link(`/details/${proposal}`, t("ballot.details"))),
		restored(shown),
		Boolean(shown.amends) && notice("info", h("p", "", t("ballot.amended"), " ", link(`/proposal/${shown.amends}`, t("meeting.earlierText")))),
		warned,
		consent,
		description(shown),
		does && h("section", { id: "does", class: "card" }, h("h2", "", t("does.title")), concise(does)),
		standing ? h("section", attributes, new Ballot(shown, standing, format, hasNext)) : gate(),
		new TextCheck(shown),
	);
}
