// The preview of a new election, with the problems that can be found before signing.
import { completeCalls } from "../calls/proposing.js";
import { h } from "../lib/dom.js";
import { Mistake } from "../lib/mistake.js";
import { ask } from "../lib/session.js";
import { rich, t } from "../lib/words.js";
import { asset, balanceOf, money } from "../parts/assets.js";
import { notice } from "../parts/basics.js";
import { knownChains } from "../parts/effects.js";
import { problem } from "../parts/problem.js";
import { encodeActions } from "../protocol/actions.js";
import { optionList, optionsTitle } from "./option-list.js";
import { electionRules } from "./rules.js";
import { supportWarning } from "./support.js";

/** @import { Action } from "../lib/answers.js" */
/** @import { Election } from "../protocol/election.js" */

/** Fills in the defaults of the options' contract calls.
 * @param {Election & Action} definition @param {string} type */
export async function completeOptions(definition, type) {
	for (const option of definition.options)
		option.actions = await completeCalls(option.actions, type);
	try {
		encodeActions([definition]);
	} catch {
		// The form has checked each field, so only a limit on size is left.
		throw new Mistake("error.too_large");
	}
}

/** @param {Election} definition */
async function lowFunds({ options, budget, decimals, asset_decimals }) {
	const payment = options.flatMap(({ actions }) => actions).find(({ kind }) => kind === "transfer");
	if (!payment || !budget) return null;
	const chains = await knownChains();
	const balance = balanceOf(chains, payment.chain, payment.token)?.amount;
	if (!balance || BigInt(balance) >= budget * 10n ** BigInt(asset_decimals - decimals)) return null;
	const amount = money(balance, asset(chains, payment.chain, payment.token));
	return notice("warn", h("p", "", rich("elect.lowFunds", { amount })));
}

/** @param {Election} definition */
function advice({ threshold, office, options }) {
	return [
		office === "registrars" && notice("info", t("elect.probation")),
		threshold > options.length && notice("warn", t("effect.tooFew", { count: threshold })),
	];
}

/** The form checks each option, but not the limits on all options together. The
 * node refuses a definition that exceeds them as an invalid parameter.
 * @param {{name: string}} error */
const refusal = (error) =>
	error.name === "invalid_params"
		? notice("bad", h("p", "", t("error.malformed"), " ", t("elect.limits")))
		: problem(error);

/** @param {Election & Action} definition @param {string} type */
export async function electionPreview(definition, type) {
	const subject = { type, actions: encodeActions([definition]) };
	const [options, { error }, funds] = await Promise.all([
		optionList(definition, type, undefined, subject),
		ask("proposal.preview", subject).catch((failure) => ({
			// A long definition can exceed the limit for requests and still be valid.
			error: failure.name === "request_too_large" ? null : failure,
		})),
		lowFunds(definition),
	]);
	const heading = h("h3", "", optionsTitle(definition));
	const problems = [error && refusal(error), funds, supportWarning(definition), advice(definition)];
	return h("div", "stack", electionRules(definition), heading, options, problems);
}
