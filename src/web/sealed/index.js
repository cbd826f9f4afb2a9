// The parts of a page that only a hidden vote has: the readers of its ballots, and the
// progress of its trustees. Both come from a state proof, except the trustees' names.
import { access } from "../lib/access.js";
import { nodeHeight } from "../lib/checks.js";
import { h } from "../lib/dom.js";
import { moment, shortKey } from "../lib/format.js";
import { markStale } from "../lib/live.js";
import { session } from "../lib/session.js";
import { compareText } from "../lib/voting.js";
import { rich, t, term } from "../lib/words.js";
import { badge, card, notice, quiet, said, split } from "../parts/basics.js";
import { recountCommand } from "../parts/publish.js";
import { CheckFailed } from "../protocol/errors.js";
import { provenHiddenVote } from "../protocol/trustees.js";
import { ProxyDuties } from "./proxy.js";
import { REASON_KEY_LOST, repeatForm } from "./repeat.js";

export { plaintextsCard } from "./plaintexts.js";
export { representedLines } from "./proxy.js";

/** @import { Proposal, Standing } from "../lib/answers.js" */
/** @typedef {NonNullable<Awaited<ReturnType<typeof provenHiddenVote>>["value"]>} Trustees */

/** A trustee's message causes no event, so the page polls while it awaits one. */
const POLL_MS = 10_000;
const ACTIVE_PHASES = ["commit", "deal", "confirm", "shares", "queued", "turn", "verifying", "opening"];
/** @type {Record<number, string>} */
const EXPIRY_CAUSES = { 13: "noKey", 14: "notDecrypted", 16: "tooManyMembers", [REASON_KEY_LOST]: "keyLost" };

/** Trustees do not change during voting, so any checkpoint since its start will do.
 * @param {Proposal} shown */
async function readTrustees(shown) {
	const { proposal, id, state, snapshot_height } = shown;
	const height = state === "voting" ? snapshot_height : await nodeHeight();
	const { value, vote, time_ms } = await provenHiddenVote(session.client, proposal, height);
	// Until voting opens, nominations change the id.
	if (state === "voting" && value?.id !== id)
		throw new CheckFailed("proposal", "the hidden vote differs from the ledger");
	if (state === "voting") compareText(shown, vote);
	return { value, time_ms };
}

/** @param {Proposal} shown @param {{key: string}} trustee */
function trusteeName({ trustees }, { key }) {
	const name = trustees?.list.find((each) => each.key === key)?.name;
	const code = h("code", "", shortKey(key));
	return h("span", "", name ? [said(name), " (", code, ")"] : code);
}

/** @param {Proposal} shown @param {Trustees["list"]} list */
const trusteeNames = (shown, list) =>
	h("span", "", list.map((each, i) => [i > 0 && ", ", trusteeName(shown, each)]));

/** @param {Trustees | null} trustees of a vote that is open */
function readersOf(trustees) {
	const holders = trustees?.list.filter(({ has_share }) => has_share) ?? [];
	if (!trustees?.threshold || !holders.length)
		throw new CheckFailed("proposal", "the hidden vote has no key in the ledger");
	return { holders, threshold: trustees.threshold, isSecret: trustees.privacy === "secret" };
}

/** The sentence on a ballot's readers, and a proxy's members. The site's operator is always
 * among the readers, because it supplies the app.
 * @param {Proposal} shown a vote that is open @param {Standing} [standing] */
export async function hiddenFormat(shown, standing) {
	const duties = shown.privacy === "secret" ? new ProxyDuties(shown.proposal) : undefined;
	const representsNobody = standing?.state === "voting" && standing.may_vote && standing.borrowed?.weight === "0";
	const [{ value }] = await Promise.all([readTrustees(shown), representsNobody || duties?.read()]);
	const { threshold, isSecret } = readersOf(value);
	const sealed = access.isPrivate ? "sealed.shortPrivate" : "sealed.short";
	const operators = t("sealed.operators", { count: threshold });
	return { readers: t(isSecret ? "secret.short" : sealed, { operators }), duties };
}

