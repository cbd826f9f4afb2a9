// In-place DOM update for the dashboard. Unlike `merge` in lib/dom.js, it also
// updates the focused element, which must not show stale data. Event listeners
// are not copied, so elements declare their actions in attributes.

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
