// The forms that submit a proposal about an office: its election, a dismissal, and its rules.
import { confirmed } from "../lib/confirmed.js";
import { fill, focusOn, h } from "../lib/dom.js";
import { duration, fullKey, parseDecimal } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { go } from "../lib/route.js";
import { ask, parameters, send, sender, session } from "../lib/session.js";
import { isSame, UnsentInput } from "../lib/unsent.js";
import { loadSealedPhrases, readProposal } from "../lib/voting.js";
import { locale, t, term } from "../lib/words.js";
import { autosave, changed, forgetInput } from "../parts/autosave.js";
import { fold, notice, quiet } from "../parts/basics.js";
import { depositNote } from "../parts/deposit.js";
import { field, form, input, readText, readTime, select, submit, tick } from "../parts/form.js";
import { confirmObstacle } from "../parts/forecast.js";
import { hasPowers, officeName, officePowers } from "../parts/office-rules.js";
import { overlapNotices, overlapsOf } from "../parts/overlaps.js";
import { Picker } from "../parts/picker.js";
import { shortVoteNote } from "../parts/short-vote.js";
import { hasEarlyEnds, keepsDates, nominationMs, routineElection } from "../protocol/offices.js";
import { encodeActions } from "../protocol/actions.js";
import { PRIVACY_MODES } from "../protocol/proposal.js";
import { ModeField, permittedModes } from "../sealed/mode.js";

/** @import { Action } from "../lib/answers.js" */
/** @import { Office } from "../protocol/offices.js" */

const DAY_MS = 86_400_000;
const SEATS_MAX = 32;
const METHODS = ["approval", "meek", "stv", "schulze", "single", "irv"];
const DEFAULTS = {
	office: "",
	seats: 5,
	election_method: "approval",
	groups: 1,
	endorsers: 0,
	appoints: false,
	term_ms: 730 * DAY_MS,
	nomination_ms: 7 * DAY_MS,
};

const isProtected = async () => Number((await parameters())["members.protection"]?.value) > 0;

/** The month keeps the title from raising a look-alike alert because of an earlier year's vote.
 * @param {import("../lib/words.js").Phrase} phrase @param {string} office */
export function datedTitle(phrase, office) {
	const today = new Date(session.client.now());
	const month = today.toLocaleDateString(locale, { month: "long", year: "numeric" });
	return `${t(phrase, { name: officeName(office) })} (${month})`;
}

/** SPEC offices 2. @param {Office} office @param {string} type */
async function shortestPeriods(office, type) {
	const all = await parameters();
	const rule = (/** @type {string} */ name) => Number(all[`${type}.${name}`].value);
	return t("office.periods", {
		delay: duration(nominationMs(office, type, all)),
		voting: duration(Math.min(rule("voting_min_ms") || Infinity, rule("voting_ms"))),
	});
}

/** @param {string} type @param {Action[]} [actions] of an election */
async function modeField(type, actions) {
	const [rules] = await Promise.all([parameters(), loadSealedPhrases()]);
	return new ModeField(permittedModes(rules, type, actions), { actions });
}

/** @param {import("../protocol/payloads.js").Submit} content */
async function propose(content) {
	const { type = "standard", actions = [], starts_ms = 0, ends_ms = 0 } = content;
	if (!(await confirmObstacle({ type, actions: encodeActions(actions), starts_ms: Number(starts_ms), ends_ms: Number(ends_ms) }))) return;
	const { proposal } = await send({ submit: content });
	go(`/proposal/${proposal}`, t("propose.submitted"));
}

/** @param {Office} office */
export async function callForm(office) {
	const election = routineElection(office, session.client.now());
	if (!election) return null;
	if (office.proposal && !(office.nominations_end_ms && (await isProtected()))) return null;
	const [starts, ends] = ["starts", "ends"].map((name) => input(name, { type: "datetime-local" }));
	const mode = await modeField(election.type, election.actions);
	const [{ seats }] = election.actions;
	const pending = office.proposal ? await readProposal(`${office.proposal}`) : null;
	const onlyHides = pending !== null && keepsDates(office, seats, pending);
	if (onlyHides) {
		const modes = mode.modes.filter((each) => PRIVACY_MODES.indexOf(each) > PRIVACY_MODES.indexOf(pending.privacy ?? "public"));
		if (!modes.length || seats > Number(pending.election?.seats)) return null;
		mode.offersPublic = false;
		mode.permit(modes);
	}
	const fields = onlyHides ? [h("p", "", t("office.hideHint")), mode.element, await depositNote()] : [
		h("p", "", office.proposal ? t("office.replaceHint") : t("office.callHint", { count: seats })),
		field(t("office.opens"), starts),
		field(t("office.closes"), ends, t("office.datesHint")),
		quiet(await shortestPeriods(office, election.type)),
		await shortVoteNote(election.type),
		mode.element,
		await depositNote(),
	];
	return fold(
		t(onlyHides ? "office.hide" : office.proposal ? "office.replace" : "office.call"),
		form(`call-${office.office}`, fields, submit(t(office.proposal ? "propose.submit" : "office.openNominations")), () =>
			propose({
				...election,
				...mode.read(),
				title: datedTitle("office.electionTitle", office.office),
				starts_ms: readTime(starts, session.client.now()),
				ends_ms: readTime(ends, session.client.now()),
			}),
		),
	);
}

