// The notices on the ballots that a proxy casts in a secret vote: SPEC hidden-votes 8.
import { voter } from "../lib/agenda.js";
import { h } from "../lib/dom.js";
import { shortKey } from "../lib/format.js";
import { askRows, session } from "../lib/session.js";
import { rich, t } from "../lib/words.js";
import { link, notice, people, quiet } from "../parts/basics.js";
import { field, select } from "../parts/form.js";
import { readPeople } from "../parts/vote-minutes.js";
import { provenAccount } from "../protocol/proven.js";
import { voterOf } from "../protocol/tx.js";

/** @import { Answers, Proposal } from "../lib/answers.js" */
/** @import { Sent } from "../protocol/sender.js" */
/** @import { Ballot } from "../protocol/tx.js" */

/** @param {Answers["proxy.list"]["members"]} members */
const namesOf = (members) =>
	people(members.map(({ account }) => account), members.map(({ name }) => name));

/** Returns the function that makes a ballot's notice on the members whom the voter
 * represents. The list is not verified. @param {Proposal} shown a secret vote that is open */
export async function proxyNotice({ proposal }) {
	const account = voter()?.account;
	const members = account ? await askRows("proxy.list", "members", { proposal, account }) : [];
	const included = members.filter(({ can_cast }) => can_cast);
	const omitted = members.filter(({ can_cast, cast_by }) => !can_cast && cast_by !== "member");
	const options = [
		["", t("proxy.forAll")],
		[`${account}`, t("proxy.forMe")],
		...included.map((each) => [each.account, t("proxy.forOne", { name: each.name ?? shortKey(each.account) })]),
	];
	return () => [
		included.length > 0 &&
			notice(
				"info readers",
				h("p", "", rich("proxy.casts", { count: included.length, names: namesOf(included) })),
				quiet(t("proxy.pattern")),
				field(t("proxy.castFor"), select(`only-${proposal}`, options)),
			),
		omitted.length > 0 &&
			notice("warn readers", h("p", "", rich("proxy.omitted", { names: namesOf(omitted) }))),
	];
}

/** The lines of a confirmation. @param {Sent} sent */
export const proxiedLines = ({ proxied = [] }) =>
	proxied.map(({ tx, proposal, count }) =>
		h("p", "", t("proxy.recorded", { count, number: proposal }), " ", link(`/receipt/${tx}`, t("proxy.receipt"))),
	);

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
