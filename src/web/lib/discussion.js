// The discussion link of a proposal. It is stored as the last line of the text,
// so the author's signature and every ballot cover it. MARK must not change,
// because signed texts contain it.

const MARK = "\u{1f4ac} ";
/** Only ASCII URLs without a user name, because others can imitate another
 * site. */
const ADDRESS = /^https:\/\/[a-z0-9.-]+(?::\d+)?(?:[/?#][!-~]*)?$/i;

/** @param {string} text */
function parse(text) {
	try {
		return new URL(text).href;
	} catch {
		return "";
	}
}

/** Normalises a typed URL to ASCII. Returns "" if it is not acceptable.
 * @param {string} typed */
export function discussionAddress(typed) {
	const address = /\s/.test(typed) ? "" : parse(typed);
	return ADDRESS.test(address) ? address : "";
}

/** Splits off the link. A last line with an unacceptable URL remains part of
 * the text.
 * @param {string} description */
export function splitDiscussion(description) {
	const whole = description.trimEnd();
	const start = whole.lastIndexOf("\n") + 1;
	const address = whole.slice(start + MARK.length);
	return whole.startsWith(MARK, start) &&
		ADDRESS.test(address) &&
		parse(address)
		? { text: whole.slice(0, start).trimEnd(), discussion: address }
		: { text: description, discussion: "" };
}

/** @param {string} text @param {string} address */
export const joinDiscussion = (text, address) =>
	[text, address && MARK + address].filter(Boolean).join("\n\n");
