// The fields of the actions of a proposal.
import { FunctionFields } from "../calls/fields.js";
import { importedFile } from "../calls/proposing.js";
import { chainName, chainTitle } from "../lib/chain-name.js";
import { fill, focusOn, h, withoutOverrides } from "../lib/dom.js";
import {
	COIN_PLACES,
	POINT_PLACES,
	TIME_UNITS,
	TOKEN_PLACES,
	decimal,
	inUnit,
	unitOf,
} from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { parseWithUnit } from "../lib/parameter-input.js";
import { session } from "../lib/session.js";
import { uses } from "../lib/site.js";
import { isRuleUsed, isTypeUsed } from "../lib/subjects.js";
import { MECHANISMS, parameterName, parameterValue, SHARE_UNSET } from "../lib/units.js";
import { t, term } from "../lib/words.js";
import { TRUSTEES_MAX } from "../protocol/actions.js";
import { fitsChain, withoutPrefix } from "../protocol/chains.js";
import { checksumAddress } from "../protocol/evm.js";
import { asset } from "./assets.js";
import { changed } from "./autosave.js";
import { button, fold, quiet, row } from "./basics.js";
import {
	field,
	input,
	readAmount,
	readPositive,
	readText,
	select,
	textarea,
} from "./form.js";
import { Picker } from "./picker.js";

/** @import { Action, Chain, Parameter } from "../lib/answers.js" */
/** @import { Phrase } from "../lib/words.js" */

/** @typedef {{rules: Record<string, Parameter>,
 *	chains: Chain[], types: string[], everything?: boolean, holders?: Record<string, object | undefined>,
 *	officeMethods?: Record<string, string | null>,
 *	template?: {type: string, title: string, lead: string, actions: Action[]}}} Context
 * With `everything`, features that the network does not use are offered too.
 * A `template` is the initial content of a new proposal. */
/** Form fields, and a reader that returns their part of the action.
 * `checkChain` throws if the fields belong to another EVM chain.
 * @typedef {{element: HTMLElement, read: () => Record<string, any>,
 *	checkChain?: (chain: bigint | string) => void}} Part */
/** @typedef {(action: Record<string, any>, context: Context) => Part} Maker */
/** The start of an editor: the index of an action of the draft, a new action, or an imported file.
 * @typedef {number | {kind: string, everything?: boolean, name?: string, actions?: Action[]}} Origin */

const WORK = [
	"community_support",
	"documentation",
	"research",
	"code_commit",
	"bug_report",
	"security_audit",
	"governance_proposal",
];
/** @type {Record<string, [number, string]>} */
const SCALES = {
	/** @returns {[number, string]} */
	get "micro-tokens"() {
		return [TOKEN_PLACES, "inTokens"];
	},
	bp: [2, "inPercent"],
	"milli-points": [POINT_PLACES, "points"],
};

/** The kinds of action that this network can use. The type follows from them.
 * @param {Context} context */
export const kindsFor = ({ chains, everything = false }) =>
	Object.keys(makers()).filter(
		(kind) =>
			({
				reputation: !session.oneVoteEach && !session.client.token,
				registrars: !session.client.token && (everything || uses().register),
				council: everything || uses().council,
				override: everything || uses().council,
				validators: everything || isTypeUsed("technical"),
				upgrade: everything || isTypeUsed("technical"),
				trustees: everything || isTypeUsed("technical"),
				transfer: chains.length > 0,
				"treasury-call": chains.length > 0,
				imported: false,
				call: chains.length > 0,
				reconcile: chains.length > 0,
				"close-chain": chains.length > 0,
			})[kind] ?? true,
	);

/** A number field. A value with three decimals gets a trailing 0, because
 * "1.125" would be refused as ambiguous.
 * @param {string} name @param {any} value @param {number} places */
export const numberInput = (name, value, places) =>
	input(name, {
		inputmode: places ? "decimal" : "numeric",
		value:
			value === undefined
				? ""
				: decimal(value, places, false).replace(/[.,]\d{3}$/, "$&0"),
	});

/** @param {string} name @param {HTMLElement} control @param {() => any} read
 * @returns {Part} */
const part = (name, control, read, label = name) => ({
	element: field(term("edit", label), control),
	read: () => ({ [name]: read() }),
});

/** @param {string} name @returns {Maker} */
const number =
	(name, places = 0, label = name) =>
	(action) => {
		const control = numberInput(name, action[name], places);
		return part(name, control, () => readAmount(control, places), label);
	};

/** @param {string} name @param {string[][]} options @returns {Maker} */
const choice = (name, options) => (action) => {
	const control = select(name, options, `${action[name]}`);
	return part(name, control, () => control.value);
};

