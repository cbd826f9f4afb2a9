// Checks made before signing. A transaction refers to an act by its number and
// to a member by a key. These functions use state proofs to verify that the
// number or key matches what the page displayed.
import { encodeActions } from "../protocol/actions.js";
import { CheckFailed } from "../protocol/errors.js";
import { PROTOCOL_MEMBERS } from "../protocol/network.js";
import {
	provenAccount,
	provenCouncilAct,
	provenRegisterAct,
} from "../protocol/proven.js";
import { departureOf, MARKS } from "./departure.js";
import { HIDDEN } from "./hidden.js";
import { stream } from "./live.js";
import { Mistake } from "./mistake.js";
import { findMember, noneIf, session } from "./session.js";
import { t } from "./words.js";

/** @import { Answers, Who } from "./answers.js" */

/** A proof that covers this block is no older than what the page shows. */
export const nodeHeight = async () =>
	BigInt((await session.client.call("node.status")).height);

/** A proof that covers this block has every change that the event stream has reported, or that
 * preceded the stream. Unlike the latest block, it is usually covered while others are voting. */
export async function newsHeight() {
	const current = stream;
	if (!current) return nodeHeight();
	if (current.height === undefined) {
		const height = await nodeHeight();
		current.height ??= height;
	}
	return current.height;
}

/** Asks the member to confirm a key. A name cannot be proven before the first
 * checkpoint, or if it comes from an older genesis. A node could fake either
 * case, so the check is never skipped silently.
 * @param {string} account @param {string} name */
function askToCompare(account, name) {
	if (!confirm(t("name.unproven", { name, account })))
		throw new Mistake("form.notSent");
}

/** @param {Who} who */
export async function checkName({ account, name }) {
	if (!name) return;
	const { client } = session;
	const proven = await provenAccount(
		client,
		account,
		await nodeHeight(),
	).catch(noneIf("not_proven"));
	const recorded = proven?.value?.name;
	if (recorded === name) return;
	if (
		!proven ||
		(recorded === null && client.network.protocol < PROTOCOL_MEMBERS)
	)
		askToCompare(account, name);
	else if ((await findMember(account))?.name !== name)
		throw new Mistake("error.wrong_state");
	else throw new CheckFailed("name", "the name differs from the ledger");
}

/** @param {Record<string, unknown>} shown
 * @param {Record<string, unknown> | null} proven */
function compareAct(shown, proven) {
	for (const [field, value] of Object.entries(shown))
		if (!proven || JSON.stringify(proven[field]) !== JSON.stringify(value))
			throw new CheckFailed("act", `${field} differs from the ledger`);
}

/** The fields of a register act that an approver agrees to.
 * @param {Answers["register.act"]} act */
export const registerTerms = (act) => ({
	kind: act.kind,
	author: act.author,
	account: act.account,
	ground: act.ground,
	old_key: act.old_key,
	new_key: act.new_key,
	contested: Boolean(act.contested),
	count: act.count,
	expires_ms: Number(act.expires_ms),
	keys: act.invitations.map((each) => each.invitation),
});

/** @param {number} number
 * @param {Partial<ReturnType<typeof registerTerms>>} terms */
export async function checkRegisterAct(number, terms) {
	const { value } = await provenRegisterAct(
		session.client,
		number,
		await nodeHeight(),
	);
	// Another approval has closed the act, and its record may no longer contain
	// the keys.
	if (value && !value.open) throw new Mistake("error.wrong_state");
	// A hidden ground must still show whether the act reports a departure.
	const cause = value && departureOf(value);
	const hidden = cause ? `${MARKS[cause]} ${HIDDEN}` : HIDDEN;
	compareAct(terms, value && terms.ground === hidden ? { ...value, ground: hidden } : value);
}

/** @param {Answers["council.act"]} act */
export function councilTerms({ title, actions, revert }) {
	return {
		title,
		actions: encodeActions(actions),
		revert: encodeActions(revert),
	};
}

/** @param {number} number @param {ReturnType<typeof councilTerms>} terms */
export async function checkCouncilAct(number, terms) {
	const { value } = await provenCouncilAct(
		session.client,
		number,
		await nodeHeight(),
	);
	compareAct(terms, value);
}
