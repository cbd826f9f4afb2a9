// Page for registrars: approve acts, invite members and end memberships.
import { privateSite } from "../lib/access.js";
import { departureOf, MARKS } from "../lib/departure.js";
import { h } from "../lib/dom.js";
import { duration } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { parameters, send, session } from "../lib/session.js";
import { loadPhrases, t, term } from "../lib/words.js";
import {
	actsToApprove,
	heldSeats,
	noRegister,
	showOwnAct,
} from "../parts/acts.js";
import { card, linkButton, notice, quiet, row } from "../parts/basics.js";
import { field, form, readText, select, submit, textarea } from "../parts/form.js";
import { gate } from "../parts/gate.js";
import { inviteForm } from "../parts/invite-form.js";
import { Picker } from "../parts/picker.js";

export const live = () => ({ types: ["register"], everybody: true });

/** Short, because a reference needs no more and an accusation should not fit. */
const REFERENCE_BYTES = 200;

/** @param {"exclude" | "departure"} name
 * @param {string} time from the approval until it takes effect */
function removal(name, time) {
	const who = new Picker(t("standing.member"));
	const reference = textarea("ground", 2);
	const cause = select("cause", Object.entries(MARKS).map(([key, mark]) => [mark, term("departure", key)]));
	const isDeparture = name === "departure";
	const fields = [
		who,
		isDeparture && field(t("departure.cause"), cause),
		field(t("reference"), reference, t(`reference.${name}`)),
		quiet(t(`registrar.${name}Hint`, { time })),
	];
	const title = t(`registrar.${name}`);
	return card(
		name,
		title,
		form(name, fields, submit(title, "danger"), async () => {
			const [member] = who.read();
			const text = readText(reference, REFERENCE_BYTES, true);
			const ground = isDeparture ? `${cause.value} ${text}` : text;
			if (!isDeparture && departureOf({ kind: "exclude", ground }))
				throw new Mistake("reference.marked", {}, reference);
			await who.checkNames();
			await send({ register_act: { kind: "exclude", member, ground } });
			await showOwnAct();
		}),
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
	const [waiting, rules] = await Promise.all([actsToApprove(), parameters(), loadPhrases("desk")]);
	const delay = duration(rules["register.exclude_delay_ms"].value);
	return [
		heading,
		row(linkButton("/reminders", t("reminders.title"))),
		waiting,
		card("invite", t("registrar.invite"), await inviteForm()),
		removal("exclude", delay),
		removal("departure", delay),
		privateSite.parts?.lostLinkCard(),
		quiet(t("registrar.lost")),
		row(linkButton("/register", t("register.title"))),
	];
}
