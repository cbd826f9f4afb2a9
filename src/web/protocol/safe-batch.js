// The import of a file from the Safe Transaction Builder as the actions of a proposal.
import { CALL_BYTES, CHAIN_ACTIONS_MAX } from "./actions.js";
import { decodeTextFile, fromHex, isEncodingError, toHex, unsigned } from "./bytes.js";
import { decodeCall, encodeCall, hasQuotedFalse, readCall } from "./call-data.js";
import { demand, isRefusal, Refusal } from "./errors.js";
import { checksumAddress } from "./evm.js";
import { DEPTH_MAX, IDENTIFIER, parseSignature } from "./signature.js";

/** @import { Action } from "./actions.js" */
/** @import { Client } from "./client.js" */
/** @typedef {{target: string, value: string, data: string, signature?: string}} Call */

export const FILE_BYTES = 1 << 20;
const BATCH_BYTES = 65536;
/** The size of an action in a transaction, at most, without its data and signature. */
const ROW_BYTES = 144;

/** The reason why calls cannot become a proposal. `row` counts from 1. */
export class BatchRefused extends Refusal {
	/** @param {string} reason @param {string} message
	 * @param {{row?: number, found?: string | number, expected?: string | number}} facts */
	constructor(reason, message, facts = {}) {
		super("batch_refused", facts.row ? `transaction ${facts.row}: ${message}` : message);
		this.reason = reason;
		this.facts = facts;
	}
}

/** The number of fields in valid JSON. @param {string} json */
const fieldCount = (json) => json.replace(/\\./g, "").replace(/"[^"]*"|[^:"]+/g, "").length;

/** JSON.parse keeps the last of two equal keys, but a reader may check the first. @param {string} text */
function parseJson(text) {
	const value = JSON.parse(text);
	demand(fieldCount(text) === fieldCount(JSON.stringify(value)), "a key is repeated");
	return value;
}

/** @param {string | Uint8Array} file */
function parse(file) {
	if (file.length > FILE_BYTES)
		throw new BatchRefused("size", "the file is larger than 1 MiB");
	try {
		return parseJson((typeof file === "string" ? file : decodeTextFile(file)).trim());
	} catch (error) {
		if (isEncodingError(error))
			throw new BatchRefused("encoding", error.message);
		throw new BatchRefused("format", "the file is not JSON, or repeats a key");
	}
}

/** @param {any} value */
function wholeNumber(value) {
	if (typeof value === "number")
		return `${unsigned(value, 256)}`;
	demand(typeof value === "string" && /^\s*(\d{1,80}|0x[\da-f]{1,64})\s*$/i.test(value), "expected a whole number");
	return `${unsigned(BigInt(value), 256)}`;
}

/** @param {unknown} value */
function addressOf(value) {
	demand(typeof value === "string", "expected an address");
	return checksumAddress(value);
}

/** @param {any} inputs From a JSON ABI. @returns {string} */
function typesOf(inputs, depth = 0) {
	demand(Array.isArray(inputs) && depth <= DEPTH_MAX, "the inputs are missing or nested too deeply");
	return `(${inputs.map((input) => {
		demand(typeof input?.type === "string" && /^[\w[\]]+$/.test(input.type) &&
			typeof (input.name ?? "") === "string", "an input is invalid");
		return input.type.replace(/^tuple\b/, () => typesOf(input.components, depth + 1)) +
			(IDENTIFIER.test(input.name ?? "") ? ` ${input.name}` : "");
	})})`;
}

/** @param {any} method */
function signatureOf({ name, inputs }) {
	demand(typeof name === "string", "the name is missing");
	return parseSignature(name + typesOf(inputs ?? [])).stored;
}

/** Converts malformed input into a BatchRefused.
 * @template T @param {string} reason @param {() => T} read @param {number} [row]
 * @param {string[]} [names] Of the arguments. */
function reading(reason, read, row, names) {
	try {
		return read();
	} catch (error) {
		if (!isRefusal(error, "malformed"))
			throw error;
		const found = names?.[Number(error.field)];
		throw new BatchRefused(reason, `invalid ${found ?? reason}: ${error.message}`, { row, found });
	}
}

/** The Builder ignores the method if there is data. A file in which they differ is refused, because its
 * reader would be misled.
 * @param {any} transaction @param {number} row */
function dataOf({ data, contractMethod: method, contractInputsValues: values }, row) {
	const given = (data ?? "") === "" ? null : reading("data", () => toHex(fromHex(data)), row);
	if (!method || ["receive", "fallback"].includes(method.name)) {
		if (method?.inputs?.length || !given && Object.keys(values ?? {}).length)
			throw new BatchRefused("method", "it has arguments, but contractMethod names no function", { row });
		return { data: given ?? "", signature: readCall({ data: given ?? "" })?.canonical };
	}
	const signature = reading("method", () => signatureOf(method), row);
	/** @type {{name?: string, type: string}[]} */
	const inputs = method.inputs ?? [];
	// The Builder keeps the selected method when its user switches to custom data.
	if (given && inputs.length && !Object.keys(values ?? {}).length && !decodeCall(signature, given))
		return { data: given, signature: readCall({ data: given })?.canonical };
	const names = inputs.map(({ name }, i) => name || `${i}`);
	const listed = names.map((name, i) => values?.[name] ?? (inputs[i].type === "string" ? "" : null));
	const encoded = given !== null && !Object.keys(values ?? {}).length ? given :
		reading("argument", () => encodeCall(signature, listed), row, names);
	// The Builder ignores the arguments if the file also has call data.
	reading("argument", () => parseSignature(signature).parameters.forEach((each, i) => {
		if (given === null && hasQuotedFalse(each, listed[i]))
			throw new Refusal("malformed", `argument ${names[i]}: the Transaction Builder reads a quoted "false" in a tuple as true; remove the quotes`, { field: `${i}` });
	}), row, names);
	if (given !== null && (encoded !== given || !decodeCall(signature, given)))
		throw new BatchRefused("mismatch", "the data differs from the method and its arguments", { row });
	return { data: encoded, signature };
}

