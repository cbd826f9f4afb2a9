// Conversion of CommonMark with tables into DOM nodes. markdown-it only parses:
// no HTML string is built, so an author's text cannot become markup.
//
// A ballot signs the whole text. Parts that Markdown normally hides, such as
// link titles, link definitions and surplus table cells, are therefore shown.
import MarkdownIt from "../vendor/markdown-it/index.js";
import { h, withoutOverrides } from "./dom.js";
import { labelledLink, withLinks } from "./links.js";
import { t } from "./words.js";

/** @typedef {ReturnType<typeof parser.parse>[number]} Token */

/** A short text can expand to so many elements that the page freezes. */
const TOKENS_MAX = 60_000;
const NESTING_MAX = 20;
/** A line of at least this length is assumed to be wrapped by an editor, and is
 * joined to the next. Shorter lines, as in an address, keep their breaks. */
const WRAPPED_LINE = 55;
/** The last character of a factor in a formula. Other scripts are excluded, because
 * some have no spaces around emphasis. */
const FACTOR_END = /[\p{N}\p{Sc}\p{sc=Latin})\]%]/u;
/** The text after a ">" that may mean "more than". */
const COMPARED = /^[=\d\p{Sc}]/u;

export class TooComplex extends Error {}

const parser = new MarkdownIt("commonmark", {
	html: false,
	maxNesting: NESTING_MAX,
}).enable("table");
parser.normalizeLink = parser.normalizeLinkText = String;
parser.block.State = class extends parser.block.State {
	/** @param {string} type @param {string} tag @param {Token["nesting"]} nesting */
	push(type, tag, nesting) {
		// At its nesting limit, the parser would drop text.
		if (this.tokens.length > TOKENS_MAX || this.level + nesting >= NESTING_MAX)
			throw new TooComplex();
		// The parser deletes tokens of this type.
		return super.push(type.replace("reference_", ""), tag, nesting);
	}
};

/** Removes bidirectional controls, which character references can produce.
 * @param {unknown} text */
const safe = (text) => withoutOverrides(`${text ?? ""}`);

/** @param {string} line of a table @returns {string[]} */
const cellsOf = (line) =>
	line
		.replace(/\\\|/g, "\u0000")
		.replace(/^[\s>]*\||\|\s*$/g, "")
		.split("|")
		.map((cell) => cell.replaceAll("\u0000", "|"));

class Renderer {
	tokens = 0;
	lineLength = 0;
	insideLink = false;
	/** The source levels of the headings that enclose the current section.
	 * @type {string[]} */
	headings = [];

	/** @param {string} text @param {number} topLevel of the headings */
	constructor(text, topLevel) {
		this.lines = text.split(/\r\n?|\n/);
		this.topLevel = topLevel;
	}

	/** Renders tokens up to the one that closes the current element.
	 * @param {IterableIterator<Token>} tokens @returns {(Node | string)[]} */
	nodes(tokens, depth = 0) {
		/** @type {(Node | string)[][]} */
		const parts = [];
		let previous = "";
		for (const token of tokens) {
			if (token.nesting < 0) break;
			if (++this.tokens > TOKENS_MAX || depth > NESTING_MAX)
				throw new TooComplex();
			if (token.type === "link_open") this.insideLink = true;
			const inner = token.nesting ? this.nodes(tokens, depth + 1) : [];
			// As emphasis, 2*3*4 would read as 234.
			if (/^(em|strong)$/.test(token.tag) && FACTOR_END.test(previous.slice(-1)))
				parts.push([token.markup, ...inner, token.markup]);
			else parts.push([this.node(token, inner)].flat());
			previous = token.content;
		}
		return parts.flat();
	}

