// The notices on the ballots that a proxy casts in a secret vote: SPEC hidden-votes 8.
import { voter } from "../lib/agenda.js";
import { h } from "../lib/dom.js";
import { askRows, session } from "../lib/session.js";
import { readProposal } from "../lib/voting.js";
import { rich, t } from "../lib/words.js";
import { link, notice, people, proposalLink, quiet } from "../parts/basics.js";
import { readPeople } from "../parts/vote-minutes.js";
import { CheckFailed } from "../protocol/errors.js";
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
	return () => [
		included.length > 0 &&
			notice(
				"info readers",
				h("p", "", rich("proxy.casts", { count: included.length, names: namesOf(included) })),
				quiet(t("proxy.pattern")),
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

/** @param {Ballot[]} ballots all for the same proposal @param {boolean} isAccepted */
async function proxyItem(ballots, isAccepted) {
	const [{ proposal, id }] = ballots;
	const shown = await readProposal(proposal);
	if (isAccepted && id !== shown.id) throw new CheckFailed("proposal", "the ballot is for another text");
	// A refused ballot can name an account that does not exist.
	const indices = isAccepted ? ballots.map(voterOf) : [];
	const name = await readPeople(indices, shown);
	const names = h("span", "", indices.map((each, i) => [i > 0 && ", ", name(each)]));
	const lines = [
		h("p", "", proposalLink(shown)),
		isAccepted && h("p", "", rich("proxy.receiptFor", { count: ballots.length, names })),
	];
	return { shown, lines, stands: false, reason: "", later: null };
}

/** Separates the signer's own ballots in a receipt from those that it cast as a proxy, which
 * become one item for each proposal.
 * @param {Ballot[]} ballots @param {{account: string, code: number | null}} proven */
export async function separateProxied(ballots, { account, code }) {
	const signer = (await provenAccount(session.client, account)).value?.index;
	const proxied = ballots.filter((each) => each.hidden && voterOf(each) !== signer);
	const groups = [...new Set(proxied.map(({ proposal }) => proposal))].map((number) =>
		proxied.filter(({ proposal }) => proposal === number),
	);
	return {
		own: ballots.filter((each) => !proxied.includes(each)),
		proxied: await Promise.all(groups.map((group) => proxyItem(group, code === 0))),
	};
}
