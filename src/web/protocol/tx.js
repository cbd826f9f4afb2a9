// Encoding and signing of the transactions of members, registrars and the
// council: SPEC transactions and SPEC members 1.
import { actionList as actions, officeRules } from "./actions.js";
import { concat, equal, fromHex, Reader, toHex, varint } from "./bytes.js";
import { demand } from "./errors.js";
import { hash } from "./hash.js";
import { sign, verify } from "./keys.js";
import { decodeMarks, encodeMarks } from "./marks.js";
import { PRIVACY, RECORDED_CHOICES, TYPES } from "./proposal.js";
import * as pb from "./protobuf.js";

/** @import { Bytes, Integer } from "./bytes.js" */
/** @import { Key } from "./keys.js" */
/** @import { Mark } from "./marks.js" */

/**
 * @typedef {{proposal: number, choice: string, reason?: string,
 *   id?: string | null, marks?: Mark[], hidden?: string}} Ballot
 */
/** @typedef {{ballots: Ballot[], ids_hash?: string | null}} Vote */
/** @typedef {{proposal: number, id: string, accept: boolean}} Consent */
/** @typedef {import("./payloads.js").Payload} Payload */
/**
 * @typedef {{account: string, nonce: Integer, valid_until_ms: Integer,
 *   payload: Payload}} Body
 */

const TX_MAX = 327680;
const HIDDEN_BYTES = 164;
const { inOrder, required, u32 } = pb;

const key = pb.hex(32);
const signature = pb.hex(64);
const address = required(pb.hex(20, "0x"));
const amount = required(pb.u64);
const type = pb.named(TYPES);
const title = required(pb.line(200));
const reason = pb.text(1024);
const name = pb.line(96);
const content = {
	title, description: pb.text(262144), actions,
	starts_ms: pb.time, ends_ms: pb.time, privacy: PRIVACY,
};
const submit = inOrder({ type, draft: pb.flag, ...content });
const ballot = inOrder({
	proposal: u32, choice: pb.named(RECORDED_CHOICES), reason, id: pb.hex(32),
	marks: { encode: encodeMarks, decode: decodeMarks, isOptional: true },
	hidden: { ...pb.hex(HIDDEN_BYTES), isOptional: true },
});

const BODY = pb.message({
	account: [1, required(key)],
	nonce: [2, pb.u64],
	valid_until_ms: [3, pb.time],
	submit: [10, submit],
	publish: [11, inOrder({ proposal: u32 })],
	amend: [12, inOrder({ proposal: u32, ...content })],
	cancel: [13, inOrder({ proposal: u32, reason })],
	vote: [14, inOrder({
		ballots: required(pb.repeated(ballot, 128)), ids_hash: pb.hex(32),
	})],
	delegate: [15, inOrder({
		kind: pb.named(["full", "conditional", "limited"]),
		target: key, types: pb.packed(type, TYPES.length),
		amount: pb.u64, expires_ms: pb.time,
	})],
	undelegate: [16, inOrder({ serials: pb.packed(u32, 16), principal: key })],
	transfer: [17, inOrder({ to: required(key), amount })],
	veto: [18, inOrder({ proposal: u32, reason: required(reason) })],
	council_act: [19, inOrder({
		title, actions: required(actions), revert: required(actions),
	})],
	council_approve: [20, inOrder({ act: u32 })],
	link: [21, inOrder({
		address, signature: required(signature), recovery: pb.flag,
	})],
	withdraw: [25, inOrder({ to: address, amount })],
	set_name: [30, inOrder({ name, member: key })],
	accept: [31, inOrder({
		key: required(key), proof: required(signature), name,
	})],
	guardians: [32, inOrder({ keys: pb.keySet(8), threshold: u32 })],
	register_act: [33, inOrder({
		kind: pb.named(["invite", "withdraw", "replace", "exclude", null, "link"]),
		keys: pb.keySet(1000), expires_ms: pb.time,
		member: key, key, proof: signature, ground: reason,
		accounts: { ...pb.packedList(u32, 1000), isOptional: true },
	})],
	register_approve: [34, inOrder({ act: u32 })],
	register_object: [35, inOrder({ act: u32 })],
	resign: [36, inOrder({})],
	recover: [37, inOrder({
		member: required(key), address, signature: required(signature),
	})],
	consent: [38, inOrder({ proposal: u32, id: required(pb.hex(32)), accept: pb.flag })],
	office: [39, inOrder({
		step: pb.named(["stand", "endorse", "resign", "appoint", "define"]),
		name: required(pb.line(64)), proposal: u32, account: key, statement: reason,
		rules: officeRules,
	})],
	meeting: [44, inOrder({
		step: pb.named(["call", "approve", "cancel", "chair", "open", "close", "motion", "demand", "end",
			"withdraw", "amend"]),
		meeting: u32, proposal: u32, title: pb.line(200), place: pb.line(200), chair: key,
		starts_ms: pb.time, ends_ms: pb.time, items: pb.repeated(submit, 32),
	})],
});

