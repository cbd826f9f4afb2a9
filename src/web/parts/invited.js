// The invitations of an act, with their links on the device that made them. This
// module is loaded on demand, with the readers of lists.
import { saveCsv } from "../lib/csv.js";
import { h } from "../lib/dom.js";
import { forgetInvitations, heldInvitations } from "../lib/invitations.js";
import { describePerson } from "../lib/people.js";
import { reload } from "../lib/route.js";
import { send, session } from "../lib/session.js";
import { t, term } from "../lib/words.js";
import { showOwnAct } from "./acts.js";
import {
	badge,
	button,
	card,
	linkButton,
	nameOf,
	notice,
	person,
	quiet,
	row,
	split,
} from "./basics.js";
import { evictionWarning } from "./eviction.js";
import { action } from "./form.js";
import { KEY_HEADER, reviews } from "./invite-review.js";
import { shareBox } from "./share.js";

export { invitationReview } from "./invite-review.js";

/** @import { Answers } from "../lib/answers.js" */
/** @import { Held } from "../lib/invitations.js" */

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

/** Saves the registrar's list with one more column. Used invitations keep their
 * rows, so that the file always has the same order and length.
 * @param {string} name @param {Map<string, Held>} mine @param {boolean} withLinks */
function saveList(name, mine, withLinks) {
	const [{ columns }] = mine.values();
	const linkHeader = columns ? "invitation_link" : t("link");
	saveCsv(name, [
		[...(columns ?? [t("name")]), withLinks ? linkHeader : KEY_HEADER],
		...[...mine].map(([account, { label, link, cells }]) => [
			...(columns?.map((_, i) => cells?.[i] ?? "") ?? [label]),
			withLinks ? link : account,
		]),
	]);
}

/** @param {number} act @param {Map<string, Held>} mine */
const allLinks = (act, mine) => [
	quiet(t("registrar.links")),
	evictionWarning("links"),
	row(
		button(t("saveCsv"), () => saveList(`invitations-${act}.csv`, mine, true)),
		linkButton(`/slips/${act}`, t("slips.title")),
		button(t("review.save"), () => saveList(`review-${act}.csv`, mine, false)),
		button(
			t("key.remove"),
			() => {
				if (!confirm(t("registrar.forgetSure"))) return;
				forgetInvitations([...mine.keys()]);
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
	const keys = new Set(invitations.map((each) => each.invitation));
	const mine = new Map(Object.entries(held).filter(([key]) => keys.has(key)));
	const labels =
		reviews.get(act)?.labels ??
		new Map([...mine].map(([key, each]) => [key, describePerson(each)]));
	// The ledger sorts the keys. Invitations without a label come first.
	const order = new Map([...labels.keys()].map((key, i) => [key, i]));
	const sorted = [...invitations].sort(
		(a, b) => (order.get(a.invitation) ?? -1) - (order.get(b.invitation) ?? -1),
	);
	return card(
		"invitations",
		t("registrar.invitations"),
		mine.size > 0 && pending && notice("warn", t("registrar.notYet")),
		mine.size > 0 && allLinks(act, mine),
		h(
			"ul",
			"lines",
			sorted.map(({ invitation, account, name, state }) => {
				const secret = (pending || state === "invited") && mine.get(invitation);
				return h(
					"li",
					"stack",
					split(
						h(
							"strong",
							"",
							nameOf(invitation, labels.get(invitation)),
						),
						state && badge("plain", term("standing", state)),
					),
					account && account !== invitation && person(account, name),
					secret && shareBox(t("link"), secret.link),
					kind === "invite" &&
						(state === "invited" || state === "expired") &&
						session.me?.registrar &&
						withdrawal(invitation),
				);
			}),
		),
	);
}
