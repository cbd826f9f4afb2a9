// The forms for the steps of a meeting: those of the conveners, the chair and the members.
import { checkName, nodeHeight } from "../lib/checks.js";
import { confirmed } from "../lib/confirmed.js";
import { fill, h } from "../lib/dom.js";
import { definitionOf, loadElections } from "../lib/elections.js";
import { duration, moment } from "../lib/format.js";
import { markStale } from "../lib/live.js";
import { Mistake } from "../lib/mistake.js";
import { reload } from "../lib/route.js";
import { ask, askRows, mayDelegate, parameters, send, session } from "../lib/session.js";
import { forCopying, readProposal } from "../lib/voting.js";
import { rich, t } from "../lib/words.js";
import { fold, nameOf, notice, quiet, said } from "../parts/basics.js";
import { refuseBlocked } from "../parts/forecast.js";
import { action, cleanText, field, form, input, readText, submit, textarea } from "../parts/form.js";
import { gate } from "../parts/gate.js";
import { isInSession, isPending } from "../parts/meeting-card.js";
import { Picker } from "../parts/picker.js";
import { openVotesNote } from "../parts/summary.js";
import { CheckFailed, isRefusal } from "../protocol/errors.js";
import { provenMeeting } from "../protocol/meetings.js";
import { provenProposal } from "../protocol/proven.js";
import { ModeField, permittedModes } from "../sealed/mode.js";
import { readOutlook, remainingElections, survivors } from "./fates.js";
import { ownItems } from "./proxies.js";
import { fullAgenda } from "./wording.js";

/** @import { FullMeeting, Proposal, Row } from "../lib/answers.js" */

export const LINE_BYTES = 200;
export const TEXT_BYTES = 16 * 1024;

/** @param {{account: string}} who */
export const isMe = ({ account }) => account === session.me?.account;

/** @param {FullMeeting} meeting */
export const isChair = ({ chair }) => isMe({ account: chair });

/** A `catch` handler that gives one refusal a more specific message.
 * @param {string} name @param {import("../lib/words.js").Phrase} phrase */
export const explain = (name, phrase) => (/** @type {unknown} */ error) => {
	throw isRefusal(error, name) ? new Mistake(phrase) : error;
};

/** @param {import("../protocol/tx.js").Payload} payload */
async function sendAndReload(payload) {
	await confirmed(await send(payload));
	reload(t("saved"));
}

/** @param {FullMeeting} meeting @param {string} step @param {object} [fields] */
export const take = ({ meeting }, step, fields) => sendAndReload({ meeting: { step, meeting, ...fields } });

/** @param {FullMeeting} meeting @param {{proposal: number, title: string}} item @param {string} name of the form */
export const withdrawButton = (meeting, { proposal, title }, name) =>
	action(name, t("meeting.withdraw"), async () => {
		if (confirm(t("meeting.withdrawSure", { title }))) await take(meeting, "withdraw", { proposal });
	}, "danger");

/** The support for a step among the current conveners. A convener can repeat a step only if that completes it.
 * @param {FullMeeting} meeting @param {(position: FullMeeting["positions"][0]) => boolean} agrees */
export function agreement({ positions, conveners, conveners_needed: needed }, agrees) {
	const agreeing = positions.filter((each) => agrees(each) && conveners.some(({ account }) => account === each.account));
	return {
		text: t("meeting.agreed", { count: agreeing.length, needed }),
		mayAgree: conveners.some(isMe) && (!agreeing.some(isMe) || agreeing.length >= needed),
	};
}

/** An approval signs only a number, so the page is first compared with state proofs.
 * @param {FullMeeting} meeting @param {Proposal[]} items */
