// A proposal's summary is the first paragraph of its text, so the author's
// signature and every ballot cover it.

export const LEAD_BYTES = 600;

/** A text has no lead if it begins with a heading or a long paragraph. Half a
 * paragraph could say the opposite of the whole. @param {string} text */
export function splitLead(text) {
	const [lead] = text.split(/\n\s*\n|(?:^|\n)#{1,6} \S/, 1);
	return new TextEncoder().encode(lead).length > LEAD_BYTES
		? { lead: "", rest: text }
		: { lead, rest: text.slice(lead.length).replace(/^\s*\n/, "") };
}

/** @param {string} lead @param {string} rest */
export const joinLead = (lead, rest) =>
	[lead.replace(/\n\s*\n/g, "\n"), rest].filter(Boolean).join("\n\n");