/** Like an election, the vote is secret by default. @param {Office} office */
export async function dismissForm({ office, holders }) {
	const seated = holders.flatMap(({ account, name }) => (account ? [[account, name || fullKey(account)]] : []));
	if (!seated.length) return null;
	const type = hasPowers(office) ? "constitutional" : "standard";
	const [rules] = await Promise.all([parameters(), loadSealedPhrases()]);
	const mode = new ModeField(permittedModes(rules, type, false, true));
	const who = select("holder", seated);
	const fields = [field(t("office.holder"), who, t("office.dismissHint")), mode.element, await depositNote()];
	return fold(
		t("office.dismiss"),
		form(`dismiss-${office}`, fields, submit(t("propose.submit"), "danger"), () =>
			propose({
				type,
				...mode.read(),
				title: datedTitle("office.dismissTitle", office),
				actions: [{ kind: "dismiss", office, account: who.value }],
			}),
		),
	);
}

/** A whole number of units. An unchanged field keeps its exact value.
 * @param {string} name @param {number} value */
function quantity(name, value, unit = 1) {
	const shown = `${Math.ceil(value / unit)}`;
	const control = input(name, { inputmode: "numeric", value: shown });
	/** @param {number} least @param {number} most */
	function read(least, most) {
		const typed = parseDecimal(control.value, 0);
		if (typed === null || typed < least || typed > most)
			throw new Mistake("office.range", { least, most }, control);
		return control.value === shown ? value : Number(typed) * unit;
	}
	return { control, read };
}

/** The limit on marks and the majority. @param {HTMLSelectElement} method @param {Partial<Office>} [current] */
async function ballotFields(method, current) {
	const limits = [["", t("office.anyMarks")], ["true", t("office.marksPerSeat")]];
	const marks = select("marks", limits, current?.limits_marks ? "true" : "");
	const needs = [["", t("office.majority")], ["true", t("office.plurality")]];
	const plurality = select("plurality", needs, current?.plurality ? "true" : "");
	const fields = [
		field(t("office.marks"), marks),
		!hasPowers(current?.office ?? "") && (await isProtected()) && field(t("office.singleSeat"), plurality),
	];
	function read() {
		if (marks.value && method.value !== "approval")
			throw new Mistake("office.marksMethod", { method: term("method", "approval") }, marks);
		return { limits_marks: Boolean(marks.value), plurality: Boolean(plurality.value) };
	}
	return { fields, read };
}

/** @param {Partial<Office>} [current] */
async function ruleFields(current) {
	const from = current?.election_method ? { ...DEFAULTS, ...current } : { ...DEFAULTS, seats: current?.seats || 5 };
	const seats = quantity("seats", from.seats);
	const length = quantity("term", Number(from.term_ms), DAY_MS);
	const groups = quantity("groups", from.groups);
	const period = quantity("nominations", Number(from.nomination_ms), DAY_MS);
	const endorsers = quantity("endorsers", from.endorsers);
	const methods = METHODS.map((each) => [each, term("method", each)]);
	const method = select("counting", methods, from.election_method);
	const ways = [["false", t("office.byElection")], ["true", t("office.byHolders")]];
	const appoints = select("appoints", ways, `${from.appoints}`);
	const ballots = await ballotFields(method, current);
	const convenes = h("input", { type: "checkbox", name: "convenes", checked: current?.convenes });
	const isNamed = !hasPowers(current?.office ?? "");
	const fields = [
		field(t("elect.seats"), seats.control),
		field(t("office.term"), length.control, t("office.termHint")),
		isNamed && field(t("office.groups"), groups.control, t("office.groupsHint")),
		field(t("office.method"), method),
		...ballots.fields,
		field(t("office.nominations"), period.control, t("office.inDays")),
		field(t("office.endorsers"), endorsers.control),
		isNamed && field(t("office.vacancies"), appoints),
		isNamed && session.oneVoteEach && tick(convenes, t("office.convenes")),
	];
	function read() {
		const count = seats.read(1, method.value === "irv" ? 1 : SEATS_MAX);
		const term_ms = length.read(0, 3660);
		return {
			seats: count,
			election_method: method.value,
			groups: groups.read(1, term_ms ? count : 1),
			endorsers: endorsers.read(0, 20),
			appoints: appoints.value === "true",
			convenes: convenes.checked,
			term_ms,
			nomination_ms: period.read(1, 60),
			...ballots.read(),
		};
	}
	return { fields, read };
}