export async function checkPlan(meeting, items) {
	const { value, height } = await provenMeeting(session.client, meeting.meeting, await nodeHeight());
	const shown = { ...meeting, items: items.map(({ proposal }) => proposal) };
	for (const name of /** @type {const} */ (["title", "place", "chair", "starts_ms", "ends_ms", "items"]))
		if (!value || `${value[name]}` !== `${shown[name]}`) throw new CheckFailed("act", `${name} differs from the ledger`);
	await checkName({ account: meeting.chair, name: meeting.chair_name });
	for (const { proposal, id } of items)
		if ((await provenProposal(session.client, proposal, height)).value?.id !== id)
			throw new CheckFailed("proposal", "the text differs from the ledger");
}

/** Adds the member's request, unless it has been made. Returns whether the meeting is cancelled.
 * @param {number} meeting */
export async function requestCancellation(meeting) {
	const current = await ask("meeting.get", { meeting });
	if (current.state !== "announced" || !agreement(current, ({ cancels }) => cancels).mayAgree) return current.state === "cancelled";
	await confirmed(await send({ meeting: { step: "cancel", meeting } }));
	return (await ask("meeting.get", { meeting })).state === "cancelled";
}

/** @param {number} proposal an election */
async function hasAccepted(proposal) {
	const place = definitionOf(await readProposal(proposal)).options.findIndex(isMe);
	const { consents = [] } = await ask("election.get", { proposal });
	return consents.some(({ option, consent }) => option === place + 1 && consent === "accepted");
}

/** The ledger cancels an election in which only its proposer has accepted, so that candidacy is renewed.
 * @param {number} number of a meeting that replaces another */
export async function standAgain(number) {
	const { state, agenda, postponed_from } = await ask("meeting.get", { meeting: number });
	if (state !== "announced" || !postponed_from) return;
	const { items } = await ask("meeting.get", { meeting: postponed_from });
	// A shorter agenda has only elections that took over their candidates.
	if (agenda.length !== items.length) return;
	for (const [i, { proposal, election }] of agenda.entries()) {
		const { office: name, options } = (election && definitionOf(await forCopying(await readProposal(items[i])))) ?? {};
		if (!name || !(await hasAccepted(items[i])) || (await hasAccepted(proposal))) continue;
		await confirmed(await send({ office: { step: "stand", name, proposal, statement: options.find(isMe).description } }));
	}
}

/** The new call lists none of them, because the ledger moves them with the notice. @param {{proposal: number}} election */
async function movedCandidates({ proposal }) {
	const [shown, { optionList }] = await Promise.all([readProposal(proposal), loadElections()]);
	return h("div", "stack",
		h("h3", "", rich("meeting.candidatesStay", { title: said(shown.title) })),
		await optionList(definitionOf(shown), shown.type, shown));
}

/** @param {FullMeeting} meeting one that is planned */
async function replacementNotes({ postponed_from, items }) {
	if (!postponed_from) return null;
	const before = await ask("meeting.get", { meeting: postponed_from });
	const outlook = before.elections_remain && (await readOutlook(postponed_from));
	return [
		outlook && (await Promise.all(survivors(outlook).map(movedCandidates))),
		notice("info", t("meeting.replaces", { time: moment(before.starts_ms) }),
			before.state === "announced" && ` ${t("meeting.alsoCancels")}`,
			items.length < before.items.length && ` ${t("meeting.itemsDropped")}`),
		outlook && remainingElections(outlook, "meeting.unlessApproved"),
	];
}

/** The card is refreshed as a whole, so that its button approves the agenda above it.
 * @param {FullMeeting} meeting one that is planned */
