// Page of one proposal: its text, its effects, the member's ballot and the
// tally.
import { standingIn } from "../lib/agenda.js";
import { splitDiscussion } from "../lib/discussion.js";
import { h } from "../lib/dom.js";
import { definitionOf, possibleActions, loadElections, withElection } from "../lib/elections.js";
import { splitLead } from "../lib/lead.js";
import { Mistake } from "../lib/mistake.js";
import { fullLink, reload } from "../lib/route.js";
import { askRows, hasOffices, parameters, readCouncil, send, session } from "../lib/session.js";
import { uses } from "../lib/site.js";
import { tokenPower } from "../lib/token-power.js";
import { UNDECIDED } from "../lib/units.js";
import { loadSealed, readProposal } from "../lib/voting.js";
import { rich, t } from "../lib/words.js";
import { Ballot, formatOf } from "../parts/ballot.js";
import {
	button,
	card,
	fold,
	linkButton,
	person,
	quiet,
	quote,
	row,
	said,
} from "../parts/basics.js";
import { authorsLead, brief, discussionLink, isResolution } from "../parts/brief.js";
import { outcomeNotice } from "../parts/chain-notices.js";
import { columns } from "../parts/columns.js";
import { depositNote } from "../parts/deposit.js";
import { proposalEffects } from "../parts/effects.js";
import { field, form, readText, submit, textarea } from "../parts/form.js";
import { gate } from "../parts/gate.js";
import { prose, unformatted } from "../parts/prose.js";
import { embedding, recordOffer } from "../parts/publish.js";
import { pass } from "../parts/share.js";
import {
	deadline,
	extensions,
	labels,
	lostBallots,
	plannedDates,
	secondCall,
	specialRules,
} from "../parts/summary.js";
import { Tally } from "../parts/tally.js";
import { warnings } from "../parts/warnings.js";
import { isRefusal } from "../protocol/errors.js";

/** @import { Answers, Proposal, Standing } from "../lib/answers.js" */
/** @import { Child } from "../lib/dom.js" */
/** @import { Route } from "../lib/route.js" */

export const sameStreamForAll = true;

/** @param {Route} route */
export const live = ({ args }) => ({
	types: ["tally", "alert", "veto"],
	everybody: true,
	proposal: /^\d{1,9}$/.test(args[0]) ? Number(args[0]) : undefined,
});

/** @param {Proposal} shown @param {Child} paper nothing if the reader has no ballot */
const ballotCard = ({ state }, paper) =>
	paper ? card("ballot", t("ballot.title"), paper) : state === "voting" && gate();

/** @param {Child[]} inShort @param {string} discussion @param {string} rest */
const textCards = (inShort, discussion, rest) => [
	[...inShort, discussion].some(Boolean) &&
		card("brief", t("brief.title"), ...inShort, discussionLink(discussion)),
	rest && card("text", t("proposal.text"), prose(rest)),
];

/** The text above an election's ballot, folded so that the options fit on the first screen.
 * @param {string} text @param {string} discussion */
function foldedText(text, discussion) {
	if (!text && !discussion) return null;
	const body = () => [prose(text), discussionLink(discussion)];
	return h(
		"div",
		{ id: "description", class: "drawer" },
		fold(t("proposal.read"), body()),
		h("div", "printed", body()),
	);
}

/** @param {Proposal} shown */
const background = (shown) => [plannedDates(shown), extensions(shown), specialRules(shown), secondCall(shown)];

/** The cards in which an election and an ordinary vote differ. The ballot of an
 * election needs the wide column.
 * @param {Proposal} shown @param {Standing | undefined} fetched
 * @param {URLSearchParams} query */
async function content(shown, fetched, query) {
	const { text, discussion } = splitDiscussion(shown.description);
	const { lead, rest } = splitLead(text);
	const [standing, elections, does] = await Promise.all([
		shown.state === "draft" ? undefined : (fetched ?? standingIn(shown.proposal)),
		definitionOf(shown) ? loadElections() : null,
		!definitionOf(shown) && proposalEffects(shown),
	]);
	if (elections) {
		const { first, paper, last } = await elections.electionCards(shown, standing, query);
		if (standing?.may_vote) {
			const notes = h("div", "stack", background(shown));
			return {
				wide: [...first, foldedText(text, discussion), ballotCard(shown, paper), notes, ...last],
				isBallotFirst: true,
			};
		}
		const texts = textCards([authorsLead(lead)], discussion, rest);
		return { wide: [...first, texts, ballotCard(shown, paper), ...last] };
	}
	const inFull = card("does", t("does.title"), does);
	const isFirst = isResolution(shown.actions);
	const inShort = brief(lead, inFull, Boolean(rest) && !isFirst);
	const [opening, body] = textCards(inShort, discussion, rest);
	return {
		wide: isFirst ? [opening, inFull, body] : [opening, body, shown.actions.length > 0 && inFull],
		narrow: ballotCard(shown, standing && new Ballot(shown, standing, await formatOf(shown))),
	};
}

/** The ledger's own reasons are translated, and a member's reason is quoted.
 * @param {Proposal} shown */
function cancellation(shown) {
	const { reason, vetoes } = shown;
	if (reason === "vetoed by the council" && vetoes.of_members >= Math.max(vetoes.needed, 1))
		return h("p", "", t("veto.stopped"));
	if (reason === "no option won" && definitionOf(shown)?.options.length === 0)
		return h("p", "", t("elect.noCandidates"));
	if (shown.privacy && reason === "more candidates qualified than a hidden ballot can list")
		return h("p", "", t("sealed.tooManyCandidates"));
	if (reason === "the voting membership more than doubled during the vote" && shown.tally.eligible.members_before_ms)
		return h("p", "", t("proposal.doubled"));
	if (shown.election?.continued_in) return null;
	return quote(reason);
}

