// The invitations of an act, with their links on the device that made them.
import { saveCsv } from "../lib/csv.js";
import { h } from "../lib/dom.js";
import { forgetInvitations, heldInvitations } from "../lib/invitations.js";
import { reload } from "../lib/route.js";
import { send, session } from "../lib/session.js";
import { t, term } from "../lib/words.js";
import { showOwnAct } from "./acts.js";
import {
	badge,
	button,
	card,
	nameOf,
	notice,
	person,
	quiet,
	row,
	split,
} from "./basics.js";
import { action } from "./form.js";
import { shareBox } from "./share.js";

/** @import { Answers } from "../lib/answers.js" */

/** @param {string} account */
const withdrawal = (account) =>
	action(
		"withdraw",
		t("registrar.withdraw"),
		async () => {
			await send({ register_act: { kind: "withdraw", keys: [account] } });
			await showOwnAct();
		},
		"danger",
	);

/** @param {number} act @param {{account: string, label: string, link: string}[]} mine */
const allLinks = (act, mine) => [
	quiet(t("registrar.links")),
	row(
		button(t("saveCsv"), () =>
			saveCsv(`invitations-${act}.csv`, [
				[t("name"), t("link")],
				...mine.map((each) => [each.label, each.link]),
			]),
		),
		button(
			t("key.remove"),
			() => {
				if (!confirm(t("registrar.forgetSure"))) return;
				forgetInvitations(mine.map((each) => each.account));
				reload();
			},
			"danger",
		),
	),
];

/** @param {Answers["register.act"]} act */
export function invitationList({ act, kind, pending, author, invitations }) {
	const held =
		kind === "invite" && author === session.me?.account
			? heldInvitations()
			: {};
	const mine = invitations.flatMap(({ invitation: account, state }) => {
		const secret = held[account];
		return secret && (pending || state === "invited")
			? [{ account, ...secret }]
			: [];
	});
	return card(
		"invitations",
		t("registrar.invitations"),
		mine.length > 0 && pending && notice("warn", t("registrar.notYet")),
		mine.length > 0 && allLinks(act, mine),
		h(
			"ul",
			"lines",
			invitations.map(({ invitation, account, name, state }) => {
				const secret = mine.find((each) => each.account === invitation);
				return h(
					"li",
					"stack",
					split(
						h(
							"strong",
							"",
							nameOf(invitation, held[invitation]?.label),
						),
						state && badge("plain", term("standing", state)),
					),
					account && account !== invitation && person(account, name),
					secret && shareBox(t("link"), secret.link),
					kind === "invite" &&
						state === "invited" &&
						session.me?.registrar &&
						withdrawal(invitation),
				);
			}),
		),
	);
}
