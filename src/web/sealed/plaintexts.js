// The decrypted ballots of a secret vote, as the node reports them.
import { saveCsv } from "../lib/csv.js";
import { h } from "../lib/dom.js";
import { definitionOf, loadElections } from "../lib/elections.js";
import { askRows } from "../lib/session.js";
import { CHOICES } from "../lib/units.js";
import { t } from "../lib/words.js";
import { card, choiceBadge, choiceName, quiet, shownChoice, split } from "../parts/basics.js";
import { action } from "../parts/form.js";
import { pagedList } from "../parts/list.js";
import { CheckFailed } from "../protocol/errors.js";

/** @import { Proposal } from "../lib/answers.js" */

/** @param {Proposal} shown */
async function save(shown) {
	const { proposal, tally } = shown;
	const definition = definitionOf(shown);
	const elections = await loadElections();
	const ballots = await askRows("plaintext.list", "ballots", { proposal });
	const count = (/** @type {string} */ choice) => ballots.filter((each) => each.choice === choice).length;
	if (CHOICES.some((choice) => count(choice) !== tally.choices[choice].voters))
		throw new CheckFailed("tally", "the ballots do not add up to the result");
	saveCsv(`decrypted-${proposal}.csv`, [
		[t("voters.choice"), t("count.marks")],
		...ballots.map((each) => [
			choiceName(shownChoice(each), definition),
			elections.marksText(definition, each.marks),
		]),
	]);
}

/** A motion needs no such list, because its count has the same information.
 * @param {Proposal} shown a secret election that is decrypted */
export async function plaintextsCard(shown) {
	const definition = definitionOf(shown);
	const { marksInline } = await loadElections();
	const list = await pagedList(
		"plaintext.list",
		{ proposal: shown.proposal },
		({ ballots }) =>
			ballots.map((each) =>
				each.marks
					? h("p", "", marksInline(definition, each.marks))
					: split("", choiceBadge(shownChoice(each), definition)),
			),
		t("ballots.none"),
		"lines",
	);
	return card(
		"plaintexts",
		t("secret.plaintexts"),
		quiet(t("secret.plaintextsHint")),
		list,
		action("plaintexts", t("secret.savePlaintexts"), () => save(shown)),
	);
}
