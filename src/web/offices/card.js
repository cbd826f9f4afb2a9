// The card of one office: its holders, its candidates, and the steps open to the member.
import { confirmed } from "../lib/confirmed.js";
import { departureOf } from "../lib/departure.js";
import { h } from "../lib/dom.js";
import { definitionOf, loadElections } from "../lib/elections.js";
import { moment } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { reload } from "../lib/route.js";
import { findMember, send, session } from "../lib/session.js";
import { readProposal } from "../lib/voting.js";
import { locale, rich, t } from "../lib/words.js";
import { badge, card, fold, linkButton, notice, person, quiet, recordedPerson, row, said } from "../parts/basics.js";
import { action, field, form, readText, submit, textarea } from "../parts/form.js";
import { confirmLastRegistrar } from "../parts/last-registrar.js";
import { keepsSeat } from "../parts/meeting-card.js";
import { hasPowers, officeFacts, officeName, officePowers } from "../parts/office-rules.js";
import { Picker } from "../parts/picker.js";
import { callForm, dismissForm } from "./propose.js";

/** @import { Act } from "../lib/answers.js" */
/** @import { Option } from "../protocol/election.js" */
/** @import { Office, Seat } from "../protocol/offices.js" */

const STATEMENT_BYTES = 1024;

/** @param {Office} office @param {string} step @param {object} [fields] */
async function take({ office }, step, fields) {
	await confirmed(await send({ office: { step, name: office, ...fields } }));
	reload(t("saved"));
}

/** @param {Seat} seat @param {Act[]} acts */
function seatLine({ account, name, ends_ms, appointed, appointee, appointee_name }, acts) {
	if (!account) return h("li", "", row(badge("warn", t("office.vacant"))));
	const departure = acts
		.filter((act) => act.account === account && ["delayed", "done"].includes(act.state))
		.map(departureOf)
		.find(Boolean);
	const time = new Date(Number(ends_ms)).toLocaleDateString(locale, { dateStyle: "medium" });
	return h(
		"li",
		"field",
		row(
			person(account, name),
			departure && badge("warn", t(`office.reported.${departure}`)),
			appointed && badge("info", t("office.appointed")),
			ends_ms && Number(ends_ms) <= session.client.now() && badge("bad", t("office.overdue")),
			ends_ms && !appointed && h("small", "", t("office.until", { time })),
		),
		appointee && quiet(rich("office.chose", { name: person(appointee, appointee_name) })),
	);
}

/** @param {Office} office @param {string} [account] */
const endorsements = ({ endorsed }, account) =>
	endorsed.find((each) => each.account === account)?.endorsers ?? 0;

/** @param {Office} office @param {Option} option */
async function candidateLine(office, { account, description }) {
	const { proposal, endorsers: needed, shortlist_places: places } = office;
	const member = await findMember(`${account}`);
	const count = endorsements(office, member?.account);
	const mayEndorse =
		(places > 0 || count < needed) && session.me && session.me.account !== member?.account;
	return h(
		"li",
		{ id: `candidate-${proposal}-${account}`, class: "field" },
		// A holder can choose any free name.
		recordedPerson(`${account}`, member?.name),
		(await loadElections()).optionText({ account, description }),
		quiet(t(places ? "office.endorsements" : "office.endorsed", { count, needed })),
		mayEndorse &&
			action(`endorse-${proposal}-${account}`, t("office.endorse"), () =>
				take(office, "endorse", { proposal, account }),
			),
	);
}

/** @param {Office} office */
function standForm(office) {
	const { proposal, endorsers: count } = office;
	const statement = textarea("statement", 4);
	const fields = [
		field(t("office.statement"), statement, t("office.statementHint")),
		count > 0 && quiet(t("office.needsEndorsers", { count })),
	];
	return fold(
		t("office.stand"),
		form(`stand-${proposal}`, fields, submit(t("office.nominateMe")), () =>
			take(office, "stand", { proposal, statement: readText(statement, STATEMENT_BYTES) }),
		),
	);
}

