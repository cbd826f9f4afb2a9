// The form that plans a meeting. One transaction has the whole agenda, as it was previewed.
import { lossConfirmation } from "../calls/losses.js";
import { repeatConfirmation } from "../calls/repeats.js";
import { checkName } from "../lib/checks.js";
import { confirmed } from "../lib/confirmed.js";
import { h } from "../lib/dom.js";
import { loadElectionPhrases, possibleActions } from "../lib/elections.js";
import { duration, moment } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { loadCallPhrases } from "../lib/on-demand.js";
import { checkRecipients } from "../lib/recipients.js";
import { go } from "../lib/route.js";
import { ask, hasMeetingTerms, parameters, send, session } from "../lib/session.js";
import { TYPES } from "../lib/units.js";
import { readProposal } from "../lib/voting.js";
import { rich, t, term } from "../lib/words.js";
import { forgetInput } from "../parts/autosave.js";
import { button, card, facts, link, nameOf, notice, people, quiet, row, said } from "../parts/basics.js";
import { knownChains } from "../parts/effects.js";
import { refuseBlocked } from "../parts/forecast.js";
import { field, form, input, readText, readTime, select, submit } from "../parts/form.js";
import { gate } from "../parts/gate.js";
import { isPending, placeText } from "../parts/meeting-card.js";
import { officeName } from "../parts/office-rules.js";
import { overlapNotices, overlapsOf } from "../parts/overlaps.js";
import { Picker } from "../parts/picker.js";
import { presentHolders } from "../parts/registrars.js";
import { Steps } from "../parts/steps.js";
import { forecastItem } from "../protocol/meetings.js";
import { routineElection } from "../protocol/offices.js";
import { ItemList } from "./item-editor.js";
import { explain, isMe, LINE_BYTES } from "./steps.js";
import { fullAgenda } from "./wording.js";

/** @import { Who } from "../lib/answers.js" */
/** @import { Item } from "./wording.js" */

/** @typedef {{title: string, place: string, chair: string, starts_ms: number, ends_ms: number, items: Item[]}} Plan */

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const WINDOW_HOURS = [1, 2, 4, 6, 8, 12];
const USUAL_HOURS = 6;

/** @param {number} noticeMs @param {Who} me */
function meetingFields(noticeMs, me) {
	const [title, place, starts] = [input("title"), input("place"), input("starts", { type: "datetime-local" })];
	const hours = select("hours", WINDOW_HOURS.map((each) => [`${each}`, duration(each * HOUR_MS)]), `${USUAL_HOURS}`);
	const chair = new Picker(t("meeting.chair"), [me]);
	const earliest = () => Math.ceil((session.client.now() + noticeMs) / MINUTE_MS) * MINUTE_MS;
	const element = h(
		"div",
		"card",
		field(t("propose.heading"), title),
		field(t("meeting.starts"), starts, t("meeting.earliest", { time: moment(earliest()) })),
		field(t("meeting.length"), hours),
		field(t("meeting.place"), place, t("meeting.placeHint")),
		chair,
	);
	function read() {
		const texts = { title: readText(title, LINE_BYTES, true), place: readText(place, LINE_BYTES) };
		const starts_ms = readTime(starts, session.client.now());
		if (starts_ms < earliest()) throw new Mistake("meeting.earliest", { time: moment(earliest()) }, starts);
		return { ...texts, starts_ms, ends_ms: starts_ms + Number(hours.value) * HOUR_MS, chair: chair.read()[0] };
	}
	return { element, chair, read };
}

