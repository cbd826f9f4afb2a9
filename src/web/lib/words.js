// Translation lookup. In a phrase, {name} is a placeholder, and "one|many"
// gives the singular and plural forms, selected by the value `count`.
import { recall, remember } from "./storage.js";

/** @typedef {typeof import("../lang/en.js").default} Phrases */
/** @typedef {keyof Phrases | keyof typeof import("../lang/election/en.js").default |
 *	keyof typeof import("../lang/calls/en.js").default |
 *	keyof typeof import("../lang/deposit/en.js").default |
 *	keyof typeof import("../lang/desk/en.js").default |
 *	keyof typeof import("../lang/holder/en.js").default |
 *	keyof typeof import("../lang/me/en.js").default |
 *	keyof typeof import("../lang/offices/en.js").default |
 *	keyof typeof import("../lang/meeting/en.js").default |
 *	keyof typeof import("../lang/pages/en.js").default |
 *	keyof typeof import("../lang/people/en.js").default |
 *	keyof typeof import("../lang/private/en.js").default |
 *	keyof typeof import("../lang/sealed/en.js").default |
 *	keyof typeof import("../lang/status/en.js").default |
 *	keyof typeof import("../lang/upgrade/en.js").default |
 *	keyof typeof import("../lang/voting/en.js").default} Phrase */

export const LANGUAGES = {
	de: "Deutsch",
	en: "English",
	es: "Español",
	fr: "Français",
};

/** @type {Record<string, string>} */
const phrases = {};
/** Phrases that arrived in the bundle of other phrases, by path. @type {Map<string, Record<string, string>>} */
const bundled = new Map();
export let language = "en";
/** The language with the browser's region, for numbers and dates. */
export let locale = "en";

/** @param {string} path below lang/, without the extension
 * @returns {Promise<Record<string, string>>} */
export async function readPhrases(path) {
	const included = bundled.get(path);
	if (included) return included;
	const { default: own, ...others } = await import(new URL(`../lang/${path}.js`, import.meta.url).href);
	for (const [directory, table] of Object.entries(others)) bundled.set(`${directory}/${path.split("/").pop()}`, table);
	return own;
}

/** @param {string} path */
async function addPhrases(path) {
	// After an upgrade of the node, the file may lack phrases that this tab uses.
	Object.assign(phrases, await readPhrases(path));
}

/** Loads further phrases in the current language. Call it for every page that needs
 * them, because the language can change.
 * @param {string} directory in lang/ */
export const loadPhrases = (directory) => addPhrases(`${directory}/${language}`);

/** Replaces a phrase until the language changes. @param {Phrase} key @param {string} text */
export function rephrase(key, text) {
	phrases[key] = text;
}

/** The same with the text of another phrase. @param {Phrase} key @param {Phrase} other */
export const usePhrase = (key, other) => rephrase(key, phrases[other]);

/** @param {string} [chosen] else the last choice, or the browser's */
export async function loadLanguage(chosen, keep = true) {
	const base = (/** @type {string} */ tag) => tag.split("-")[0];
	const wanted =
		[chosen, recall("language"), ...navigator.languages.map(base)].find(
			(code) => Object.keys(LANGUAGES).includes(code),
		) ?? "en";
	await addPhrases(wanted);
	language = document.documentElement.lang = wanted;
	locale =
		navigator.languages.find(
			(tag) => base(tag) === wanted && /^\w\w-([A-Z]{2}|\d{3})$/.test(tag),
		) ?? wanted;
	if (chosen && keep) remember("language", chosen);
}

/** A phrase whose values may be elements.
 * @param {Phrase} key @param {Record<string, Node | string | number>} values
 * @param {Record<string, string>} [table] from `readPhrases`, for another language */
export function rich(key, values, table = phrases) {
	const [one, many] = table[key].split("|");
	const plural =
		many &&
		new Intl.PluralRules(locale).select(Number(values.count)) !== "one";
	return (plural ? many : one).split(/\{(\w+)\}/).map((part, i) => {
		const value = i % 2 ? values[part] : part;
		return typeof value === "number" ? value.toLocaleString(locale) : value;
	});
}

/** @param {Phrase} key @param {Record<string, string | number>} values */
export const t = (key, values = {}) => rich(key, values).join("");

/** Translates an enum value from the node. Returns `otherwise` for an unknown
 * value.
 * @param {string} group @param {string} word */
export const term = (group, word, otherwise = word) =>
	phrases[`${group}.${word}`] ?? otherwise;