/** @param {string} name @returns {Maker} */
const hex =
	(name) =>
	(action) => {
		const control = input(name, {
			value: action[name],
			spellcheck: "false",
		});
		return part(name, control, () => {
			const digits = control.value
				.trim()
				.toLowerCase()
				.replace(/^0x/, "");
			if (!/^[0-9a-f]{64}$/.test(digits)) throw new Mistake("form.hex", {}, control);
			return digits;
		});
	};

/** @param {string} name @returns {Maker} */
export const address =
	(name, optional = false) =>
	(action) => {
		const control = input(name, {
			value: action[name] ?? "",
			spellcheck: "false",
		});
		const read = () => {
			try {
				return optional && !control.value
					? undefined
					: checksumAddress(withoutPrefix(control.value));
			} catch {
				throw new Mistake("form.address", {}, control);
			}
		};
		return {
			...part(name, control, read),
			checkChain(chain) {
				if (!fitsChain(control.value, chain))
					throw new Mistake("form.addressChain", { chain: chainName(chain) }, control);
			},
		};
	};

/** @param {string} name @param {number} most @returns {Maker} */
const members = (name, most) => (action) => {
	const element = new Picker(
		term("edit", name),
		[action[name] ?? []].flat().map((account) => ({ account, name: null })),
		most,
	);
	element.loadNames();
	return {
		element,
		read: () => ({
			[name]: most > 1 ? element.read(0) : element.read()[0],
		}),
	};
};

/** @type {Maker} */
function resolution(action) {
	const control = textarea("text", 3, action.text);
	return {
		element: field(t("edit.text"), control, t("edit.textHint")),
		read: () => ({ text: readText(control, 1024, true) }),
	};
}

/** @type {Maker} */
function trusteeKeys(action) {
	const control = textarea("members", 4, action.members?.join("\n"));
	return {
		element: field(t("trustees.keys"), control, t("trustees.keysHint", { count: TRUSTEES_MAX })),
		read() {
			const keys = (control.value.toLowerCase().match(/[^\s,;]+/g) ?? []).map((each) => each.replace(/^0x/, ""));
			if (!keys.every((each) => /^[0-9a-f]{64}$/.test(each))) throw new Mistake("form.hex", {}, control);
			if (keys.length > TRUSTEES_MAX || new Set(keys).size < keys.length)
				throw new Mistake("trustees.keysHint", { count: TRUSTEES_MAX }, control);
			return { members: keys.sort() };
		},
	};
}

/** @type {Maker} */
function period({ value }) {
	const [, size] = unitOf(value);
	const count = numberInput(
		"value",
		(BigInt(value) * 1000n) / BigInt(size),
		3,
	);
	const unit = select(
		"unit",
		TIME_UNITS.map(([name, ms]) => [
			`${ms}`,
			inUnit(2, name).replace(/2\s*/, ""),
		]),
		`${size}`,
	);
	return {
		element: h(
			"div",
			"sides",
			field(t("edit.value"), count),
			field(t("edit.unit"), unit),
		),
		read: () => ({
			value: (readAmount(count, 3) * BigInt(unit.value)) / 1000n,
		}),
	};
}

/** An empty field unsets the share. @type {Maker} */
function optionalShare({ value }) {
	const control = numberInput("value", Number(value) === SHARE_UNSET ? undefined : value, 2);
	control.placeholder = t("edit.unset");
	return part("value", control, () => (control.value.trim() ? readAmount(control, 2) : SHARE_UNSET), "inPercent");
}

/** @param {Parameter} rule @returns {Maker} */
function valueMaker({ name, unit, max }) {
	/** @param {number[]} values */
	const among = (values) =>
		choice(
			"value",
			values.map((value) => [`${value}`, parameterValue(value, unit, name)]),
		);
	if (unit === "0 or 1") return among([0, 1]);
	if (unit === "0, 1 or 2") return among([0, 1, 2]);
	if (unit === "bp or unset") return optionalShare;
	if (unit === "mechanism") return among(MECHANISMS.map((_, i) => i + 1));
	if (unit === "set") return among(Array.from({ length: Number(max) }, (_, i) => i + 1));
	return unit === "ms"
		? period
		: number("value", ...(SCALES[unit] ?? [0, "value"]));
}

/** Fields for a parameter change. Parameters with a translated name are
 * listed first.
 * @type {Maker} */
