// Formatting of the ledger's integers as votes, tokens, points, durations and
// percentages.
import {
	POINT_PLACES,
	TOKEN_PLACES,
	decimal,
	duration,
	percent,
} from "./format.js";
import { PRIVACY_MODES } from "../protocol/proposal.js";
import { session } from "./session.js";
import { t, term } from "./words.js";

/** @import { Tally } from "./answers.js" */
/** @import { Integer } from "./format.js" */
/** @import { Phrase } from "./words.js" */

export const TYPES = [
	"standard",
	"constitutional",
	"treasury",
	"parameter",
	"technical",
	"crosschain",
	"emergency",
];
export const TWO_THIRDS_BP = 6667;
export const CHOICES = /** @type {const} */ (["for", "against", "abstain"]);
/** The states of a proposal that has no result yet. */
export const UNDECIDED = ["draft", "submitted", "voting", "decrypting", "counting"];
export const MECHANISMS = [
	"token-weighted",
	"quadratic",
	"reputation-weighted",
	"hybrid",
];

/** @param {Phrase} unit @param {Integer} value
 * @param {number} places */
const counted = (unit, value, places) =>
	t(unit, {
		amount: decimal(value, places),
		count: Number(value) / 10 ** places,
	});

/** @param {Integer} value @param {number} [scale] of its reading of the token */
export const tokens = (value, scale = 0) => counted("unit.tokens", value, TOKEN_PLACES - scale);

/** @param {Integer} value */
export const points = (value) => counted("unit.points", value, POINT_PLACES);

/** Formats stake as tokens, or as votes on a one-member-one-vote network.
 * @param {Integer} stake @param {number} [scale] */
export const power = (stake, scale) =>
	session.oneVoteEach ? counted("unit.votes", stake, 0) : tokens(stake, scale);

/** Formats voting power in a vote. Raw quadratic and hybrid values mean
 * nothing to a reader, so they are shown as a share of the total.
 * @param {Integer} value @param {Tally} tally */
export function weight(value, { eligible, mechanism, scale }) {
	if (mechanism === "one-member-one-vote")
		return counted("unit.votes", value, 0);
	if (mechanism === "token-weighted") return tokens(value, scale);
	return mechanism === "reputation-weighted"
		? points(value)
		: t("unit.share", { share: percent(value, eligible.weight) });
}

/** @param {string} key */
export function parameterName(key) {
	const [type, rule] = key.split(".");
	return TYPES.includes(type) && term("rule", rule, "")
		? `${term("rule", rule)} (${term("type", type)})`
		: term("rule", key);
}

/** The value of an optional share that is not set. */
export const SHARE_UNSET = 10_001;

/** @param {string} key */
export const isMajority = (key) => key.endsWith(".approval_bp");

/** @param {Integer} value @param {string | null | undefined} unit @param {string} key */
export function parameterValue(value, unit, key) {
	switch (unit) {
		case "micro-tokens":
			return tokens(value);
		case "milli-points":
			return points(value);
		case "ms":
			return duration(value);
		case "bp":
			return isMajority(key) && Number(value) === TWO_THIRDS_BP ? "2/3" : percent(value);
		case "bp or unset":
			return Number(value) === SHARE_UNSET ? t("edit.unset") : percent(value);
		case "0, 1 or 2":
			return Number(value) ? t(Number(value) === 1 ? "yes" : "no") : t("edit.auto");
		case "0 or 1":
			return t(Number(value) ? "yes" : "no");
		case "mechanism":
			return term("mechanism", MECHANISMS[Number(value) - 1]);
		case "set":
			return PRIVACY_MODES.filter((_, bit) => (Number(value) >> bit) & 1)
				.map((mode) => term("privacy", mode))
				.join(" / ");
		default:
			return decimal(value);
	}
}