/** The index of the account whose vote a hidden ballot casts. @param {Pick<Ballot, "hidden">} ballot */
export const voterOf = ({ hidden = "" }) => parseInt(hidden.slice(64, 72), 16);

/** @param {Payload} payload One whose fields keep their bounds. */
function checkVote({ vote }) {
	demand(!vote?.ids_hash || !vote.ballots.some(({ id }) => id),
		"a vote cannot have both ballot ids and ids_hash");
	demand(!vote?.ballots.some(({ choice, marks }) => marks?.length && choice !== "for"),
		'only a ballot with the choice "for" can mark options');
	for (const { choice, hidden, id, reason } of vote?.ballots ?? [])
		demand(hidden ? choice === "hidden" && id && !reason : choice !== "hidden",
			'a hidden ballot needs the choice "hidden", a ciphertext and an id, and has no reason');
}

/** Keys are encoded in ascending order, which would otherwise separate them from their accounts.
 * @param {Payload} payload */
function checkLinks({ register_act: act }) {
	const { keys = [], accounts = [] } = act ?? {};
	demand(accounts.length === (act?.kind === "link" ? keys.length : 0) && new Set(accounts.map(Number)).size === accounts.length,
		"a link act needs a different account for each key, and other acts have no accounts");
	const ordered = (/** @type {string} */ each, /** @type {number} */ i) =>
		i === 0 || toHex(fromHex(keys[i - 1])) < toHex(fromHex(each));
	demand(!accounts.length || keys.every(ordered), "the keys of a link act must be in ascending order");
}

/** @param {Body} body @returns {Bytes} */
export function encodeBody({ payload, ...envelope }) {
	pb.chosen(payload);
	const bytes = BODY.encode({ ...payload, ...envelope });
	checkVote(payload);
	checkLinks(payload);
	return bytes;
}

/** @param {Bytes} bytes @returns {Body} */
export function decodeBody(bytes) {
	const { account, nonce, valid_until_ms, ...payload } =
		pb.decodeCanonical(BODY, pb.atMost(bytes, TX_MAX, "bytes"));
	pb.chosen(payload);
	checkVote(payload);
	return { account, nonce, valid_until_ms, payload };
}

/**
 * Validates a payload. Throws the error that signing would, with the invalid
 * `field`.
 * @param {Payload} payload
 * @returns {string} A string that is equal for equivalent payloads.
 */
export function checkPayload(payload) {
	return toHex(encodeBody({
		account: "00".repeat(32), nonce: 0, valid_until_ms: 0, payload,
	}));
}

/**
 * @param {Key} signer
 * @param {string} genesisHash
 * @param {Omit<Body, "account">} fields
 * @returns {Promise<{id: string, raw: string}>} `raw` is the SignedTx.
 */
export async function signTx(signer, genesisHash, fields) {
	const body = encodeBody({ ...fields, account: signer.account });
	const id = hash("bcai-gov/tx/1", fromHex(genesisHash, 32), body);
	const raw = concat([0x0a], varint(body.length), body, [0x12, 0x40],
		await sign(signer, id));
	return { id: toHex(id), raw: toHex(raw) };
}

/**
 * Verifies a signed transaction, even one with an unknown payload type: SPEC
 * ledger 7.2.
 * @param {Bytes} raw
 * @param {Bytes} genesis
 */
export async function checkSignedTx(raw, genesis) {
	const reader = new Reader(pb.atMost(raw, TX_MAX, "bytes"));
	demand(reader.u8() === 0x0a, "not a transaction");
	const body = reader.sized();
	demand(reader.u16() === 0x1240, "the transaction has no signature");
	const signature = reader.take(64);
	reader.end();
	demand(equal(body.subarray(0, 2), concat([0x0a, 0x20])),
		"the transaction has no account");
	const account = body.subarray(2, 34);
	const id = hash("bcai-gov/tx/1", genesis, body);
	demand(await verify(account, id, signature), "invalid signature");
	return { id, body, signature, account: toHex(account) };
}

/** @param {string} genesisHash @param {string} old @param {string} fresh */
function succession(genesisHash, old, fresh) {
	return hash("bcai-gov/member-key/1", fromHex(genesisHash, 32),
		fromHex(old, 32), fromHex(fresh, 32));
}

/**
 * The `proof` of an acceptance or a replacement: SPEC members 1.2.
 * @param {Key} newKey
 * @param {string} oldAccount The invitation's key, or the lost one.
 * @param {string} genesisHash
 */
export async function possessionProof(newKey, oldAccount, genesisHash) {
	return toHex(await sign(newKey,
		succession(genesisHash, oldAccount, newKey.account)));
}
