// Loose comparison of names and titles, equivalent to src/base/fold.h.

/** @type {Record<string, string>} */
const PLAIN = {
	æ: "ae",
	ð: "d",
	ø: "o",
	þ: "th",
	đ: "d",
	ħ: "h",
	ł: "l",
	œ: "oe",
	ς: "σ",
	"’": "'",
};
/** Marks that are letters of their script, such as Indic vowels, are kept. */
const ACCENTS = /[\u0300-\u036f]|[\u05b0-\u05bd]|\u05c1|\u05c2|[\u064b-\u065f]/g;

/** The text without differences of case, accents and spacing. The detour through
 * upper case turns "ß" into "ss".
 * @param {string} text */
export const foldText = (text) =>
	text
		.normalize("NFKD")
		.toLowerCase()
		.toUpperCase()
		.toLowerCase()
		.replace(ACCENTS, "")
		.replace(/\p{Default_Ignorable_Code_Point}/gu, "")
		.replace(/\P{ASCII}/gu, (letter) => PLAIN[letter] ?? letter)
		.replace(/[ \t\n]+/g, " ")
		.trim();
