// Page for writing a proposal or editing a draft. The member previews it as
// voters will see it, and signs the previewed content.
import { lossConfirmation } from "../calls/losses.js";
import { completeCalls } from "../calls/proposing.js";
import { repeatConfirmation } from "../calls/repeats.js";
import { electionEditor, purposeMenu } from "../election/editor.js";
import { completeOptions, electionPreview } from "../election/preview.js";
import { splitDiscussion } from "../lib/discussion.js";
import { nodeHeight } from "../lib/checks.js";
import { h } from "../lib/dom.js";
import { definitionOf, loadElectionPhrases, possibleActions } from "../lib/elections.js";
import { duration, moment, percent } from "../lib/format.js";
import { splitLead } from "../lib/lead.js";
import { Mistake } from "../lib/mistake.js";
import { loadCallPhrases, loadPagePhrases } from "../lib/on-demand.js";
import { checkRecipients } from "../lib/recipients.js";
import { go } from "../lib/route.js";
import { ask, askRows, hasOffices, parameters, sender, session } from "../lib/session.js";
import { thresholdWords } from "../lib/subjects.js";
import { tokenPower } from "../lib/token-power.js";
import { TYPES, tokens } from "../lib/units.js";
import { loadSealedPhrases, readProposal } from "../lib/voting.js";
import { t, term } from "../lib/words.js";
import { forgetInput } from "../parts/autosave.js";
import {
	button,
	card,
	facts,
	notice,
	proposalLink,
	quiet,
	said,
} from "../parts/basics.js";
import { authorsLead, brief, discussionLink, isResolution } from "../parts/brief.js";
import { Composer } from "../parts/composer.js";
import { depositNote } from "../parts/deposit.js";
import { effects, knownChains } from "../parts/effects.js";
import { electorateNote } from "../parts/electorate.js";
import { openRemedy, protectionProposal, readExposure, readUpgrade } from "../parts/exposure.js";
import { forecastProposal, obstacleNotice, refuseBlocked } from "../parts/forecast.js";
import { form, submit } from "../parts/form.js";
import { gate } from "../parts/gate.js";
import { overlapNotices, overlapsOf } from "../parts/overlaps.js";
import { prose } from "../parts/prose.js";
import { presentHolders, registrarProposal } from "../parts/registrars.js";
import { attendanceLine } from "../parts/short-vote.js";
import { Steps } from "../parts/steps.js";
import { upgradeText } from "../parts/upgrade.js";
import { decodeActions, encodeActions } from "../protocol/actions.js";
import { modeNotice, permittedModes } from "../sealed/mode.js";

/** @import { Route } from "../lib/route.js" */
/** @import { Written } from "../parts/composer.js" */

/** A long timeout for slow connections, because payments cannot be offered
 * without the list of chains. */
const CHAINS_PATIENCE_MS = 15_000;

/** @param {Written} written @param {number | undefined} proposal a draft's
 * @param {boolean} draft */
async function sign({ type, ...content }, proposal, draft) {
	const { actions, starts_ms, ends_ms } = content;
	if (!draft) refuseBlocked(await forecastProposal({ type, actions: encodeActions(actions), starts_ms, ends_ms }));
	const send = await sender();
	if (!proposal)
		return (await send({ submit: { type, draft, ...content } })).proposal;
	await send({ amend: { proposal, ...content } });
	if (!draft) await send({ publish: { proposal } });
	return proposal;
}

/** The thresholds that the vote would really have.
 * @param {import("../lib/answers.js").Answers["proposal.preview"] | null} answer @param {boolean} isElection */
function requirements(answer, isElection) {
	return [
		answer?.thresholds?.map((set, i) =>
			quiet(
				i > 0 && `${t("tally.further")} `,
				`${term("counting", `${set.mechanism}`)} ${thresholdWords(set, isElection)}`,
				set.floor_bp ? ` ${t("tally.floor")}: ${percent(set.floor_bp)}.` : "",
			),
		),
		answer?.overridden_types?.map((each) =>
			notice("warn", t("propose.overridden", { type: term("type", each), standard: term("type", "standard") })),
		),
		answer?.raised_types?.map((each) => notice("warn", t("propose.raised", { type: term("type", each) }))),
	];
}

/** An idle network makes about one block for each heartbeat.
 * @param {import("../lib/answers.js").Action[]} actions */
