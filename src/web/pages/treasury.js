// Treasury page: balances and payments.
import { chainTitle } from "../lib/chain-name.js";
import { h } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { loadPagePhrases } from "../lib/on-demand.js";
import { ask, askRows, session } from "../lib/session.js";
import { recall, remember } from "../lib/storage.js";
import { tokens } from "../lib/units.js";
import { t, term } from "../lib/words.js";
import { address, asset, isListed, money } from "../parts/assets.js";
import {
	badge,
	card,
	facts,
	notice,
	proposalLink,
	quiet,
	split,
} from "../parts/basics.js";
import { chainNotices, chainStatuses } from "../parts/chain-notices.js";
import { pagedList } from "../parts/list.js";

/** @import { Answers, Chain, ChainStatus } from "../lib/answers.js" */

/** @type {Record<string, string>} */
const TONES = {
	pending: "warn",
	executed: "good",
	failed: "bad",
	abandoned: "warn",
	lost: "bad",
};

export const live = () => ({ types: [] });

/** Income belongs at the Safe's address, if there is a Safe.
 * @param {Chain} held @param {ChainStatus} [status] */
function addresses(held, status) {
	const safe = held.safe ?? status?.safe;
	return safe
		? [
				quiet(t("treasury.safe"), " ", address(safe)),
				quiet(t("treasury.module"), " ", address(held.address)),
			]
		: quiet(t("treasury.address"), " ", address(held.address));
}

/** @param {Chain} held @param {ChainStatus} [status] */
const holdings = (held, status) =>
	card(
		`chain-${held.chain}`,
		chainTitle(held.chain),
		chainNotices(status),
		held.module_enabled === false && notice("warn", t("treasury.moduleOff")),
		held.problem && notice("warn", t("treasury.unreadable")),
		h(
			"ul",
			"lines",
			held.balances.map(({ token, amount }) =>
				h(
					"li",
					"",
					h(
						"p",
						"figure",
						money(amount, asset([held], held.chain, token)),
					),
					// Any token contract can claim any symbol.
					token && quiet(address(token)),
				),
			),
		),
		held.balances.length > 0 &&
			quiet(t("treasury.read"), " ", moment(Math.min(...held.balances.map(({ read_ms }) => Number(read_ms))))),
		quiet(t("treasury.partial")),
		addresses(held, status),
	);

/** The node describes a token only with its balance, so the last description is kept for an endpoint's outage.
 * @param {Chain[]} chains @param {{chain: string, token: string | null}} payment */
function paidAsset(chains, { chain, token }) {
	const current = asset(chains, chain, token);
	if (!token) return current;
	const name = `token/${chain}/${token.toLowerCase()}`;
	if (!isListed(chains, chain, token)) return recall(name) ?? current;
	remember(name, current);
	return current;
}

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
					money(payment.amount, paidAsset(chains, payment)),
				),
				badge(
					TONES[payment.state] ?? "plain",
					term("payment", payment.state),
				),
			),
			payment.token && !isListed(chains, payment.chain, payment.token) &&
				quiet(t("treasury.token"), " ", address(payment.token)),
			proposalLink(payment),
			quiet(address(payment.to), h("br"), moment(payment.made_ms)),
		),
	);

/** Payments with stolen keys. A failed request must not look like an empty list.
 * @param {Chain[]} chains */
async function foreignCard(chains) {
	const payments = await askRows("treasury.foreign", "payments", {}).catch(() => null);
	if (!payments) return notice("warn", t("treasury.foreignUnknown"));
	return (
		payments.length > 0 &&
		card(
			"foreign",
			session.wasRestored ? t("treasury.foreignOrLost") : t("treasury.foreign"),
			payments.map(({ chain, token, to, amount, tx }) =>
				h(
					"div",
					"stack",
					amount && h("strong", "", money(amount, paidAsset(chains, { chain, token }))),
					token && !isListed(chains, chain, token) && quiet(t("treasury.token"), " ", address(token)),
					quiet(to && [address(to), h("br")], t("deposit.tx"), " ", h("code", "", tx)),
				),
			),
		)
	);
}

export default async function treasury() {
	await loadPagePhrases();
	const [{ chains, ledger, deposits }, statuses] = await Promise.all([
		ask("treasury.get"),
		chainStatuses(),
	]);
	const closed = statuses.filter((each) => each.closed);
	return [
		h("h1", "", t("treasury.title")),
		chains.map((held) =>
			holdings(
				held,
				statuses.find((each) => each.chain === held.chain),
			),
		),
		closed.flatMap(chainNotices),
		statuses.length > 0 && (await foreignCard(chains)),
		!chains.length && !closed.length && h("p", "", t("treasury.none")),
		!session.oneVoteEach && !session.client.token &&
			card(
				"deposits",
				t("treasury.deposits"),
				facts(
					[t("treasury.kept"), tokens(ledger)],
					[t("treasury.locked"), tokens(deposits)],
				),
			),
		chains.length + closed.length > 0 && [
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
