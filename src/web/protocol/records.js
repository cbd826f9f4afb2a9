// Decoders for the state records that pages show: SPEC governance 9 and SPEC
// members 10. New fields are appended to a record (SPEC ledger 11.1). They are
// ignored, except in proposals and ballots, whose meaning they could change.
import { concat, fixed, fromUtf8, isZero, Reader, toHex, utf8 } from "./bytes.js";
import { readConditions } from "./conditions.js";
import { readElectionSummary } from "./election.js";
import { decodeVerified, demand, demandKnown } from "./errors.js";
import { decodeMarks } from "./marks.js";
import { PRIVACY_MODES, RECORDED_CHOICES, TYPES } from "./proposal.js";

/** @import { Bytes } from "./bytes.js" */
/** @typedef {ReturnType<typeof readPower>} Power */
/** @typedef {ReturnType<typeof decodeProposal>} ProposalRecord */

export const STATES = ["draft", "submitted", "voting", "passed", "rejected",
	"cancelled", "expired", "queued", "executed", "execution-failed", "counting",
	"decrypting"];
export const MECHANISMS = ["token-weighted", "quadratic", "reputation-weighted",
	"hybrid", "one-member-one-vote"];
const STANDINGS = ["none", "invited", "excluded", "left", "withdrawn"];
const ACT_STATES = ["open", "delayed", "done", "failed", "expired", "objected", "retracted", "overturned"];
const ACT_KINDS = ["invite", "withdraw", "replace", "exclude", "leave", "link"];
const ACT_STATE = { open: 1, delayed: 2 };
const ACT_CONTESTED = 4n;
const RULE_FLAGS = 63;
const FORMAT = { public: 4, hidden: 5 };
const WITH_CONDITIONS = 2;
const INVITATIONS_MAX = 1000;
const FLAG = { excluded: 1, standing: 14, name: 16, formerKeys: 32, profile: 64, times: 128 };

/** @param {string} letter @param {...number} numbers */
export function recordKey(letter, ...numbers) {
	return concat(utf8(letter), ...numbers.map((number) => fixed(number, 4)));
}

/** @param {readonly string[]} names @param {number} number From 1. */
function nameOf(names, number) {
	demandKnown(names[number - 1], `${number} does not denote one of ${names.join(", ")}`);
	return names[number - 1];
}

/** @param {Reader} reader */
function readPower(reader) {
	return {
		stake: reader.u64(), quadratic: reader.u64(), reputation: reader.u64(),
	};
}

/** @param {Reader} reader */
function readSum(reader) {
	return { ...readPower(reader), voters: reader.u32() };
}

/** @template T @param {() => T} read */
function byChoice(read) {
	return { for: read(), against: read(), abstain: read() };
}

/** @param {Reader} reader */
function readThresholds(reader) {
	const [mechanism, weight_tokens, weight_reputation, flags] = reader.take(4);
	demand(flags <= RULE_FLAGS, "unknown voting rule");
	return {
		mechanism: nameOf(MECHANISMS, mechanism),
		weight_tokens,
		weight_reputation,
		counts_abstain: Boolean(flags & 1),
		strict: Boolean(flags & 2),
		counts_against: Boolean(flags & 4),
		fixed_end: Boolean(flags & 8),
		invitations_vote: Boolean(flags & 32),
		quorum_bp: reader.u16(),
		approval_bp: reader.u16(),
		floor_bp: reader.u16(),
	};
}

/** @param {Reader} reader */
function readRules(reader) {
	return {
		...readThresholds(reader),
		carry_cap_bp: reader.u16(),
		depth: reader.u8(),
		delay_ms: reader.time(),
		voting_ms: reader.time(),
		late_window_ms: reader.time(),
		timelock_ms: reader.time(),
		min_stake: reader.u64(),
	};
}

/** @template T @param {Bytes} record @param {(reader: Reader) => T} read */
function decodeAll(record, read) {
	const reader = new Reader(record);
	const value = decodeVerified(() => read(reader));
	demandKnown(!reader.left, "the record has unknown fields");
	return value;
}

/** Decodes a proposal record (`P`). Fields that do not apply are 0.
 * @param {Bytes} record */
export function decodeProposal(record) {
	return decodeAll(record, readProposal);
}

/** Whether the record shows that voting ended early because its outcome was certain: SPEC governance 7. For an
 * emergency vote, or one that ended during an extension, only the network's parameters could show that.
 * @param {ProposalRecord} vote */
export const hasEndedEarly = ({ type, snapshot_height, voting_start_ms, voting_end_ms, rules }) =>
	snapshot_height > 0n && type !== "emergency" && voting_end_ms < voting_start_ms + rules.voting_ms;

/** Decodes the further sets of thresholds of a vote (`1`): SPEC authority 1.1.
 * @param {Bytes} record */
