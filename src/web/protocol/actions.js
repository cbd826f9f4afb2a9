// Codecs for a proposal's actions. There are two encodings: the protobuf
// message that is signed (SPEC transactions 3) and the binary layout that is
// hashed (SPEC governance 11).
import { blob, concat, fixed, fromHex, Reader, toHex, toInteger }
	from "./bytes.js";
import { decodeElection, encodeElection, METHODS } from "./election.js";
import { demand } from "./errors.js";
import * as pb from "./protobuf.js";

/**
 * An action, with the fields listed under "action" in doc/reference/rpc.md.
 * @typedef {{kind: string, [member: string]: any}} Action
 */

/**
 * A protobuf field that can also read and write its part of the layout.
 * @typedef {pb.Kind & {write(value: any, all?: any): ArrayLike<number>,
 *   read(reader: Reader): unknown}} Field
 */

export const ACTIONS_MAX = 16;
/** For a proposal that consists of payments, calls and resolutions. */
export const CHAIN_ACTIONS_MAX = 64;
export const CALL_BYTES = 8192;
export const SIGNATURE_BYTES = 1024;
const SEATS_MAX = 32;
export const TRUSTEES_MAX = 7;
// Flags that the layout adds to the type number of a call.
const HAS_IMPLEMENTATION = 0x80;
const REQUIRES_TRUE = 0x40;
const HAS_SIGNATURE = 0x20;
const NO_ADDRESS = `0x${"00".repeat(20)}`;
export const CONTRIBUTIONS = ["code_commit", "bug_report", "security_audit",
	"documentation", "community_support", "research", "governance_proposal"];

/** @param {pb.Kind} kind @param {number} size @returns {Field} */
function integer(kind, size) {
	return {
		...kind,
		write: (value) => fixed(kind.encode(value), size),
		read: (reader) => kind.decode(toInteger(reader.take(size))),
	};
}

/** @param {pb.Kind} kind @returns {Field} */
function sized(kind) {
	return {
		...kind,
		write: (value) => blob(kind.encode(value)),
		read: (reader) => kind.decode(reader.blob()),
	};
}

/** @param {number} size @returns {Field} */
function bytes(size, prefix = "") {
	return {
		...pb.required(pb.hex(size, prefix)),
		write: (value) => fromHex(value),
		read: (reader) => prefix + reader.hex(size),
	};
}

const u8 = integer(pb.u32, 1);
const u32 = integer(pb.u32, 4);
const u64 = integer(pb.u64, 8);
const positive = integer(pb.required(pb.u64), 8);
const key = bytes(32);
const address = bytes(20, "0x");
/** @type {Field} */
const amount = {
	...pb.amount,
	write: (value) => fixed(value, 32),
	read: (reader) => toInteger(reader.take(32)),
};
/** @type {Field} */
const token = {
	...pb.hex(20, "0x"),
	write: (value) => value ? concat([1], fromHex(value)) : [0],
	read: (reader) => reader.flag() ? address.read(reader) : null,
};
/** Present only if the action's type number has HAS_IMPLEMENTATION.
 * @type {Field} */
const implementation = {
	...pb.hex(20, "0x"),
	write: (value) => fromHex(value ?? ""),
	read: () => null,
};
const signatureText = sized(pb.text(SIGNATURE_BYTES, /[^\w$()[\], ]/u));
/** Present only if the action's type number has HAS_SIGNATURE. @type {Field} */
const signature = {
	...signatureText,
	isOptional: true,
	write: (value) => value ? signatureText.write(value) : [],
};
/** The layout has it as a bit of another byte. @type {Field} */
const packedFlag = { ...pb.flag, write: () => [], read: () => false };
/** One byte for all flags of an office. @type {Field} */
const officeFlags = {
	...pb.flag,
	write: (appoints, { limits_marks, plurality, convenes }) =>
		[appoints | limits_marks << 1 | plurality << 2 | convenes << 3],
	read: (reader) => reader.u8(),
};
/** @param {number} byte */
export const unpackOfficeFlags = (byte) => ({
	appoints: Boolean(byte & 1), limits_marks: Boolean(byte & 2), plurality: Boolean(byte & 4),
	convenes: Boolean(byte & 8),
});
/** Two's complement in the layout. @type {Field} */
const signed = {
	...pb.sint64,
	write: (value) => fixed(BigInt.asUintN(64, BigInt(value)), 8),
	read: (reader) => BigInt.asIntN(64, toInteger(reader.take(8))),
};
/** No address is empty in the message, and zeros in the layout.
 * @type {Field} */