function parameter(action, context) {
	const all = Object.values(context.rules)
		.filter((each) => each.class !== "fixed")
		.map(({ name }) => [name, parameterName(name)])
		.sort(
			(a, b) =>
				Number(a[0] === a[1]) - Number(b[0] === b[1]) ||
				a[1].localeCompare(b[1]),
		);
	const isUsed = (/** @type {string[]} */ [name]) =>
		action.everything || name === action.key || isRuleUsed(context.rules[name]);
	const key = select("key", all.filter(isUsed), action.key);
	const place = h("div", "field");
	/** @param {any} [wanted] */
	function draw(wanted) {
		const rule = context.rules[key.value];
		const [now, min, max] = [rule.value, rule.min, rule.max].map((each) =>
			parameterValue(each, rule.unit, rule.name),
		);
		const isChoice = ["0 or 1", "0, 1 or 2", "mechanism", "set", "bp or unset"].includes(rule.unit);
		const made = valueMaker(rule)({ value: wanted ?? rule.value }, context);
		fill(
			place,
			made.element,
			h("small", "", t(isChoice ? "edit.current" : "edit.bounds", { now, min, max })),
		);
		return made;
	}
	let value = draw(action.value);
	key.oninput = () => {
		value = draw();
	};
	return {
		element: h("div", "stack", field(t("edit.key"), key), place),
		read() {
			const text = place.querySelector("input")?.value ?? "";
			const typed = parseWithUnit(text, context.rules[key.value], session.client.token?.symbol);
			return { key: key.value, ...(typed === null ? value.read() : { value: typed }) };
		},
	};
}

/** @type {Maker} */
function payment(action, { chains }) {
	/** @param {any} chain @param {string | null} [token] */
	const id = (chain, token) => `${chain} ${token?.toLowerCase() ?? ""}`;
	/** @param {string} held */
	const of = (held) =>
		asset(chains, held.split(" ")[0], held.split(" ")[1] || null);
	const chosen = action.chain ? [id(action.chain, action.token)] : [];
	const all = new Set([
		...chosen,
		...chains.flatMap(({ chain, balances }) => [
			id(chain),
			...balances.map(({ token }) => id(chain, token)),
		]),
	]);
	const what = select(
		"asset",
		[...all].map((held) => [
			held,
			[
				withoutOverrides(of(held).symbol),
				...(of(held).unverified ? [t("asset.unverified")] : []),
				held.trim().replace(/^\d+/, chainTitle),
			].join(" · "),
		]),
	);
	const amount = numberInput("amount", action.amount, of(what.value).places);
	return {
		element: h(
			"div",
			"pair",
			field(t("edit.amount"), amount),
			field(t("edit.asset"), what),
		),
		read() {
			const [chain, token] = what.value.split(" ");
			const { places } = of(what.value);
			return {
				chain,
				token: token || null,
				amount: readPositive(amount, places),
			};
		},
	};
}

/** A field that a simulation fills in if it is left empty.
 * @param {Maker} make @returns {Maker} */
const automatic = (make) => (action, context) => {
	const { element, read } = make(action, context);
	const control = /** @type {HTMLInputElement} */ (element.querySelector("input"));
	control.placeholder = t("edit.automatic");
	return { element, read: () => (control.value.trim() ? read() : {}) };
};

/** A saved call keeps its choice; a new call has none.
 * @type {Maker} */
function requiredResult({ require_true }) {
	const control = select(
		"require_true",
		[
			["", t("edit.automatic")],
			["true", t("yes")],
			["false", t("no")],
		],
		`${require_true ?? ""}`,
	);
	return part("require_true", control, () =>
		control.value ? control.value === "true" : undefined,
	);
}

/** A signed number of tokens, as a direction and a magnitude.
 * @type {Maker} */
function correction(action) {
	const micro = BigInt(action.correction ?? 0);
	const sign = select(
		"sign",
		[
			["1", "+"],
			["-1", "−"],
		],
		micro < 0n ? "-1" : "1",
	);
	const size = numberInput("correction", micro < 0n ? -micro : micro, TOKEN_PLACES);
	return {
		element: h(
			"div",
			"sides",
			field(t("edit.sign"), sign),
			field(t("edit.correction"), size),
		),
		read: () => ({
			correction: BigInt(sign.value) * readAmount(size, TOKEN_PLACES),
		}),
	};
}

/** @type {Maker} */
function chainChoice(action, context) {
	const ids = new Set([action.chain ?? [], context.chains.map(({ chain }) => chain)].flat().map(String));
	const control = select("chain", [...ids].map((id) => [id, chainTitle(id)]));
	return part("chain", control, () => control.value, "chainName");
}

