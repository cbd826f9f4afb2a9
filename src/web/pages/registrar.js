// Page for registrars: approve acts, invite members and exclude members.
import { h } from "../lib/dom.js";
import { duration } from "../lib/format.js";
import { invite } from "../lib/invitations.js";
import { Mistake } from "../lib/mistake.js";
import { parameters, send, session } from "../lib/session.js";
import { t } from "../lib/words.js";
import {
	actsToApprove,
	heldSeats,
	noRegister,
	showOwnAct,
} from "../parts/acts.js";
import { card, linkButton, notice, quiet, row } from "../parts/basics.js";
import {
	field,
	form,
	input,
	readText,
	readTime,
	submit,
	textarea,
} from "../parts/form.js";
import { gate } from "../parts/gate.js";
import { Picker } from "../parts/picker.js";

const INVITATIONS_MAX = 1000;

export const live = () => ({ types: ["register"], everybody: true });

function inviting() {
	const names = textarea("labels", 4);
	const until = input("until", { type: "date" });
	return card(
		"invite",
		t("registrar.invite"),
		form(
			"invite",
			[
				field(t("registrar.whom"), names, t("registrar.whomHint")),
				field(t("registrar.expires"), until, t("optional")),
			],
			submit(t("registrar.make")),
			async () => {
				const lines = names.value
					.split("\n")
					.map((line) => line.trim());
				const whom = lines.filter(Boolean);
				if (!whom.length || whom.length > INVITATIONS_MAX)
					throw new Mistake(
						"registrar.count",
						{ count: INVITATIONS_MAX },
						names,
					);
				const twice = lines.findIndex(
					(line, i) => line && lines.indexOf(line) < i,
				);
				if (twice >= 0)
					throw new Mistake(
						"registrar.twice",
						{ line: twice + 1 },
						names,
					);
				await invite(whom, readTime(until, session.client.now()));
				await showOwnAct();
			},
		),
	);
}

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
		inviting(),
		excluding(duration(rules["register.exclude_delay_ms"].value)),
		quiet(t("registrar.lost")),
		row(linkButton("/register", t("register.title"))),
	];
}