async function upgradeDate(actions) {
	const upgrade = actions.find(({ kind }) => kind === "upgrade");
	if (!upgrade) return null;
	const blocks = Number(upgrade.height) - Number(await nodeHeight());
	const waitMs = blocks * Number((await parameters())["consensus.heartbeat_ms"]?.value);
	const timeMs = new Date(session.client.now() + waitMs).getTime();
	return waitMs > 0 && timeMs > 0 && quiet(t("propose.upgradeDate", { time: moment(timeMs) }));
}

/** @param {Written} written */
async function preview({
	type,
	title,
	description,
	actions,
	starts_ms,
	ends_ms,
	privacy,
}) {
	const layout = encodeActions(actions);
	const { text, discussion } = splitDiscussion(description);
	const { lead, rest } = splitLead(text);
	const decoded = decodeActions(layout);
	const definition = definitionOf({ actions: decoded });
	const does = definition
		? await electionPreview(definition, type)
		: h(
				"div",
				"stack",
				actions.length > 0 && (await effects(decoded, { type, actions: layout }, true)),
			);
	const forecast = await forecastProposal({ type, actions: layout, starts_ms, ends_ms });
	const attendance = attendanceLine(forecast, "short.forecast");
	const answer = await ask("proposal.preview", { type, actions: layout }).catch(() => null);
	const earlyEnd = answer?.may_end_early && (privacy ?? "public") === "public" &&
		t("propose.endsEarly", { time: duration((await parameters())[`${type}.voting_ms`].value) });
	const isFirst = isResolution(decoded);
	const inShort = definition ? [authorsLead(lead)] : brief(lead, does, Boolean(rest) && !isFirst);
	const body = rest && [h("h3", "", t("proposal.text")), prose(rest)];
	const heading = h("h3", "", t(definition ? "elect.rules" : "does.title"));
	return card(
		"preview",
		said(title),
		inShort.some(Boolean) && h("h3", "", t("brief.title")),
		inShort,
		discussionLink(discussion),
		isFirst ? [heading, does, body] : [body, actions.length > 0 && [heading, does]],
		facts(
			[t("subject"), term("type", type)],
			[t("propose.starts"), starts_ms > 0 && moment(starts_ms)],
			[t("propose.ends"), ends_ms > 0 ? moment(ends_ms) : earlyEnd],
		),
		await upgradeDate(decoded),
		requirements(answer, Boolean(definition)),
		definition && quiet(t("elect.passing")),
		attendance && notice("info", attendance),
		privacy && privacy !== "public" && modeNotice(privacy, decoded),
		await electorateNote(forecast),
		obstacleNotice(forecast),
	);
}

/** After a lost response and a reload, the restored form may already be submitted.
 * @param {string} title */
async function duplicateNotice(title) {
	const proposals = await askRows("proposal.list", "proposals", {
		proposer: session.me?.account,
		state: "open",
	});
	const twin = proposals.find((each) => each.title === title);
	return twin && notice("warn", t("propose.duplicate"), proposalLink(twin));
}

/** @param {Composer} composer @param {number} [proposal] */
function steps(composer, proposal) {
	const writing = form(
		"write",
		composer,
		submit(t("propose.preview")),
		async () => {
			await composer.deriveType();
			const written = composer.read();
			const doubts = await checkRecipients(possibleActions(written));
			if (composer.election) {
				await composer.election.fields.checkNames?.();
				await completeOptions(definitionOf(written), written.type);
			}
			written.actions = await completeCalls(written.actions, written.type);
			const [shown, overlaps, repeats, losses] = await Promise.all([
				preview(written),
				overlapsOf(written),
				repeatConfirmation([written]),
				lossConfirmation(possibleActions(written)),
			]);
			place.preview(
				form(
					"propose",
					[
						shown,
						overlapNotices(overlaps, (combined) => place.revise(() => composer.actions.replace(combined))),
						repeats.element,
						losses.element,
						doubts.map((text) => notice("warn", text)),
						await duplicateNotice(written.title),
						await depositNote(),
						quiet(t("propose.final"), " ", t("text.permanent")),
					],
					[
						submit(t("propose.submit")),
						submit(t("propose.draft"), "", "draft"),
						button(t("edit"), () => place.edit()),
					],
					async ({ value }) => {
						if (value !== "draft") await Promise.all([repeats.check(), losses.check()]);
						const number = await sign(
							written,
							proposal,
							value === "draft",
						);
						forgetInput(composer);
						go(
							`/proposal/${number}`,
							t(value ? "saved" : "propose.submitted"),
						);
					},
				),
			);
		},
	);
	/** @type {Steps} */
	const place = new Steps(writing);
	return place;
}

