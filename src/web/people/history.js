// The registrars and their acts.
import { h } from "../lib/dom.js";
import { duration, moment } from "../lib/format.js";
import { GENERAL_APPEAL } from "../lib/register.js";
import { ask, askRows, parameters, session } from "../lib/session.js";
import { uses } from "../lib/site.js";
import { t } from "../lib/words.js";
import { actCard, heldSeats } from "../parts/acts.js";
import { card, fold, notice, people, quiet } from "../parts/basics.js";
import { pagedList } from "../parts/list.js";
import { appealForm } from "../pages/act.js";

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

/** @param {(names: string) => boolean} fits */
export async function historyList(fits) {
	const { members, members_names, threshold } = await ask("registrars.get");
	return h(
		"div",
		"stack",
		await growthWarning(),
		uses().register &&
			card(
				"registrars",
				t("register.registrars"),
				members.length
					? [people(members, members_names), quiet(t("register.rule", { count: threshold }))]
					: quiet(t("vacant")),
				await heldSeats(),
				await generalAppeal(),
			),
		await pagedList(
			"register.acts",
			{},
			({ acts }) => acts.map((act) => fits([act.name, act.author_name].join(" ")) && actCard(act)),
			t("nothingFound"),
		),
	);
}
