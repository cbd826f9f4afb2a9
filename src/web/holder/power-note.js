// The element that requests and shows the holder's voting power.
import { fill, h } from "../lib/dom.js";
import { reload } from "../lib/route.js";
import { t } from "../lib/words.js";
import { button, notice, row } from "../parts/basics.js";
import { problem } from "../parts/problem.js";
import { delegationView } from "./delegation.js";
import { lacksPower, powerRequest } from "./requests.js";
import { forgetKey, holder } from "./session.js";
import { switchNotice } from "./sign-in.js";
import { isAttested } from "./standing.js";
import { announce, statusText } from "./status.js";

/** @import { Standing } from "../lib/answers.js" */
/** @import { Child } from "../lib/dom.js" */
/** @import { Request } from "./requests.js" */

export class PowerNote extends HTMLElement {
	region = h("div", { class: "stack", role: "status" });
	advice = h("div", "stack");
	/** @type {(() => void) | undefined} */
	unfollow;

	/** @param {number} [proposal] whose voting has opened (default: the newest reading)
	 * @param {{advises?: boolean, isTooLittle?: boolean, onPower?: () => void}} [options] With
	 * `isTooLittle`, the attested power is below the vote's minimum. */
	constructor(proposal, { advises = true, isTooLittle = false, onPower } = {}) {
		super();
		this.className = "stack";
		this.proposal = proposal;
		this.advises = advises;
		this.isTooLittle = isTooLittle;
		this.onPower = onPower;
		fill(this, switchNotice(), this.region, this.advice);
	}

	connectedCallback() {
		this.start().catch((error) => fill(this.region, problem(error)));
	}

	disconnectedCallback() {
		this.unfollow?.();
		this.unfollow = undefined;
	}

	async start() {
		const entry = holder();
		const request = entry && (await powerRequest(entry, this.proposal));
		if (!request) announce(this.region, notice("info", t("holder.noReading")));
		if (!request || !this.isConnected) return;
		this.unfollow?.();
		this.unfollow = request.follow(() => this.draw(request));
		this.draw(request);
	}

	/** @param {Request} request */
	draw(request) {
		const { status, error, entry } = request;
		const isPowerless =
			lacksPower(status) || (this.isTooLittle && status?.state === "attested");
		announce(this.region, statusText(request, isPowerless, this.proposal !== undefined));
		// The ballot form follows this element.
		if (this.nextElementSibling instanceof HTMLFormElement)
			this.nextElementSibling.hidden = isPowerless;
		const signAgain = async () => {
			await forgetKey(entry);
			reload();
		};
		fill(
			this.advice,
			isPowerless && !request.isLost && this.advises && delegationView(entry.grant.address),
			(Boolean(error) || status?.state === "refused") &&
				row(
					button(t("again"), () => reload()),
					!error && button(t("holder.signAgain"), signAgain),
				),
		);
		if (status?.state === "attested" && !isPowerless) this.onPower?.();
	}
}
customElements.define("gov-power-note", PowerNote);

/** The note above a holder's ballot form, or in its place. @param {Standing} standing
 * @param {Child} power the line with the voting power of `standing` */
export function ballotNote({ proposal, may_vote, obstacle, own }, power) {
	if (may_vote && Number(own?.weight) > 0 && isAttested(proposal)) return h("div", "stack", switchNotice(), power);
	return holder() && (may_vote || obstacle?.why === "no_power")
		? new PowerNote(proposal, { isTooLittle: !may_vote })
		: undefined;
}
