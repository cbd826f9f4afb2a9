// Page for registrars: approve acts, invite members and exclude members.
import { privateSite } from "../lib/access.js";
import { h } from "../lib/dom.js";
import { duration } from "../lib/format.js";
import { parameters, send, session } from "../lib/session.js";
import { t } from "../lib/words.js";
import {
	actsToApprove,
	heldSeats,
	noRegister,
	showOwnAct,
} from "../parts/acts.js";
import { card, linkButton, notice, quiet, row } from "../parts/basics.js";
import { field, form, readText, submit, textarea } from "../parts/form.js";
import { gate } from "../parts/gate.js";
import { inviteForm } from "../parts/invite-form.js";
import { Picker } from "../parts/picker.js";

export const live = () => ({ types: ["register"], everybody: true });

/** @param {string} time from the approval until it takes effect */
function excluding(time) {
	const who = new Picker(t("standing.member"));
	const ground = textarea("ground", 3);
	return card(
		"exclude",
		t("registrar.exclude"),
		form(
			"exclude",
			[
				who,
				field(
					t("reason"),
					ground,
					t("registrar.excludeHint", { time }),
				),
			],
			submit(t("registrar.exclude"), "danger"),
			async () => {
				const terms = {
					member: who.read()[0],
					ground: readText(ground, 1024, true),
				};
				await who.checkNames();
				await send({ register_act: { kind: "exclude", ...terms } });
				await showOwnAct();
			},
		),
	);
}

export default async function registrar() {
	const heading = h("h1", "", t("registrar.title"));
	if (!session.me?.registrar)
		return [
			heading,
			noRegister() || gate() || notice("info", t("registrar.only")),
			session.me && (await heldSeats(session.me.account)),
		];
	const [waiting, rules] = await Promise.all([actsToApprove(), parameters()]);
	return [
		heading,
		waiting,
		card("invite", t("registrar.invite"), await inviteForm()),
		excluding(duration(rules["register.exclude_delay_ms"].value)),
		privateSite.parts?.lostLinkCard(),
		quiet(t("registrar.lost")),
		row(linkButton("/register", t("register.title"))),
	];
}
