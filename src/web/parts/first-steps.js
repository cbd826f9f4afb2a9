// The founder's first steps. Each is ticked according to the node's data, or the keyring.
import { h } from "../lib/dom.js";
import { ask, askRows, session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { badge, card, isVacancy, linkButton, split } from "./basics.js";

/** @import { Office } from "../protocol/offices.js" */

/** @param {Office} office */
const isFilledBoard = ({ office, holders }) =>
	!["council", "registrars"].includes(office) && holders?.some(({ account }) => account);

/** Whether the other registrars can replace the founder's key. */
async function canBeRecovered() {
	const { members, threshold } = await ask("registrars.get");
	return members.filter((key) => key !== session.me?.account && !isVacancy(key)).length >= threshold;
}

/** @param {Office[]} offices */
async function readSteps(offices) {
	const hasBackup = Boolean(session.entry?.hasBackup);
	const [members, invited, meetings, hasHelpers] = await Promise.all([
		askRows("member.list", "members", { state: "member" }, 2),
		askRows("member.list", "members", { state: "invited" }, 1),
		askRows("meeting.list", "meetings", {}),
		canBeRecovered(),
	]);
	return [
		...(hasHelpers ? [] : [{ path: "/me/keep", label: t("first.code"), isDone: hasBackup }]),
		{ path: "/people/add", label: t("first.people"), isDone: members.length + invited.length > 1 },
		{ path: "/offices", label: t("first.board"), isDone: offices.some(isFilledBoard) },
		{ path: "/meeting", label: t("meeting.plan"), isDone: meetings.some(({ state }) => state !== "cancelled") },
	];
}

/** Returns null for other members, after the founding period, and when all steps are done. */
export async function firstSteps() {
	const { me } = session;
	if (!me?.registrar || !session.oneVoteEach) return null;
	const { offices, founder } = await ask("office.list", { founder: true });
	if (founder !== me.account) return null;
	const steps = await readSteps(offices);
	const next = steps.find(({ isDone }) => !isDone);
	if (!next) return null;
	const items = steps.map(({ path, label, isDone }) =>
		isDone
			? split(label, badge("good", `✓ ${t("first.done")}`))
			: linkButton(path, label, path === next.path ? "primary" : ""),
	);
	return card("first-steps", t("first.title"), h("ol", "stack", items.map((item) => h("li", "", item))));
}
