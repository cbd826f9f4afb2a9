// Detection of records that need a newer client, by the names of kinds in a response:
// SPEC proofs 4.9.
import { ACTION_KINDS } from "./actions.js";
import { METHODS } from "./election.js";
import { demandKnown } from "./errors.js";
import { PRIVACY_MODES, RECORDED_CHOICES, TYPES } from "./proposal.js";
import { ACT_KINDS, ACT_STATES, MECHANISMS, STATES } from "./records.js";

const COUNCIL_STATES = ["open", "delayed", "done", "failed", "expired"];
const MEMBER_STATES = ["member", "invited", "excluded", "left", "withdrawn", "expired", "outside"];
const DELEGATION_KINDS = ["full", "conditional", "limited"];

/** An absent value is not unknown.
 * @param {readonly string[]} names @param {string | null | undefined} name */
const knows = (names, name) => !name || names.includes(name);

/** @typedef {(record: any) => boolean} Test Whether this release knows a record's kinds. */

/** A proposal, a tally, an election or a ballot. @type {Test} */
const vote = ({ type, state, mechanism, choice, election, privacy }) =>
	knows(TYPES, type) && knows(STATES, state) && knows(MECHANISMS, mechanism) &&
	knows(RECORDED_CHOICES, choice) && knows(METHODS, election?.method) && knows(PRIVACY_MODES, privacy);
/** @type {Test} */
const councilAct = ({ state, actions = [], revert = [] }) => knows(COUNCIL_STATES, state) &&
	[...actions, ...revert].every(({ kind }) => knows(ACTION_KINDS, kind));
/** @type {Test} */
const registerAct = ({ kind, state }) => knows(ACT_KINDS, kind) && knows(ACT_STATES, state);

/** For each method: the test and, for a list, its field and the fields that identify a row.
 * @type {Record<string, [Test, ...string[]]>} */
const RULES = {
	"proposal.get": [vote],
	"tally.get": [vote],
	"election.get": [vote],
	"vote.get": [vote],
	"council.act": [councilAct],
	"register.act": [registerAct],
	"proposal.list": [vote, "proposals", "proposal"],
	"meeting.get": [vote, "agenda", "proposal"],
	"voter.agenda": [vote, "votes", "proposal"],
	"voter.ballots": [vote, "ballots", "proposal"],
	"vote.list": [vote, "votes", "account", "proposal"],
	"council.acts": [councilAct, "acts", "act"],
	"register.acts": [registerAct, "acts", "act"],
	"member.get": [registerAct, "acts", "act"],
	"member.list": [({ state }) => knows(MEMBER_STATES, state), "members", "account"],
	"delegation.list": [({ kind }) => knows(DELEGATION_KINDS, kind), "delegations", "serial", "principal"],
};

/** @param {any} row */
export const isPlaceholder = (row) => Boolean(row?.needs_newer_client);

/**
 * Replaces each row of an unknown kind by a placeholder. Throws `needs_newer_client` if the
 * result itself is of an unknown kind.
 * @param {string} method
 * @param {any} result
 */
export function screen(method, result) {
	const [isKnown, field, ...identity] = RULES[method] ?? [() => true];
	if (!field)
		demandKnown(isKnown(result), `${method} returned an unknown kind`);
	else if (Array.isArray(result[field]))
		result[field] = result[field].map((row) => isKnown(row) ? row : {
			...Object.fromEntries(identity.map((name) => [name, row[name]])),
			needs_newer_client: true,
		});
	return result;
}
