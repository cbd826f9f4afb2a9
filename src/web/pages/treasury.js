// Treasury page: balances and payments.
import { h } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { ask, session } from "../lib/session.js";
import { tokens } from "../lib/units.js";
import { t, term } from "../lib/words.js";
import { address, asset, money } from "../parts/assets.js";
import {
	badge,
	card,
	facts,
	notice,
	proposalLink,
	quiet,
	split,
} from "../parts/basics.js";
import { pagedList } from "../parts/list.js";

/** @import { Answers, Chain } from "../lib/answers.js" */

/** @type {Record<string, string>} */
const TONES = { pending: "warn", executed: "good", failed: "bad" };

export const live = () => ({ types: [] });

/** @param {Chain} held */
const holdings = (held) =>
	card(
		`chain-${held.chain}`,
		t("chain", { chain: held.chain }),
		held.problem && notice("warn", t("treasury.unreadable")),
		h(
			"ul",
			"lines",
			held.balances.map(({ token, amount, read_ms }) =>
				h(
					"li",
					"",
					h(
						"p",
						"figure",
						money(amount, asset([held], held.chain, token)),
					),
					quiet(moment(read_ms)),
				),
			),
		),
		quiet(t("treasury.address"), " ", address(held.address)),
	);

/** @param {Answers["treasury.get"]} page */
const paid = ({ payments, chains }) =>
	payments.map((payment) =>
		h(
			"div",
			"stack",
			split(
				h(
					"strong",
					"",
					money(
						payment.amount,
						asset(chains, payment.chain, payment.token),
					),
				),
				badge(
					TONES[payment.state] ?? "plain",
					term("payment", payment.state),
				),
			),
			proposalLink(payment),
			quiet(address(payment.to), h("br"), moment(payment.made_ms)),
		),
	);

export default async function treasury() {
	const { chains, ledger, deposits } = await ask("treasury.get");
	return [
		h("h1", "", t("treasury.title")),
		chains.length ? chains.map(holdings) : h("p", "", t("treasury.none")),
		!session.oneVoteEach &&
			card(
				"deposits",
				t("treasury.deposits"),
				facts(
					[t("treasury.kept"), tokens(ledger)],
					[t("treasury.locked"), tokens(deposits)],
				),
			),
		chains.length > 0 && [
			h("h2", "", t("treasury.payments")),
			await pagedList(
				"treasury.get",
				{},
				paid,
				t("noneYet"),
				"card lines",
			),
		],
	];
}