/** @param {Proposal} shown a vote that is open @param {Trustees | null} trustees */
function readersInFull(shown, trustees) {
	const { holders, threshold, isSecret } = readersOf(trustees);
	const mode = isSecret ? "secret" : "sealed";
	const words = { threshold, count: holders.length, names: trusteeNames(shown, holders) };
	return [
		h("p", "", rich(threshold === 1 ? `${mode}.oneReader` : `${mode}.readers`, words)),
		quiet(threshold > 1 && `${t("sealed.operator", { threshold })} `, t("sealed.validators")),
		quiet(t(`${mode}.limits`), " ", t("sealed.device")),
	];
}

/** @param {Trustees["list"][0]} trustee */
function trusteeBadge({ fault, awaited }) {
	if (fault) return badge("bad", term("trustee", fault));
	return awaited && badge("warn", t("trustee.awaited"));
}

/** The progress of a secret vote's shuffles and decryptions.
 * @param {NonNullable<Trustees["turns"]>} turns @param {string} phase */
function turnLines({ step, steps, verified, ballots }, phase) {
	const count = steps / 2;
	const title = t(step < count ? "phase.shuffle" : "phase.decryption", { step: (step % count) + 1, count });
	return [
		h("p", "", title, " ", phase === "verifying" && t("phase.verifying", { verified, count: ballots })),
		h("progress", { max: steps, value: step, "aria-label": title }),
	];
}

/** @param {Trustees} trustees */
function progress({ phase, state, reason_code, opened, deadline_ms, turns }) {
	const cause = state === "expired" && EXPIRY_CAUSES[reason_code];
	if (cause) return notice("bad", h("p", "", term("sealed", cause)));
	if (phase === "ended") return opened > 0 && h("p", "", t("sealed.opened", { count: opened }));
	if (turns && ["turn", "verifying"].includes(phase)) return turnLines(turns, phase);
	const round = ACTIVE_PHASES.indexOf(phase) + 1;
	if (round > 0 && round <= 3) return h("p", "", t("phase.key", { round }));
	const key = /** @type {"phase.waiting"} */ (`phase.${phase}`);
	return h("p", "", t(key, { count: opened, time: moment(deadline_ms) }));
}

/** @param {Trustees} trustees */
function margin({ phase, spare, threshold, list, deadline_ms }) {
	if (!threshold || ["opening", "ended"].includes(phase)) return null;
	const needed = t("sealed.needed", { threshold, count: list.length });
	return [
		list.some(({ awaited }) => awaited) && quiet(t("sealed.deadline", { time: moment(deadline_ms) })),
		spare
			? h("p", "", needed, " ", t("sealed.spare", { count: spare }))
			: notice("warn", h("p", "", needed, " ", t("sealed.noSpare"))),
	];
}

/** @param {Proposal} shown */
export async function trusteesCard(shown) {
	const { value, time_ms } =
		shown.state === "draft" ? { value: null, time_ms: 0 } : await readTrustees(shown);
	const rows = value?.list.map((each) => h("li", "", split(trusteeName(shown, each), trusteeBadge(each))));
	const mode = shown.privacy === "secret" ? "secret" : "sealed";
	const element = card(
		"trustees",
		t(`tally.${mode}`),
		quiet(t(`${mode}.about`)),
		shown.state === "voting" && readersInFull(shown, value),
		value && [
			progress(value),
			value.reason_code === REASON_KEY_LOST && (await repeatForm(shown)),
			margin(value),
			Boolean(rows?.length) && h("ul", "lines", rows),
			quiet(t("sealed.proven", { time: moment(time_ms) }), " ", t(`${mode}.unproven`)),
			value.phase === "ended" &&
				value.opened > 0 && [quiet(t("sealed.verify")), h("code", "", recountCommand(shown.proposal))],
		],
	);
	if (value && ACTIVE_PHASES.includes(value.phase))
		setTimeout(() => element.isConnected && markStale(), POLL_MS);
	return element;
}
