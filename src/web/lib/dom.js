// DOM helpers. A string always becomes a text node, never markup.

/** @typedef {Node | string | false | null | undefined} Leaf */
/** @typedef {Leaf | (Leaf | Leaf[])[]} Child */
/** @typedef {Record<string, string | number | boolean | undefined |
 *	((event: any) => unknown)>} Attributes */

/** Removes the bidirectional controls that could reorder the surrounding text.
 * @param {string} text */
export const withoutOverrides = (text) =>
	text.replace(/[\u202a-\u202e\u2066-\u2069]/g, "");

/** @param {Child[]} children */
const present = (children) =>
	/** @type {(Node | string)[]} */ (children.flat(2).filter(Boolean));

/**
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Attributes | string} attributes a string is the class
 * @param {Child[]} children
 */
export function h(tag, attributes = {}, ...children) {
	const element = document.createElement(tag);
	const all =
		typeof attributes === "string"
			? { class: attributes || undefined }
			: attributes;
	for (const [name, value] of Object.entries(all)) {
		if (typeof value === "function")
			element.addEventListener(name.slice(2), value);
		else if (value !== false && value !== undefined)
			element.setAttribute(name, value === true ? "" : `${value}`);
	}
	return fill(element, ...children);
}

/** @template {Element} E @param {E} element @param {Child[]} children */
export function fill(element, ...children) {
	element.replaceChildren();
	for (const child of present(children)) element.append(child);
	return element;
}

/** An element of index.html. @param {string} id */
export const byId = (id) =>
	/** @type {HTMLElement} */ (document.getElementById(id));

/** Moves the focus to an element that is not a form control.
 * @param {HTMLElement | null} element */
export function focusOn(element) {
	element?.setAttribute("tabindex", "-1");
	element?.focus();
}

/** @param {Element} element */
function isInUse(element) {
	const touched = "[data-touched], details[open]";
	const selection = getSelection();
	return (
		element.contains(document.activeElement) ||
		element.matches(touched) ||
		element.querySelector(touched) ||
		(!selection?.isCollapsed && selection?.containsNode(element, true))
	);
}

/** Indexes children by id, or by position among siblings of the same tag and
 * class.
 * @param {Element} parent @returns {Map<string, Element>} */
function keyed(parent) {
	const seen = new Map();
	return new Map(
		[...parent.children].map((child) => {
			const kind = child.id || `${child.tagName}.${child.className}`;
			seen.set(kind, (seen.get(kind) ?? 0) + 1);
			return [`${kind} ${seen.get(kind)}`, child];
		}),
	);
}

/**
 * Replaces the children of `shown` with those of `fresh`, except children
 * that the member is using. These are not moved either, because that would
 * drop the focus. If they have `data-merge`, they are merged recursively.
 * @param {Element} shown @param {Element} fresh
 */
export function merge(shown, fresh) {
	const old = keyed(shown);
	/** @type {Element | undefined} */
	let last;
	for (const [key, child] of keyed(fresh)) {
		const before = old.get(key);
		old.delete(key);
		if (before && isInUse(before)) {
			if (before.hasAttribute("data-merge")) merge(before, child);
			last = before;
			continue;
		}
		before?.remove();
		shown.insertBefore(child, last ? last.nextSibling : shown.firstChild);
		last = child;
	}
	for (const child of old.values()) if (!isInUse(child)) child.remove();
}

/** @param {string} name @param {BlobPart} content @param {string} type */
export function download(name, content, type) {
	const href = URL.createObjectURL(new Blob([content], { type }));
	h("a", { href, download: name }).click();
	setTimeout(() => URL.revokeObjectURL(href), 60_000);
}
