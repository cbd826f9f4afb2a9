// The content of an item, without a ballot.
import { h } from "../lib/dom.js";
import { definitionOf, loadElections } from "../lib/elections.js";
import { t, term } from "../lib/words.js";
import { fold, quiet, said } from "../parts/basics.js";
import { effects } from "../parts/effects.js";
import { officeName } from "../parts/office-rules.js";
import { prose } from "../parts/prose.js";
import { decodeActions, encodeActions } from "../protocol/actions.js";
import { forecastLines } from "./terms.js";

/** @import { Action, Proposal } from "../lib/answers.js" */
/** @import { Forecast } from "../protocol/meetings.js" */

/** @typedef {{type: string, title: string, description: string, actions: Action[], privacy?: string}} Item */

/** @param {Item} item @param {Proposal} [open] the item's proposal, to mark withdrawn candidates */
export async function wording({ type, description, actions, privacy }, open) {
	const layout = encodeActions(actions);
	const decoded = decodeActions(layout);
	const election = definitionOf({ actions: decoded });
	const elections = election && (await loadElections());
	const terms = [
		election?.office ? officeName(election.office) : term("type", type),
		election && term("method", election.method),
		election?.seats && t("meeting.seats", { count: election.seats }),
		privacy && privacy !== "public" && term("tally", privacy),
	];
	return h(
		"div",
		"stack",
		quiet(said(terms.filter(Boolean).join(" · "))),
		description && prose(description),
		election && !open && fold(t("elect.rules"), elections.electionRules(election)),
		election?.office && election.options.length > 0 && quiet(t("elect.candidates")),
		election
			? election.options.length > 0 && h("div", election.office ? "options" : "", await elections.optionList(election, type, open))
			: actions.length > 0 && (await effects(decoded, { type, actions: layout }, true)),
	);
}

/** The agenda as its conveners see it before the notice. @param {Item[]} items @param {Forecast[]} forecasts */
export const fullAgenda = async (items, forecasts) =>
	h("ol", "lines items", await Promise.all(items.map(async (item, i) =>
		h("li", "stack", h("h3", "", said(item.title)), await wording(item), forecastLines(forecasts[i], item)))));
