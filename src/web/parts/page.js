// The element that contains the current page and refreshes it.
import { fill, focusOn, h, merge } from "../lib/dom.js";
import { markStale } from "../lib/live.js";
import { problemPage } from "./problem.js";

/** @import { Child } from "../lib/dom.js" */
/** @import { Interest } from "../lib/live.js" */
/** @import { Route } from "../lib/route.js" */

/** A module in pages/. If it exports `live`, the page is refreshed after
 * events. `firstReads` starts reads that can share a request with those of the session.
 * @typedef {{default: (route: Route) => Promise<Child>,
 *	live?: (route: Route) => Interest, firstReads?: (route: Route) => unknown}} View */

/** Identifies the content that a signature on this page would agree to.
 * @param {Element} page */
const subjectId = (page) => page.querySelector("h1")?.dataset.id;

/** @param {Element} page */
const layoutOf = (page) => page.querySelector("h1")?.dataset.layout;

/** @param {Element} page @returns {import("./ballot.js").Ballot | null} */
const ballotOf = (page) => page.querySelector("gov-ballot");

export class Page extends HTMLElement {
	/** Undefined while the page is empty or shows an error. @type {View | undefined} */
	view;
	/** Whether it shows an error that no refresh may replace. */
	hasFailed = false;
	/** Whether it shows the entrance of a members-only site. */
	isLocked = false;
	#submissions = new MutationObserver((_, observer) => {
		observer.disconnect();
		markStale();
	});

	/** @param {Route} route
	 * @param {(error: unknown) => Child} failure shown after a failed proof */
	constructor(route, failure = problemPage) {
		super();
		this.failure = failure;
		this.route = route;
		this.dataset.name = route.name;
	}

	/** Builds the view, and fills or updates the page with it.
	 * @param {View} view
	 * @returns {Promise<{notice?: string | HTMLElement} | undefined>} nothing, unless the member now sees another page */
	async show(view) {
		if (this.hasFailed || (this.view && !view.live)) return undefined;
		const fresh = h("div", "", await view.default(this.route));
		if (this.hasFailed) return undefined;
		if (this.view) return this.#update(fresh);
		this.view = view;
		this.isLocked = false;
		fill(this, [...fresh.childNodes]);
		return {};
	}

	/** @param {Element} fresh */
	#update(fresh) {
		// Merging could leave one text beside the form that signs another.
		if (subjectId(fresh) !== subjectId(this)) return this.#leave(fresh);
		if (layoutOf(fresh) === layoutOf(this)) merge(this, fresh);
		else if (ballotOf(this)?.isUnconfirmed) return this.#leave(fresh);
		else this.#changeLayout(fresh);
		return undefined;
	}

	/** Whether a submission is in progress. If so, its end refreshes the page. @param {Element | null} part */
	#awaitsSubmission(part) {
		const form = part?.querySelector("form[aria-busy=true]");
		if (form) this.#submissions.observe(form, { attributeFilter: ["aria-busy"] });
		return Boolean(form);
	}

	/** Replaces everything, once the outcome of a ballot in progress is known. @param {Element} fresh */
	#leave(fresh) {
		const ballot = ballotOf(this);
		if (!this.isConnected || this.#awaitsSubmission(ballot)) return undefined;
		const notice = ballot?.removalNotice(ballotOf(fresh)) ?? "";
		fill(this, [...fresh.childNodes]);
		return { notice };
	}

	/** Also replaces the elements in use. @param {Element} fresh */
	#changeLayout(fresh) {
		if (this.#awaitsSubmission(this)) return;
		const hadFocus = this.contains(document.activeElement);
		fill(this, [...fresh.children]);
		if (hadFocus) focusOn(this.querySelector("h1"));
	}

	/** Replaces the page with an error. After a failed proof, nothing on it
	 * may be trusted or signed.
	 * @param {unknown} error */
	fail(error) {
		this.view = undefined;
		this.hasFailed = true;
		fill(this, this.failure(error));
	}
}
customElements.define("gov-page", Page);
