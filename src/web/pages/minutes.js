// Results for the minutes: #/minutes/1,2,5 is the printable record of those
// proposals, and #/minutes is a form to choose them.
import { h } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { loadPagePhrases } from "../lib/on-demand.js";
import { fullLink, go } from "../lib/route.js";
import { session } from "../lib/session.js";
import { communityName } from "../lib/site.js";
import { UNDECIDED } from "../lib/units.js";
import { t } from "../lib/words.js";
import { button, card, facts, linkButton, quiet, row, said, stateName } from "../parts/basics.js";
import { form, submit, tick } from "../parts/form.js";
import { pagedList } from "../parts/list.js";
import { resultRecord } from "../parts/result-record.js";

/** @import { Row } from "../lib/answers.js" */
/** @import { Route } from "../lib/route.js" */

/** Bounds the requests that one link causes. */
const PROPOSALS_MAX = 50;

/** @param {string} list such as "1,2,5" */
function readNumbers(list) {
	const words = list.split(/,|%2c/);
	if (words.length > PROPOSALS_MAX || !words.every((each) => /^[1-9]\d{0,8}$/.test(each)))
		throw new Mistake("minutes.invalid", { count: PROPOSALS_MAX });
	return [...new Set(words.map(Number))];
}

/** @param {number[]} numbers */
const verification = (numbers) =>
	card(
		"verification",
		t("minutes.verification"),
		h("p", "", t("minutes.proven")),
		h("p", "", t("minutes.unproven")),
		h(
			"ol",
			"",
			h("li", "", t("minutes.stepNetwork")),
			h("li", "", t("minutes.stepRun")),
			h("li", "", t("minutes.stepCompare")),
		),
		facts(
			[t("fingerprint"), h("code", "", session.client.genesisHash)],
			[t("minutes.address"), h("code", "", fullLink(`/minutes/${numbers}`))],
		),
		h("div", "signatures", quiet(t("minutes.place")), quiet(t("minutes.signature"))),
	);

/** @param {HTMLElement[]} lines */
function overview(lines) {
	const headings = [t("minutes.item"), t("tally.result"), t("minutes.count")];
	const head = h("tr", "", headings.map((each) => h("th", { scope: "col" }, each)));
	const table = h("table", "", h("thead", "", head), h("tbody", "", lines));
	return card("overview", t("minutes.summary"), table);
}

/** @param {Route} route */
export default async function minutes({ args }) {
	await loadPagePhrases();
	const title = h("h1", "", t("minutes.title"));
	const numbers = readNumbers(args.join("/"));
	const height = BigInt((await session.client.call("node.status")).height);
	const records = [];
	for (const number of numbers) records.push(await resultRecord(number, height));
	const lines = records.flatMap(({ line }) => line ?? []);
	const hasResult = lines.length > 0;
	return [
		title,
		h("p", "", h("strong", "", said(communityName()))),
		row(
			hasResult && button(t("print"), () => print(), "primary"),
		),
		hasResult && overview(lines),
		records.map(({ element }) => element),
		hasResult && verification(numbers),
	];
}
