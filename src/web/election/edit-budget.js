// The fields of a budget vote: the currency, the budget, and projects with cost and payee.
import { chainTitle } from "../lib/chain-name.js";
import { decimal } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { t } from "../lib/words.js";
import { asset } from "../parts/assets.js";
import { address, kindsFor, numberInput } from "../parts/editor.js";
import { cleanText, field, input, readAmount, readText, select } from "../parts/form.js";
import { OptionEditor, OptionList } from "./edit-options.js";

/** @import { Action } from "../lib/answers.js" */
/** @import { Context } from "../parts/editor.js" */
/** @import { Election, Option } from "../protocol/election.js" */
/** @import { Fields } from "./editor.js" */

/** @typedef {{chain: string, token: string | null, unit: string, decimals: number,
 *	asset_decimals: number}} Currency */

const AMOUNT_MAX = 2n ** 60n;
const UNIT_BYTES = 32;
/** With all 18 decimals of a coin, AMOUNT_MAX would be little more than one coin. */
const ASSET_DECIMALS = 6;
const MONEY_DECIMALS = 2;

/** @param {Action} action */
const isPayment = ({ kind }) => kind === "transfer";

/** @param {Record<string, any>} currency or a payment */
const keyOf = ({ chain, token }) => `${chain} ${token?.toLowerCase() ?? ""}`.trim();

/** @param {Context} context @returns {Currency[]} */
const treasuryAssets = ({ chains }) =>
	chains.flatMap(({ chain, balances }) =>
		[null, ...balances.map(({ token }) => token)].map((token) => {
			const { places, symbol } = asset(chains, chain, token);
			const name = cleanText(symbol, false);
			const { read } = new TextEncoder().encodeInto(name, new Uint8Array(UNIT_BYTES));
			const decimals = Math.min(places, ASSET_DECIMALS);
			return { chain, token, unit: name.slice(0, read), decimals, asset_decimals: places };
		}),
	);

/** @param {Election} [draft] @returns {Currency[]} empty without payments */
function draftedAsset(draft) {
	const payment = draft?.options.flatMap(({ actions }) => actions).find(isPayment);
	return draft && payment ? [{ ...draft, chain: `${payment.chain}`, token: payment.token }] : [];
}

/** @param {HTMLInputElement} control @param {number} decimals @param {bigint} most */
function readMoney(control, decimals, most) {
	const amount = readAmount(control, decimals);
	if (!amount || amount > most)
		throw new Mistake("elect.amount", { most: decimal(most, decimals) }, control);
	return amount;
}

class ProjectEditor extends OptionEditor {
	/** A draft from the command line can have any number of payments for a project. Only a
	 * single leading payment becomes the payee field.
	 * @param {Context} context @param {Option | undefined} drafted @param {number} decimals */
	constructor(context, drafted, decimals) {
		const [first, ...rest] = drafted?.actions ?? [];
		const hasPayee = first && isPayment(first) && !rest.some(isPayment);
		super(context, drafted && hasPayee ? { ...drafted, actions: rest } : drafted);
		this.cost = numberInput("cost", drafted?.cost, decimals);
		this.payee = address("to", Boolean(drafted) && !hasPayee)(hasPayee ? first : {}, context);
		this.payee.element.classList.add("paid-only");
		this.extra = [field(t("elect.cost"), this.cost), this.payee.element];
	}

	/** @param {Currency} currency @param {bigint} cost @returns {Action[]} */
	payments({ chain, token, decimals, asset_decimals }, cost) {
		const { to } = this.payee.read();
		this.payee.checkChain?.(chain);
		const amount = cost * 10n ** BigInt(asset_decimals - decimals);
		return to ? [{ kind: "transfer", chain, token, to, amount }] : [];
	}
}

/** @param {Context} context @param {Election} [draft] @returns {Fields} */
export function budgetFields(context, draft) {
	const drafted = draftedAsset(draft);
	const assets = new Map([...treasuryAssets(context), ...drafted].map((each) => [keyOf(each), each]));
	const source = select(
		"source",
		[
			...[...assets].map(([chain, { unit }]) => [chain, `${unit} · ${chain.replace(/^\d+/, chainTitle)}`]),
			["", t("elect.unpaid")],
		],
		draft && drafted.map(keyOf).join(),
	);
	const places = draft?.decimals ?? MONEY_DECIMALS;
	const unit = input("currency", { value: draft?.unit });
	const unitField = field(t("elect.unit"), unit, t("elect.unitHint"));
	const total = numberInput("budget", draft?.budget, places);
	const make = (/** @type {number} */ i) => new ProjectEditor(context, draft?.options[i], places);
	const list = new OptionList("project", make, draft);
	const showSource = () => {
		unitField.hidden = list.toggleAttribute("data-paid", Boolean(source.value));
	};
	source.onchange = showSource;
	showSource();
	return {
		content: [
			assets.size > 0 && field(t("elect.source"), source),
			unitField,
			field(t("elect.budget"), total),
			list,
		],
		update: () =>
			list.update(kindsFor(context).filter((kind) => ["text", "reputation"].includes(kind))),
		read() {
			const currency = assets.get(source.value);
			const decimals = currency?.decimals ?? places;
			const budget = readMoney(total, decimals, AMOUNT_MAX);
			const options = list.read((editor) => {
				const option = editor.read();
				const cost = readMoney(editor.cost, decimals, budget);
				const payments = currency ? editor.payments(currency, cost) : [];
				return { ...option, cost, actions: [...payments, ...option.actions] };
			});
			return {
				budget,
				decimals,
				asset_decimals: currency?.asset_decimals ?? 0,
				unit: currency?.unit ?? readText(unit, UNIT_BYTES),
				options,
			};
		},
	};
}
