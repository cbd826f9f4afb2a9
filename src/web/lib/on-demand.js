// Error handling and phrases for modules that are loaded on demand.
import { Refusal } from "../protocol/errors.js";
import { loadPhrases } from "./words.js";

/** An import fails with a TypeError without a connection, and after an upgrade of the
 * node. The page for an unreachable node offers the reload that both cases need.
 * @param {Error} error @returns {never} */
export function failedImport(error) {
	throw error instanceof TypeError ? new Refusal("unreachable", error.message) : error;
}

export const loadCallPhrases = () => loadPhrases("calls").catch(failedImport);
export const loadPagePhrases = () => loadPhrases("pages").catch(failedImport);