export async function approvalCard(meeting) {
	const items = await Promise.all(meeting.items.map(readProposal));
	const { text, mayAgree } = agreement(meeting, ({ approves }) => approves);
	async function approve() {
		// An earlier attempt may have succeeded without a response.
		const current = await ask("meeting.get", { meeting: meeting.meeting });
		const isDone = current.state === "announced" || (current.state === "planned" && !agreement(current, ({ approves }) => approves).mayAgree);
		// The notice changes the id of an election that takes over candidates.
		if (!isDone) await checkPlan(meeting, items);
		// The agenda of a postponement is fixed, and its old meeting may already be cancelled.
		if (!isDone && !meeting.postponed_from)
			for (const { proposal, title } of items) refuseBlocked(await ask("meeting.forecast", { proposal }), title);
		if (current.postponed_from) await requestCancellation(current.postponed_from);
		if (!isDone)
			await confirmed(await send({ meeting: { step: "approve", meeting: meeting.meeting } }).catch(explain("too_many_open", "meeting.tooMany")));
		if (meeting.postponed_from) await standAgain(meeting.meeting);
		reload(t("saved"));
	}
	return h(
		"section",
		{ id: "approval", class: "card" },
		h("h2", "", t("meeting.agenda")),
		quiet(t("meeting.window", { time: duration(Number(meeting.ends_ms) - Number(meeting.starts_ms)) })),
		await fullAgenda(items, await Promise.all(items.map(({ proposal }) => ask("meeting.forecast", { proposal })))),
		await replacementNotes(meeting),
		notice("info", `${text} ${t("meeting.approveBy", { time: moment(meeting.replace_by_ms ?? meeting.approve_by_ms) })}`),
		mayAgree && action("approve", t("meeting.approve"), approve, "primary"),
	);
}

/** @param {number} proposal */
async function lacksCandidates(proposal) {
	const election = definitionOf(await readProposal(proposal));
	return election?.office && election.options.length < election.seats;
}

/** It does not reload the page, because that would clear the marks on the chair's own ballot.
 * @param {FullMeeting} meeting @param {"open" | "close"} step @param {number} proposal */
function itemButton({ meeting }, step, proposal) {
	const refused = explain("wrong_state", step === "open" ? "meeting.cannotOpen" : "meeting.cannotClose");
	async function work() {
		if (step === "open" && (await lacksCandidates(proposal)) && !confirm(t("meeting.fewCandidates"))) return;
		await confirmed(await send({ meeting: { step, meeting, proposal } }).catch(refused));
		element.remove();
		markStale();
	}
	const element = action(step, t(`meeting.${step}`), work, step === "open" ? "primary" : "");
	return element;
}

/** @param {FullMeeting} meeting @param {Row} item */
export function chairButton(meeting, { proposal, state, awaits_chair, awaits_key, election }) {
	if (!isChair(meeting) || !isInSession(meeting)) return null;
	if (state === "voting") return !meeting.agenda.some(({ closing }) => closing) && itemButton(meeting, "close", proposal);
	if (!awaits_chair) return null;
	if (awaits_key) return quiet(t("meeting.preparing"));
	return election?.options === 0 ? quiet(t("meeting.cannotOpen")) : itemButton(meeting, "open", proposal);
}

/** The actions of a choice among the lines of `control`. @param {HTMLTextAreaElement} control */
function readChoice(control) {
	const labels = control.value.split("\n").map((line) => cleanText(line, false)).filter(Boolean);
	if (!labels.length) return [];
	if (labels.length < 2 || new Set(labels).size < labels.length) throw new Mistake("meeting.twoOptions", {}, control);
	return [{ kind: "election", method: "single", seats: 1, options: labels.map((label) => ({ label })) }];
}

/** @param {FullMeeting} meeting */
async function motionForm(meeting) {
	const [title, text, options] = [input("title"), textarea("description", 3), textarea("options", 3)];
	const rules = await parameters();
	const mode = new ModeField(permittedModes(rules, "standard"));
	options.oninput = () => mode.permit(permittedModes(rules, "standard", false, options.value.trim()));
	const fields = [
		field(t("propose.heading"), title),
		field(t("proposal.text"), text),
		field(t("meeting.options"), options),
		mode.element,
		quiet(t("meeting.floorHint"), " ", t("text.permanent")),
	];
	return form("motion", fields, submit(t("meeting.add")), () => {
		const item = { title: readText(title, LINE_BYTES, true), description: readText(text, TEXT_BYTES) };
		const actions = readChoice(options);
		return take(meeting, "motion", { items: [{ type: "standard", ...item, actions, ...mode.read(actions) }] });
	});
}

/** The delegation is conditional, so that a standing proxy resumes after the meeting.
 * @param {FullMeeting} meeting */
