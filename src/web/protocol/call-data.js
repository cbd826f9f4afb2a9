// The ABI codec for the arguments of any contract call.
import { concat, equal, fixed, fromHex, fromUtf8, Reader, toHex, toInteger, utf8 } from "./bytes.js";
import { demand, isRefusal, Refusal } from "./errors.js";
import { checksumAddress, selector } from "./evm.js";
import { DEPTH_MAX, parseSignature } from "./signature.js";

/** @import { Bytes } from "./bytes.js" */
/** @import { Parameter } from "./signature.js" */

const WORD = 32;
const SELECTOR = 4;
const ITEMS_MAX = 4096;
/** @type {Record<string, string>} */
const CLOSING = { "[": "]", "(": ")" };

/** @param {Parameter} parameter @returns {boolean} */
function isDynamic({ type, components, element, length }) {
	if (element)
		return !length || isDynamic(element);
	return components?.some(isDynamic) ?? ["bytes", "string"].includes(type);
}

/** @param {string[]} tokens Consumed. @param {number} depth @returns {unknown} */
function readItem(tokens, depth) {
	const token = tokens.shift() ?? "";
	demand(/^([^,\])"]|".)/.test(token) && depth <= 2 * DEPTH_MAX, "expected a list such as [1, 2]");
	if (token.startsWith('"'))
		return JSON.parse(token);
	// These keep their types, to differ from their quoted forms.
	if (["false", "0"].includes(token.trim()))
		return JSON.parse(token);
	if (!Object.hasOwn(CLOSING, token))
		return token.trim().replace(/^'([^]*)'$/, "$1");
	const items = [];
	while (tokens[0] !== CLOSING[token]) {
		demand(!items.length || tokens.shift() === ",", "a list is not closed");
		items.push(readItem(tokens, depth + 1));
	}
	tokens.shift();
	return items;
}

/** JSON.parse would round large numbers, and refuse addresses without quotes. @param {string} text */
function parseList(text) {
	const tokens = [...text.match(
		/"(?:[ !#-[\]-\uffff]|\\["\\/bfnrt]|\\u[\da-fA-F]{4})*"|'[^']*'|[^\s,[\]()"][^,[\]()"]*|\S/g) ?? []];
	const list = readItem(tokens, 0);
	demand(!tokens.length, "unexpected text after a list");
	return list;
}

/** "1e18" is refused, because the Transaction Builder reads it as hexadecimal.
 * @param {string} type @param {string} text */
function encodeInteger(type, text) {
	const [, sign, digits] = /^(-?)(\d{1,256}|0x[\da-f]{1,64})$/i.exec(text) ?? [];
	demand(digits, "expected a whole number, in digits only");
	const value = sign ? -BigInt(digits) : BigInt(digits);
	const wrap = type.startsWith("u") ? BigInt.asUintN : BigInt.asIntN;
	demand(wrap(Number(type.replace(/\D+/, "")), value) === value, `the value does not fit ${type}`);
	return fixed(BigInt.asUintN(256, value), WORD);
}

/** @param {Bytes} bytes */
const padded = (bytes) => concat(bytes, new Uint8Array(-bytes.length & (WORD - 1)));
/** @param {Bytes} bytes */
const withLength = (bytes) => concat(fixed(bytes.length, WORD), padded(bytes));