/** @param {Maker[]} inner @returns {Maker} */
const folded = (inner) => (action, context) => {
	const parts = inner.map((make) => make(action, context));
	const element = fold(t("edit.technical"), parts.map((each) => each.element));
	// A draft's gas and code hash may not suit an edited call.
	element.open = Boolean(action.gas);
	return {
		element,
		read: () => Object.assign({}, ...parts.map((each) => each.read())),
		checkChain: (chain) => parts.forEach((each) => each.checkChain?.(chain)),
	};
};

/** @param {Phrase} caller explains who makes the call @returns {Maker[]} */
const callParts = (caller) => [
	() => ({ element: quiet(t(caller)), read: () => ({}) }),
	chainChoice,
	address("target"),
	(action) => new FunctionFields(action),
	(action, context) => number("value", COIN_PLACES, "coins")({ value: 0, ...action }, context),
	folded([automatic(number("gas")), automatic(hex("code_hash")), address("implementation", true), requiredResult]),
];

/** @returns {Record<string, Maker[]>} */
const makers = () => ({
	text: [resolution],
	parameter: [parameter],
	reputation: [
		members("account", 1),
		number("points", POINT_PLACES),
		choice(
			"contribution",
			WORK.map((work) => [work, term("work", work)]),
		),
	],
	validators: [hex("node_id"), number("weight")],
	trustees: [trusteeKeys],
	council: [
		members("members", 32),
		number("threshold"),
		number("threshold_delayed"),
	],
	registrars: [() => ({ element: quiet(t("edit.registrarsHint")), read: () => ({}) }), members("members", 32), number("threshold")],
	upgrade: [number("version"), hex("build"), number("height")],
	transfer: [payment, address("to")],
	"treasury-call": callParts("edit.byTreasury"),
	call: callParts("does.asGateway"),
	reconcile: [number("chain"), correction],
	"close-chain": [number("chain"), address("stake_to", true)],
	override: [number("proposal")],
	imported: [importedFile],
});

class ActionEditor extends HTMLElement {
	/** @param {Origin} origin
	 * @param {Record<string, any>} action at least its kind
	 * @param {Context} context @param {() => void} onRemoved */
	constructor(origin, action, context, onRemoved) {
		super();
		this.kind = action.kind;
		this.origin = origin;
		this.parts = makers()[action.kind].map((make) => make(action, context));
		fill(
			this,
			h(
				"fieldset",
				"card",
				h("legend", "", term("kind", action.kind)),
				this.parts.map((each) => each.element),
				row(
					button(t("remove"), () => {
						this.remove();
						onRemoved();
					}),
				),
			),
		);
	}

	/** @returns {Action[]} */
	read() {
		const action = Object.assign(
			{ kind: this.kind },
			...this.parts.map((each) => each.read()),
		);
		for (const each of this.parts) each.checkChain?.(action.chain);
		return action.actions ?? [action];
	}
}
customElements.define("gov-action-editor", ActionEditor);

/** The editors of all actions of a proposal. */
export class ActionList extends HTMLElement {
	/** @param {Action[]} drafted @param {Context} context
	 * @param {() => void} onRemoved */
	constructor(drafted, context, onRemoved) {
		super();
		this.className = "stack";
		this.dataset.saved = "actions";
		this.drafted = drafted;
		this.context = context;
		this.onRemoved = onRemoved;
		this.value = drafted.map((_, index) => index);
	}

	editors() {
		return /** @type {ActionEditor[]} */ ([...this.children]);
	}

	/** For autosave.js, which then restores the fields of each editor.
	 * @returns {Origin[]} */
	get value() {
		return this.editors().map((editor) => editor.origin);
	}

	set value(origins) {
		this.replaceChildren(...origins.map((origin) => this.editorFor(origin)));
	}

	/** @param {Origin} origin */
	editorFor(origin) {
		const action = typeof origin === "number" ? this.drafted[origin] : origin;
		return new ActionEditor(origin, action, this.context, () => {
			changed(this);
			this.onRemoved();
		});
	}

	/** @param {string} kind @param {{name: string, actions: Action[]}} [file] */
	add(kind, file) {
		const { everything, holders } = this.context;
		focusOn(this.appendChild(this.editorFor({ kind, everything, ...holders?.[kind], ...file })));
		changed(this);
	}

	/** Replaces the last action of the same kind. @param {Action} action */
	replace(action) {
		this.editors().filter(({ kind }) => kind === action.kind).pop()?.replaceWith(this.editorFor(action));
		changed(this);
	}

	read() {
		return this.editors().flatMap((editor) => editor.read());
	}
}
customElements.define("gov-action-list", ActionList);
