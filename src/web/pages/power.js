// Statement of the member's voting power and delegations.
import { h } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { loadPagePhrases } from "../lib/on-demand.js";
import { reload } from "../lib/route.js";
import { ask, send, session } from "../lib/session.js";
import { uses } from "../lib/site.js";
import { points, power, tokens } from "../lib/units.js";
import { t, term } from "../lib/words.js";
import {
	card,
	facts,
	linkButton,
	person,
	quiet,
	row,
	split,
} from "../parts/basics.js";
import { delegateForm } from "../parts/delegate-form.js";
import { action } from "../parts/form.js";
import { gate } from "../parts/gate.js";
import { pagedList } from "../parts/list.js";
import { obstacle } from "../parts/summary.js";

/** @import { Answers, Delegation } from "../lib/answers.js" */

/** @typedef {Answers["voter.power"]} Statement */

export const live = () => ({ types: ["transfer", "maturity", "delegation"] });

/** The `from_height` of a suspended delegation: SPEC authority 2.10. */
const SUSPENDED = "9223372036854775807";

/** @param {Delegation} delegation */
const scope = ({ types, amount, expires_ms, from_height }) =>
	h(
		"small",
		"",
		types.map((type) => term("type", type)).join(", ") || t("delegate.all"),
		amount && ` · ${t("power.limit", { amount: tokens(amount) })}`,
		" · ",
		expires_ms
			? t("time.until", { end: moment(expires_ms) })
			: t("delegate.noEnd"),
		from_height === SUSPENDED && ` · ${t("power.suspended")}`,
	);

/** @param {Statement} mine */
function balance(mine) {
	const { stake, eligible, borrowed, locked, reputation, maturing, castable, castable_min } = mine;
	const total = eligible ? BigInt(stake) + BigInt(castable ?? borrowed.stake) : 0n;
	return card(
		"statement",
		t("power.total"),
		h("p", "figure", power(total)),
		facts(
			[t("power.own"), power(stake)],
			[t("power.locked"), BigInt(locked) > 0n && tokens(locked)],
			[t("power.borrowed"), power(borrowed.stake)],
			...maturing.map((lot) => [
				t("power.maturing", { time: moment(lot.mature_ms) }),
				tokens(lot.amount),
			]),
			[
				t("power.reputation"),
				BigInt(reputation) > 0n && points(reputation),
			],
		),
		castable === null && quiet(t("power.directOnly")),
		castable_min !== castable &&
			quiet(t("power.least", { amount: power(BigInt(stake) + BigInt(castable_min ?? 0)) })),
		quiet(t("power.fixed")),
	);
}

/** @param {Statement} mine */
const dates = ({ matured, undated }) =>
	(matured.length > 0 || BigInt(undated) > 0n) &&
	card(
		"matured",
		t("power.matured"),
		facts(
			...matured.map((lot) => [
				moment(lot.mature_ms),
				tokens(lot.amount),
			]),
			[
				t("power.maturedUnknown"),
				BigInt(undated) > 0n && tokens(undated),
			],
		),
		quiet(t("power.maturedHow")),
	);

/** @param {Statement["lent"][0]} lent */
const loan = (lent) =>
	h(
		"li",
		"stack",
		split(
			lent.target ? person(lent.target, lent.target_name) : t("nobody"),
			h("span", "whole", power(lent.stake)),
		),
		scope(lent),
		action("undelegate", t("power.end"), async () => {
			await send({ undelegate: { serials: [lent.serial] } });
			reload(t("delegate.done"));
		}),
	);

/** @param {Delegation} each */
const received = (each) =>
	h(
		"div",
		"stack",
		h("span", "", person(each.principal, each.principal_name), scope(each)),
		action("decline", t("power.decline"), async () => {
			await send({ undelegate: { principal: each.principal } });
			reload(t("delegate.done"));
		}),
	);

/** @param {string} account */
const lenders = (account) =>
	pagedList(
		"delegation.list",
		{ account, received: true },
		({ delegations }) =>
			delegations.map((each) => !each.expired && received(each)),
		t("nothingFound"),
		"lines",
	);

/** @param {import("../lib/route.js").Route} route */
export default async function statement({ args: [suggested] }) {
	await loadPagePhrases();
	const heading = h("h1", "", t("power.title"));
	const directory = linkButton("/people?show=delegates", t("delegates.title"));
	if (!session.me) return [heading, gate(), row(directory)];
	const { account } = session.me;
	const [mine, form] = await Promise.all([ask("voter.power", { account }), delegateForm(suggested)]);
	const lent = mine.lent.filter((each) => !each.expired);
	return [
		heading,
		obstacle(mine.obstacle),
		suggested && form,
		balance(mine),
		uses().wallet && row(linkButton("/wallet", t("power.wallet"))),
		lent.length > 0 && card("lent", t("power.lent"), h("ul", "lines", lent.map(loan))),
		mine.borrowed.principals > 0 &&
			card("borrowed", t("power.borrowed"), quiet(t("power.direct")), await lenders(account)),
		!suggested && form,
		row(directory),
		!session.oneVoteEach && dates(mine),
	];
}
