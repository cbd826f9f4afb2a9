// Page for voting on several proposals with one signature. Every text is shown,
// because the signature covers all of them.
import { agenda, voter, waitsForMe } from "../lib/agenda.js";
import { fill, h } from "../lib/dom.js";
import { Mistake } from "../lib/mistake.js";
import { noneIf } from "../lib/session.js";
import { tokenPower } from "../lib/token-power.js";
import { readProposal } from "../lib/voting.js";
import { t } from "../lib/words.js";
import { ballotForm, ballotPaper, formatOf } from "../parts/ballot.js";
import { button, card, notice, quiet, row, said } from "../parts/basics.js";
import { proposalEffects } from "../parts/effects.js";
import { gate } from "../parts/gate.js";
import { newerRow } from "../parts/newer.js";
import { prose } from "../parts/prose.js";
import { deadline, labels, lostBallots, specialRules } from "../parts/summary.js";
import { warnings } from "../parts/warnings.js";
import { isPlaceholder } from "../protocol/newer.js";

/** @import { Standing } from "../lib/answers.js" */

const AT_ONCE = 20;

/** @param {Standing} vote */
async function item(vote) {
	const shown = await readProposal(vote.proposal);
	const format = await formatOf(shown);
	if (shown.privacy && !format.readers) throw new Mistake("error.wrong_state");
	const paper = ballotPaper(shown, format);
	return {
		...paper,
		element: card(
			`proposal-${shown.proposal}`,
			said(shown.title),
			labels(shown),
			deadline(shown),
			lostBallots(shown),
			specialRules(shown),
			await warnings(shown),
			prose(shown.description),
			format.rules?.() ?? (await proposalEffects(shown)),
			format.lent(vote),
			paper.element,
			row(button(t("together.skip"), paper.clear)),
		),
	};
}

export default async function together() {
	const heading = h("h1", "", t("together.title"));
	if (!voter() && !tokenPower.parts?.isHolder()) return [heading, gate()];
	const votes = await agenda();
	const waiting = votes.filter(waitsForMe).slice(0, AT_ONCE);
	const read = await Promise.all(
		waiting.map((vote) => item(vote).catch(noneIf("needs_newer_client"))),
	);
	const items = read.flatMap((each) => each ?? []);
	const unknown = [...votes.filter(isPlaceholder), ...waiting.filter((_, i) => !read[i])]
		.map(({ proposal }) => newerRow({ proposal }));
	if (!items.length) return [heading, unknown.length ? unknown : notice("good", t("home.done"))];
	const place = h("div", "stack");
	return [
		heading,
		unknown,
		fill(
			place,
			quiet(t("together.hint")),
			ballotForm(place, items),
		),
	];
}
