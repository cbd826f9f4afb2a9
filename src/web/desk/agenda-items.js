// The items of an agenda, and their submission with one set of dates.
//
// An item is a draft, or the routine election of an office. The ledger publishes a draft
// only once and allows one pending election for each office, so a repeated submission
// cannot create a duplicate, even from another device.
import { nodeHeight } from "../lib/checks.js";
import { definitionOf } from "../lib/elections.js";
import { Mistake } from "../lib/mistake.js";
import { ask, askRows, hasOffices, session } from "../lib/session.js";
import { readProposal } from "../lib/voting.js";
import { datedTitle } from "../offices/propose.js";
import { encodeActions } from "../protocol/actions.js";
import { CheckFailed } from "../protocol/errors.js";
import { isPlaceholder } from "../protocol/newer.js";
import { nominationMs, routineElection } from "../protocol/offices.js";
import { proposalId } from "../protocol/proposal.js";
import { provenProposal } from "../protocol/proven.js";

/** @import { Action, Proposal } from "../lib/answers.js" */
/** @import { Office } from "../protocol/offices.js" */
/** @import { Payload } from "../protocol/tx.js" */

/** @typedef {{starts_ms: number, ends_ms: number}} Dates */
/** With `privacy`, all items get that mode. Without it, each keeps its mode.
 * @typedef {Dates & {privacy?: string}} Terms */
/** `office` is set for any election of an office.
 * @typedef {{key: string, type: string, title: string, actions: Action[],
 *	draft?: Proposal, office?: Office, privacy?: string}} Item */

/** SPEC offices 2. */
const OFFICE_ELECTION_MAX_MS = 60 * 86_400_000;

const readOffices = async () => (hasOffices() ? (await ask("office.list")).offices : []);

/** The member's drafts, oldest first, and the elections that can be called.
 * @param {string} proposer @returns {Promise<Item[]>} */
export async function readItems(proposer) {
	const [rows, offices] = await Promise.all([
		askRows("proposal.list", "proposals", { proposer, state: "draft", ascending: true }),
		readOffices(),
	]);
	/** @type {Item[]} */
	const items = [];
	for (const { proposal } of rows.filter((row) => !isPlaceholder(row))) {
		const draft = await readProposal(proposal);
		const office = offices.find((each) => each.office === definitionOf(draft)?.office);
		items.push({ key: `${proposal}`, type: draft.type, title: draft.title, actions: draft.actions, draft, office });
	}
	for (const office of offices) {
		const isFree = !office.proposal && !items.some((item) => item.office === office);
		const election = isFree && routineElection(office, session.client.now());
		const title = datedTitle("office.electionTitle", office.office);
		if (election) items.push({ key: `office ${office.office}`, title, office, ...election });
	}
	return items;
}

/** The bounds of an item's dates, as durations: SPEC members 8. `horizon` is the latest
 * end, counted from now.
 * @param {Item} item @param {Record<string, {value: string}>} rules */
export function periodsOf({ type, office }, rules) {
	const rule = (/** @type {string} */ name) => Number(rules[`${type}.${name}_ms`]?.value ?? 0);
	const delay = office ? nominationMs(office, type, rules) : rule("delay");
	const usual = rule("voting");
	return {
		delay,
		latest: Math.max(delay, rule("delay_max")),
		least: Math.min(usual, rule("voting_min") || usual),
		most: Math.max(usual, rule("voting_max")),
		horizon: office ? Math.max(OFFICE_ELECTION_MAX_MS, delay + usual) : Infinity,
	};
}

/** @param {Proposal} shown @param {Dates} dates */
export const hasDates = (shown, { starts_ms, ends_ms }) =>
	Number(shown.starts_ms) === starts_ms && Number(shown.ends_ms) === ends_ms;

/** @param {Proposal} shown @param {Terms} terms */
const hasTerms = (shown, terms) =>
	hasDates(shown, terms) && (!terms.privacy || (shown.privacy ?? "public") === terms.privacy);

/** Whether a draft is unchanged, except that an earlier attempt may have changed its mode.
 * @param {Proposal} now @param {Proposal | undefined} before @param {Terms} terms */
const isSameDraft = (now, before, { privacy }) =>
	now.id === before?.id ||
	now.id === (before && proposalId(/** @type {any} */ ({ ...before, privacy: privacy ?? before.privacy }), session.client.genesisHash));

/** The item's proposal as it is now, or null if an election has not been called.
 * @param {Item} item */
async function currentProposal({ draft, office }) {
	const number = draft?.proposal ?? (await readOffices()).find((each) => each.office === office?.office)?.proposal;
	return number ? readProposal(number) : null;
}

/** The items that an earlier attempt has not submitted. Throws if an item has changed
 * since the page showed it, or was submitted with other terms.
 * @param {Item[]} items @param {Terms} terms */
export async function remainingItems(items, terms) {
	/** @type {Item[]} */
	const remaining = [];
	for (const item of items) {
		const now = await currentProposal(item);
		if (!now) remaining.push(item);
		else if (now.state === "draft" && isSameDraft(now, item.draft, terms)) remaining.push({ ...item, draft: now });
		else if (!["submitted", "voting"].includes(now.state) || !hasTerms(now, terms))
			throw new Mistake("agenda.changed");
	}
	return remaining;
}

/** An amendment signs the text and the actions again, so they must be those of the ledger.
 * @param {Proposal} draft @param {Terms} terms @returns {Promise<Payload>} */
async function amendment({ proposal, id, title, description, actions, actions_layout, privacy }, terms) {
	const { value } = await provenProposal(session.client, proposal, await nodeHeight());
	if (value?.id !== id || encodeActions(actions) !== (actions_layout || encodeActions([])))
		throw new CheckFailed("proposal", "the draft differs from the ledger");
	return { amend: { proposal, title, description, actions, privacy, ...terms } };
}

/** The transactions, in order. All drafts get their terms before any is published, so that
 * the ledger refuses invalid terms while nothing is submitted.
 * @param {Item[]} items from `remainingItems` @param {Terms} terms */
export async function transactions(items, terms) {
	/** @type {{item: Item, payload: Payload}[]} */
	const steps = [];
	for (const item of items)
		if (item.draft && !hasTerms(item.draft, terms))
			steps.push({ item, payload: await amendment(item.draft, terms) });
	for (const item of items) {
		const { draft, type, title, actions, privacy } = item;
		const payload = draft ? { publish: { proposal: draft.proposal } } : { submit: { type, title, actions, privacy, ...terms } };
		steps.push({ item, payload });
	}
	return steps;
}
