// The page of one person, with their history and ballots.
import { h } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { ask, askRows, session } from "../lib/session.js";
import { power } from "../lib/units.js";
import { t } from "../lib/words.js";
import { actCard } from "../parts/acts.js";
import { facts, fold, linkButton, quiet, row, said } from "../parts/basics.js";
import { ballotHistory } from "../parts/history.js";
import { personActions } from "./actions.js";
import { shownName, stateBadge, withContacts } from "./directory.js";
import { mailState, rosterNotice, sendButton } from "./links.js";
import { particulars, readRoles, roleBadges } from "./list.js";

/** @param {string} key any key that the account has had @param {import("./roster.js").Roster} roster */
export async function profilePage(key, roster) {
	const [entry] = withContacts([await ask("member.get", { account: key })], roster);
	const { account, state } = entry;
	const [voter, ballots, acts, roles, actions] = await Promise.all([
		ask("voter.get", { account }),
		ballotHistory(account),
		askRows("register.acts", "acts", { account }),
		readRoles(),
		personActions(entry, roster),
	]);
	const delegated = voter.delegations_received.weight;
	return [
		h("h1", { "data-id": account }, shownName(entry)),
		particulars(entry) && quiet(said(particulars(entry))),
		row(roleBadges(roles.get(account)), stateBadge(entry), mailState(entry)),
		facts(
			[t("member.joined"), entry.joined_ms && moment(entry.joined_ms)],
			[t("registrar.expires"), state === "invited" && moment(entry.expires_ms ?? null)],
			[t("power.own"), !session.oneVoteEach && power(voter.stake_mature, voter.scale)],
			[t("member.delegated"), Number(delegated) > 0 && power(delegated)],
		),
		rosterNotice(roster),
		row(
			state === "member" && account !== session.me?.account && linkButton(`/power/${account}`, t("delegate.title")),
			sendButton(entry, roster),
		),
		h("div", "card person-actions", actions),
		acts.length > 0 && [h("h2", "", t("show.history")), ...acts.map(actCard)],
		h("h2", "", t("member.ballots")),
		voter.participation.eligible > 0 && quiet(t("member.tookPart", voter.participation)),
		ballots,
		fold(t("details"), facts([t("key.public"), h("code", "", account)])),
	];
}
