// For the app: the offline page with a receipt inside.
import { Refusal } from "../protocol/errors.js";
import { contentOf } from "../protocol/proposal.js";
import { enclose } from "./enclosure.js";

/** @import { ReceiptFile } from "../protocol/receipt.js" */

/**
 * @param {ReceiptFile} file
 * @param {{lang?: string, proposals?: any[]}} [options] The proposals are
 *   answers of Client.proposal. The page shows the text of those whose id a
 *   ballot names; where one hash names them all, they come in the ballots'
 *   order.
 * @returns {Promise<string>}
 */
export async function receiptPage(file, { lang, proposals = [] } = {}) {
	const response = await fetch(new URL("../receipt.html", import.meta.url))
		.catch(() => null);
	if (!response?.ok)
		throw new Refusal("unreachable", "the page for receipts did not load");
	return enclose(await response.text(),
		{ file, lang, proposals: proposals.map(contentOf) });
}
