// Account page: the member's name, links to key and guardians, and resignation.
import { h } from "../lib/dom.js";
import { reload } from "../lib/route.js";
import { hasOffices, hasRegister, send, session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { fold, link } from "../parts/basics.js";
import { action, form, submit } from "../parts/form.js";
import { gate } from "../parts/gate.js";
import { nameField } from "../parts/name.js";

/** @param {string | null} current */
function naming(current) {
	const name = nameField(current);
	return h(
		"div",
		"card",
		form("name", name.element, submit(t("save")), async () => {
			await send({ set_name: { name: name.read() } });
			reload(t("saved"));
		}),
	);
}

const leaving = () =>
	fold(
		t("account.leave"),
		h("p", "", t("account.leaveWhat"), " ", hasOffices() && t("account.leaveSeats")),
		action(
			"resign",
			t("account.leave"),
			async () => {
				if (!confirm(t("account.leaveWhat"))) return;
				await send({ resign: {} });
				reload(t("account.left"));
			},
			"danger",
		),
	);

export default async function account() {
	const { me, entry } = session;
	return [
		h("h1", "", t("account.title")),
		gate(),
		me && hasRegister() && naming(me.name),
		entry &&
			h(
				"div",
				"card menu",
				link(
					"/key",
					t("key.title"),
					h(
						"small",
						"",
						t(entry.seed ? "key.unsaved" : "account.keys"),
					),
				),
				me &&
					hasRegister() &&
					link(
						"/guardians",
						t("guardians.title"),
						h(
							"small",
							"",
							t("account.guardians", {
								count: me.guardians.length,
							}),
						),
					),
				me && link(`/member/${me.account}`, t("account.public")),
			),
		me?.state === "member" && hasRegister() && leaving(),
	];
}
