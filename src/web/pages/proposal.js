// Page of one proposal: a voter's short ballot while voting is open, and otherwise its
// text, effects and tally.
import { standingIn } from "../lib/agenda.js";
import { splitDiscussion } from "../lib/discussion.js";
import { h } from "../lib/dom.js";
import { definitionOf, possibleActions, loadElections, withElection } from "../lib/elections.js";
import { splitLead } from "../lib/lead.js";
import { expectedKey } from "../lib/live.js";
import { Mistake } from "../lib/mistake.js";
import { loadPagePhrases } from "../lib/on-demand.js";
import { fullLink, reload } from "../lib/route.js";
import { ask, askRows, hasOffices, parameters, send, session } from "../lib/session.js";
import { uses } from "../lib/site.js";
import { tokenPower } from "../lib/token-power.js";
import { UNDECIDED } from "../lib/units.js";
import { IN_PROGRESS, isVetoed } from "../lib/vetoes.js";
import { loadSealed, readProposal } from "../lib/voting.js";
import { rich, t } from "../lib/words.js";
import { ballotView } from "../parts/ballot-view.js";
import { Ballot, formatOf } from "../parts/ballot.js";
import {
	button,
	card,
	fold,
	link,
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
import { loadCalls, proposalEffects } from "../parts/effects.js";
import { field, form, readText, submit, textarea } from "../parts/form.js";
import { confirmObstacle, obstacleNotice } from "../parts/forecast.js";
import { overlapNotices, overlapsOf } from "../parts/overlaps.js";
import { gate } from "../parts/gate.js";
import { prose, unformatted } from "../parts/prose.js";
import { embedding, recordOffer } from "../parts/publish.js";
import { resultAppeal } from "../parts/result-appeal.js";
import { pass } from "../parts/share.js";
import {
	deadline,
	labels,
	lostBallots,
	periodChanges,
	plannedDates,
	remaining,
	secondCall,
	specialRules,
	otherEnd,
} from "../parts/summary.js";
import { Tally } from "../parts/tally.js";
import { vetoPeriod } from "../parts/veto-period.js";
import { warnings } from "../parts/warnings.js";
import { isRefusal } from "../protocol/errors.js";
import { fingerprint } from "../protocol/network.js";

/** @import { Proposal, Standing } from "../lib/answers.js" */
/** @import { Child } from "../lib/dom.js" */
/** @import { Route } from "../lib/route.js" */

/** Before the session has loaded, the filter is a guess. @param {Route} route */
export const live = ({ name, args }) => ({
	types: [
		"alert",
		"veto",
		// A chair can close the vote.
		"meeting",
		// A member usually gets the ballot, which shows no tally.
		...(name === "proposal" && expectedKey() ? [] : ["tally", "proof"]),
	],
	everybody: true,
	proposal: /^\d{1,9}$/.test(args[0]) ? Number(args[0]) : undefined,
});

/** @param {Proposal} shown @param {Standing | undefined} standing */
const hasBallot = ({ state }, standing) => state === "voting" && Boolean(standing?.may_vote || standing?.ballot);

/** The reader's part in a vote for which there is no short ballot.
 * @param {Proposal} shown @param {Standing | undefined} standing */
async function ballotCard(shown, standing) {
	if (!standing) return shown.state === "voting" && gate();
	if (hasBallot(shown, standing)) return null;
	return card("ballot", t("ballot.title"), new Ballot(shown, standing, await formatOf(shown)));
}

/** @param {Child[]} inShort @param {string} discussion @param {string} rest */
const textCards = (inShort, discussion, rest) => [
	[...inShort, discussion].some(Boolean) &&
		card("brief", t("brief.title"), ...inShort, discussionLink(discussion)),
	rest && card("text", t("proposal.text"), prose(rest)),
];

/** @param {Proposal} shown */
const background = (shown) => [obstacleNotice(shown), plannedDates(shown), periodChanges(shown), specialRules(shown), secondCall(shown)];

/** The cards in which an election and an ordinary vote differ.
 * @param {Proposal} shown @param {Standing | undefined} standing */
async function content(shown, standing) {
	const { text, discussion } = splitDiscussion(shown.description);
	const { lead, rest } = splitLead(text);
	const [ballot, cards, does] = await Promise.all([
		ballotCard(shown, standing),
		definitionOf(shown) ? loadElections().then(({ electionCards }) => electionCards(shown)) : null,
		!definitionOf(shown) && proposalEffects(shown),
	]);
	if (cards) return { wide: [...cards.first, textCards([authorsLead(lead)], discussion, rest), ballot, ...cards.last] };
	const inFull = card("does", t("does.title"), does);
	const isFirst = isResolution(shown.actions);
	const inShort = brief(lead, inFull, Boolean(rest) && !isFirst);
	const [opening, body] = textCards(inShort, discussion, rest);
	return {
		wide: isFirst ? [opening, inFull, body] : [opening, body, shown.actions.length > 0 && inFull],
		narrow: ballot,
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
	if (session.client.token && reason === "its reading of the token was lost" && shown.snapshot_height !== "0")
		return h("p", "", t("holder.lostVote"));
	if (shown.postponed_to) return h("p", "", link(`/meeting/${shown.postponed_to}`, t("meeting.itemPostponed")));
	if (shown.withdrawn)
		return h("p", "", shown.amended_in ? link(`/proposal/${shown.amended_in}`, t("meeting.amended")) : t("meeting.withdrawn"));
	if (shown.election?.continued_in || shown.review?.cancelled_by) return null;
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
	/** The period can end while the page is open. @param {unknown} error */
	function explainVeto(error) {
		throw isRefusal(error, "wrong_state") && /too late to veto/.test(`${error}`) ? new Mistake("veto.late") : error;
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
				await (kind === "veto" ? send({ veto: why }).catch(explainVeto) : send({ cancel: why }).catch(explain));
				reload(t("saved"));
			},
		),
	);
}

