// The wait of a holder's transaction for the attestation of its voting power.
import { focusOn, h } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { navigation } from "../lib/route.js";
import { session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { button, quiet, row } from "../parts/basics.js";
import { Refusal } from "../protocol/errors.js";
import { lacksPower, powerRequest } from "./requests.js";
import { holder } from "./session.js";
import { isAttested } from "./standing.js";
import { announce, statusText } from "./status.js";

/** @import { Payload } from "../protocol/tx.js" */
/** @import { Request } from "./requests.js" */
/** @import { HolderKey } from "./session.js" */

/** Shows the wait below the form that is being sent. Screen readers ignore changes inside a
 * busy form.
 * @param {Request} request @param {AbortController} wait */
function showWait(request, wait) {
	const reason = h("div", { class: "stack", role: "status" });
	const stop = row(button(t("holder.stop"), () => wait.abort()));
	const attributes = { class: "stack", "data-touched": true };
	const element = h("div", attributes, reason, quiet(t("holder.kept")), stop);
	const form = document.querySelector("form[aria-busy=true]");
	const focused = document.activeElement;
	// The choice has been read, so a change would not be sent.
	const controls = form?.querySelectorAll(":is(fieldset, button):enabled") ?? [];
	for (const each of controls) each.toggleAttribute("disabled", true);
	form?.after(element);
	focusOn(element);
	return {
		update() {
			if (!form?.previousElementSibling?.matches("gov-power-note"))
				announce(reason, statusText(request));
		},
		remove() {
			for (const each of controls) each.removeAttribute("disabled");
			if (element.contains(document.activeElement) && focused instanceof HTMLElement)
				focused.focus();
			element.remove();
		},
	};
}

/** Leaving the page ends the wait, or the ballot could replace a later ballot.
 * @param {Request} request @param {AbortController} wait */
async function verdict(request, wait) {
	const { signal } = wait;
	if (request.status?.state === "attested" && !signal.aborted) return;
	const shown = showWait(request, wait);
	let unfollow = () => {};
	await new Promise((resolve) => {
		const check = () => (request.isOver || signal.aborted ? resolve(null) : shown.update());
		signal.addEventListener("abort", check);
		unfollow = request.follow(check);
		check();
	});
	unfollow();
	shown.remove();
	if (signal.aborted) throw new Mistake("form.notSent");
	if (request.error) throw request.error;
	if (request.status?.state === "refused")
		throw new Refusal(`${request.status.reason}`, request.status.text);
}

/** Council members and authors act without voting power, also while the endpoints fail.
 * @param {HolderKey} entry @param {Payload} payload */
async function needsRequest({ account, grant }, { vote, submit, publish, office }) {
	if (vote) return !vote.ballots.every(({ proposal }) => isAttested(Number(proposal)));
	if (submit || publish || office) return true;
	return (await session.client.call("power.holder", { address: grant.address })).key !== account;
}

/** Resolves once the ledger has the voting power that a transaction needs: for each ballot
 * or nomination at its proposal's reading, and otherwise at the newest reading.
 * @param {Payload} payload */
export async function awaitPower(payload) {
	const entry = holder();
	if (!entry || !(await needsRequest(entry, payload))) return;
	const wait = new AbortController();
	const { signal } = wait;
	addEventListener("hashchange", () => wait.abort(), { signal });
	navigation.addEventListener("go", () => wait.abort(), { signal });
	try {
		const { vote, office } = payload;
		const proposals = vote?.ballots.map((each) => each.proposal) ?? [office?.proposal];
		for (const proposal of proposals) {
			const request = await powerRequest(entry, proposal, Boolean(vote));
			if (!request) throw new Mistake("holder.noReading");
			await verdict(request, wait);
			if (vote ? lacksPower(request.status) : !session.me && request.status?.state === "no_power")
				throw new Mistake(request.isLost ? "holder.lost" : "holder.needsPower", { time: moment(request.reading.time_ms) });
		}
	} finally {
		wait.abort();
	}
}
