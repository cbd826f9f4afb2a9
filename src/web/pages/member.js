// Public profile of one member.
import { privateSite } from "../lib/access.js";
import { departureOf } from "../lib/departure.js";
import { h } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { ask, askRows, session } from "../lib/session.js";
import { power } from "../lib/units.js";
import { t, term } from "../lib/words.js";
import { actCard } from "../parts/acts.js";
import {
	badge,
	facts,
	linkButton,
	nameOf,
	person,
	quiet,
	row,
} from "../parts/basics.js";
import { ballotHistory } from "../parts/history.js";

/** @import { Route } from "../lib/route.js" */

/** @param {Route} route */
export default async function profile({ args }) {
	const member = await ask("member.get", { account: args[0] });
	const { account, state, invited_by } = member;
	const [voter, ballots, acts] = await Promise.all([
		ask("voter.get", { account }),
		ballotHistory(account),
		askRows("register.acts", "acts", { account }),
	]);
	const isRecorded = state === "excluded" && acts.some((act) => act.act === member.removed_act && departureOf(act));
	return [
		h("h1", "", nameOf(account, member.name)),
		row(
			badge(
				state === "member" ? "good" : "plain",
				isRecorded ? t("member.ended") : term("standing", state),
			),
			member.registrar && badge("info", t("member.registrar")),
		),
		h(
			"div",
			"card",
			facts(
				[
					t("member.invitedBy"),
					invited_by && person(invited_by, member.invited_by_name),
				],
				[
					t("member.joined"),
					member.joined_ms && moment(member.joined_ms),
				],
				[t("power.own"), power(voter.stake_mature)],
				[t("member.delegated"), power(voter.delegations_received.weight)],
				[t("key.public"), h("code", "", account)],
			),
		),
		state === "member" &&
			account !== session.me?.account &&
			row(linkButton(`/delegate/${account}`, t("delegate.title"))),
		["member", "excluded"].includes(state) && privateSite.parts?.lostLinkOffer(member),
		acts.length > 0 && [
			h("h2", "", t("register.title")),
			...acts.map(actCard),
		],
		h("h2", "", t("member.ballots")),
		voter.participation.eligible > 0 &&
			quiet(t("member.tookPart", voter.participation)),
		ballots,
	];
}
