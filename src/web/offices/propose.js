// The forms that submit a proposal about an office: its election, and its rules.
import { h } from "../lib/dom.js";
import { duration, parseDecimal } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { go } from "../lib/route.js";
import { hasHiddenVotes, parameters, send, session } from "../lib/session.js";
import { loadSealedPhrases } from "../lib/voting.js";
import { locale, t, term } from "../lib/words.js";
import { fold, quiet } from "../parts/basics.js";
import { depositNote } from "../parts/deposit.js";
import { field, form, input, readText, readTime, select, submit } from "../parts/form.js";
import { hasPowers, officeName, officePowers } from "../parts/office-rules.js";
import { shortVoteNote } from "../parts/short-vote.js";
import { routineElection } from "../protocol/offices.js";
import { ModeField, permittedModes } from "../sealed/mode.js";

/** @import { Action } from "../lib/answers.js" */
/** @import { Office } from "../protocol/offices.js" */

const DAY_MS = 86_400_000;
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

/** The month keeps the title from raising a look-alike alert because of an earlier year's vote.
 * @param {import("../lib/words.js").Phrase} phrase @param {string} office */
export function datedTitle(phrase, office) {
	const today = new Date(session.client.now());
	const month = today.toLocaleDateString(locale, { month: "long", year: "numeric" });
	return `${t(phrase, { name: officeName(office) })} (${month})`;
}

/** SPEC offices 2. @param {Office} office @param {string} type */
async function shortestPeriods({ nomination_ms }, type) {
	const all = await parameters();
	const rule = (/** @type {string} */ name) => Number(all[`${type}.${name}`].value);
	return t("office.periods", {
		delay: duration(Math.max(rule("delay_ms"), Number(nomination_ms))),
		voting: duration(Math.min(rule("voting_min_ms") || Infinity, rule("voting_ms"))),
	});
}

/** @param {string} type @param {Action[]} [actions] of an election */
async function modeField(type, actions) {
	if (!hasHiddenVotes()) return null;
	const [rules] = await Promise.all([parameters(), loadSealedPhrases()]);
	return new ModeField(permittedModes(rules, type, actions), { actions });
}

/** @param {object} content */
async function propose(content) {
	const { proposal } = await send({ submit: content });
	go(`/proposal/${proposal}`, t("propose.submitted"));
}

/** @param {Office} office */
export async function callForm(office) {
	const election = routineElection(office, session.client.now());
	if (!election) return null;
	const [starts, ends] = ["starts", "ends"].map((name) => input(name, { type: "datetime-local" }));
	const mode = await modeField(election.type, election.actions);
	const fields = [
		h("p", "", t("office.callHint", { count: election.actions[0].seats })),
		field(t("office.opens"), starts),
		field(t("office.closes"), ends, t("office.datesHint")),
		quiet(await shortestPeriods(office, election.type)),
		await shortVoteNote(election.type),
		mode?.element,
		await depositNote(),
	];
	return fold(
		t("office.call"),
		form(`call-${office.office}`, fields, submit(t("office.openNominations")), () =>
			propose({
				...election,
				...mode?.read(),
				title: datedTitle("office.electionTitle", office.office),
				starts_ms: readTime(starts, session.client.now()),
				ends_ms: readTime(ends, session.client.now()),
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

/** @param {Office} [current] */
function ruleFields(current) {
	const from = current?.election_method ? current : { ...DEFAULTS, seats: current?.seats || 5 };
	const seats = quantity("seats", from.seats);
	const length = quantity("term", Number(from.term_ms), DAY_MS);
	const groups = quantity("groups", from.groups);
	const period = quantity("nominations", Number(from.nomination_ms), DAY_MS);
	const endorsers = quantity("endorsers", from.endorsers);
	const methods = METHODS.map((each) => [each, term("method", each)]);
	const method = select("counting", methods, from.election_method);
	const ways = [["false", t("office.byElection")], ["true", t("office.byHolders")]];
	const appoints = select("appoints", ways, `${from.appoints}`);
	const isNamed = !hasPowers(current?.office ?? "");
	const fields = [
		field(t("elect.seats"), seats.control),
		field(t("office.term"), length.control, t("office.termHint")),
		isNamed && field(t("office.groups"), groups.control, t("office.groupsHint")),
		field(t("office.method"), method),
		field(t("office.nominations"), period.control, t("office.inDays")),
		field(t("office.endorsers"), endorsers.control),
		isNamed && field(t("office.vacancies"), appoints),
	];
	function read() {
		const count = seats.read(1, method.value === "irv" ? 1 : 32);
		const term_ms = length.read(0, 3660);
		return {
			seats: count,
			election_method: method.value,
			groups: groups.read(1, term_ms ? count : 1),
			endorsers: endorsers.read(0, 20),
			appoints: appoints.value === "true",
			term_ms,
			nomination_ms: period.read(1, 60),
		};
	}
	return { fields, read };
}

/** @param {Office[]} offices @param {Office} [current] absent for a new office */
export async function defineForm(offices, current) {
	const name = input("office", { value: officeName(current?.office ?? "") });
	const rules = ruleFields(current);
	const mode = await modeField("constitutional");
	name.readOnly = Boolean(current);
	return form(
		`define-${current?.office ?? ""}`,
		[
			field(t("office.name"), name, officePowers(current?.office ?? "")),
			rules.fields,
			mode?.element,
			quiet(t("office.defineHint")),
			await depositNote(),
		],
		[
			submit(t("propose.submit")),
			current && !hasPowers(current.office) && submit(t("office.abolish"), "danger", "abolish"),
		],
		({ value: abolishes }) => {
			const office = current?.office ?? readText(name, 64, true);
			if (!current && hasPowers(office.toLowerCase()))
				throw new Mistake("office.reserved", {}, name);
			if (!current && offices.some((each) => each.office.toLowerCase() === office.toLowerCase()))
				throw new Mistake("office.exists", {}, name);
			const title = abolishes ? "office.abolishTitle" : "office.rulesTitle";
			return propose({
				type: "constitutional",
				...mode?.read(),
				title: datedTitle(title, office),
				actions: [{ kind: "office", office, ...(abolishes ? {} : rules.read()) }],
			});
		},
	);
}