/** @param {HTMLInputElement} control @param {Office[]} offices */
function readNewName(control, offices) {
	const name = readText(control, 64, true);
	if (hasPowers(name.toLowerCase())) throw new Mistake("office.reserved", {}, control);
	if (offices.some(({ office }) => office.toLowerCase() === name.toLowerCase()))
		throw new Mistake("office.exists", {}, control);
	return name;
}

/** The subject under which the founder's input is saved. @param {boolean} isBoard */
const foundingSubject = (isBoard) => (isBoard ? "founding board" : "founding office");

/** Whether the founder has sent the board's form, but not all of its steps. */
export const hasUnfinishedBoard = () => Boolean(new UnsentInput(session.entry?.account, foundingSubject(true)).read()?.begun);

/** The founder's form, which needs no vote. After an interruption it continues with the next holder.
 * @param {Office[]} offices @param {boolean} isBoard */
export async function foundForm(offices, isBoard) {
	const name = input("office", { value: isBoard && t("office.board") });
	const { fields: [seats, length, ...others], read } = await ruleFields({ limits_marks: true, convenes: isBoard });
	const who = new Picker(t("office.holders"), [], SEATS_MAX);
	/** The name and rules of the last attempt, which are saved with the input. */
	const begun = Object.assign(h("span", { "data-saved": "begun", hidden: true }), { value: /** @type {any} */ (null) });
	const fields = h("div", "stack", [
		begun,
		field(t("office.name"), name),
		seats,
		length,
		who,
		quiet(t("office.founderHint")),
		fold(t("office.rules"), quiet(t("office.foundHint")), others),
	]);
	autosave(fields, foundingSubject(isBoard));
	return form("found", fields, submit(t(isBoard ? "office.enterBoard" : "office.create")), async () => {
		const created = (await ask("office.list")).offices.find((each) => each.office === begun.value?.office);
		const office = readNewName(name, created ? [] : offices);
		const [rules, holders] = [{ office, ...read() }, who.read(0)];
		if (created && !isSame(rules, begun.value)) {
			forgetInput(fields);
			return go("/offices", notice("warn message", t("office.begun")));
		}
		if (holders.length > rules.seats) throw new Mistake("office.fewSeats", {}, who.box);
		const sign = await sender();
		await who.checkNames();
		begun.value = rules;
		changed(begun);
		if (!created) await confirmed(await sign({ office: { name: office, step: "define", rules } }));
		for (const account of holders.filter((key) => !created?.holders.some((seat) => seat.account === key)))
			await confirmed(await sign({ office: { name: office, step: "appoint", account } }));
		forgetInput(fields);
		return go("/offices", t("saved"));
	});
}

/** @param {Office[]} offices @param {Office} [current] absent for a new office */
export async function defineForm(offices, current) {
	const name = input("office", { value: officeName(current?.office ?? "") });
	let rules = await ruleFields(current);
	const place = h("div", "stack", rules.fields);
	const notices = h("div", { class: "stack", role: "status" });
	/** The pending proposals that the form has named. @type {Set<number>} */
	const named = new Set();
	/** @param {Action} combined */
	async function include(combined) {
		rules = await ruleFields(/** @type {Partial<Office>} */ (combined));
		changed(fill(place, rules.fields));
		named.clear();
		focusOn(place);
		fill(notices);
	}
	const mode = await modeField("constitutional");
	const all = await parameters();
	const total = ["delay", "voting", "timelock"]
		.reduce((sum, period) => sum + Number(all[`constitutional.${period}_ms`].value), 0);
	name.readOnly = Boolean(current);
	return form(
		`define-${current?.office ?? ""}`,
		[
			field(t("office.name"), name, hasPowers(current?.office ?? "") && officePowers(current?.office ?? "")),
			place,
			h("h2", "", t("office.defineVote")),
			quiet(t("office.defineHint"), " ", t(hasEarlyEnds(all) ? "office.defineTimeAtMost" : "office.defineTime", { time: duration(total) })),
			mode.element,
			await depositNote(),
			notices,
		],
		[
			submit(t("propose.submit")),
			current && !hasPowers(current.office) && submit(t("office.abolish"), "danger", "abolish"),
		],
		async ({ value: abolishes, keep }) => {
			const office = current?.office ?? readNewName(name, offices);
			const title = abolishes ? "office.abolishTitle" : "office.rulesTitle";
			const content = {
				type: "constitutional",
				...mode.read(),
				title: datedTitle(title, office),
				actions: [{ kind: "office", office, ...(abolishes ? {} : rules.read()) }],
			};
			const overlaps = await overlapsOf(content);
			if (overlaps.every(({ proposal }) => named.has(proposal))) return propose(content);
			for (const { proposal } of overlaps) named.add(proposal);
			fill(notices, overlapNotices(overlaps, include));
			keep();
			return quiet(t("overlap.again"));
		},
	);
}
