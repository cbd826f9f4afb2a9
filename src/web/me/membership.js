// The member's name, and resignation.
import { access } from "../lib/access.js";
import { confirmed } from "../lib/confirmed.js";
import { h } from "../lib/dom.js";
import { reload } from "../lib/route.js";
import { hasOffices, send, sender } from "../lib/session.js";
import { t } from "../lib/words.js";
import { fold, link, quiet } from "../parts/basics.js";
import { action, form, submit, tick } from "../parts/form.js";
import { confirmLastRegistrar } from "../parts/last-registrar.js";
import { nameField } from "./name.js";

/** @param {string | null} current */
function naming(current) {
	const name = nameField(current);
	return h(
		"div",
		"card",
		form("name", name.element, submit(t("save")), async () => {
			await confirmed(await send({ set_name: { name: name.read() } }));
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
			await confirmed(await send(NO_NAME));
			reload(t("saved"));
		}),
		quiet(t("account.unnameHint")),
	);

/** @param {string | null} name */
function leaving(name) {
	const unname = h("input", { type: "checkbox", name: "unname", "data-transient": true });
	const effect = t(access.isPrivate ? "account.leavePrivate" : "account.leaveWhat");
	return fold(
		t("account.leave"),
		h("p", "", effect, " ", hasOffices() && t("account.leaveSeats")),
		form(
			"resign",
			name && tick(unname, [t("account.unname"), h("small", "", t("account.unnameHint"))]),
			submit(t("account.leave"), "danger"),
			async () => {
				if (!confirm(effect) || !(await confirmLastRegistrar())) return;
				// The name goes first, because a members-only site refuses a former member.
				const sign = await sender();
				if (unname.checked) await confirmed(await sign(NO_NAME));
				await confirmed(await sign({ resign: {} }));
				reload(t("account.left"));
			},
		),
	);
}

/** @param {import("../lib/answers.js").Answers["member.get"]} me */
export const membership = ({ account, name, state }) => [
	["left", "excluded"].includes(state) ? name && nameRemoval() : naming(name),
	link(`/people/${account}`, t("account.public")),
	state === "member" && leaving(name),
];