/** @param {string} type @param {unknown} value */
function encodeElementary(type, value) {
	demand(["string", "bigint", "boolean"].includes(typeof value) || Number.isSafeInteger(value),
		`expected one exact value of type ${type}`);
	if (type === "string")
		return withLength(utf8(`${value}`));
	const text = `${value}`.trim().replace(/^(["'])(.*)\1$/, "$2");
	if (type === "bytes")
		return withLength(fromHex(text));
	if (type === "address")
		return fixed(BigInt(checksumAddress(text)), WORD);
	if (type === "bool") {
		const index = ["false", "true", "0", "1"].indexOf(text.toLowerCase());
		demand(index >= 0, "expected true or false");
		return fixed(index % 2, WORD);
	}
	return type.startsWith("bytes") ? padded(fromHex(text, Number(type.slice(5)))) : encodeInteger(type, text);
}

/** @param {Parameter[]} parameters @param {Bytes[]} encoded Their values. */
function join(parameters, encoded) {
	const dynamic = parameters.map(isDynamic);
	let end = encoded.reduce((sum, bytes, i) => sum + (dynamic[i] ? WORD : bytes.length), 0);
	const heads = encoded.map((bytes, i) => {
		if (!dynamic[i])
			return bytes;
		end += bytes.length;
		return fixed(end - bytes.length, WORD);
	});
	return concat(...heads, ...encoded.filter((_, i) => dynamic[i]));
}

/** @param {Parameter} parameter @param {unknown} value @returns {Bytes} */
function encodeValue({ type, components, element, length }, value) {
	if (!components && !element)
		return encodeElementary(type, value);
	const items = typeof value === "string" ? parseList(value) : value;
	demand(Array.isArray(items), "expected a list such as [1, 2]");
	demand(items.length <= ITEMS_MAX, "a list is too long");
	const parameters = components ?? Array(length || items.length).fill(element);
	demand(items.length === parameters.length, `expected ${parameters.length} values`);
	const bytes = join(parameters, parameters.map((each, i) => encodeValue(each, items[i])));
	return components || length ? bytes : concat(fixed(items.length, WORD), bytes);
}

/** Whether a tuple has "false" or "0", in quotes, for a bool. The Transaction Builder encodes those strings as true.
 * @param {Parameter} parameter @param {unknown} value A value that can be encoded. @returns {boolean} */
export function hasQuotedFalse({ type, components, element }, value, isInTuple = false) {
	if (!components && !element)
		return isInTuple && type === "bool" && typeof value === "string" && /false|0/i.test(value);
	const items = /** @type {unknown[]} */ (typeof value === "string" ? parseList(value) : value);
	return items.some((item, i) =>
		hasQuotedFalse(/** @type {Parameter} */ (components?.[i] ?? element), item, isInTuple || Boolean(components)));
}

/**
 * Returns the call data in hex. The `field` of an error is the index of the argument.
 * @param {string} signature
 * @param {unknown[]} values An array or a tuple is an array, or text such as `[1, "a"]`.
 */
export function encodeCall(signature, values) {
	const { parameters, canonical } = parseSignature(signature);
	demand(values.length === parameters.length, `expected ${parameters.length} arguments`);
	return selector(canonical) + toHex(join(parameters, parameters.map((each, i) => {
		try {
			return encodeValue(each, values[i]);
		} catch (error) {
			if (!isRefusal(error, "malformed"))
				throw error;
			throw new Refusal(error.name, `argument ${each.name || i + 1}: ${error.message}`, { field: `${i}` });
		}
	})));
}

/** @param {string} type @param {Reader} reader */
function decodeElementary(type, reader) {
	const word = reader.take(WORD);
	const integer = toInteger(word);
	if (type === "bytes" || type === "string") {
		const bytes = reader.take(Number(integer));
		reader.take(-bytes.length & (WORD - 1));
		return type === "string" ? fromUtf8(bytes) : `0x${toHex(bytes)}`;
	}
	if (type === "address")
		return checksumAddress(toHex(word.subarray(12)));
	if (type === "bool")
		return integer > 0n;
	if (type.startsWith("bytes"))
		return `0x${toHex(word.subarray(0, Number(type.slice(5))))}`;
	return type.startsWith("u") ? integer : BigInt.asIntN(256, integer);
}

/** Offsets are skipped, because the only accepted encoding has its values in order. The work is
 * therefore linear in the size of the data.
 * @param {Parameter[]} parameters @param {Reader} reader @returns {any[]} */
const decodeList = (parameters, reader) => parameters
	.map((each) => isDynamic(each) ? reader.take(WORD) : decodeValue(each, reader))
	.map((head, i) => isDynamic(parameters[i]) ? decodeValue(parameters[i], reader) : head);

/** @param {Parameter} parameter @param {Reader} reader */
function decodeValue({ type, components, element, length }, reader) {
	if (!element)
		return components ? decodeList(components, reader) : decodeElementary(type, reader);
	const count = length || toInteger(reader.take(WORD));
	return decodeList(reader.list(count, reader.left / WORD, () => element), reader);
}

/**
 * Returns null unless encoding the values again gives exactly `data`. That does not prove the
 * function's name, because many signatures share a selector.
 * @param {string} signature @param {string} data In hex.
 */
export function decodeCall(signature, data) {
	try {
		const parsed = parseSignature(signature);
		const bytes = fromHex(data);
		const values = decodeList(parsed.parameters, new Reader(bytes.subarray(SELECTOR)));
		return equal(fromHex(encodeCall(signature, values)), bytes) ? { ...parsed, values } : null;
	} catch (error) {
		if (isRefusal(error, "malformed"))
			return null;
		throw error;
	}
}

/** A decoded value as text. A string is quoted and has its invisible characters escaped, so that it
 * cannot imitate other arguments.
 * @param {Parameter} parameter @param {any} value
 * @param {(component: Parameter) => string} label @returns {string} */
export function argumentText({ type, components, element }, value, label = () => "") {
	if (element)
		return `[${value.map((/** @type {unknown} */ each) => argumentText(element, each, label)).join(", ")}]`;
	if (components)
		return `(${components.map((each, i) => label(each) + argumentText(each, value[i], label)).join(", ")})`;
	return type !== "string" ? `${value}` : JSON.stringify(value).replace(/[\p{C}\p{Zl}\p{Zp}]/gu, (found) =>
		found.replace(/[^]/g, (unit) => `\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`));
}

const WELL_KNOWN = ["transfer(address,uint256)", "approve(address,uint256)",
	"transferFrom(address,address,uint256)", "safeTransferFrom(address,address,uint256)",
	"setApprovalForAll(address,bool)", "deposit()", "withdraw(uint256)", "delegate(address)",
	"increaseAllowance(address spender,uint256 amount)",
	"approve(address token,address spender,uint160 amount,uint48 expiration)",
	"safeTransferFrom(address from,address to,uint256 id,bytes data)",
	"safeTransferFrom(address from,address to,uint256 id,uint256 amount,bytes data)",
	"mint(address to,uint256 amount)",
	"burn(uint256)",
	"transferOwnership(address owner)",
	"renounceOwnership()",
	"grantRole(bytes32 role,address account)",
	"upgradeTo(address code)",
	"upgradeToAndCall(address code,bytes data)",
	"enableModule(address module)",
	"disableModule(address previous,address module)",
	"setGuard(address guard)",
	"setFallbackHandler(address handler)",
	"addOwnerWithThreshold(address owner,uint256 threshold)",
	"removeOwner(address previous,address owner,uint256 threshold)",
	"swapOwner(address previous,address oldOwner,address newOwner)",
	"changeThreshold(uint256 threshold)",
];

/** @type {Map<string, string> | undefined} */
let bySelector;

/** The well-known or preferred signature that has the selector of `data`.
 * @param {string} data @param {string[]} preferred In canonical form. */
export function knownSignature(data, preferred = []) {
	const start = toHex(fromHex(data).subarray(0, SELECTOR));
	bySelector ??= new Map(WELL_KNOWN.map((each) => [selector(parseSignature(each).canonical), each]));
	return bySelector.get(start) ?? preferred.find((each) => selector(each) === start);
}

/**
 * Decodes a call of a proposal, or returns null. A well-known function prevails over the
 * proposer's signature, which could be a harmless name with the same selector.
 * @param {Record<string, any>} action With `data`, and perhaps `signature`.
 * @param {string[]} preferred Further signatures that prevail.
 */
export function readCall({ data, signature }, preferred = []) {
	const chosen = knownSignature(data, preferred) ?? signature;
	return chosen ? decodeCall(chosen, data) : null;
}
