// Export of a receipt as a copy of the offline page. Used by the app.
import { noResponse, persist, READ_PATIENCE_MS, refusalOf }
	from "../protocol/http.js";
import { contentOf } from "../protocol/proposal.js";
import { enclose } from "./enclosure.js";

/** @import { ReceiptFile } from "../protocol/receipt.js" */

async function loadPage() {
	const response = await fetch(new URL("../receipt.html", import.meta.url))
		.catch(() => null);
	const text = await response?.text().catch(() => "");
	if (!response?.ok || !text)
		throw response ? refusalOf(response) : noResponse();
	return text;
}

/**
 * @param {ReceiptFile} file
 * @param {{lang?: string, proposals?: any[]}} [options] The proposals are
 *   results of Client.proposal. The page shows a proposal's text if a ballot
 *   contains its id. For a vote with `ids_hash`, pass them in ballot order.
 * @returns {Promise<string>}
 */
export async function receiptPage(file, { lang, proposals = [] } = {}) {
	return enclose(await persist(READ_PATIENCE_MS, loadPage),
		{ file, lang, proposals: proposals.map(contentOf) });
}
