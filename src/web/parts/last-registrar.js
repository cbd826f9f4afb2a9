// The question before a resignation that leaves too few registrars to act.
import { ask, hasOffices, session } from "../lib/session.js";
import { loadPagePhrases } from "../lib/on-demand.js";
import { t } from "../lib/words.js";

/** Returns false if the register needs the member, who then decides to stay. It reads the office again,
 * because a colleague may have resigned since the page was shown. */
export async function confirmLastRegistrar() {
	if (!hasOffices()) return true;
	const office = (await ask("office.list")).offices.find((each) => each.office === "registrars");
	const holders = office?.holders.flatMap(({ account }) => account ?? []) ?? [];
	if (!holders.includes(session.me?.account ?? "") || holders.length > Number(office?.threshold)) return true;
	await loadPagePhrases();
	return confirm(t("registrar.last"));
}
