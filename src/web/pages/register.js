// The registrars and their acts.
import { h } from "../lib/dom.js";
import { ask, hasRegister, session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { actCard, noRegister } from "../parts/acts.js";
import { card, linkButton, people, quiet, row } from "../parts/basics.js";
import { pagedList } from "../parts/list.js";

export const live = () => ({ types: ["register"], everybody: true });

export default async function register() {
	const heading = h("h1", "", t("register.title"));
	if (!hasRegister()) return [heading, noRegister()];
	const { members, members_names, threshold } = await ask("registrars.get");
	return [
		heading,
		h("p", "", t("register.what")),
		card(
			"registrars",
			t("register.registrars"),
			members.length
				? [
						people(members, members_names),
						quiet(t("register.rule", { count: threshold })),
					]
				: quiet(t("vacant")),
		),
		row(
			linkButton("/members", t("members.title")),
			session.me?.registrar &&
				linkButton("/registrar", t("registrar.title")),
		),
		h("h2", "", t("acts")),
		await pagedList(
			"register.acts",
			{},
			({ acts }) => acts.map(actCard),
			t("noneYet"),
		),
	];
}
