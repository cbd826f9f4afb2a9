// The compact tally of a proposal in a list. It follows tally events. Only the
// proposal's own page verifies the figures, so they are marked as unverified.
import { fill, h } from "../lib/dom.js";
import { isConcealed, misses, totalOf } from "../lib/figures.js";
import { decimal, percent, share } from "../lib/format.js";
import { lastTally, news } from "../lib/live.js";
import { ask, session } from "../lib/session.js";
import { CHOICES, weight } from "../lib/units.js";
import { t } from "../lib/words.js";
import { hiddenLine } from "./counts.js";

/** @import { Tally } from "../lib/answers.js" */

/** @param {Tally & {ended_early?: boolean}} tally */
function verdict(tally) {
	const { state, would_pass } = tally;
	if (tally.ended_early) return t("trend.decided");
	if (misses(tally) && ["voting", "rejected"].includes(state)) return t("trend.quorum");
	if (state === "voting" && tally.attendance?.met === false) return `${t("short.title")}: ${t("tally.unmet")}`;
	return state === "voting" && would_pass !== null && t(would_pass ? "trend.pass" : "trend.fail");
}

/** An election has no running result.
 * @param {Tally} tally @param {number} count of options @param {bigint} cast */
const electionFigures = (tally, count, cast) =>
	[
		t("election.options", { count }),
		t("tally.turnout", { share: percent(cast, tally.eligible.weight) }),
		misses(tally) && verdict(tally),
	]
		.filter(Boolean)
		.join(" · ");

/** @param {import("../lib/dom.js").Child[]} parts */
const caption = (...parts) => h("small", "", ...parts, " ", t("tally.unverified"));

/** @param {Tally} tally */
function figures(tally) {
	if (isConcealed(tally)) {
		const share = percent(totalOf(tally, "weight"), tally.eligible.weight);
		return caption(t("tally.turnout", { share }), " · ", hiddenLine(tally));
	}
	const given = CHOICES.map((choice) => BigInt(tally.choices[choice].weight));
	const cast = given.reduce((sum, each) => sum + each);
	if (tally.election) return caption(electionFigures(tally, tally.election.options, cast));
	if (!cast) return caption(t("trend.empty"));
	const segments = CHOICES.map((choice, i) => {
		const segment = h("div", { class: choice, hidden: !given[i] });
		segment.style.flexGrow = `${100 * share(given[i], cast)}`;
		return segment;
	});
	const legend = CHOICES.map((choice, i) =>
		h(
			"span",
			{ class: choice, "data-choice": choice },
			`${t(`choice.${choice}`)} `,
			h(
				"strong",
				{ title: weight(given[i], tally) },
				session.oneVoteEach ? decimal(given[i]) : percent(given[i], cast),
			),
		),
	);
	const turnout = t("tally.turnout", {
		share: percent(cast, tally.eligible.weight),
	});
	return [
		h("div", "meter stacked", segments),
		h("p", "row legend", legend),
		caption([verdict(tally), turnout].filter(Boolean).join(" · ")),
	];
}

export class ListTally extends HTMLElement {
	/** @param {Tally} tally @param {boolean} [isVetoed] @param {boolean} [hasEndedEarly] */
	constructor(tally, isVetoed, hasEndedEarly) {
		super();
		this.isVetoed = isVetoed;
		this.hasEndedEarly = hasEndedEarly;
		this.className = "field";
		this.proposal = tally.proposal;
		this.show(tally);
	}

	/** Lists and events lack the forecast, so a passing trend of a roll vote waits for it.
	 * @param {Tally} tally */
	async show(tally) {
		this.latest = tally;
		const isDoubtful = tally.state === "voting" && tally.would_pass && (this.isVetoed || tally.eligible.members_before_ms);
		const trend = { would_pass: isDoubtful ? this.canPass ?? null : tally.would_pass, ended_early: this.hasEndedEarly };
		fill(this, figures({ ...tally, ...trend }));
		if (!isDoubtful || this.isVetoed || this.canPass !== undefined) return;
		this.canPass = null;
		this.canPass = await ask("tally.get", { proposal: this.proposal }).then((full) => !("cannot_pass" in full), () => null);
		this.show(this.latest);
	}

	connectedCallback() {
		news.addEventListener("tally", this);
		this.handleEvent();
	}

	disconnectedCallback() {
		news.removeEventListener("tally", this);
	}

	handleEvent() {
		if (lastTally?.proposal === this.proposal) this.show(lastTally);
	}
}
customElements.define("gov-list-tally", ListTally);
