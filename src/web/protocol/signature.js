// The parser of Solidity function signatures, such as "transfer(address to, uint amount)".
import { SIGNATURE_BYTES } from "./actions.js";
import { demand } from "./errors.js";

/**
 * A parameter. A tuple has `components`. An array has `element`, and `length` if that is fixed.
 * @typedef {{type: string, name?: string, components?: Parameter[], element?: Parameter,
 *   length?: number}} Parameter
 */

const TEXT_MAX = 4096;
export const DEPTH_MAX = 8;
export const IDENTIFIER = /^[a-z_$][\w$]*$/i;
const MODIFIERS = ["memory", "calldata", "payable"];

/** @param {string} word */
function elementary(word) {
	const type = word.replace(/^u?int$/, "$&256");
	const [, base, digits] = /^(u?int|bytes)([1-9]\d*)$/.exec(type) ?? [];
	const bytes = Number(digits) / (base === "bytes" ? 1 : 8);
	demand(base ? Number.isInteger(bytes) && bytes <= 32 : ["address", "bool", "bytes", "string"].includes(type),
		`unknown type "${word}"`);
	return { type };
}

/** @param {Parameter} parameter @returns {number} */
const levels = ({ element, components = element ? [element] : [] }) => 1 + Math.max(-1, ...components.map(levels));

/** @param {Parameter[]} parameters */
const typeList = (parameters) => `(${parameters.map(({ type }) => type)})`;

/** @param {string[]} tokens Consumed. @param {number} depth @returns {Parameter} */
function readParameter(tokens, depth) {
	if (tokens[0] === "tuple")
		tokens.shift();
	const components = tokens[0] === "(" ? readList(tokens, depth + 1) : null;
	demand(components?.length !== 0, "a tuple is empty");
	/** @type {Parameter} */
	let parameter = components ? { type: typeList(components), components } : elementary(tokens.shift() ?? "");
	while (/^\[.*\]$/.test(tokens[0])) {
		const suffix = `${tokens.shift()}`;
		parameter = { type: parameter.type + suffix, element: parameter, length: Number(suffix.slice(1, -1)) };
	}
	demand(levels(parameter) <= DEPTH_MAX, "the types are nested too deeply");
	while (MODIFIERS.includes(tokens[0]))
		tokens.shift();
	return { ...parameter, name: IDENTIFIER.test(tokens[0] ?? "") ? tokens.shift() : "" };
}

/** @param {string[]} tokens Consumed. @param {number} depth */
function readList(tokens, depth) {
	demand(depth <= DEPTH_MAX, "the types are nested too deeply");
	demand(tokens.shift() === "(", 'expected "("');
	const parameters = [];
	while (tokens[0] !== ")") {
		demand(!parameters.length || tokens.shift() === ",", 'expected "," or ")"');
		parameters.push(readParameter(tokens, depth));
	}
	tokens.shift();
	return parameters;
}

/** @param {Parameter} parameter @returns {string} */
function withNames({ type, name, components, element, length }) {
	const single = components ? `(${components.map(withNames)})` : type;
	return (element ? `${withNames(element)}[${length || ""}]` : single) + (name ? ` ${name}` : "");
}

/** The selector is the hash of `canonical`. A proposal keeps `stored`, which has the names of the
 * parameters if they fit.
 * @param {string} text */
export function parseSignature(text) {
	demand(text.length <= TEXT_MAX, "the signature is too long");
	const [name = "", ...tokens] = text.replace(/^\s*function\s/, "").match(/[\w$]+|\[(?:[1-9]\d{0,3})?\]|\S/g) ?? [];
	demand(IDENTIFIER.test(name), "the function has no valid name");
	const parameters = readList(tokens, 0);
	demand(!tokens.length, "unexpected text after the parameters");
	const canonical = name + typeList(parameters);
	const named = `${name}(${parameters.map(withNames)})`;
	demand(canonical.length <= SIGNATURE_BYTES, "the signature is too long");
	return { name, parameters, canonical, stored: named.length <= SIGNATURE_BYTES ? named : canonical };
}
