// Small UI components of the dashboard. A status always has a symbol or a word
// as well as a colour.
import { h } from "../lib/dom.js";
import { roughly, shortKey } from "../lib/format.js";
import { quiet, said } from "../parts/basics.js";

/** @import { Child } from "../lib/dom.js" */
/** @import { Watched } from "./nodes.js" */

/** @type {Map<string, [tone: string, sign: string, word: string]>} */
const LEVELS = new Map([
	["good", ["good", "✓", "good"]],
	["warning", ["warn", "!", "warning"]],
	["critical", ["bad", "✕", "critical"]],
]);
const MARKS = new Map([
	["s", "signed"],
	["p", "proposed"],
	["m", "missed"],
]);

/** @param {string} level */
const lookOf = (level) => LEVELS.get(level) ?? ["plain", "–", "note"];

/** @param {string} level */
export const toneOf = (level) => lookOf(level)[0];

/** @param {string} level @param {Child[]} words */
export function state(level, ...words) {
	const [tone, sign, word] = lookOf(level);
	return h(
		"span",
		`state ${tone}`,
		h("span", { class: "sign", role: "img", "aria-label": word }, sign),
		h("span", "", ...words),
	);
}

/** @param {string} key */
export const keyOf = (key) => h("code", { title: key }, shortKey(key));

/** @param {string} key @param {string | null} [name] */
export const who = (key, name) => (name ? said(name) : keyOf(key));

/** A strip of the latest `most` blocks. A missed block has a shorter mark.
 * @param {string} blocks */
export function strip(blocks, most = 100) {
	const shown = [...blocks.slice(-most)];
	const missed = shown.filter((mark) => mark === "m").length;
	return h(
		"div",
		{
			class: "strip",
			role: "img",
			"aria-label": `${missed} of the last ${shown.length} blocks missed`,
		},
		[...Array(most - shown.length).fill(""), ...shown].map((mark) =>
			h("i", MARKS.get(mark) ?? ""),
		),
	);
}

/** @param {string} tone @param {number} share from 0 to 1 @param {string} label */
export const meter = (tone, share, label) =>
	h("progress", { class: tone, value: share, "aria-label": label });

/**
 * A table. On a phone each row becomes a block, with the column heading
 * beside each cell.
 * @template Row
 * @param {Row[]} rows
 * @param {string} none the text shown when there are no rows
 * @param {Record<string, false | ((row: Row) => Child)>} columns by heading
 */
export function table(rows, none, columns) {
	const shown = Object.entries(columns).flatMap(([head, cell]) =>
		cell ? [{ head, cell }] : [],
	);
	if (!rows.length) return quiet(none);
	const line = (/** @type {Row} */ row) =>
		h(
			"tr",
			"",
			shown.map(({ head, cell }) =>
				h("td", { "data-head": head }, h("div", "", cell(row) || "–")),
			),
		);
	const heads = shown.map(({ head }) => h("th", { scope: "col" }, head));
	return h(
		"table",
		"rows",
		h("thead", "", h("tr", "", heads)),
		h("tbody", "", rows.map(line)),
	);
}

/** The status of a node that has not responded recently.
 * @param {Watched} node */
export const silence = (node) =>
	node.problem
		? state("critical", `No response for ${roughly(Date.now() - node.heardAt)}`)
		: state("", "Loading…");
