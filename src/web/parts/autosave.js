// The element that saves the controls of its parent as they change, and restores
// them when the same form is shown again for the same account.
//
// Passwords, files, read-only controls and everything within `data-transient` are
// never saved. A component with other state takes part by having the attribute
// `data-saved="NAME"` and a property `value` that JSON can represent.
// The input of a form within `data-tab-only` ends with the tab.
import { fill, h } from "../lib/dom.js";
import { reload } from "../lib/route.js";
import { session } from "../lib/session.js";
import { UnsentInput, isSame } from "../lib/unsent.js";
import { t } from "../lib/words.js";
import { button, notice, quiet } from "./basics.js";

/** @import { Values } from "../lib/unsent.js" */
/** @import { Page } from "./page.js" */

const CONTROLS = "input, textarea, select, [data-saved]";
const NEVER =
	"[type=password], [type=file], [type=hidden], [readonly], [data-transient]";

/** @param {HTMLInputElement} control */
const property = ({ type }) =>
	["checkbox", "radio"].includes(type) ? "checked" : "value";

/** The controls to save, by name. A repeated name gets a number.
 * @param {Element} parent */
function controlsOf(parent) {
	/** @type {Map<string, HTMLInputElement>} */
	const controls = new Map();
	const seen = new Map();
	for (const each of parent.querySelectorAll(CONTROLS)) {
		const control = /** @type {HTMLInputElement} */ (each);
		if (control.closest(NEVER) || control.closest("[data-autosave]") !== parent)
			continue;
		const option = property(control) === "checked" ? `=${control.value}` : "";
		const name = (control.dataset.saved ?? control.name) + option;
		const count = (seen.get(name) ?? 0) + 1;
		seen.set(name, count);
		controls.set(count > 1 ? `${name} ${count}` : name, control);
	}
	return controls;
}

/** @param {Element} parent @returns {Values} */
const valuesOf = (parent) =>
	Object.fromEntries(
		[...controlsOf(parent)].map(([name, each]) => [name, each[property(each)]]),
	);

/** @param {Element | null} element */
function unfold(element) {
	const fold = element?.closest("details");
	if (!fold) return;
	fold.open = true;
	unfold(fold.parentElement);
}

/** Sets a control as the member would. Returns false if it cannot have the value.
 * @param {HTMLInputElement | undefined} control @param {unknown} value */
function restore(control, value) {
	if (!control) return !value;
	if (isSame(control[property(control)], value)) return true;
	const options = [...control.querySelectorAll("option")];
	if (control.matches("select") && !options.some((each) => each.value === value))
		return false;
	Object.assign(control, { [property(control)]: value });
	unfold(control);
	for (const type of ["input", "change"])
		control.dispatchEvent(new Event(type, { bubbles: true }));
	return true;
}

/** Identifies a form by its page, section and name.
 * @param {Element} form */
function placeOf(form) {
	const route = /** @type {Page | null} */ (form.closest("gov-page"))?.route;
	// The arguments of an invitation contain its secret.
	const args = route?.name === "join" ? [] : route?.args;
	const section = form.closest("[id]")?.id;
	return [route?.name, args, section, form.getAttribute("name")].join("/");
}

class Autosave extends HTMLElement {
	/** @param {HTMLElement} parent @param {string | undefined} subject @param {string | undefined} account */
	constructor(parent, subject, account) {
		super();
		this.account = account;
		this.className = "stack";
		this.parent = parent;
		this.subject = subject;
	}

	connectedCallback() {
		if (this.unsent) return;
		const { account, parent, subject } = this;
		const unsent = new UnsentInput(account, subject ?? placeOf(parent), Boolean(parent.closest("[data-tab-only]")));
		const initial = valuesOf(parent);
		this.unsent = unsent;
		// Restoring a control can create other controls and options, so each is
		// looked up again, and those that fail get a second attempt.
		const fails = (/** @type {[string, unknown]} */ [name, value]) =>
			!restore(controlsOf(parent).get(name), value);
		const saved = Object.entries(unsent.read() ?? {});
		const complete = !saved.filter(fails).filter(fails).length;
		if (!complete || !isSame(valuesOf(parent), initial)) this.announce(complete);
		else if (unsent.values) unsent.forget();
		const save = () => {
			const values = valuesOf(parent);
			if (isSame(values, initial)) unsent.forget();
			else unsent.write(values);
		};
		parent.addEventListener("input", save);
	}

	/** @param {boolean} complete */
	announce(complete) {
		const discard = button(t("form.discard"), () => {
			if (!confirm(t("form.discardSure"))) return;
			this.forget();
			reload();
		});
		fill(
			this,
			h("div", "row spread", quiet(t("form.restored")), discard),
			!complete && notice("warn", t("form.restoredPartly")),
		);
	}

	forget() {
		this.unsent?.forget();
		fill(this);
	}
}
customElements.define("gov-autosave", Autosave);

/** Saves the controls in `parent`, except those within another such parent.
 * @param {HTMLElement} parent
 * @param {string} [subject] identifies the input on every page (default: the
 *	page, the nearest id and the name of the form)
 * @param {boolean} [isOfVisitor] whether it returns regardless of the key in use, in this tab only */
export function autosave(parent, subject, isOfVisitor = false) {
	parent.toggleAttribute("data-autosave", true);
	parent.prepend(new Autosave(parent, subject, isOfVisitor ? undefined : session.entry?.account));
}

/** Deletes the saved input after it has been sent.
 * @param {Element} parent as passed to `autosave` */
export function forgetInput(parent) {
	for (const child of parent.children) if (child instanceof Autosave) child.forget();
}

/** Reports a change that a script made, so that it is saved.
 * @param {Element} element */
export const changed = (element) =>
	element.dispatchEvent(new Event("input", { bubbles: true }));