	/** @param {Token} token @param {(Node | string)[]} inner
	 * @returns {Node | string | (Node | string)[]} */
	node(token, inner) {
		const content = safe(token.content);
		switch (token.type) {
			case "inline":
				this.lineLength = 0;
				return this.nodes((token.children ?? []).values());
			case "text":
				this.lineLength += content.length;
				return this.insideLink ? content : withLinks(content);
			case "softbreak":
			case "hardbreak": {
				const wrapped = this.lineLength >= WRAPPED_LINE;
				this.lineLength = 0;
				return wrapped && token.type === "softbreak" ? " " : h("br");
			}
			case "code_inline":
				this.lineLength += content.length;
				return h("code", "", content);
			case "fence":
			case "code_block":
				return h(
					"pre",
					{ dir: "auto" },
					token.info && h("small", "", token.info),
					content,
				);
			case "link_open":
				this.insideLink = false;
				return this.link(token, "href", inner);
			case "image":
				return this.link(token, "src", [`${t("text.image")}: ${content}`]);
			case "definition":
				return h("p", "quiet", this.source(token));
			case "heading_open":
				return this.heading(token, inner);
			case "list_item_open":
				return h("li", { value: token.info || undefined }, inner);
			case "ordered_list_open":
				return orderedList(/** @type {HTMLLIElement[]} */ (inner));
			case "table_open":
				return h(
					"div",
					{ class: "scroll", tabindex: 0, role: "group", "aria-label": t("text.table") },
					h("table", { dir: "auto" }, inner),
				);
			case "tr_open":
				return h("tr", "", inner, this.surplusCells(token, inner.length));
			case "th_open":
			case "td_open":
				return h(
					token.tag === "th" && inner.length ? "th" : "td",
					/right|center/.exec(safe(token.attrGet("style")))?.[0],
					h("bdi", "", inner),
				);
			case "bullet_list_open":
				return bulletList(token, inner);
			case "blockquote_open":
				return quotation(inner);
			default:
				return h(/** @type {"p"} */ (token.tag), "", inner);
		}
	}

	/** @param {Token} token */
	source(token) {
		return this.lines.slice(...(token.map ?? [0, 0])).join("\n");
	}

	/** @param {Token} row @param {number} columns */
	surplusCells(row, columns) {
		const surplus = cellsOf(this.source(row)).slice(columns).join("|").trim();
		return surplus && h("td", { dir: "auto" }, surplus);
	}

	/** @param {Token} token @param {string} attribute
	 * @param {(Node | string)[]} label */
	link(token, attribute, label) {
		const [address, title] = [attribute, "title"].map((name) =>
			safe(token.attrGet(name)),
		);
		return [
			...(this.insideLink
				? [...label, ` (${address})`]
				: labelledLink(address, label)),
			title && ` “${title}”`,
		];
	}

	/** Levels are renumbered, because a gap misleads screen readers.
	 * @param {Token} token @param {(Node | string)[]} inner */
	heading({ tag }, inner) {
		if (!inner.length) return [];
		this.headings = [...this.headings.filter((each) => each < tag), tag];
		const level = Math.min(this.topLevel + this.headings.length - 1, 6);
		return h(/** @type {"h3"} */ (`h${level}`), { dir: "auto" }, inner);
	}
}

/** Items keep a "+" or "-", because it may be the sign of an amount.
 * @param {Token} token @param {(Node | string)[]} items */
function bulletList({ markup }, items) {
	const list = h("ul", { dir: "auto" }, items);
	if (markup !== "*") list.style.listStyleType = `"${markup} "`;
	return list;
}

/** Keeps the ">" before a number, so that ">50%" is not shown as "50%".
 * @param {(Node | string)[]} blocks */
function quotation(blocks) {
	const [first] = blocks;
	const text = first instanceof HTMLParagraphElement && first.textContent;
	if (text && COMPARED.test(text)) first.prepend(">");
	return h("blockquote", "", blocks);
}

/** Items keep the author's numbers, which may be those of clauses, or days as in
 * "1. Januar" and "1. Juli".
 * @param {HTMLLIElement[]} items */
function orderedList(items) {
	const list = h("ol", { dir: "auto" }, items);
	const widest = items.reduce((most, item) => Math.max(most, item.value), 0);
	list.style.paddingInlineStart = `${`${widest}`.length + 2}ch`;
	return list;
}

/** @param {string} written @param {number} topLevel of the headings
 * @throws {TooComplex} */
export function markdown(written, topLevel) {
	const text = safe(written);
	return new Renderer(text, topLevel).nodes(parser.parse(text, {}).values());
}
