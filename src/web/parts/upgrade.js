// The text of the proposal for the newest protocol version. The node works out its action, the
// rules that change and the cases that could lock members out.
import { percent } from "../lib/format.js";
import { failedImport } from "../lib/on-demand.js";
import { loadPhrases, t, term } from "../lib/words.js";

/** @typedef {{id: string, type: string | null, count: number, limit: number, text: string}} Lockout */
/** @typedef {{from: number, to: number, changes: {id: string, text: string}[], lockouts: Lockout[]}} Upgrade */

/** @param {Lockout} lockout */
function lockoutText({ id, type, count, limit, text }) {
	if (!term("lockout", id, "")) return text;
	return t(/** @type {import("../lib/words.js").Phrase} */ (`lockout.${id}`), {
		count,
		limit,
		type: term("type", `${type}`),
		turnout: percent(count),
		quorum: percent(limit),
	});
}

/** @param {string} heading @param {string[]} items */
const section = (heading, items) => `## ${heading}\n\n${items.map((item) => `- ${item}`).join("\n")}`;

/** The lists are part of the text, so that the voters read them too. @param {Upgrade} upgrade */
export async function upgradeText({ to, changes, lockouts }) {
	await loadPhrases("upgrade").catch(failedImport);
	const parts = [
		t("upgrade.lead"),
		section(t("upgrade.lockouts"), lockouts.length ? lockouts.map(lockoutText) : [t("upgrade.noLockout")]),
		changes.length > 0 && section(t("upgrade.changes"), changes.map(({ id, text }) => term("change", id, text))),
	];
	return { title: t("upgrade.title", { version: to }), description: parts.filter(Boolean).join("\n\n") };
}
