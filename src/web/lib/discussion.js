// The link to a proposal's discussion is the last line of its text, so the
// author's signature and every ballot cover it. Signed texts depend on the mark.

const MARK = "\u{1f4ac} ";
/** ASCII without a user name: other addresses can pass for what they are not. */
const ADDRESS = /^https:\/\/[a-z0-9.-]+(?::\d+)?(?:[/?#][!-~]*)?$/i;

/** @param {string} text */
function parse(text) {
	try {
		return new URL(text).href;
	} catch {
		return "";
	}
}

/** What was typed, in ASCII; empty if it will not do. @param {string} typed */
export function discussionAddress(typed) {
	const address = /\s/.test(typed) ? "" : parse(typed);
	return ADDRESS.test(address) ? address : "";
}

/** A last line with any other address stays text. @param {string} description */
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