const optionalAddress = {
	...pb.hex(20, "0x"),
	encode(value) {
		const wire = pb.hex(20, "0x").encode(value);
		demand(`0x${toHex(wire)}` !== NO_ADDRESS, "the address is zero");
		return wire;
	},
	write: (value) => fromHex(value ?? NO_ADDRESS),
	read(reader) {
		const value = address.read(reader);
		return value === NO_ADDRESS ? null : value;
	},
};
/** @type {Field} */
const members = {
	...pb.keySet(SEATS_MAX),
	write: (keys) => concat([keys.length], fromHex(keys.join(""))),
	read: (reader) => reader.list(reader.u8(), SEATS_MAX, () => reader.hex(32)),
};

const CALL = {
	chain: positive, target: address, value: amount,
	data: sized(pb.data(CALL_BYTES)), gas: positive, code_hash: key,
	implementation, require_true: packedFlag, signature,
};

/** @param {{kind: string}} action */
export const isCall = ({ kind }) => kind === "call" || kind === "treasury-call";
/** @param {{kind: string}} action */
export const isOnChain = (action) => action.kind === "transfer" || isCall(action);
/** The most actions that a list with these kinds can have. @param {Action[]} actions */
export const actionsMax = (actions) => actions.some(isOnChain) &&
	actions.every((each) => isOnChain(each) || each.kind === "text") ? CHAIN_ACTIONS_MAX : ACTIONS_MAX;

/**
 * Kinds, and the fields of each, are numbered from 1 in this order.
 * @type {Record<string, Record<string, Field>>}
 */
const FIELDS = {
	text: { text: sized(pb.required(pb.text(1024))) },
	parameter: {
		key: sized(pb.required(pb.text(47, /[^a-z0-9._]/u))),
		value: u64,
	},
	reputation: {
		account: key,
		contribution: integer(pb.named(CONTRIBUTIONS), 1),
		points: positive,
	},
	validators: { node_id: key, weight: u64 },
	council: { members, threshold: u8, threshold_delayed: u8 },
	upgrade: { version: u32, build: key, height: positive },
	transfer: {
		chain: positive, token, to: address,
		amount: { ...amount, isRequired: true },
	},
	call: CALL,
	override: { proposal: u32 },
	registrars: { members, threshold: u8 },
	appeal: { act: u32 },
	reconcile: { chain: positive, correction: signed },
	"close-chain": { chain: positive, stake_to: optionalAddress },
	election: {
		definition: sized({
			encode: (election) => encodeElection(election, encodeOptionActions),
			decode: (wire) => decodeElection(wire, (layout) => readActions(layout, true)),
		}),
	},
	office: {
		office: sized(pb.required(pb.line(64))), seats: u8,
		election_method: integer({
			...pb.u32,
			encode: (name) => name ? pb.named(METHODS).encode(name) : pb.u32.encode(0),
			decode: (wire) => wire ? pb.named(METHODS).decode(wire) : null,
		}, 1),
		groups: u8, endorsers: u8, appoints: officeFlags,
		term_ms: u64, nomination_ms: u64, limits_marks: packedFlag, plurality: packedFlag, convenes: packedFlag,
	},
	trustees: { members: { ...members, ...pb.keySet(TRUSTEES_MAX) } },
	dismiss: { office: sized(pb.required(pb.line(64))), account: key },
	"treasury-call": CALL,
	"appeal-result": { proposal: u32 },
};
const ACTION_KINDS = Object.keys(FIELDS);
export const officeRules = pb.inOrder(FIELDS.office);
const NESTED = "an option cannot contain an election";

