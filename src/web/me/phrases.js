// Loader of the phrases for joining, signing in and the Me tab.
import { failedImport } from "../lib/on-demand.js";
import { loadPhrases } from "../lib/words.js";

export const loadMePhrases = () => loadPhrases("me").catch(failedImport);
