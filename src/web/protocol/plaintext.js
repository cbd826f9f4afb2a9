// The 30 bytes that a hidden ballot encrypts: SPEC hidden-votes 2.1.
//
// The ledger cannot refuse an encrypted ballot that breaks its election's rules, and
// later counts it as spoiled. This module therefore applies those rules too.
import { ballotKind } from "./ballot-kind.js";
import { fixed } from "./bytes.js";
import { demand } from "./errors.js";
import { decodeMarks, encodeMarks, OPTIONS_MAX } from "./marks.js";
import { CHOICES } from "./proposal.js";
import { named } from "./protobuf.js";

/** @import { Election } from "./election.js" */
/** @import { Mark } from "./marks.js" */
/** @typedef {Pick<Election, "method" | "max_score" | "points">} Method */

/** The most members that can be eligible in a secret vote. */
export const SECRET_MEMBERS_MAX = 16384;
const PLAINTEXT_BYTES = 30;
const VALUE_BITS = 232;

/** The number of bits for each option. @param {Method} election @param {number} options */
function widthOf(election, options) {
	/** @type {Record<string, number>} */
	const largest = { ranking: options, score: election.max_score, points: election.points };
	const width = (largest[ballotKind(election)] || 1).toString(2).length;
	return options < PLAINTEXT_BYTES ? Math.max(width, 8) : width;
}

/** The largest number of options that a hidden ballot can list. @param {Method} election */
export function hiddenOptionsMax(election) {
	let options = VALUE_BITS;
	while (options * widthOf(election, options) > VALUE_BITS)
		options--;
	return options;
}

/** Returns the marks to encrypt, or throws: SPEC counting 2.
 * @param {Election} election @param {Mark[]} marks */
function validMarks(election, marks) {
	const { method, options, max_choices, max_score, points } = election;
	const kind = ballotKind(election);
	const values = marks.map(({ value }) => value);
	const limit = kind === "single" ? 1 : max_choices || options.length;
	demand(marks.every(({ option }) => option <= options.length),
		"the ballot marks an option that does not exist");
	demand(marks.length <= limit, `the ballot marks more than ${limit} options`);
	/** @type {Record<string, number>} */
	const largest = {
		ranking: method === "schulze" ? OPTIONS_MAX : marks.length, score: max_score, points,
	};
	const most = largest[kind] ?? 1;
	demand(Math.max(...values) <= most, `the value of a mark exceeds ${most}`);
	demand(kind !== "points" || values.reduce((sum, each) => sum + each) <= points,
		`the ballot distributes more than ${points} points`);
	if (kind !== "ranking")
		return marks;
	const ranks = [...new Set(values)].sort((a, b) => a - b);
	demand(method === "schulze" || ranks.length === marks.length, "a rank is used twice");
	// Gaps between Schulze ranks would identify a ballot.
	return marks.map(({ option, value }) => ({ option, value: ranks.indexOf(value) + 1 }));
}

/**
 * @param {{choice: string, marks?: Mark[]}} ballot
 * @param {Election} [election] Absent for a motion.
 */
export function plaintextOf({ choice, marks: given }, election) {
	const marks = decodeMarks(encodeMarks(given ?? []));
	let number = named(CHOICES).encode(choice) << BigInt(VALUE_BITS);
	demand(marks.length > 0 === (Boolean(election) && choice === "for"),
		'a ballot needs marks if and only if it has the choice "for" in an election');
	if (election && marks.length) {
		demand(election.options.length <= hiddenOptionsMax(election),
			"the election has too many options for a hidden ballot");
		const width = widthOf(election, election.options.length);
		for (const { option, value } of validMarks(election, marks))
			number |= BigInt(value) << BigInt(VALUE_BITS - option * width);
	}
	return fixed(number, PLAINTEXT_BYTES);
}