/** @param {Plan} plan @param {Who} chair */
async function preview({ title, place, starts_ms, ends_ms, items }, chair) {
	const doubts = await checkRecipients(items.flatMap(possibleActions));
	const forecasts = await Promise.all(items.map((item) => forecastItem(session.client, item, starts_ms)));
	// After a lost response and a reload, the restored form may already have been sent.
	const { meetings } = await ask("meeting.list");
	const twin = meetings.find((each) => isPending(each) && Number(each.starts_ms) === starts_ms);
	return card(
		"preview",
		said(title),
		facts(
			[t("meeting.starts"), moment(starts_ms)],
			[t("meeting.length"), duration(ends_ms - starts_ms)],
			[t("meeting.place"), place && placeText(place)],
			[t("meeting.chair"), nameOf(chair.account, chair.name)],
		),
		await fullAgenda(items, forecasts),
		doubts.map((text) => notice("warn", text)),
		twin && notice("warn", t("meeting.twin"), link(`/meeting/${twin.meeting}`, said(twin.title))),
		quiet(t("meeting.final"), " ", t("text.permanent")),
	);
}

/** @param {Plan} plan @param {HTMLFormElement} writing */
async function call(plan, writing) {
	const forecasts = await Promise.all(plan.items.map((item) => forecastItem(session.client, item, plan.starts_ms)));
	forecasts.forEach((each, i) => refuseBlocked(each, plan.items[i].title));
	const sent = await send({ meeting: { step: "call", ...plan } })
		.catch(explain("too_many_open", "meeting.tooMany"))
		.catch(explain("bad_dates", "meeting.badDate"));
	await confirmed(sent);
	forgetInput(writing);
	go(`/meeting/${(await readProposal(`${sent.proposal}`)).meeting}`);
}

async function itemFields() {
	const [rules, chains, { offices }, holders] = await Promise.all([
		parameters(), knownChains(), ask("office.list"), presentHolders(), loadElectionPhrases(), loadCallPhrases(),
	]);
	const routines = new Map();
	for (const office of offices) {
		const routine = routineElection(office, hasMeetingTerms() ? Infinity : session.client.now());
		if (routine) routines.set(office.office, { ...routine, office });
	}
	const list = new ItemList({ rules, chains, holders, types: TYPES.filter((type) => type !== "emergency") }, routines);
	const adders = row(
		button(`+ ${t("meeting.motion")}`, () => list.add({})),
		[...routines.keys()].reverse().map((office) =>
			button(said(`+ ${t("office.electionTitle", { name: officeName(office) })}`), () => list.add({ office }))),
		["choice", "budget"].map((purpose) => button(`+ ${term("purpose", purpose)}`, () => list.add({ purpose }))),
	);
	return { list, elements: [h("h2", "", t("meeting.agenda")), quiet(t("meeting.agendaHint")), list, adders] };
}

export async function planPage() {
	const heading = h("h1", "", t("meeting.plan"));
	if (!session.me) return [heading, gate()];
	const { conveners, conveners_needed, notice_ms } = await ask("meeting.list", { limit: 1 });
	if (!conveners.some(isMe)) {
		const names = people(conveners.map(({ account }) => account), conveners.map(({ name }) => name));
		return [heading, notice("info", h("p", "", rich("meeting.conveners", { names: conveners.length ? names : t("noneYet") })))];
	}
	const about = meetingFields(Number(notice_ms), session.me);
	const { list, elements } = await itemFields();
	const writing = form("plan", [about.element, elements], submit(t("propose.preview")), async ({ keep }) => {
		keep();
		const [chair] = about.chair.value;
		const dated = about.read();
		const plan = { ...dated, items: await list.read(dated.starts_ms) };
		if (!isMe(chair)) await checkName(chair);
		const buttons = [submit(t(conveners_needed > 1 ? "meeting.submit" : "meeting.announce")), button(t("edit"), () => steps.edit())];
		const repeats = await repeatConfirmation(plan.items);
		const losses = await lossConfirmation(plan.items.flatMap(possibleActions));
		const overlaps = (await Promise.all(plan.items.map(overlapsOf))).flatMap((each, i) =>
			overlapNotices(each, (combined) => steps.revise(() => list.editors()[i].actions.replace(combined))));
		steps.preview(form("call", [await preview(plan, chair), overlaps, repeats.element, losses.element], buttons, async () => {
			await Promise.all([repeats.check(), losses.check()]);
			await call(plan, writing);
		}));
	});
	/** @type {Steps} */
	const steps = new Steps(writing);
	return [heading, steps];
}
