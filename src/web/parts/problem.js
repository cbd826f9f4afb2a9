// Translated error messages, each with the cause and the next step.
import { access } from "../lib/access.js";
import { h } from "../lib/dom.js";
import { Mistake } from "../lib/mistake.js";
import { hasNewestRules, session } from "../lib/session.js";
import { remember } from "../lib/storage.js";
import { moveToSuccessor, successorClaim } from "../lib/successor.js";
import { t, term } from "../lib/words.js";
import { isEncodingError } from "../protocol/bytes.js";
import { CheckFailed, isRefusal, Refusal } from "../protocol/errors.js";
import { button, fold, link, linkButton, notice, row } from "./basics.js";

/** Errors that share the message of another error, because the next step is
 * the same.
 * @type {Record<string, string>} */
const LIKE = {
	not_proven: "busy",
	not_ready: "busy",
	shutting_down: "busy",
	rate_limited: "busy",
	too_many_connections: "busy",
	nonce_too_far: "busy",
	older_ballot: "busy",
	validity_too_long: "expired",
	unknown_proposal: "not_found",
	unknown_act: "not_found",
	unknown_office: "not_found",
	invalid_params: "not_found",
	unknown_delegation: "wrong_state",
	request_too_large: "too_large",
	not_enough_stake: "below_minimum_stake",
	delegation_rate_limited: "proposal_rate_limited",
	member_rate_limited: "proposal_rate_limited",
	ballot_privacy: "wrong_state",
	not_proxy: "proxy_ballot_refused",
	key_too_new: "not_eligible",
	equal_votes: "action_not_allowed",
	key_kind: "key_damaged",
	data_newer: "key_damaged",
	key_no_passphrase: "key_passphrase",
};

/** @param {string} name as in doc/reference/errors.md */
export const explain = (name) =>
	term("error", LIKE[name] ?? name, t("error.other"));

/** The errors with which the ledger refuses a feature of a later protocol version. */
const LACKING_FEATURE = ["malformed", "too_large", "action_not_allowed", "parameter_out_of_bounds"];

/** The way from a feature that the network lacks to the upgrade. */
export const upgradeOffer = () => [h("p", "", t("exposure.older")), row(linkButton("/propose?remedy", t("exposure.upgrade")))];

/** An explanation of the newest rules. An older network gets the way to the upgrade instead.
 * @param {string} text */
export const newestRule = (text) =>
	hasNewestRules() ? text : [t("exposure.older"), " ", link("/propose?remedy", t("exposure.upgrade"))];

/** @param {string} name of an error that the node has reported */
export const upgradeAdvice = (name) => LACKING_FEATURE.includes(name) && session.client && !hasNewestRules() && upgradeOffer();

/** @param {unknown} error */
export function problem(error) {
	if (error instanceof Mistake) return notice("bad mistake", error.message);
	const { name, message } = /** @type {Error} */ (error);
	const details = fold(
		t("details"),
		h("code", { lang: "en" }, `${name}: ${message}`),
	);
	if (error instanceof CheckFailed)
		return h(
			"div",
			{ class: "notice bad loud", role: "alert" },
			h("strong", "", t("proof.failed")),
			h(
				"p",
				"",
				t(
					error.step === "network"
						? "proof.otherNetwork"
						: "proof.advice",
				),
			),
			details,
		);
	if (isEncodingError(error)) return notice("bad mistake", t("error.encoding"));
	const isPruned = error instanceof Refusal && error.searchedFrom;
	return notice("bad", h("p", "", explain(isPruned ? "pruned" : name)), Object(error).status && upgradeAdvice(name), details);
}

async function trustAnew() {
	if (!confirm(t("proof.trustSure"))) return;
	if (access.presented?.predecessors.includes(access.genesisHash)) await moveToSuccessor(access.presented.genesisHash);
	else remember("network", null);
	location.reload();
}

/** @param {unknown} error */
export function problemPage(error) {
	const { presented, genesisHash } = access;
	const trust = button(t("proof.trust"), trustAnew, "danger");
	if (presented?.predecessors.includes(genesisHash))
		return [h("h1", "", t("proof.successorTitle")), notice("warn", successorClaim(presented.genesisHash)), row(trust)];
	return [
		h("h1", "", t("error.title")),
		problem(error),
		row(
			button(t("again"), () => location.reload()),
			linkButton("/", t("toStart")),
			!session.client && isRefusal(error, "check_failed") && trust,
		),
	];
}