/** @param {Proposal} shown @param {"meeting.back" | "meeting.mayClose"} phrase */
const meetingLink = ({ meeting }, phrase) => (meeting ? link(`/meeting/${meeting}`, t(phrase)) : null);

/** @param {Proposal} shown */
async function authorTools(shown) {
	const { proposal, proposer, state } = shown;
	if (
		proposer !== session.me?.account ||
		(shown.meeting && !shown.from_floor) ||
		!["draft", "submitted"].includes(state)
	)
		return null;
	const actions = state === "draft" ? possibleActions(shown).filter(({ chain }) => chain) : [];
	const calls = actions.length > 0 ? await loadCalls() : null;
	const [repeats, losses] = await Promise.all([calls?.repeatConfirmation([shown]), calls?.lossConfirmation(actions)]);
	return card(
		"author",
		t("proposal.yours"),
		state === "draft" &&
			form(
				"publish",
				[overlapNotices(await overlapsOf(shown)), repeats?.element, losses?.element, await depositNote()],
				[
					submit(t("propose.submit")),
					linkButton(`/propose/${proposal}`, t("edit")),
				],
				async () => {
					await Promise.all([repeats?.check(), losses?.check()]);
					if (!(await confirmObstacle({ proposal }))) return;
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

/** @param {Proposal} shown */
async function councilTools(shown) {
	const { state, vetoes } = shown;
	const account = session.me?.account;
	const mayVeto =
		account &&
		IN_PROGRESS.includes(state) &&
		!shown.actions.some(({ kind }) => kind === "override") &&
		!vetoes.overridden &&
		!vetoes.accounts.includes(account) &&
		(await ask("council.get")).members.includes(account) &&
		!(await isExemptFromVeto(shown));
	if (!mayVeto) return null;
	await loadPagePhrases();
	const { isOver, text } = await vetoPeriod(shown);
	return card("veto", t("council.title"), text && h("p", "", text), !isOver && stopForm("veto", shown));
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
	quiet(`${t("fingerprint")}: `, h("code", "", fingerprint(session.client.genesisHash)), h("br"), t("site.fingerprint")),
];

/** @param {string} number */
export async function readPage(number) {
	const proposal = Number(number);
	// Fetching everything concurrently saves a round trip. A call that fails here
	// is repeated below if the proposal needs it.
	const later = () => undefined;
	const [shown, alerts, fetched] = await Promise.all([
		readProposal(number),
		askRows("alert.list", "alerts", { proposal }).catch(later),
		standingIn(proposal).catch(later),
	]);
	const standing = shown.state === "draft" ? undefined : (fetched ?? (await standingIn(proposal)));
	return { shown, alerts, standing };
}

/** @param {Awaited<ReturnType<typeof readPage>>} read */
export async function fullPage({ shown, alerts, standing }) {
	const stoppable = !shown.ratifies && !shown.appeals && !shown.tally.approval.ballots_needed;
	const isContinuation = shown.election?.replaces || shown.election?.run_off_of;
	const [outcome, warned, { wide, narrow }, trustees, ...tools] = await Promise.all([
		outcomeNotice(shown),
		warnings(shown, alerts),
		content(shown, standing),
		shown.privacy && loadSealed().then(({ trusteesCard }) => trusteesCard(shown)),
		stoppable && !isContinuation && authorTools(shown),
		stoppable && councilTools(shown),
	]);
	const about = withElection(shown, shown);
	return [
		labels({ ...about, vetoed: isVetoed(shown) }),
		h("h1", { "data-id": shown.id }, said(shown.title)),
		h(
			"div",
			"field",
			deadline(about),
			meetingLink(shown, "meeting.back"),
			Boolean(shown.amends) && link(`/proposal/${shown.amends}`, t("meeting.earlierText")),
			background(shown),
			tokenPower.parts?.readingLine(shown),
			quiet(rich("proposal.by", { name: person(shown.proposer, shown.proposer_name) })),
		),
		hasBallot(shown, standing) && row(linkButton(`/proposal/${shown.proposal}`, t("ballot.back"), "primary")),
		shown.state === "cancelled" && cancellation(shown),
		shown.state === "execution-failed" &&
			shown.reason &&
			fold(t("details"), h("code", { lang: "en" }, said(shown.reason))),
		lostBallots(shown),
		outcome,
		warned,
		columns(wide, [narrow, tools, tallyCard(shown), resultAppeal(shown, standing), trustees], sharing(shown)),
	];
}

/** @param {Route} route */
export default async function proposalPage({ args, query }) {
	const read = await readPage(args[0]);
	const { shown, alerts, standing } = read;
	if (!hasBallot(shown, standing)) return fullPage(read);
	return [
		h("h1", { "data-id": shown.id, "data-layout": "ballot" }, said(shown.title)),
		quiet(remaining(shown), otherEnd(shown) && ` · ${otherEnd(shown)}`, Boolean(shown.meeting) && " · ",
			meetingLink(shown, shown.closing || shown.tally.continued_from_ms ? "meeting.back" : "meeting.mayClose")),
		await ballotView(shown, { standing, alerts, isCandidacyOpen: query.has("candidacy") }),
	];
}
