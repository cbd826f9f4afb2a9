// The types of proposal and the parameters that matter on this network, and the
// conditions under which a proposal of each type passes.
import { percent } from "./format.js";
import { session } from "./session.js";
import { uses } from "./site.js";
import { CHOICES, TYPES } from "./units.js";
import { t } from "./words.js";

/** @import { Parameter } from "./answers.js" */

const TWO_THIRDS_BP = 6667;
const UNANIMITY_BP = 10_000;

/** The parameters that have no effect without a feature.
 * @type {[keyof ReturnType<typeof uses>, RegExp][]} */
const FEATURE_RULES = [
	["tokens", /^(stake\.|reputation\.|tokens_)|\.(min_stake|deposit|mechanism|weight_|sybil_)/],
	["stake", /^(stake|reputation|delegation|register)\.|\.(deposit|mechanism|weight_|sybil_)/],
	["chains", /^(execution|link|anchor)\./],
	["council", /^council\./],
	["register", /^invitation\.|^register\.exclude/],
];

/** The treasury type is always used: a resolution about money needs its majority,
 * even if the network pays nothing itself.
 * @param {string} type */
export function isTypeUsed(type) {
	const { tokens, chains } = uses();
	return { crosschain: chains, technical: tokens || chains }[type] ?? true;
}

/** @param {Parameter} rule */
export function isRuleUsed({ name }) {
	const [type] = name.split(".");
	return (
		(!TYPES.includes(type) || isTypeUsed(type)) &&
		(!uses().stake || !/^(power|holder)\./.test(name)) &&
		FEATURE_RULES.every(([feature, names]) => uses()[feature] || !names.test(name))
	);
}

/** The majority and the quorum of a type, as text.
 * @param {string} type @param {Record<string, Parameter>} rules */
export function passingRules(type, rules) {
	const value = (/** @type {string} */ name) =>
		Number(rules[`${type}.${name}`]?.value ?? 0);
	const approval = value("approval_bp");
	const strict = value("approval_strict") && approval < UNANIMITY_BP;
	const share =
		session.oneVoteEach && approval === TWO_THIRDS_BP
			? t("tally.twoThirds")
			: percent(approval);
	const choices = CHOICES.filter(
		(choice) => choice === "for" || value(`quorum_counts_${choice}`),
	).map((choice) => t(`choice.${choice}`));
	return [
		t(strict ? "propose.moreThan" : "propose.atLeast", { share }),
		t("propose.quorum", {
			share: percent(value("quorum_bp")),
			choices: choices.join(", "),
		}),
	].join(" ");
}