/** @param {Office} office @param {Seat} [own] */
async function nominations(office, own) {
	const shown = await readProposal(`${office.proposal}`);
	/** @type {Option[]} */
	const options = definitionOf(shown)?.options ?? [];
	const unqualified = options.slice(shown.election?.qualified_options ?? 0);
	const { shortlist_places: count, shortlist_end_ms } = office;
	if (count)
		return [
			notice("info", t("elect.shortlist", { count, time: moment(shortlist_end_ms) })),
			h("ul", "lines", await Promise.all(options.map((each) => candidateLine(office, each)))),
		];
	const isListed = options.some(({ account }) => account === session.me?.account);
	const missing = office.endorsers - endorsements(office, session.me?.account);
	const lines = office.endorsers > 0 ? unqualified.map((each) => candidateLine(office, each)) : [];
	return [
		h("h3", "", t("office.candidates", { count: options.length })),
		h("p", "", shown.awaits_chair ? t("meeting.awaitsChair") : t("elect.nominations", { time: moment(office.nominations_end_ms) })),
		lines.length > 0 && h("ul", "lines", await Promise.all(lines)),
		isListed &&
			(missing > 0 && unqualified.some(({ account }) => account === session.me?.account)
				? notice("warn", t("office.needsEndorsers", { count: missing }))
				: quiet(t("office.listed"))),
		session.me && !isListed && !keepsSeat(own, office, shown) && standForm(office),
	];
}

/** Whether it is a named office without elected holders. @param {Office} office */
const isNew = ({ office, holders }) =>
	!hasPowers(office) && holders.every(({ account, appointed, ends_ms }) => !ends_ms && (appointed || !account));

/** @param {Office} office @param {boolean} asFounder */
function appointForm(office, asFounder) {
	const holders = office.holders.filter(({ account }) => account).length;
	if (!(office.appoints || asFounder) || holders === office.seats) return null;
	const who = new Picker(t("office.appointee"), [], 1);
	const hint = quiet(
		asFounder ? t("office.founderHint") : t("office.appointHint", { count: Math.floor(holders / 2) + 1 }),
	);
	return fold(
		t("office.fill"),
		form(`appoint-${office.office}`, [who, hint], submit(t("office.appoint")), async () => {
			const [account] = who.read();
			if (office.holders.some((seat) => seat.account === account))
				throw new Mistake("office.seated");
			await who.checkNames();
			await take(office, "appoint", { account });
		}),
	);
}

/** @param {Office} office */
const resignForm = (office) =>
	fold(
		t("office.resign"),
		h("p", "", t("office.resignHint"), " ",
			hasPowers(office.office) && t("office.threshold", { count: office.threshold })),
		action(`resign-${office.office}`, t("office.giveUp"), async () => {
			if (office.office !== "registrars" || (await confirmLastRegistrar())) await take(office, "resign");
		}, "danger"),
	);

/** @param {Office} office */
function rulesFold(office) {
	const path = `/offices?${new URLSearchParams({ define: office.office })}`;
	return fold(
		t("office.rules"),
		office.election_method ? officeFacts(office) : quiet(t("office.noRules")),
		session.me && row(linkButton(path, t("office.change"))),
	);
}

/** @param {Office} office @param {Seat | undefined} own @param {boolean} asFounder */
const memberForms = async (office, own, asFounder) => [
	office.office === "registrars" && row(linkButton("/propose?registrar", t("office.addRegistrar"))),
	await callForm(office),
	(own || asFounder) && appointForm(office, asFounder),
	own && resignForm(office),
	await dismissForm(office),
];

/** @param {Office} office @param {boolean} isFounder @param {Act[]} acts recent acts of the register */
export async function officeCard(office, isFounder, acts) {
	const { proposal, holders } = office;
	const own = holders.find(({ account }) => account === session.me?.account);
	return card(
		`office-${encodeURIComponent(office.office)}`,
		said(officeName(office.office)),
		hasPowers(office.office) && quiet(officePowers(office.office)),
		office.convenes && quiet(t("office.convenes")),
		holders.length > 0 && h("ul", "lines", holders.map((seat) => seatLine(seat, acts))),
		(office.nominations_end_ms || office.shortlist_end_ms) && (await nominations(office, own)),
		proposal !== null && row(linkButton(`/proposal/${proposal}`, t("office.toElection"))),
		h(
			"div",
			"",
			session.me && (await memberForms(office, own, isFounder && isNew(office))),
			rulesFold(office),
		),
	);
}
