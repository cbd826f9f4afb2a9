// The element that contains the current page and refreshes it.
import { fill, focusOn, h, merge } from "../lib/dom.js";
import { markStale } from "../lib/live.js";
import { reload } from "../lib/route.js";
import { CheckFailed } from "../protocol/errors.js";
import { problemPage } from "./problem.js";

/** @import { Child } from "../lib/dom.js" */
/** @import { Interest } from "../lib/live.js" */
/** @import { Route } from "../lib/route.js" */

/** A module in pages/. If it exports `live`, the page is refreshed after
 * events.
 * @typedef {{default: (route: Route) => Promise<Child>,
 *	live?: (route: Route) => Interest}} View */

/** Identifies the content that a signature on this page would agree to.
 * @param {Element} page */
const subjectId = (page) => page.querySelector("h1")?.dataset.id;

/** @param {Element} page */
const layoutOf = (page) => page.querySelector("h1")?.dataset.layout;

/** @param {Element} page @returns {import("./ballot.js").Ballot | null} */
const ballotOf = (page) => page.querySelector("gov-ballot");

export class Page extends HTMLElement {
	/** @param {Route} route
	 * @param {(error: unknown) => Child} failure shown after a failed proof */
	constructor(route, failure = problemPage) {
		super();
		this.failure = failure;
		this.route = route;
		this.dataset.name = route.name;
	}

	/** @param {View} view */
	async show(view) {
		fill(this, await view.default(this.route));
		this.view = view;
	}

	async refresh() {
		if (!this.view?.live) return;
		try {
			const fresh = h("div", "", await this.view.default(this.route));
			// Merging could leave one text beside the form that signs another.
			if (subjectId(fresh) !== subjectId(this)) this.leave(fresh);
			else if (layoutOf(fresh) === layoutOf(this)) merge(this, fresh);
			else if (ballotOf(this)?.isUnconfirmed) this.leave(fresh);
			else this.changeLayout(fresh);
		} catch (error) {
			if (!(error instanceof CheckFailed)) throw error;
			this.fail(error);
		}
	}

	/** Loads the page again, once the outcome of a ballot in progress is known.
	 * @param {Element} fresh */
	leave(fresh) {
		if (!this.isConnected) return;
		const ballot = ballotOf(this);
		if (ballot?.querySelector("[aria-busy=true]")) markStale();
		else reload(ballot?.removalNotice(ballotOf(fresh)));
	}

	/** Also replaces the elements in use, once no submission is in progress.
	 * @param {Element} fresh */
	changeLayout(fresh) {
		if (this.querySelector("form[aria-busy=true]")) {
			markStale();
			return;
		}
		const hadFocus = this.contains(document.activeElement);
		fill(this, [...fresh.children]);
		if (hadFocus) focusOn(this.querySelector("h1"));
	}

	/** Replaces the page with an error. After a failed proof, nothing on it
	 * may be trusted or signed.
	 * @param {unknown} error */
	fail(error) {
		this.view = undefined;
		fill(this, this.failure(error));
	}
}
customElements.define("gov-page", Page);