/** The upgrade has nothing to fill in, so its page is the preview.
 * @param {import("../parts/upgrade.js").Upgrade} upgrade @param {{type: string, action: Written["actions"][0]}} remedy
 * @param {Awaited<ReturnType<typeof parameters>>} rules */
async function upgradeForm(upgrade, { type, action }, rules) {
	const [privacy] = permittedModes(rules, type);
	const { kind, version, build, height } = action;
	const written = { type, ...(await upgradeText(upgrade)), actions: [{ kind, version, build, height }], starts_ms: 0, ends_ms: 0, privacy };
	return form(
		"upgrade",
		[await preview(written), await depositNote(), quiet(t("propose.final"))],
		submit(t("propose.submit")),
		async () => go(`/proposal/${await sign(written, undefined, false)}`, t("propose.submitted")),
	);
}

/** @param {string} proposer */
async function drafts(proposer) {
	const mine = await askRows("proposal.list", "proposals", { proposer, state: "draft" });
	return (
		mine.length > 0 &&
		card("drafts", t("propose.drafts"), mine.map((each) => proposalLink(each)))
	);
}

/** The types of proposal that the member may submit.
 * @param {Awaited<ReturnType<typeof parameters>>} rules @param {string} account */
async function typesFor(rules, account) {
	const barred =
		rules["emergency.council_only"]?.value === "1" &&
		!(await ask("council.get")).members.includes(account);
	return TYPES.filter((type) => type !== "emergency" || !barred);
}

/** The counting method of each office that has election rules. */
async function definedMethods() {
	const { offices } = hasOffices() ? await ask("office.list") : { offices: [] };
	return Object.fromEntries(offices.map(({ office, election_method }) => [office, election_method]));
}

/** @param {Route} route */
export default async function propose({ args, query }) {
	await loadPagePhrases();
	const purpose = args[0] ? null : query.get("election");
	const fresh = purpose === null ? "propose.title" : "election.new";
	const heading = h("h1", "", t(args[0] ? "propose.edit" : fresh));
	if (!session.me) return [heading, gate()];
	const { account, state } = session.me;
	const [rules, chains, voter, draft, holders] = await Promise.all([
		parameters(),
		knownChains(CHAINS_PATIENCE_MS),
		ask("voter.get", { account }),
		args[0] ? readProposal(args[0]) : undefined,
		presentHolders(),
		loadSealedPhrases(),
		loadCallPhrases(),
	]);
	const least = rules["proposal.min_stake"].value;
	if (state !== "member")
		return [heading, notice("warn", t("why.no_member"))];
	const own = (await tokenPower.parts?.proposerPower()) ?? voter.stake_mature;
	if (BigInt(own) < BigInt(least))
		return [
			heading,
			notice(
				"warn",
				t("propose.tooLittle", {
					needed: tokens(least, voter.scale),
					amount: tokens(own, voter.scale),
				}),
			),
		];
	if (draft && (draft.state !== "draft" || draft.proposer !== account))
		throw new Mistake("error.wrong_state");
	if (draft?.text_hidden) return [heading, notice("info", t("hidden.notice"))];
	const exposure = !draft && query.has("remedy") ? (await readExposure()) ?? (await readUpgrade()) : null;
	if (exposure && !exposure.remedy) return [heading, notice("info", t("exposure.decided"))];
	if (exposure?.remedy && exposure.upgrade)
		return [h("h1", "", t("exposure.upgrade")), openRemedy(exposure), await upgradeForm(exposure.upgrade, exposure.remedy, rules)];
	const remedy = exposure?.remedy ? protectionProposal(exposure.remedy) : undefined;
	const { registrars } = holders;
	const template = !draft && registrars && query.has("registrar") ? await registrarProposal(registrars, query.get("registrar")) : remedy;
	const officeMethods = purpose === "office" ? await definedMethods() : {};
	const context = { rules, chains, template, holders, officeMethods, types: await typesFor(rules, account) };
	const definition = draft && definitionOf(draft);
	const isElection = Boolean(definition) || purpose !== null;
	if (isElection) await loadElectionPhrases();
	const election = isElection ? electionEditor(context, purpose, definition) : undefined;
	if (isElection && !election) return [heading, purposeMenu()];
	if (election && !draft) heading.textContent = term("purpose", election.purpose);
	return [
		heading,
		!draft && (await drafts(account)),
		steps(new Composer(context, draft, election), draft?.proposal),
	];
}
