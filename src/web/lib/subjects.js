// The types of proposal and the parameters that matter on this network, and the
// conditions under which a proposal of each type passes.
import { percent } from "./format.js";
import { session } from "./session.js";
import { uses } from "./site.js";
import { CHOICES, TWO_THIRDS_BP, TYPES } from "./units.js";
import { t, term } from "./words.js";

/** @import { Parameter, Thresholds } from "./answers.js" */

const UNANIMITY_BP = 10_000;

/** The parameters that have no effect without a feature.
 * @type {[keyof ReturnType<typeof uses>, RegExp][]} */
const FEATURE_RULES = [
	["tokens", /^(stake\.|reputation\.|tokens_)|\.(min_stake|deposit|mechanism|weight_|sybil_)/],
	["stake", /^(stake|reputation|delegation|register)\.|\.(deposit|mechanism|weight_|sybil_)/],
	["chains", /^(execution|link|anchor)\./],
	["council", /^council\./],
	["register", /^members\.|^invitation\.|^register\.exclude/],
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

/** The majority and the quorum of a set, as text. An election has its own names for the choices.
 * @param {Thresholds} set */
export function thresholdWords({ approval_bp, strict, quorum_bp, counts_abstain, counts_against }, isElection = false) {
	const share =
		session.oneVoteEach && approval_bp === TWO_THIRDS_BP
			? t("tally.twoThirds")
			: percent(approval_bp);
	const counts = { for: true, against: counts_against, abstain: counts_abstain };
	const choices = CHOICES.filter((choice) => counts[choice]).map((choice) => term(isElection ? "electionChoice" : "choice", choice));
	return [
		t(strict && approval_bp < UNANIMITY_BP ? "propose.moreThan" : "propose.atLeast", { share }),
		t("propose.quorum", { share: percent(quorum_bp), choices: choices.join(", ") }),
	].join(" ");
}

/** The same for the thresholds of a type.
 * @param {string} type @param {Record<string, Parameter>} rules */
export function passingRules(type, rules, isElection = false) {
	const value = (/** @type {string} */ name) =>
		Number(rules[`${type}.${name}`]?.value ?? 0);
	return thresholdWords({
		approval_bp: value("approval_bp"),
		strict: value("approval_strict") > 0,
		quorum_bp: value("quorum_bp"),
		counts_abstain: value("quorum_counts_abstain") > 0,
		counts_against: value("quorum_counts_against") > 0,
	}, isElection);
}