/** @param {Action[]} actions */
function encodeOptionActions(actions) {
	demand(actions.every(({ kind }) => kind !== "election"), NESTED);
	return encodeActions(pb.atMost(actions, ACTIONS_MAX, "actions"));
}

// An election's fields are one byte string in both encodings, but are not nested in
// an Action.
/** @param {Action} action */
const fieldsOf = ({ kind, ...fields }) =>
	kind === "election" ? { definition: fields } : fields;
/** @param {string} kind @param {Record<string, any>} fields @returns {Action} */
const actionOf = (kind, fields) => ({ kind, ...fields.definition ?? fields });

const oneof = pb.inOrder(Object.fromEntries(
	ACTION_KINDS.map((kind) => [kind, pb.inOrder(FIELDS[kind])])));

/** The field of a transaction that holds actions. */
export const actionList = pb.repeated({
	isMessage: true,
	encode: (action) => oneof.encode({ [action.kind]: fieldsOf(action) }),
	decode: (wire) => actionOf(...pb.chosen(oneof.decode(wire))),
	arrange: (actions) => pb.atMost(actions, actionsMax(actions), "entries"),
}, CHAIN_ACTIONS_MAX);

/** @param {Action} given */
function writeAction(given) {
	// Round-trip through protobuf, so that the layout matches exactly what is
	// signed.
	const action = actionList.decode(actionList.encode(given));
	const number = ACTION_KINDS.indexOf(action.kind) + 1 +
		(action.implementation ? HAS_IMPLEMENTATION : 0) +
		(action.require_true ? REQUIRES_TRUE : 0) + (action.signature ? HAS_SIGNATURE : 0);
	return concat([number], ...Object.entries(FIELDS[action.kind])
		.map(([name, field]) => field.write(fieldsOf(action)[name], action)));
}

/** @param {Reader} reader @param {boolean} inOption */
function readAction(reader, inOption) {
	const number = reader.u8();
	const flags = number & (HAS_IMPLEMENTATION | REQUIRES_TRUE | HAS_SIGNATURE);
	const kind = ACTION_KINDS[number - flags - 1];
	demand(kind && (!flags || isCall({ kind })), `unknown action type ${number}`);
	demand(!inOption || kind !== "election", NESTED);
	const action = actionOf(kind, Object.fromEntries(
		Object.entries(FIELDS[kind]).filter(([, field]) => field !== signature)
			.map(([name, field]) => [name, field.read(reader)])));
	if (kind === "office")
		Object.assign(action, unpackOfficeFlags(action.appoints));
	if (flags & REQUIRES_TRUE)
		action.require_true = true;
	if (flags & HAS_IMPLEMENTATION)
		action.implementation = address.read(reader);
	if (flags & HAS_SIGNATURE)
		action.signature = signature.read(reader);
	return action;
}

/** The layout, in hex. @param {Action[]} actions */
export function encodeActions(actions) {
	pb.atMost(actions, actionsMax(actions), "actions");
	return toHex(concat([actions.length], ...actions.map(writeAction)));
}

/** The caller checks that the encoding is canonical.
 * @param {string} layout @param {boolean} inOption */
function readActions(layout, inOption) {
	const reader = new Reader(fromHex(layout || "00"));
	return reader.list(reader.u8(), CHAIN_ACTIONS_MAX, () => readAction(reader, inOption));
}

/** @param {string} layout In hex; empty for none. */
export function decodeActions(layout) {
	const actions = readActions(layout, false);
	demand(encodeActions(actions) === toHex(fromHex(layout || "00")),
		"the encoding of the actions is not canonical");
	return actions;
}
