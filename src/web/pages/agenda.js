// Page for submitting several motions and elections with one set of dates.
import { hasDates, periodsOf, readItems, remainingItems, transactions } from "../desk/agenda-items.js";
import { fill, h } from "../lib/dom.js";
import { duration, moment } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { reload } from "../lib/route.js";
import { askRows, hasElections, hasHiddenVotes, parameters, sender, session } from "../lib/session.js";
import { loadSealedPhrases } from "../lib/voting.js";
import { loadPhrases, rich, t, term } from "../lib/words.js";
import { noRegister } from "../parts/acts.js";
import { card, link, linkButton, notice, quiet, row, said } from "../parts/basics.js";
import { depositNote } from "../parts/deposit.js";
import { field, form, input, localInput, readTime, submit, tick } from "../parts/form.js";
import { gate } from "../parts/gate.js";
import { loadOfficePhrases } from "../parts/office-rules.js";
import { problem } from "../parts/problem.js";
import { shortVoteNote } from "../parts/short-vote.js";
import { agendaRows } from "../parts/summary.js";
import { checkFit, ModeField, permittedModes } from "../sealed/mode.js";

/** @import { Dates, Item, Terms } from "../desk/agenda-items.js" */
/** @import { Child } from "../lib/dom.js" */

/** @typedef {Awaited<ReturnType<typeof parameters>>} Rules */

/** The time for sending all items. The last one must still observe its notice period. */
const SENDING_MS = 60_000;

const openProposals = () =>
	askRows("proposal.list", "proposals", { proposer: session.me?.account, state: "open", ascending: true });

/** The bounds that all items have in common. @param {Item[]} items @param {Rules} rules */
function commonPeriods(items, rules) {
	const all = items.map((item) => periodsOf(item, rules));
	return {
		delay: Math.max(...all.map(({ delay }) => delay)) + SENDING_MS,
		latest: Math.min(...all.map(({ latest }) => latest)),
		least: Math.max(...all.map(({ least }) => least)),
		most: Math.min(...all.map(({ most }) => most)),
		horizon: Math.min(...all.map(({ horizon }) => horizon)),
	};
}

/** @param {Item[]} items @param {Rules} rules */
function boundsText(items, rules) {
	const { delay, latest, least, most, horizon } = commonPeriods(items, rules);
	const now = session.client.now();
	const last = Math.min(latest, horizon - least);
	if (delay > last || least > most) return t("agenda.noDates");
	// Rounded up, because the fields have no seconds.
	const first = moment(Math.ceil((now + delay) / 60_000) * 60_000);
	const bounds = t("agenda.bounds", { first, last: moment(now + last), least: duration(least), most: duration(most) });
	return horizon === Infinity ? bounds : `${bounds} ${t("agenda.horizon", { time: moment(now + horizon) })}`;
}

/** The modes that the rules permit for all items, after "" for each item's own mode.
 * @param {Item[]} items @param {Rules} rules */
function commonModes(items, rules) {
	const [first = [], ...others] = items.map(({ type, office }) => permittedModes(rules, type, office));
	return ["", ...first.filter((mode) => others.every((each) => each.includes(mode)))];
}

/** A draft keeps its mode, and an election that is yet to be called gets the default.
 * @param {Item} item @param {Rules} rules @returns {Item} */
const withMode = (item, rules) => ({
	...item,
	privacy: item.draft ? item.draft.privacy : permittedModes(rules, item.type, item.office)[0],
});

/** The dates that an interrupted submission has stored in the drafts. @param {Item[]} items */
function storedDates(items) {
	const { draft } = items.find((item) => item.draft?.ends_ms && Number(item.draft.starts_ms) > session.client.now()) ?? {};
	return draft && { starts_ms: Number(draft.starts_ms), ends_ms: Number(draft.ends_ms) };
}

/** @param {Dates | undefined} stored */
function dateFields(stored) {
	const [starts, ends] = /** @type {const} */ (["starts_ms", "ends_ms"]).map((name) =>
		input(name, { type: "datetime-local", value: localInput(stored && `${stored[name]}`) }),
	);
	function read() {
		const [starts_ms, ends_ms] = [starts, ends].map((control) => {
			const ms = readTime(control, session.client.now());
			if (!ms) throw new Mistake("form.future", {}, control);
			return ms;
		});
		return { starts_ms, ends_ms };
	}
	/** @param {Dates} dates @param {Item[]} items @param {Rules} rules */
	function check({ starts_ms, ends_ms }, items, rules) {
		const { delay, latest, least, most, horizon } = commonPeriods(items, rules);
		const now = session.client.now();
		if (starts_ms < now + delay || starts_ms > now + latest) throw new Mistake("agenda.badDate", {}, starts);
		if (ends_ms < starts_ms + least || ends_ms > Math.min(starts_ms + most, now + horizon))
			throw new Mistake("agenda.badDate", {}, ends);
	}
	return { element: h("div", "pair", field(t("propose.starts"), starts), field(t("propose.ends"), ends)), read, check };
}

