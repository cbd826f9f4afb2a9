// The layout of an election's definition: SPEC elections 1. The codec checks the
// bounds of each field. The node validates combinations of fields.
import { blob, concat, fixed, fromHex, Reader, toHex } from "./bytes.js";
import { demand } from "./errors.js";
import { OPTIONS_MAX } from "./marks.js";
import * as pb from "./protobuf.js";

/** @import { Action } from "./actions.js" */
/** @import { Bytes } from "./bytes.js" */

/**
 * @typedef {{label: string, description: string, cost: bigint,
 *   account: string | null, actions: Action[]}} Option
 */
/**
 * A decoded definition. Unused fields are 0, empty or null, and may be omitted for
 * encoding. The budget and the costs are in 10^-decimals of `unit`.
 * @typedef {{method: string, seats: number, max_choices: number, max_score: number,
 *   points: number, default_option: number | null, budget: bigint, decimals: number,
 *   asset_decimals: number, unit: string, stop_at_first_misfit: boolean,
 *   office: string | null, threshold: number, threshold_delayed: number,
 *   options: Option[], min_support_bp?: number}} Election
 */

export const METHODS = ["single", "approval", "score", "points", "stv", "irv", "meek",
	"schulze", "greedy", "equal-shares"];
const OFFICES = ["council", "registrars"];
const DEFINITION_MAX = 131072;

const METHOD = pb.named(METHODS);
const OFFICE = pb.named([...OFFICES, "named"]);
const OFFICE_NAME = pb.line(64);
const UNIT = pb.line(32);
const LABEL = pb.line(200);
const DESCRIPTION = pb.text(2048);

/** A misspelt field would otherwise be signed as its default.
 * @param {object} rest */
function refuseUnknown(rest) {
	const [name] = Object.keys(rest);
	demand(name === undefined, `unknown field ${name}`);
}

/** @param {string} office */
const writeOffice = (office) => OFFICES.includes(office)
	? fixed(OFFICE.encode(office), 1)
	: concat(fixed(OFFICE.encode("named"), 1), blob(OFFICE_NAME.encode(office)));

/**
 * @param {Partial<Option>} option
 * @param {boolean} isCandidate
 * @param {(actions: Action[]) => string} encodeActions
 */
function writeOption({ label, description = "", cost = 0n, account, actions = [], ...rest },
	isCandidate, encodeActions) {
	refuseUnknown(rest);
	demand(label, "an option has no label");
	demand(Boolean(account) === isCandidate,
		"options have accounts exactly if the election fills an office");
	demand(Array.isArray(actions), "expected a list of actions");
	return concat(blob(LABEL.encode(label)), blob(DESCRIPTION.encode(description)),
		fixed(cost, 8), account ? fromHex(account, 32) : [],
		blob(fromHex(actions.length ? encodeActions(actions) : "")));
}

/**
 * @param {Partial<Election>} election
 * @param {(actions: Action[]) => string} encodeActions For the options' actions.
 */
export function encodeElection({
	method, seats = 0, max_choices = 0, max_score = 0, points = 0, default_option,
	budget = 0n, decimals = 0, asset_decimals = 0, unit = "", stop_at_first_misfit,
	office, threshold = 0, threshold_delayed = 0, options, min_support_bp, ...rest
}, encodeActions) {
	refuseUnknown(rest);
	demand(Array.isArray(options) && (options.length || office), "the election has no options");
	pb.atMost(options, OPTIONS_MAX, "options");
	return pb.atMost(concat(
		fixed(METHOD.encode(method), 1), fixed(seats, 2), fixed(max_choices, 2),
		fixed(max_score, 4), fixed(points, 4), fixed(default_option ?? 0, 2),
		fixed(budget, 8), fixed(decimals, 1), fixed(asset_decimals, 1),
		blob(UNIT.encode(unit)), [stop_at_first_misfit ? 1 : 0],
		office ? writeOffice(office) : [0],
		fixed(threshold, 1), fixed(threshold_delayed, 1), fixed(options.length, 2),
		...options.map((option) => writeOption(option, Boolean(office), encodeActions)),
		min_support_bp ? fixed(min_support_bp, 2) : [],
	), DEFINITION_MAX, "bytes");
}

/** @param {Reader} reader @returns {string | null} */
function readOffice(reader) {
	const number = reader.u8();
	return number ? OFFICE.decode(number) : null;
}

/** Unlike a summary, a definition has the name of a named office.
 * @param {Reader} reader @returns {string | null} */
function readOfficeName(reader) {
	const office = readOffice(reader);
	return office === "named" ? OFFICE_NAME.decode(reader.blob()) : office;
}

/**
 * @param {Bytes} bytes
 * @param {(layout: string) => Action[]} decodeActions For the options' actions.
 * @returns {Election}
 */
export function decodeElection(bytes, decodeActions) {
	const reader = new Reader(pb.atMost(bytes, DEFINITION_MAX, "bytes"));
	const rules = {
		method: METHOD.decode(reader.u8()),
		seats: reader.u16(),
		max_choices: reader.u16(),
		max_score: reader.u32(),
		points: reader.u32(),
		default_option: reader.u16() || null,
		budget: reader.u64(),
		decimals: reader.u8(),
		asset_decimals: reader.u8(),
		unit: UNIT.decode(reader.blob()),
		stop_at_first_misfit: reader.flag(),
		office: readOfficeName(reader),
		threshold: reader.u8(),
		threshold_delayed: reader.u8(),
	};
	const options = reader.list(reader.u16(), OPTIONS_MAX, () => ({
		label: LABEL.decode(reader.blob()),
		description: DESCRIPTION.decode(reader.blob()),
		cost: reader.u64(),
		account: rules.office && reader.hex(32),
		actions: decodeActions(toHex(reader.blob())),
	}));
	const minimum = reader.left > 0 && { min_support_bp: reader.u16() };
	reader.end();
	return { ...rules, options, ...minimum };
}

/** Reads a bit set as option numbers. @param {Reader} reader */
function readOptionSet(reader) {
	const bits = reader.take(OPTIONS_MAX / 8);
	return [...Array(OPTIONS_MAX).keys()]
		.filter((i) => bits[i >> 3] >> (i & 7) & 1).map((i) => i + 1);
}

/** Reads the end of an election's proposal record. The lists ascend.
 * @param {Reader} reader */
export function readElectionSummary(reader) {
	return {
		method: /** @type {string} */ (METHOD.decode(reader.u8())),
		options: reader.u16(),
		seats: reader.u16(),
		office: readOffice(reader),
		consented: readOptionSet(reader),
		declined: readOptionSet(reader),
		winners: readOptionSet(reader),
	};
}
