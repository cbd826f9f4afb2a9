// A form followed by a preview. The preview has its own history entry, so that the
// browser's Back button returns to the form.
import { fill, focusOn } from "../lib/dom.js";

export class Steps extends HTMLElement {
	hash = location.hash;

	onHistory = () => {
		if (location.hash !== this.hash) return;
		if (history.state?.preview) this.form.requestSubmit();
		else this.edit();
	};

	/** @param {HTMLFormElement} form whose submission calls `preview` and signs
	 *	nothing, because Forward submits it again */
	constructor(form) {
		super();
		this.className = "stack";
		this.form = form;
		fill(this, form);
	}

	connectedCallback() {
		addEventListener("popstate", this.onHistory);
	}

	disconnectedCallback() {
		removeEventListener("popstate", this.onHistory);
	}

	/** @param {HTMLElement} shown */
	preview(shown) {
		if (!this.isConnected || location.hash !== this.hash) return;
		if (!history.state?.preview)
			history.pushState({ ...history.state, preview: true }, "");
		this.toggleAttribute("data-touched", true);
		focusOn(fill(this, shown));
		this.scrollIntoView();
	}

	/** Changes the form, which saves its input only while it is on the page, and previews it again.
	 * @param {() => void} change */
	revise(change) {
		fill(this, this.form);
		change();
		this.form.requestSubmit();
	}

	edit() {
		if (history.state?.preview) history.back();
		else focusOn(fill(this, this.form));
	}
}
customElements.define("gov-steps", Steps);