export function decodeThresholds(record) {
	return decodeAll(record, (reader) => Array.from({ length: reader.u8() }, () => readThresholds(reader)));
}

/** Whether a vote can have that record. @param {ProposalRecord} proposal */
export const mayHaveSets = ({ type, action_count, conditions }) =>
	!["standard", "emergency"].includes(type) && Boolean(action_count || conditions.is_protected);

/** SPEC hidden-votes 6.1. `unopened` is the sum of the ballots that are still encrypted.
 * @param {Reader} reader */
function readHidden(reader) {
	const privacy = nameOf(PRIVACY_MODES.slice(1), reader.u8());
	const key = reader.take(32);
	return {
		privacy,
		vote_key: isZero(key) ? null : toHex(key),
		unopened: { own: readSum(reader), carried: readPower(reader) },
	};
}

/** Reads the beginning of a trustees' record (`k`).
 * @param {Reader} reader */
export function readHiddenProgress(reader) {
	return {
		phase: reader.u8(), deadline_ms: reader.time(), opened: reader.u32(), spoiled: reader.u32(),
	};
}

/** @param {Reader} reader */
function readProposal(reader) {
	const version = reader.u8();
	const format = version > FORMAT.hidden ? version - WITH_CONDITIONS : version;
	demand(format === FORMAT.public || format === FORMAT.hidden, "unknown proposal record format");
	return {
		conditions: readConditions(version === format ? null : reader),
		id: reader.hex(32),
		text_hash: reader.hex(32),
		actions_hash: reader.hex(32),
		action_count: reader.u8(),
		proposer_index: reader.u32(),
		nonce: reader.u64(),
		type: nameOf(TYPES, reader.u8()),
		state: nameOf(STATES, reader.u8()),
		reason_code: reader.u8(),
		rules: readRules(reader),
		created_ms: reader.time(),
		expires_ms: reader.time(),
		submitted_ms: reader.time(),
		voting_start_ms: reader.time(),
		voting_end_ms: reader.time(),
		ended_ms: reader.time(),
		deposit: reader.u64(),
		burnt: reader.u64(),
		proposer_min_stake: reader.u64(),
		ratifies: reader.u32(),
		overridden: reader.flag(),
		execute_after_ms: reader.time(),
		waits_for_chain: reader.flag(),
		error: reader.u32(),
		snapshot_height: reader.u64(),
		snapshot_epoch: reader.u32(),
		electorate: readSum(reader),
		own: byChoice(() => readSum(reader)),
		carried: byChoice(() => readPower(reader)),
		...format === FORMAT.hidden ? readHidden(reader) : {},
		starts_ms: reader.left && reader.time(),
		ends_ms: reader.left && reader.time(),
		appeals: reader.left && reader.u32(),
		electorate_ms: reader.left && reader.time(),
		...reader.left ? { election: readElectionSummary(reader) } : {},
	};
}

/** Decodes a text record (`X`).
 * @param {Bytes} record */
export function decodeText(record) {
	const reader = new Reader(record);
	return {
		title: fromUtf8(reader.blob()), description: fromUtf8(reader.blob()),
	};
}

/** Decodes the summary of an ended proposal's texts (`x`).
 * @param {Bytes} record */
export function decodeTextSummary(record) {
	const reader = new Reader(record);
	const title = fromUtf8(reader.blob());
	return { title, reason_hash: reader.u8() & 2 ? reader.hex(32) : null };
}

/** Decodes a ballot record (`B`).
 * @param {Bytes} record */
export function decodeBallot(record) {
	return decodeAll(record, readBallot);
}

/** SPEC hidden-votes 6.3. @param {Reader} reader */
function readEncrypted(reader) {
	return { spoiled: reader.flag(), signer_index: Number(reader.varint()), encrypted: reader.hex(128) };
}

/** @param {Reader} reader */
function readBallot(reader) {
	const ballot = {
		choice: nameOf(RECORDED_CHOICES, reader.u8()),
		changes: reader.u8(),
		position: Number(reader.varint()),
		nonce: reader.varint(),
		height: reader.varint(),
		stake: reader.varint(),
		reputation: reader.varint(),
		reason: fromUtf8(reader.sized()),
	};
	const marks = reader.left ? decodeMarks(reader.sized()) : [];
	return { ...ballot, ...marks.length ? { marks } : {}, ...reader.left ? readEncrypted(reader) : {} };
}

/** Decodes the record of a closed vote (`b`).
 * @param {Bytes} record */
export function decodeClosed(record) {
	const reader = new Reader(record);
	return { root: reader.take(32), ballots: reader.u32(), carried: reader.u32() };
}

