// A holder's part in votes. The holder can fill in a ballot while the voting power is being
// attested, which may be before the account exists.
import { agendaOf } from "../lib/agenda.js";
import { ask, askRows, session } from "../lib/session.js";
import { readProposal } from "../lib/voting.js";
import { lacksPower, powerRequest } from "./requests.js";
import { holder, settledKey } from "./session.js";

/** @import { Row, Standing } from "../lib/answers.js" */
/** @import { HolderKey } from "./session.js" */

export const isHolder = () => Boolean(holder());

/** The voting key whose holder has attested power, by proposal. @type {Map<number, string>} */
const attested = new Map();

/** Whether the key in use can vote without a request for voting power. @param {number} proposal */
export const isAttested = (proposal) =>
	isHolder() && holder()?.account === settledKey && attested.get(proposal) === settledKey;

/** @param {Row} about @returns {Standing} */
const withoutAccount = (about) => ({
	...about,
	may_vote: false,
	obstacle: { why: "power_unknown", until_ms: null, stake: null },
	own: null,
	borrowed: null,
	ballot: null,
	lent: [],
});

/** @param {number} [proposal] */
async function reported(proposal) {
	const account = session.me?.account;
	if (account && proposal) return (await ask("voter.agenda", { account, proposal })).votes;
	if (account) return agendaOf(account);
	const rows = proposal
		? [await readProposal(proposal)]
		: await askRows("proposal.list", "proposals", {
				state: "open",
				sort: "closing",
				ascending: true,
				tallies: true,
			});
	return rows.map(withoutAccount);
}

/** @param {HolderKey} entry @param {Standing} vote @returns {Promise<Standing>} */
async function withRequest(entry, vote) {
	if (vote.may_vote && Number(vote.own?.weight) > 0) attested.set(vote.proposal, entry.account);
	else attested.delete(vote.proposal);
	const why = vote.obstacle?.why ?? "";
	if (!["power_unknown", "too_little_stake"].includes(why)) return vote;
	if (vote.state !== "voting") return { ...vote, obstacle: null };
	const request = await powerRequest(entry, vote.proposal);
	if (why === "power_unknown" && !lacksPower(request?.status))
		return { ...vote, may_vote: true, obstacle: null, isPowerUnknown: request?.status?.state !== "attested" };
	return { ...vote, obstacle: { why: "no_power", until_ms: null, stake: null } };
}

/** @param {number} [proposal] (default: all open and upcoming votes) */
export async function holderStandings(proposal) {
	const entry = holder();
	if (!entry) return [];
	return Promise.all((await reported(proposal)).map((vote) => withRequest(entry, vote)));
}

/** The attested voting power at the newest reading, or undefined if it is not known. */
export async function proposerPower() {
	const entry = holder();
	const request = entry && (await powerRequest(entry));
	const status = request?.isLost ? undefined : request?.status;
	return status?.state === "attested" ? status.power?.toString() : undefined;
}
