// Brings the page up to date in place. Unlike `merge` it also changes what has
// the focus, which must not keep an old figure. Listeners are not carried over,
// so elements say by attributes what they do.

/** @param {Element} shown @param {Element} fresh */
function patchAttributes(shown, fresh) {
	for (const name of shown.getAttributeNames())
		if (!fresh.hasAttribute(name) && name !== "open" && name !== "tabindex")
			shown.removeAttribute(name);
	for (const { name, value } of fresh.attributes)
		if (shown.getAttribute(name) !== value) shown.setAttribute(name, value);
}

/** Gives `shown` the children of `fresh`. @param {Node} shown @param {Node} fresh */
export function patch(shown, fresh) {
	const old = [...shown.childNodes];
	const wanted = [...fresh.childNodes];
	wanted.forEach((child, i) => {
		const before = old[i];
		if (!before) shown.appendChild(child);
		else if (before.isEqualNode(child)) return;
		else if (before.nodeName !== child.nodeName) before.replaceWith(child);
		else if (before instanceof Element && child instanceof Element) {
			patchAttributes(before, child);
			patch(before, child);
		} else before.nodeValue = child.nodeValue;
	});
	for (const extra of old.slice(wanted.length)) extra.remove();
}
