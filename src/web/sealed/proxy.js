// The steps in which a proxy casts each member's ballot in a secret vote: SPEC hidden-votes 8.
import { voter } from "../lib/agenda.js";
import { checkName } from "../lib/checks.js";
import { h } from "../lib/dom.js";
import { askRows, session } from "../lib/session.js";
import { rich, t } from "../lib/words.js";
import { button, fold, quiet, said } from "../parts/basics.js";
import { form, submit } from "../parts/form.js";
import { readPeople } from "../parts/vote-minutes.js";
import { provenAccount } from "../protocol/proven.js";
import { voterOf } from "../protocol/tx.js";

/** @import { Answers, Proposal } from "../lib/answers.js" */
/** @import { Choice } from "../lib/voting.js" */
/** @import { Ballot as Place } from "../parts/ballot.js" */
/** @import { Ballot } from "../protocol/tx.js" */

/** @typedef {Answers["proxy.list"]["members"][0]} Represented */

/** @param {Represented} member */
const nameOf = ({ name, index }) => said(name ?? t("proxy.unnamed", { index }));

/** @param {Represented} member */
const heading = (member) => h("h2", "", rich("proxy.now", { name: nameOf(member) }));

/** The members whom the voter represents. The list is not verified, but the ledger refuses
 * a ballot for anybody else. */
export class ProxyDuties {
	/** @type {Represented[]} */
	members = [];
	/** The members with a verified receipt, which a lagging node may not report yet. */
	recorded = new Set();

	/** @param {number} proposal a secret vote that is open */
	constructor(proposal) {
		this.proposal = proposal;
	}

	async read() {
		const account = session.replaced ? session.entry?.account : voter()?.account;
		if (account) this.members = await askRows("proxy.list", "members", { proposal: this.proposal, account });
	}

	/** A node could otherwise exchange the names, and so the choices, of two members. The latest
	 * checkpoint usually suffices, which saves a wait during a countdown.
	 * @param {Represented} member */
	async verifyName(member) {
		const { value } = await provenAccount(session.client, member.account);
		if (value?.name !== member.name) await checkName(member);
	}

	/** Notes a verified ballot. Returns its confirmation, unless it is the proxy's own.
	 * @param {Represented} [member] */
	async record(member) {
		if (member) this.recorded.add(member.index);
		// Members may have voted in the meantime. An outdated list only leads to a refusal.
		if (this.members.length) await this.read().catch(() => null);
		return member && rich("proxy.recorded", { name: nameOf(member) });
	}

	/** @param {Represented} member */
	hasBallot({ cast_by, index }) {
		return Boolean(cast_by) || this.recorded.has(index);
	}

	/** The step for the next member without a ballot.
	 * @param {Place} place @param {Choice} [chosen] the choice that is shown above the step */
	prompt(place, chosen) {
		const waiting = this.members.filter((each) => !this.hasBallot(each));
		// The list is that of the account's old key. A pending key casts no ballot as a proxy.
		const member = !session.pending && waiting.find(({ can_cast }) => can_cast);
		if (!member) return waiting.length > 0 && h("p", "", t(place.standing.obstacle || session.pending ? "proxy.barred" : "proxy.omitted", { count: waiting.length }));
		const mark = () => place.markFor(member, heading(member));
		const buttons = chosen
			? [submit(t("proxy.same")), button(t("proxy.other"), mark)]
			: button(t("proxy.vote"), mark, "primary");
		const step = form("proxy", null, buttons, () => chosen && place.cast(chosen, member));
		return h("div", "stack change", heading(member), step, chosen && quiet(t("proxy.pattern")));
	}

	/** All members, so that the proxy can skip a member or change a ballot. @param {Place} place */
	list(place) {
		const rows = this.members.map((member) => {
			const name = nameOf(member);
			if (!member.can_cast) return quiet(rich(member.cast_by === "member" ? "proxy.voted" : member.cast_by ? "proxy.fixed" : "proxy.limit", { name }));
			const label = rich(this.hasBallot(member) ? "proxy.changeFor" : "proxy.voteFor", { name });
			return button(h("span", "", label), () => place.markFor(member, heading(member)), "entry");
		});
		return rows.length > 0 && !session.pending && fold(t("proxy.members", { count: rows.length }), rows);
	}
}

/** For each ballot of a receipt, the line that names the member if a proxy cast it.
 * @param {Ballot[]} ballots @param {string} account the signer
 * @param {(Proposal | null)[]} proposals null for a ballot whose voter may not exist */
export async function representedLines(ballots, account, proposals) {
	const signer = (await provenAccount(session.client, account)).value?.index;
	/** @type {HTMLElement[]} */
	const lines = [];
	for (const shown of new Set(proposals)) {
		const own = ballots.filter((each, i) => proposals[i] === shown && voterOf(each) !== signer);
		if (shown?.privacy !== "secret" || signer === undefined || !own.length) continue;
		const name = await readPeople(own.map(voterOf), shown);
		for (const each of own)
			lines[ballots.indexOf(each)] = h("p", "", rich("proxy.receiptFor", { name: name(voterOf(each)) }));
	}
	return lines;
}
