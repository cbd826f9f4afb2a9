// The registrars and their acts.
import { h } from "../lib/dom.js";
import { duration, moment } from "../lib/format.js";
import { GENERAL_APPEAL } from "../lib/register.js";
import { ask, askRows, hasElectorates, hasRegister, parameters, session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { actCard, heldSeats, noRegister } from "../parts/acts.js";
import {
	card,
	fold,
	linkButton,
	notice,
	people,
	quiet,
	row,
} from "../parts/basics.js";
import { pagedList } from "../parts/list.js";
import { appealForm } from "./act.js";

export const live = () => ({ types: ["register", "alert"], everybody: true });

/** The latest membership-growth alert. It is shown for as long as the
 * invitations that caused it may be open to appeal. Its tone is neutral, because
 * the first invitations of every community cause it. */
async function growthWarning() {
	const [alert] = await askRows("alert.list", "alerts", { kind: "membership-growth" }, 1);
	if (!alert) return null;
	const { new_members, other_members, window_ms } = alert.figures;
	return (
		session.client.now() < Number(alert.time_ms) + Number(window_ms) &&
		notice(
			"info",
			t("register.growth", {
				period: duration(window_ms),
				time: moment(alert.time_ms),
				joined: Number(new_members),
				others: Number(other_members),
			}),
		)
	);
}

/** A recently excluded member can also submit it. */
const generalAppeal = async () =>
	["member", "excluded"].includes(session.me?.state ?? "") &&
	(await parameters())["members.protection"]?.value === "1" &&
	fold(
		t("general.start"),
		h("p", "", t("general.what")),
		await appealForm(GENERAL_APPEAL, t("general.title"), true),
	);

export default async function register() {
	const heading = h("h1", "", t("register.title"));
	if (!hasRegister()) return [heading, noRegister()];
	const { members, members_names, threshold } = await ask("registrars.get");
	return [
		heading,
		h("p", "", t("register.what")),
		hasElectorates() && (await growthWarning()),
		card(
			"registrars",
			t("register.registrars"),
			members.length
				? [
						people(members, members_names),
						quiet(t("register.rule", { count: threshold })),
					]
				: quiet(t("vacant")),
			await heldSeats(),
		),
		row(
			linkButton("/members", t("members.title")),
			session.me?.registrar &&
				linkButton("/registrar", t("registrar.title")),
		),
		await generalAppeal(),
		h("h2", "", t("acts")),
		await pagedList(
			"register.acts",
			{},
			({ acts }) => acts.map(actCard),
			t("noneYet"),
		),
	];
}