/** @param {Reader} reader @param {number | bigint} count */
function skipVarints(reader, count) {
	for (let i = 0; i < count; i++)
		reader.varint();
}

/** @param {Reader} reader */
function readFormerKeys(reader) {
	return reader.list(reader.u8(), 255, () => {
		const key = reader.hex(32);
		skipVarints(reader, 2);
		return key;
	});
}

/** SPEC authority 1.3. Returns 0 if the time is unknown.
 * @param {Reader} reader @param {number} flags @param {bigint} versions */
function readNamingTime(reader, flags, versions) {
	const skipGuardians = () => skipVarints(reader, reader.u8() + 1);
	if (flags & FLAG.profile) {
		skipVarints(reader, 3); // Admission, removal, time of joining.
		skipGuardians();
		skipVarints(reader, 5); // Quotas and their epoch.
	}
	if (flags & FLAG.times) {
		skipVarints(reader, 2);
		skipGuardians();
		skipVarints(reader, 2n * versions);
	}
	return reader.left && Number(reader.varint());
}

/**
 * Decodes an account record (`A`). Names from a genesis before protocol
 * version 6 are not stored in records.
 * @param {Bytes} record
 */
export function decodeAccount(record) {
	const reader = new Reader(record);
	const account = reader.hex(32);
	const flags = reader.u8();
	skipVarints(reader, 3); // Creation, funder, first snapshot.
	const stake_mature = reader.varint();
	skipVarints(reader, 2); // Reputation, which has decayed since.
	const lots = reader.list(reader.varint(), 1024, () =>
		({ mature_ms: Number(reader.varint()), amount: reader.varint() }));
	const versions = reader.varint(); // For open votes.
	skipVarints(reader, 4n * versions);
	const name = flags & FLAG.name ? fromUtf8(reader.short()) : null;
	return {
		account,
		stake: lots.reduce((sum, lot) => sum + lot.amount, stake_mature),
		stake_mature,
		lots,
		excluded: Boolean(flags & FLAG.excluded),
		standing: nameOf(STANDINGS, 1 + (flags & FLAG.standing) / 2),
		name: name || null,
		name_removed: name === "",
		former_keys: flags & FLAG.formerKeys ? readFormerKeys(reader) : [],
		named_ms: flags & FLAG.name ? readNamingTime(reader, flags, versions) : 0,
	};
}

/** @param {Reader} reader @param {string} kind @param {boolean} pending
 * @returns {{expires_ms: number, count: number, keys: string[], accounts?: number[]}} */
function readInvitations(reader, kind, pending) {
	const invites = kind === "invite";
	const expires_ms = kind === "withdraw" ? 0 : Number(reader.varint());
	skipVarints(reader, invites ? 1 : 0); // The first account that it made.
	const count = Number(reader.varint());
	const keys = reader.list(invites && !pending ? 0 : count, INVITATIONS_MAX,
		() => reader.hex(32));
	if (kind !== "link")
		return { expires_ms, count, keys };
	return { expires_ms, count, keys,
		accounts: reader.list(count, INVITATIONS_MAX, () => Number(reader.varint())) };
}

/** Decodes a register act record (`a`).
 * @param {Bytes} record */
export function decodeRegisterAct(record) {
	const reader = new Reader(record);
	const kind = nameOf(ACT_KINDS, reader.u8());
	const state = reader.u8();
	demandKnown(state <= ACT_STATES.length, "unknown state of a register act");
	const author_index = Number(reader.varint());
	skipVarints(reader, 6); // Nonce, two times, error, two appeals.
	skipVarints(reader, reader.u8()); // Approvals.
	const ofKeys = ["invite", "withdraw", "link"].includes(kind);
	return {
		kind,
		open: state === ACT_STATE.open,
		author_index,
		ground: fromUtf8(reader.blob()),
		account_index: ofKeys ? null : Number(reader.varint()),
		old_key: kind === "replace" ? reader.hex(32) : null,
		new_key: kind === "replace" ? reader.hex(32) : null,
		...ofKeys ? readInvitations(reader, kind, state <= ACT_STATE.delayed) :
			/** @type {ReturnType<typeof readInvitations>} */ ({ expires_ms: 0, count: 0, keys: [] }),
		contested: Boolean(reader.left && reader.varint() & ACT_CONTESTED),
	};
}

/** Decodes a council act record (`Q`). The actions are returned as hex
 * layouts.
 * @param {Bytes} record */
export function decodeCouncilAct(record) {
	const reader = new Reader(record);
	reader.u8(); // State.
	skipVarints(reader, 6); // Author, nonce, two times, error, ratification.
	skipVarints(reader, reader.u8()); // Approvals.
	return {
		title: fromUtf8(reader.blob()),
		actions: toHex(reader.blob()),
		revert: toHex(reader.blob()) || "00",
	};
}
