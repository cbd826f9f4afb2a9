// The form that repeats a vote whose trustees have lost the key: SPEC authority 4.2.
import { possibleActions } from "../lib/elections.js";
import { go } from "../lib/route.js";
import { ask, send, session } from "../lib/session.js";
import { forCopying, proveText } from "../lib/voting.js";
import { t } from "../lib/words.js";
import { link, quiet } from "../parts/basics.js";
import { depositNote } from "../parts/deposit.js";
import { loadCalls } from "../parts/effects.js";
import { form, submit } from "../parts/form.js";
import { encodeActions } from "../protocol/actions.js";
import { CheckFailed } from "../protocol/errors.js";

/** @import { Action, Proposal } from "../lib/answers.js" */

export const REASON_KEY_LOST = 20;
const REPEAT_MS = 30 * 86_400_000;

/** The ledger adds an office's candidates, with their consent, to a call without any.
 * @param {Action} action */
async function repeated(action) {
	if (action.kind !== "election" || !action.office) return action;
	const row = (await ask("office.list")).offices.find(({ office }) => office === action.office);
	const isNamed = !["council", "registrars"].includes(action.office);
	const due = row?.holders.filter(({ due_ms }) => Number(due_ms) <= session.client.now());
	return {
		...action,
		method: row?.election_method ?? action.method,
		seats: (isNamed && due?.length) || action.seats,
		max_choices: 0,
		options: [],
	};
}

/** Its payments may have been proposed or made since, and balances may have changed.
 * @param {Proposal} shown */
async function confirmations({ title, type, actions }) {
	const onChain = possibleActions({ actions }).filter(({ chain }) => chain);
	if (!onChain.length) return [];
	const calls = await loadCalls();
	return Promise.all([calls.repeatConfirmation([{ title, type, actions }]), calls.lossConfirmation(onChain)]);
}

/** @param {Proposal} shown */
export async function repeatForm(shown) {
	if (shown.repeated_in) return quiet(link(`/proposal/${shown.repeated_in}`, t("sealed.repeated")));
	if (!session.me || session.client.now() >= Number(shown.ended_ms) + REPEAT_MS) return null;
	const checks = await confirmations(shown);
	const fields = [quiet(t("sealed.repeatHint")), ...checks.map(({ element }) => element), await depositNote()];
	return form("repeat", fields, submit(t("sealed.repeat")), async () => {
		// Another member may have repeated it since this page was drawn.
		const { repeated_in } = await session.client.call("proposal.get", { proposal: shown.proposal });
		if (repeated_in) {
			go(`/proposal/${repeated_in}`, t("sealed.repeated"));
			return;
		}
		await Promise.all(checks.map((each) => each.check()));
		await proveText(shown);
		const { type, title, description, privacy, actions, actions_layout } = await forCopying(shown);
		if (encodeActions(actions) !== (actions_layout || encodeActions([])))
			throw new CheckFailed("proposal", "the actions differ from the ledger");
		const content = { type, title, description, privacy, actions: await Promise.all(actions.map(repeated)) };
		const { proposal } = await send({ submit: content });
		go(`/proposal/${proposal}`, t("propose.submitted"));
	});
}