/** @param {any} transaction @param {number} index @returns {Call} */
function callOf(transaction, index) {
	const row = index + 1;
	const target = reading("to", () => addressOf(transaction?.to), row);
	if (![0, "0"].includes(transaction.operation ?? 0))
		throw new BatchRefused("delegatecall", "a proposal cannot make a delegatecall", { row });
	const value = reading("value", () => wholeNumber(transaction.value || 0), row);
	const call = { target, value, ...dataOf(transaction, row) };
	if (!BigInt(target))
		throw new BatchRefused("to", "the address is zero", { row });
	if (!call.data && value === "0")
		throw new BatchRefused("idle", "it has neither a value nor data", { row });
	return call;
}

/** Throws if there are too many actions, or too much call data.
 * @param {Record<string, any>[]} actions @param {number} expected The most actions. */
export function checkLimits(actions, expected) {
	const found = actions.length;
	if (found > expected)
		throw new BatchRefused("count", `${found} transactions; the limit is ${expected}`, { found, expected });
	const sizes = actions.map(({ data = "" }) => fromHex(data).length);
	const row = sizes.findIndex((size) => size > CALL_BYTES) + 1;
	if (row)
		throw new BatchRefused("callBytes", `the data exceeds ${CALL_BYTES} bytes`, { row, expected: CALL_BYTES });
	if (sizes.reduce((sum, size) => sum + size, 0) > BATCH_BYTES)
		throw new BatchRefused("bytes", `the data of all calls exceeds ${BATCH_BYTES} bytes`, { expected: BATCH_BYTES });
}

/** The file's checksum is ignored, because scripts omit it and anybody can compute it.
 * @param {string | Uint8Array} file
 * @param {Record<string, string>} accounts The address that has the funds, by chain ID. */
export function readSafeBatch(file, accounts) {
	const { chainId, meta, transactions } = parse(file) ?? {};
	if (!Array.isArray(transactions) || !chainId)
		throw new BatchRefused("format", "the file lacks chainId or transactions");
	const chain = reading("format", () => wholeNumber(chainId));
	if (!accounts[chain])
		throw new BatchRefused("chain", `the file is for chain ${chain}, where the network has no treasury`, { found: chain });
	const expected = checksumAddress(accounts[chain]);
	const found = reading("format", () => addressOf(meta?.createdFromSafeAddress || expected));
	if (found !== expected)
		throw new BatchRefused("safe", `the file is for the Safe ${found}, not ${expected}`, { found, expected });
	if (!transactions.length)
		throw new BatchRefused("empty", "the file has no transactions");
	return { chain, calls: transactions.map(callOf) };
}

/** A plain payment becomes a transfer, which the gateway's limits can measure.
 * @param {string} chain @param {Call} call @returns {Action} */
function actionOf(chain, call) {
	if (!call.data)
		return { kind: "transfer", chain, token: null, to: call.target, amount: call.value };
	const [to, amount] = decodeCall("transfer(address,uint256)", call.data)?.values ?? [];
	return amount && call.value === "0" ?
		{ kind: "transfer", chain, token: call.target, to, amount: `${amount}` } :
		{ kind: "treasury-call", chain, ...call };
}

/** The rows of chain.status, with `treasury_calls`.
 * @param {Client} client @returns {Promise<any[]>} */
export const treasuries = (client) => client.call("chain.status", { treasury: true });

/** Throws if the deployed contracts cannot make the calls.
 * @param {Action[]} actions @param {{chain: string, treasury_calls?: boolean}[]} statuses From `treasuries`. */
export function checkContracts(actions, statuses) {
	const row = 1 + actions.findIndex(({ kind, chain }) => kind === "treasury-call" &&
		!statuses.some((each) => each.chain === `${chain}` && each.treasury_calls));
	if (row)
		throw new BatchRefused("contracts", "the network has no treasury on that chain that can make calls", { row });
}

/** The calls among the returned actions still need `completeCalls`.
 * @param {Client} client @param {string | Uint8Array} file */
export async function importSafeBatch(client, file) {
	const statuses = await treasuries(client);
	const { chain, calls } = readSafeBatch(file, Object.fromEntries(statuses
		.filter(({ closed }) => !closed).map((each) => [each.chain, each.safe ?? each.contracts?.treasury])));
	checkLimits(calls, CHAIN_ACTIONS_MAX);
	// The transaction that submits the proposal has the same limit as the call data.
	if (calls.reduce((sum, { data, signature = "" }) => sum + ROW_BYTES + data.length / 2 + signature.length, 0) > BATCH_BYTES)
		throw new BatchRefused("bytes", `the transactions exceed ${BATCH_BYTES} bytes`, { expected: BATCH_BYTES });
	const actions = calls.map((call) => actionOf(chain, call));
	checkContracts(actions, statuses);
	return actions;
}
