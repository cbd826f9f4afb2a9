// Export of a receipt as a copy of the offline page. Used by the app.
import { Refusal } from "../protocol/errors.js";
import { contentOf } from "../protocol/proposal.js";
import { enclose } from "./enclosure.js";

/** @import { ReceiptFile } from "../protocol/receipt.js" */

/**
 * @param {ReceiptFile} file
 * @param {{lang?: string, proposals?: any[]}} [options] The proposals are
 *   results of Client.proposal. The page shows a proposal's text if a ballot
 *   contains its id. For a vote with `ids_hash`, pass them in ballot order.
 * @returns {Promise<string>}
 */
export async function receiptPage(file, { lang, proposals = [] } = {}) {
	const response = await fetch(new URL("../receipt.html", import.meta.url))
		.catch(() => null);
	if (!response?.ok)
		throw new Refusal("unreachable", "cannot load the receipt page");
	return enclose(await response.text(),
		{ file, lang, proposals: proposals.map(contentOf) });
}
