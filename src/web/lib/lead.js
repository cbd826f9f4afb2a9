// A proposal's summary is the first paragraph of its text, so the author's
// signature and every ballot cover it.

export const LEAD_BYTES = 600;

const HEADINGS = /^(?:\s*\n)?(?:#{1,6} \S.*(?:\s*\n|$))*/;

/** A text has no lead if its first paragraph is long: half of it could say the
 * opposite of the whole. A lead below a heading also stays in the rest, where
 * the heading would otherwise stand over the wrong words.
 * @param {string} text */
export function splitLead(text) {
	const body = text.replace(HEADINGS, "");
	const [lead] = body.split(/\n\s*\n|(?:^|\n)#{1,6} \S/, 1);
	if (new TextEncoder().encode(lead).length > LEAD_BYTES)
		return { lead: "", rest: text };
	return body !== text
		? { lead, rest: text }
		: { lead, rest: text.slice(lead.length).replace(/^\s*\n/, "") };
}

/** @param {string} lead @param {string} rest */
export const joinLead = (lead, rest) =>
	[lead.replace(/\n\s*\n/g, "\n"), rest].filter(Boolean).join("\n\n");
