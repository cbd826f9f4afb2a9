// The summary of a proposal. It is the first paragraph of the text, so the
// author's signature and every ballot cover it.

export const LEAD_BYTES = 600;

const HEADINGS = /^(?:\s*\n)?(?:#{1,6} \S.*(?:\s*\n|$))*/;
/** Lists, code blocks and link references can depend on the text after an empty
 * line, so they cannot be rendered alone. */
const OPEN_BLOCK = /^ {0,3}(?:```|~~~|(?:[-*+]|\d+[.)]) )|^ {4}/m;
const LINK_DEFINITION = /^ {0,3}\[[^\]\n]+\]:/m;

/** Splits a text into its summary (`lead`) and the rest. A long first
 * paragraph gives no summary, because truncating it could reverse its
 * meaning. A summary below a heading is also kept in the rest, so that the
 * heading stays above its own paragraph.
 * @param {string} text */
export function splitLead(text) {
	const body = text.replace(HEADINGS, "");
	const [lead] = body.split(/\n\s*\n|(?:^|\n)#{1,6} \S/, 1);
	if (
		new TextEncoder().encode(lead).length > LEAD_BYTES ||
		OPEN_BLOCK.test(lead) ||
		(lead.includes("[") && LINK_DEFINITION.test(text))
	)
		return { lead: "", rest: text };
	return body !== text
		? { lead, rest: text }
		: { lead, rest: text.slice(lead.length).replace(/^\s*\n/, "") };
}

/** @param {string} lead @param {string} rest */
export const joinLead = (lead, rest) =>
	[lead.replace(/\n\s*\n/g, "\n"), rest].filter(Boolean).join("\n\n");