/** @param {"cancel" | "veto"} kind @param {Proposal} shown */
function stopForm(kind, shown) {
	const { proposal } = shown;
	/** @param {unknown} error */
	function explain(error) {
		const isLocked = definitionOf(shown)?.office && isRefusal(error, "unauthorised");
		throw isLocked ? new Mistake("elect.noCancel") : error;
	}
	const reason = textarea("reason", 2);
	return fold(
		t(`proposal.${kind}`),
		form(
			kind,
			kind === "veto"
				? field(t("reason"), reason, t("reason.hint"))
				: field(t("reference.optional"), reason, t("reference.hint")),
			submit(t(`proposal.${kind}`), "danger"),
			async () => {
				const why = {
					proposal,
					reason: readText(reason, 1024, kind === "veto"),
				};
				await (kind === "veto" ? send({ veto: why }) : send({ cancel: why }).catch(explain));
				reload(t("saved"));
			},
		),
	);
}

/** @param {Proposal} shown */
async function authorTools(shown) {
	const { proposal, proposer, state } = shown;
	if (
		proposer !== session.me?.account ||
		!["draft", "submitted"].includes(state)
	)
		return null;
	return card(
		"author",
		t("proposal.yours"),
		state === "draft" &&
			form(
				"publish",
				await depositNote(),
				[
					submit(t("propose.submit")),
					linkButton(`/propose/${proposal}`, t("edit")),
				],
				async () => {
					await send({ publish: { proposal } });
					reload(t("propose.submitted"));
				},
			),
		stopForm("cancel", shown),
	);
}

/** @param {Proposal["actions"][0]} action */
const changesOverseers = ({ kind, office }) => ["council", "registrars"].includes(office ?? kind);

/** SPEC offices 2, authority 2.4. @param {Proposal} shown */
async function isExemptFromVeto(shown) {
	const office = definitionOf(shown)?.office;
	const actions = office ? shown.actions : possibleActions(shown);
	if (!actions.length || !actions.every(changesOverseers) || !hasOffices()) return false;
	const all = await parameters();
	if (office !== "council" && all["members.protection"]?.value !== "1") return false;
	const { value } = all["council.veto_successors"];
	return value === "2" || (value === "0" && !uses().tokens);
}

/** @param {Proposal} shown @param {Answers["council.get"]} [fetched] */
async function councilTools(shown, fetched) {
	const { state, vetoes } = shown;
	const account = session.me?.account;
	return (
		account &&
		["submitted", "voting", "decrypting", "counting", "queued"].includes(state) &&
		!vetoes.overridden &&
		!vetoes.accounts.includes(account) &&
		(fetched ?? (await readCouncil())).members.includes(account) &&
		!(await isExemptFromVeto(shown)) &&
		card("veto", t("council.title"), stopForm("veto", shown))
	);
}

/** @param {Proposal} shown */
const tallyCard = (shown) =>
	shown.snapshot_height !== "0" &&
	card(
		"tally",
		definitionOf(shown)
			? t("count.turnout")
			: t(shown.state === "voting" ? "tally.live" : "tally.result"),
		new Tally(shown),
		row(
			linkButton(`/voters/${shown.proposal}`, t("voters.title")),
			!UNDECIDED.includes(shown.state) &&
				linkButton(`/minutes/${shown.proposal}`, t("minutes.title")),
		),
		!["decrypting", "counting"].includes(shown.state) && recordOffer(shown),
	);

/** @param {Proposal} shown */
const sharing = (shown) => [
	form(
		"share",
		null,
		[submit(t("share"), ""), button(t("print"), () => print())],
		() => pass(fullLink(`/proposal/${shown.proposal}`)),
	),
	h(
		"div",
		"",
		shown.state !== "draft" && embedding(shown),
		shown.description && fold(t("text.source"), unformatted(shown.description)),
	),
	quiet(t("proposal.id"), " ", h("code", "", shown.id)),
];

/** @param {Route} route */
export default async function proposalPage({ args, query }) {
	const proposal = Number(args[0]);
	// Fetching everything concurrently saves a round trip. A call that fails here
	// is repeated below if the proposal needs it.
	const later = () => undefined;
	const [shown, alerts, standing, council] = await Promise.all([
		readProposal(args[0]),
		askRows("alert.list", "alerts", { proposal }).catch(later),
		standingIn(proposal).catch(later),
		session.me ? readCouncil().catch(later) : undefined,
	]);
	const stoppable = !shown.ratifies && !shown.appeals;
	const isContinuation = shown.election?.replaces || shown.election?.run_off_of;
	const [outcome, warned, { wide, narrow, isBallotFirst }, trustees, ...tools] = await Promise.all([
		outcomeNotice(shown),
		warnings(shown, alerts),
		content(shown, standing, query),
		shown.privacy && loadSealed().then(({ trusteesCard }) => trusteesCard(shown)),
		stoppable && !isContinuation && authorTools(shown),
		stoppable && councilTools(shown, council),
	]);
	const about = withElection(shown, shown);
	return [
		labels(about),
		h("h1", { "data-id": shown.id }, said(shown.title)),
		h(
			"div",
			"field",
			deadline(about),
			!isBallotFirst && background(shown),
			tokenPower.parts?.readingLine(shown),
			quiet(rich("proposal.by", { name: person(shown.proposer, shown.proposer_name) })),
		),
		shown.state === "cancelled" && cancellation(shown),
		shown.state === "execution-failed" &&
			shown.reason &&
			fold(t("details"), h("code", { lang: "en" }, said(shown.reason))),
		lostBallots(shown),
		outcome,
		warned,
		columns(wide, [narrow, tools, tallyCard(shown), trustees], sharing(shown)),
	];
}
