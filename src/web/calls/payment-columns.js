// The check of a payment list's other columns, with the rules of src/cli/signing/payment_columns.c.
import { asWord, ListError } from "../lib/sheet.js";
import { wellKnownChain } from "../protocol/chains.js";

/** @import { Header, Row } from "../lib/sheet.js" */

const CHAIN = /chain|network|netzwerk|reseau|^(net|netz|red|l2|layer|rollup)$/;
const ASSET = new RegExp("currency|symbol|ticker|denom|decimals|wahrung|devise|moneda|" +
	"^(units?|einheit|unite|unidad|ccy|coin|token|asset|tokenname|assetname|paidin|payin)$");
const STATUS = /status|statut|estado|^(state|etat)$/;
const SETTLED = new RegExp("^(paid|alreadypaid|paidon|paidat|datepaid|paiddate|sent|done|executed|completed|cancell?ed|" +
	"rejected|void|skip|hold|onhold|exclude|bezahlt|storniert|paye|annule|pagado|cancelado)$");
const PROOF = /^(tx|txid|txhash|transactionhash)$/;
const CHOSEN = /^(approved|pay|include|freigegeben|approuve|aprobado)$/;

const PAYABLE = /^(open|new|due|pending|unpaid|notpaid|todo|topay|approved|ready|offen|freigegeben|apayer|approuve|pendiente|aprobado)$/;
const YES = /^(yes|y|true|x|1|ja|oui|si)$/;
const NO = /^(no|n|false|0|nein|non)$/;
const FIAT = /^(usd|eur|gbp|chf|jpy|cad|aud)$/;

/** @param {string} header as a word @param {string} cell */
function isUnpayable(header, cell) {
	const word = asWord(cell);
	if (CHOSEN.test(header)) return !YES.test(word) && !PAYABLE.test(word);
	if (!cell) return false;
	if (SETTLED.test(header) || PROOF.test(header)) return !NO.test(word);
	return STATUS.test(header) ? !PAYABLE.test(word) : SETTLED.test(word);
}

/** Refuses a row whose unused cells name another chain, currency or unit, or mark it as not payable.
 * @param {Row} row @param {Header} header @param {string} chain @param {string[]} asset its symbol, and its address or "coin" */
export function checkColumns({ line, cells }, header, chain, asset) {
	for (let i = 0; i < header.width; i++) {
		if (Object.values(header.at).includes(i)) continue;
		const [title = "", cell = ""] = [header.cells[i], cells[i]];
		const word = asWord(title);
		const isNone = (/** @type {(string | undefined)[]} */ names) => cell && !names.some((name) => name?.toLowerCase() === cell.toLowerCase());
		const quoted = `${title}: ${cell}`;
		if (CHAIN.test(word) && isNone([chain, wellKnownChain(chain)?.name])) throw new ListError("payments.otherChain", line, quoted);
		if ((ASSET.test(word) || FIAT.test(asWord(cell))) && isNone(asset)) throw new ListError("payments.otherAsset", line, quoted);
		if (isUnpayable(word, cell)) throw new ListError("payments.unpayable", line, quoted);
	}
}
