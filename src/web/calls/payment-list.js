// The reader of a payment list from a spreadsheet, with the columns of src/cli/signing/payment_list.c.
import { asWord, ListError, readSheet } from "../lib/sheet.js";
import { fitsChain, wellKnownChain, withoutPrefix } from "../protocol/chains.js";
import { checksumAddress } from "../protocol/evm.js";
import { checkColumns } from "./payment-columns.js";

/** @import { Header, Row, Sheet } from "../lib/sheet.js" */
/** @import { Action } from "../protocol/actions.js" */
/** @import { Claim } from "./lookups.js" */

/** @typedef {{chains: string[], most: number,
 *	describe: (chain: string, token: string) => Promise<Claim | undefined>}} Treasury */

const COLUMNS = {
	to: ["recipient", "receiver", "to"],
	amount: ["amount"],
	token: ["tokenaddress", "token", "asset"],
	type: ["tokentype"],
	chain: ["chainid", "chain"],
};
const COIN_DECIMALS = 18;
/** By decimal mark. The groups are the whole part, its separator and the fraction. @type {Record<string, RegExp>} */
const NUMERALS = {
	".": /^\+?(?=.*\d)(\d*|[1-9]\d{0,2}([,'’\p{Zs}])\d{3}(?:\2\d{3})*)(?:\.(\d+))?$/u,
	",": /^\+?(?=.*\d)(\d*|[1-9]\d{0,2}([.'’\p{Zs}])\d{3}(?:\2\d{3})*)(?:,(\d+))?$/u,
};
const NUMERAL_LENGTH = 120;
const NUMBERED = /^(invoice(no|number|id)?|rechnung|facture|factura|ref|reference|no|nr|number|year|hours|network|networkid)$/;

/** The decimal marks with which the cell is a number. @param {string} [cell] */
const marksOf = (cell = "") => Object.keys(NUMERALS).filter((mark) => cell.length <= NUMERAL_LENGTH && NUMERALS[mark].test(cell));

/** The first unambiguous amount determines the file's decimal mark. @param {Sheet} sheet */
function decimalMark({ header: { at }, rows }) {
	const [mark] = rows.map(({ cells }) => marksOf(cells[at.amount])).find(({ length }) => length === 1) ?? [];
	const open = rows.find(({ cells }) => marksOf(cells[at.amount]).length && /[.,]/.test(cells[at.amount]));
	if (!mark && open) throw new ListError("payments.ambiguous", open.line, open.cells[at.amount]);
	return mark;
}

/** Without quotes, the end of 1,500 or 2,5 can land in an unused column.
 * @param {Row} row @param {Sheet} sheet @param {string} text @param {string | undefined} mark */
function refuseSplit({ line, cells }, { header, rows }, text, mark) {
	const next = header.at.amount + 1;
	const joined = `${cells[next - 1]},${cells[next]}`;
	const isOwnNumber = NUMBERED.test(asWord(header.cells[next])) &&
		(cells[next]?.length > 3 || (rows.length > 1 && rows.every((each) => each.cells[next])));
	const marks = marksOf(joined).filter((each) => each === "." || (mark !== "." && !isOwnNumber));
	if (header.separator === "," && !Object.values(header.at).includes(next) && marks.length && text.includes(joined))
		throw new ListError("payments.ambiguous", line, joined);
}

/** @param {string} cell @param {string} mark @param {number} decimals @param {number} line */
function baseUnits(cell, mark, decimals, line) {
	if (!marksOf(cell).includes(mark)) throw new ListError("payments.amount", line, cell);
	const [, whole, , fraction = ""] = NUMERALS[mark].exec(cell) ?? [];
	const digits = fraction.replace(/0+$/, "");
	if (digits.length > decimals) throw new ListError("payments.places", line, decimals);
	const amount = BigInt(whole.replace(/\D/g, "") + digits.padEnd(decimals, "0"));
	if (!amount || amount >> 256n) throw new ListError("payments.amount", line, cell);
	return `${amount}`;
}

/** @param {string} cell @param {string} chain @returns {string | null} */
function addressIn(cell, chain) {
	try {
		const address = checksumAddress(withoutPrefix(cell));
		return fitsChain(cell, chain) && BigInt(address) ? address : null;
	} catch {
		return null;
	}
}

/** An empty cell alone does not select the coin, because it may be a mistake.
 * @param {string} cell @param {string} type @param {string} chain @param {number} line */
function tokenIn(cell, type, chain, line) {
	const isCoin = cell ? ["coin", wellKnownChain(chain)?.coin.toLowerCase()].includes(cell.toLowerCase()) : type === "native";
	const token = addressIn(cell, chain);
	if (!isCoin && !token) throw new ListError("payments.token", line, cell);
	if (type && type !== (isCoin ? "native" : "erc20")) throw new ListError("payments.type", line);
	return token;
}

/** @param {Row} row @param {Header} header @param {string[]} chains that the row may name */
function readRow({ line, cells }, { at }, chains) {
	const cell = (/** @type {string} */ column) => cells[at[column]] ?? "";
	const chain = "chain" in at || chains.length > 1 ? cell("chain") : chains[0];
	if (!chains.includes(chain)) throw new ListError("payments.chain", line, chains.join(", "));
	const to = addressIn(cell("to"), chain);
	if (!to) throw new ListError("payments.to", line, cell("to"));
	return { chain, to, token: tokenIn(cell("token"), cell("type").toLowerCase(), chain, line), amount: cell("amount") };
}

/** @param {string} text */
function sheetOf(text) {
	const sheet = readSheet(text, COLUMNS, ({ at }) => ["to", "amount", "token"].every((column) => column in at));
	if (!sheet) throw new ListError("payments.header", 1);
	// Sorting a table can move its header below some payments.
	const above = text.split("\n", sheet.header.line - 1).findIndex((line) => /0x[\da-f]{40}/i.test(line));
	if (above >= 0) throw new ListError("payments.header", above + 1);
	return sheet;
}

/** Throws a ListError that names the first faulty line.
 * @param {string} text @param {Treasury} treasury @returns {Promise<Action[]>} */
export async function readPayments(text, { chains, most, describe }) {
	const sheet = sheetOf(text.replace(/\r\n?/g, "\n"));
	const { header, rows } = sheet;
	if (!rows.length || rows.length > most) throw new ListError("payments.count", header.line, most);
	const mark = decimalMark(sheet);
	/** @type {Map<string, Claim | undefined>} */
	const tokens = new Map();
	/** @type {Action[]} */
	const actions = [];
	for (const row of rows) {
		const { chain, token, to, amount } = readRow(row, header, actions.length ? [actions[0].chain] : chains);
		if (token && !tokens.has(token)) tokens.set(token, await describe(chain, token));
		const { decimals, symbol } = token ? tokens.get(token) ?? {} : { decimals: COIN_DECIMALS, symbol: wellKnownChain(chain)?.coin ?? "coins" };
		if (typeof decimals !== "number") throw new ListError("payments.decimals", row.line, `${token}`);
		const units = baseUnits(amount, mark ?? ".", decimals, row.line);
		refuseSplit(row, sheet, text, mark);
		checkColumns(row, header, chain, [symbol ?? "", token ?? "coin"]);
		actions.push({ kind: "transfer", chain, token, to, amount: units });
	}
	return actions;
}
