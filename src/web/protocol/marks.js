// The encoding of an election ballot's marks: SPEC elections 2.1.
import { concat, Reader, unsigned, varint } from "./bytes.js";
import { demand } from "./errors.js";

/** @import { Bytes } from "./bytes.js" */

/**
 * @typedef {object} Mark
 * @property {number} option From 1.
 * @property {number} value The rank, the score or the points; otherwise 1.
 */

export const OPTIONS_MAX = 256;

/** Marks with the value 0 are omitted. @param {Mark[]} marks In any order. */
export function encodeMarks(marks) {
	demand(Array.isArray(marks) && marks.every((mark) =>
		Number.isInteger(mark?.option) && mark.option >= 1 && mark.option <= OPTIONS_MAX),
	`expected a list of { option, value } with options from 1 to ${OPTIONS_MAX}`);
	const sorted = [...marks].sort((a, b) => a.option - b.option);
	return concat(...sorted.map(({ option, value }, i) => {
		demand(option !== sorted[i - 1]?.option, `option ${option} is marked twice`);
		return unsigned(value, 32) ? concat([option - 1], varint(value)) : [];
	}));
}

/** @param {Bytes} bytes @returns {Mark[]} */
export function decodeMarks(bytes) {
	const reader = new Reader(bytes);
	const marks = [];
	for (let last = 0; reader.left;) {
		const option = reader.u8() + 1;
		const value = Number(unsigned(reader.varint(), 32));
		demand(option > last && value, "the encoding of the marks is not canonical");
		marks.push({ option, value });
		last = option;
	}
	return marks;
}
