// The fields of a contract call: a function with one field for each argument, or else raw data.
import { chainName } from "../lib/chain-name.js";
import { fill, h } from "../lib/dom.js";
import { Mistake } from "../lib/mistake.js";
import { hasTreasuryCalls } from "../lib/session.js";
import { t } from "../lib/words.js";
import { field, input } from "../parts/form.js";
import { argumentText, decodeCall, encodeCall } from "../protocol/call-data.js";
import { fitsChain, withoutPrefix } from "../protocol/chains.js";
import { isRefusal } from "../protocol/errors.js";
import { parseSignature } from "../protocol/signature.js";

/** @import { Parameter } from "../protocol/signature.js" */

/** @param {string} name */
const codeInput = (name, value = "") => input(name, { value, dir: "ltr", spellcheck: "false", autocapitalize: "off" });

/** @param {string} text */
function parsed(text) {
	try {
		return parseSignature(text);
	} catch (error) {
		if (isRefusal(error, "malformed")) return null;
		throw error;
	}
}

class Argument {
	/** @param {Parameter} parameter @param {any} [value] */
	constructor(parameter, value) {
		this.type = parameter.type;
		this.control = codeInput("argument", value === undefined || this.type === "string" ? value : argumentText(parameter, value));
		this.value = value;
		this.initial = this.control.value;
	}

	/** @param {string} label */
	draw(label) {
		const isList = /[\])]$/.test(this.type);
		const hint = isList ? t("edit.listHint") : this.type.includes("int") && t("edit.integerHint");
		return field(`${label} (${this.type})`, this.control, hint);
	}

	/** An unchanged field keeps its value, because a field drops line breaks. */
	read() {
		const text = this.control.value;
		if (text === this.initial) return this.value ?? text;
		return this.type === "address" ? withoutPrefix(text) : text;
	}

	mistake() {
		return new Mistake("form.argument", { type: this.type }, this.control);
	}
}

export class FunctionFields {
	/** Longer than the signature while that is being corrected. @type {Argument[]} */
	arguments = [];
	list = h("div", "stack");

	/** @param {Record<string, any>} action */
	constructor({ signature = "", data = "" }) {
		this.signature = codeInput("signature", decodeCall(signature, data) ? signature : "");
		this.data = codeInput("data", data);
		this.raw = field(t("edit.data"), this.data, t("edit.dataHint"));
		this.element = h("div", "stack", field(t("edit.signature"), this.signature, t("edit.signatureHint")), this.list, this.raw);
		this.signature.oninput = () => this.draw();
		this.draw();
	}

	/** Data that matches the function fills in its arguments. */
	draw() {
		const signature = parsed(this.signature.value);
		const values = decodeCall(this.signature.value, this.data.value.trim())?.values;
		this.raw.hidden = Boolean(signature);
		fill(this.list, signature?.parameters.map((parameter, i) => {
			const old = this.arguments[i];
			if (old?.type !== parameter.type || !old.control.value) this.arguments[i] = new Argument(parameter, values?.[i]);
			return this.arguments[i].draw(parameter.name || t("edit.argument", { number: i + 1 }));
		}));
	}

	shown() {
		return this.arguments.slice(0, this.list.children.length);
	}

	readData() {
		const data = this.data.value.trim().toLowerCase().replace(/^0x/, "");
		if (!/^([0-9a-f]{2})*$/.test(data)) throw new Mistake("form.hex", {}, this.data);
		return { data };
	}

	read() {
		if (!this.signature.value.trim()) return this.readData();
		const signature = parsed(this.signature.value)?.stored;
		if (!signature) throw new Mistake("form.signature", {}, this.signature);
		try {
			const data = encodeCall(signature, this.shown().map((each) => each.read()));
			return hasTreasuryCalls() ? { data, signature } : { data };
		} catch (error) {
			throw isRefusal(error, "malformed") ? this.arguments[Number(error.field)].mistake() : error;
		}
	}

	/** @param {bigint | string} chain */
	checkChain(chain) {
		const foreign = this.shown().find(({ type, control }) => type === "address" && !fitsChain(control.value, chain));
		if (foreign) throw new Mistake("form.addressChain", { chain: chainName(chain) }, foreign.control);
	}
}