async function proxyTool(meeting) {
	const { ends_ms, agenda } = meeting;
	if (!mayDelegate() || Number(ends_ms) <= session.client.now()) return null;
	const [all, items] = await Promise.all([askRows("delegation.list", "delegations", { account: session.me?.account }), ownItems(meeting)]);
	const given = all.find(({ expires_ms }) => expires_ms === ends_ms);
	if (given?.target)
		return h("div", { id: "proxy-given", class: "stack" },
			h("p", "", rich("meeting.proxyIs", { name: nameOf(given.target, given.target_name) })),
			openVotesNote(items, given.target),
			action("undelegate", t("power.end"), () => sendAndReload({ undelegate: { serials: [given.serial] } })));
	const who = new Picker(t("delegate.to"));
	const hint = quiet(t("meeting.proxyHint", { time: moment(ends_ms) }));
	const types = [...new Set(["standard", ...agenda.flatMap(({ type }) => type ?? [])])];
	return tool("proxy", form("proxy", [who, hint, openVotesNote(items)], submit(t("delegate.title")), async () => {
		const [target] = who.read();
		if (isMe({ account: target })) throw new Mistake("picker.notYou", {}, who.box);
		await who.checkNames();
		await sendAndReload({ delegate: { kind: "conditional", types, target, expires_ms: Number(ends_ms) } })
			.catch(explain("too_many_delegations", "delegate.atLimit"));
	}));
}

/** @param {FullMeeting} meeting */
const mayDemand = async ({ meeting }) => session.me && (await ask("meeting.get", { meeting, account: session.me.account })).may_demand;

/** The member's right is read when the tool is opened, because few members use it. @param {FullMeeting} meeting */
function demandTool(meeting) {
	const place = h("div");
	const element = tool("demand", h("p", "", t("meeting.demandHint", { count: meeting.demands.length, needed: meeting.demands_needed })), place);
	element.addEventListener("toggle", async () => {
		// Without a response, the ledger decides.
		if (await mayDemand(meeting).catch(() => true)) fill(place, action("demand", t("meeting.demand"), () => take(meeting, "demand")));
	}, { once: true });
	return element;
}

/** @param {FullMeeting} meeting */
function chairForm(meeting) {
	const who = new Picker(t("meeting.chair"));
	const choices = new Map(meeting.positions.map(({ chair, chair_name }) => [chair, chair_name]));
	const lines = [...choices].map(([account, name]) =>
		account && quiet(nameOf(account, name), " · ", agreement(meeting, ({ chair }) => chair === account).text));
	return form("chair", [lines, who], submit(t("meeting.replace")), async () => {
		const [chair] = who.read();
		await who.checkNames();
		await take(meeting, "chair", { chair });
	});
}

/** @param {"floor" | "proxy" | "demand" | "replace" | "postpone" | "postponeElections" | "cancel" | "end"} id
 * @param {import("../lib/dom.js").Child[]} children */
export const tool = (id, ...children) => Object.assign(fold(t(`meeting.${id}`), ...children), { id });

/** The steps that the member can take, besides those on an item.
 * @param {FullMeeting} meeting @param {(HTMLElement | false | null)[]} ending the tools of ending.js */
export async function meetingTools(meeting, ending) {
	const isOver = !isPending(meeting) && !(await mayDemand(meeting));
	if (isOver && !ending.some(Boolean)) return null;
	if (!session.me) return gate();
	const presides = isChair(meeting) && isInSession(meeting);
	const convenes = isPending(meeting) && meeting.conveners.some(isMe);
	const tools = [
		presides && tool("floor", await motionForm(meeting)),
		meeting.state === "announced" && (await proxyTool(meeting)),
		!isOver && meeting.state !== "planned" && !meeting.full_ballot && demandTool(meeting),
		convenes && tool("replace", chairForm(meeting)),
		...ending,
	];
	return tools.some(Boolean) && h("div", { id: "tools", class: "card", "data-merge": true }, tools);
}