/** Returns the failure with the item that caused it, or null.
 * @param {Item[]} items @param {Terms} terms @param {(shown: Child) => void} progress */
async function sendAll(items, terms, progress) {
	const send = await sender();
	const steps = await transactions(items, terms);
	for (const [i, { item, payload }] of steps.entries()) {
		progress(h("progress", { max: steps.length, value: i, "aria-label": t("form.working") }));
		try {
			await send(payload);
		} catch (error) {
			return [notice("warn", h("p", "", rich("agenda.stopped", { title: said(item.title) }))), problem(error)];
		}
	}
	return null;
}

/** @param {Item} item @param {HTMLInputElement} box */
const itemRow = ({ title, type, draft, privacy = "public" }, box) =>
	h(
		"div",
		"split",
		tick(box, [said(title), h("small", "", draft ? term("type", type) : t("agenda.election"), privacy !== "public" && ` · ${term("tally", privacy)}`)]),
		draft && h("span", "whole", link(`/proposal/${draft.proposal}`, t("proposal.number", { number: draft.proposal }))),
	);

/** @param {Item[]} items @param {Rules} rules */
async function agendaForm(items, rules) {
	const stored = storedDates(items);
	const boxes = items.map(({ key, draft }) =>
		h("input", { type: "checkbox", name: "item", value: key, checked: Boolean(stored && draft && hasDates(draft, stored)) }),
	);
	const chosen = () => items.filter((_, i) => boxes[i].checked);
	const bounds = h("p", { class: "quiet", "aria-live": "polite" });
	const mode = hasHiddenVotes() ? new ModeField([""]) : null;
	function showBounds() {
		fill(bounds, chosen().length > 0 && boundsText(chosen(), rules));
		mode?.permit(commonModes(chosen(), rules));
	}
	const when = dateFields(stored);
	showBounds();
	const rows = items.map((item, i) => itemRow(item, boxes[i]));
	const fields = [
		h("fieldset", { oninput: showBounds }, h("legend", "", t("agenda.items")), h("div", "lines", rows)),
		when.element,
		bounds,
		await shortVoteNote("standard"),
		mode?.element,
		rules["vote.fixed_end"]?.value !== "1" && quiet(t("agenda.movingEnd")),
		await depositNote(),
		quiet(t("agenda.final")),
	];
	return form("agenda", fields, submit(t("agenda.submit")), async ({ progress, keep }) => {
		if (!chosen().length) throw new Mistake("agenda.choose", {}, boxes[0]);
		const terms = { ...when.read(), ...mode?.read() };
		for (const { actions, privacy = "public" } of chosen())
			if (mode) checkFit(terms.privacy ?? privacy, actions, mode.control);
		const remaining = await remainingItems(chosen(), terms);
		if (remaining.length) when.check(terms, remaining, rules);
		const count = Number(rules["proposal.max_open"].value);
		if (remaining.length && (await openProposals()).length + remaining.length > count)
			throw new Mistake("agenda.tooMany", { count });
		const failure = await sendAll(remaining, terms, progress);
		if (failure) keep();
		else reload(t("agenda.submitted"));
		return failure;
	});
}

export default async function agendaPage() {
	await Promise.all([loadPhrases("desk"), loadOfficePhrases(), loadSealedPhrases()]);
	const heading = h("h1", "", t("agenda.title"));
	if (noRegister() || !session.me) return [heading, noRegister() || gate()];
	if (session.me.state !== "member") return [heading, notice("warn", t("why.no_member"))];
	const [items, open, rules] = await Promise.all([readItems(session.me.account), openProposals(), parameters()]);
	return [
		heading,
		h("p", "", t("agenda.how")),
		row(linkButton("/propose", t("propose.title")), hasElections() && linkButton("/propose?election", t("election.new"))),
		items.length > 0 && card("unsubmitted", t("agenda.prepared"), await agendaForm(items.map((item) => withMode(item, rules)), rules)),
		open.length > 0 &&
			h("section", { id: "submitted", class: "stack" }, h("h2", "", t("agenda.open")), h("div", "agenda", agendaRows(open))),
	];
}
