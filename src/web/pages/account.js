// Account page: the member's name, links to key and guardians, and resignation.
import { h } from "../lib/dom.js";
import { reload } from "../lib/route.js";
import { hasOffices, hasRegister, send, sender, session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { fold, link, quiet } from "../parts/basics.js";
import { action, form, submit, tick } from "../parts/form.js";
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

const NO_NAME = { set_name: { name: "" } };

/** A former member cannot choose another name, but can always remove it. */
const nameRemoval = () =>
	h(
		"div",
		"card",
		action("unname", t("account.unname"), async () => {
			await send(NO_NAME);
			reload(t("saved"));
		}),
		quiet(t("account.unnameHint"), " ", link("/privacy", t("privacy.title"))),
	);

/** @param {string | null} name */
function leaving(name) {
	const unname = h("input", { type: "checkbox", name: "unname", "data-transient": true });
	return fold(
		t("account.leave"),
		h("p", "", t("account.leaveWhat"), " ", hasOffices() && t("account.leaveSeats")),
		form(
			"resign",
			name && tick(unname, [t("account.unname"), h("small", "", t("account.unnameHint"))]),
			submit(t("account.leave"), "danger"),
			async () => {
				if (!confirm(t("account.leaveWhat"))) return;
				// The name goes first, because a members-only site refuses a former member.
				const sign = await sender();
				if (unname.checked) await sign(NO_NAME);
				await sign({ resign: {} });
				reload(t("account.left"));
			},
		),
	);
}

export default async function account() {
	const { me, entry } = session;
	return [
		h("h1", "", t("account.title")),
		gate(),
		me && hasRegister() && (["left", "excluded"].includes(me.state) ? me.name && nameRemoval() : naming(me.name)),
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
		me?.state === "member" && hasRegister() && leaving(me.name),
	];
}
