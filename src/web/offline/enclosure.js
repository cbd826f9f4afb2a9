// Storage of a receipt inside a saved page, as JSON in a script element that is
// never executed.
import { decodeTextFile } from "../protocol/bytes.js";
import { CheckFailed, demand, Refusal } from "../protocol/errors.js";
import { idsHash, proposalId } from "../protocol/proposal.js";
import { isBinaryReceipt, parseReceiptFile } from "../protocol/receipt.js";

/** @import { Content } from "../protocol/proposal.js" */
/** @import { Proven, ReceiptFile } from "../protocol/receipt.js" */

/**
 * @typedef {object} Enclosure
 * @property {ReceiptFile} file
 * @property {string} [lang]
 * @property {Content[]} [proposals] What the ballots were cast on.
 */

const SLOT = /(type="application\/json" id="enclosed">)([^<]*)/;
const RECORD = /^\s*\{[^]*?"format"\s*:\s*"bcai-gov\/vote-record\//;
/** A larger vote record could exhaust a phone's memory. */
const RECORD_MAX = 64 << 20;

/** @param {string} page @param {Enclosure} enclosure */
export function enclose(page, enclosure) {
	demand(SLOT.test(page), "this is not the receipt page");
	// Escape "<" so that no text can close the element, and non-ASCII
	// characters so that the page survives being sent by email.
	const json = JSON.stringify(enclosure).replace(/[^ -;=-~]/g, (unit) =>
		`\\u${unit.charCodeAt(0).toString(16).padStart(4, "0")}`);
	return page.replace(SLOT, (_, tag) => tag + json);
}

/** @param {string} json @returns {Enclosure} */
export function parseEnclosure(json) {
	try {
		const { file, lang, proposals = [] } = JSON.parse(json);
		return { file: { ...file }, lang, proposals: [...proposals] };
	} catch {
		throw new Refusal("malformed", "the page does not contain a complete receipt");
	}
}

/** @param {string} text @returns {{record: object}} */
function parseRecord(text) {
	try {
		return { record: JSON.parse(text) };
	} catch {
		throw new Refusal("malformed", "the vote record contains invalid JSON");
	}
}

/** Reads a saved page, a receipt in any other form, or a vote record.
 * @param {Blob} blob @returns {Promise<Enclosure | {record: object}>} */
export async function readEvidence(blob) {
	if (blob.size > RECORD_MAX)
		throw new Refusal("too_large", "the file is too large for a browser; verify a vote record with bcai-gov tally N --record FILE");
	const bytes = new Uint8Array(await blob.arrayBuffer());
	const text = isBinaryReceipt(bytes) ? "" : decodeTextFile(bytes);
	if (RECORD.test(text))
		return parseRecord(text);
	const slot = SLOT.exec(text);
	return slot ? parseEnclosure(slot[2]) : { file: parseReceiptFile(bytes) };
}

/** @param {Content} content @param {string} genesisHash */
function idOrNothing(content, genesisHash) {
	try {
		return proposalId(content, genesisHash);
	} catch {
		return "";
	}
}

/**
 * Returns the enclosed text that each ballot was signed for, if any: SPEC proofs 6.17. Throws CheckFailed if a
 * ballot that was not refused was signed for another text. src/cli/proof/receipt_texts.c has the same rules.
 * @param {Proven} proven @param {Content[]} enclosed
 * @returns {(Content | undefined)[]}
 */
export function signedTexts({ payload, code, genesisHash }, enclosed) {
	const { ballots = [], ids_hash } = payload?.vote ?? {};
	const ids = enclosed.map((content) => idOrNothing(content, genesisHash));
	const numbers = [...new Set(ballots.map(({ proposal }) => proposal))];
	const places = ballots.map(({ proposal }, i) => ids.length === ballots.length ? i : numbers.indexOf(proposal));
	const areValid = ids.length <= ballots.length && ids.every((id) => id && ballots.some((each) => (each.id ?? id) === id));
	const areNamed = areValid && [ballots.length, numbers.length].includes(ids.length) &&
		idsHash(places.map((place) => ids[place])) === ids_hash;
	// The network may have refused a ballot because of its id. With too few texts, the hash neither proves nor refutes them.
	if (!code && ballots.length && !(areValid && (!ids_hash || areNamed || ids.length < numbers.length)))
		throw new CheckFailed("proposal", "the title, text or actions in the page are not those that the voter signed");
	return ballots.map(({ id }, i) => enclosed[areNamed ? places[i] : ids.indexOf(id ?? "none")]);
}
