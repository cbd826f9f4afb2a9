// The emergency council and its acts; #/council/N is one of them.
import { checkCouncilAct, councilTerms } from "../lib/checks.js";
import { h } from "../lib/dom.js";
import { loadPagePhrases } from "../lib/on-demand.js";
import { reload } from "../lib/route.js";
import { ask, askRows, findMember, send, session } from "../lib/session.js";
import { cancelledByVeto, withVetoes } from "../lib/vetoes.js";
import { rich, t, term } from "../lib/words.js";
import { actByline, actDue, actLabels } from "../parts/acts.js";
import {
	card,
	facts,
	link,
	nameOf,
	notice,
	people,
	quiet,
	said,
} from "../parts/basics.js";
import { effects } from "../parts/effects.js";
import { action } from "../parts/form.js";
import { pagedList } from "../parts/list.js";
import { explain } from "../parts/problem.js";
import { summary } from "../parts/summary.js";
import { encodeActions } from "../protocol/actions.js";

/** @import { Action, CouncilAct } from "../lib/answers.js" */
/** @import { Route } from "../lib/route.js" */

const CANCELLED_SEARCHED = 200;

export const live = () => ({ types: ["act", "veto"], everybody: true });

/** @param {CouncilAct} act */
const line = (act) =>
	h(
		"article",
		{ id: `act-${act.act}`, class: "card" },
		actLabels(act),
		h("h3", "", link(`/council/${act.act}`, said(act.title))),
		actByline(act),
	);

/** @param {Action[]} actions @param {boolean} ahead */
function does(actions, ahead) {
	return effects(
		actions,
		{ type: "emergency", actions: encodeActions(actions) },
		ahead,
	);
}

/** @param {number} number @param {string[]} members */
async function oneAct(number, members) {
	const act = await ask("council.act", { act: number });
	// The `words` field is the node's description and not part of the encoded
	// action.
	for (const each of [...act.actions, ...act.revert])
		Reflect.deleteProperty(each, "words");
	const terms = councilTerms(act);
	const pending = ["open", "delayed"].includes(act.state);
	const me = session.me?.account ?? "";
	return [
		actLabels(act),
		h("h1", { "data-id": JSON.stringify(terms) }, said(act.title)),
		actByline(act),
		act.failure && notice("bad", explain(act.failure)),
		act.revert_failure && notice("bad", t("council.notReversed"), " ", explain(act.revert_failure)),
		card("does", t("does.title"), await does(act.actions, pending)),
		card("undo", t("council.undo"), await does(act.revert, false)),
		h(
			"div",
			"card",
			facts(
				[
					t("act.approvedBy"),
					people(act.approvals, act.approvals_names),
				],
				actDue(act),
				[
					t("council.ratification"),
					act.ratification_state &&
						link(
							`/proposal/${act.ratification}`,
							term("state", act.ratification_state),
						),
				],
			),
		),
		pending &&
			members.includes(me) &&
			!act.approvals.includes(me) &&
			action(
				"approve",
				t("act.approve"),
				async () => {
					await checkCouncilAct(number, terms);
					await send({ council_approve: { act: number } });
					reload(t("saved"));
				},
				"primary",
			),
	];
}

/** A notice if the seat's key was replaced: SPEC members 6.5.
 * @param {string} seat */
async function lostSeat(seat) {
	const member = await findMember(seat);
	if (!member?.former_key) return null;
	const name = nameOf(member.account, member.name);
	return notice("warn", h("p", "", rich("council.seatLost", { name })));
}

async function vetoList() {
	const [open, cancelled] = await Promise.all([
		askRows("proposal.list", "proposals", { state: "open" }).then(withVetoes),
		cancelledByVeto(CANCELLED_SEARCHED),
	]);
	const vetoed = [...open.filter((each) => each.vetoed), ...cancelled];
	return vetoed.length > 0 &&
		h("section", { id: "vetoed", class: "stack" }, h("h2", "", t("home.vetoed")), vetoed.map((each) => summary(each)));
}

/** @param {Route} route */
export default async function council({ args }) {
	await loadPagePhrases();
	const { members, members_names, threshold, threshold_delayed } =
		await ask("council.get");
	if (args[0]) return oneAct(Number(args[0]), members);
	return [
		h("h1", "", t("council.title")),
		h("p", "", t("council.what")),
		card(
			"seats",
			t("members.title"),
			members.length
				? [
						people(members, members_names),
						await Promise.all(members.map(lostSeat)),
						quiet(
							t("council.rule", {
								now: threshold,
								later: threshold_delayed,
							}),
						),
					]
				: quiet(t("vacant")),
		),
		await vetoList(),
		h("h2", "", t("acts")),
		await pagedList(
			"council.acts",
			{},
			({ acts }) => acts.map(line),
			t("noneYet"),
		),
	];
}
