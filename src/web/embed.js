// The embeddable tally of one proposal:
// embed.html#NUMBER/GENESIS_HASH/LANGUAGE. The embedding site chooses the URL
// and could hijack clicks, so this page opens no keyring, stores nothing and
// has no control that changes anything.
import { countChart } from "./election/charts.js";
import { ElectionOutcome, hasClosed } from "./election/outcome.js";
import { winnerList } from "./election/winners.js";
import { BASE } from "./lib/base.js";
import { byId, fill, h } from "./lib/dom.js";
import { definitionOf, withElection } from "./lib/elections.js";
import { listen, markStale, news } from "./lib/live.js";
import { Mistake } from "./lib/mistake.js";
import { failedImport, isFailedImport, reloadScripts } from "./lib/on-demand.js";
import { isKey } from "./lib/route.js";
import { session } from "./lib/session.js";
import { retrying } from "./lib/timers.js";
import { loadTokenPhrases } from "./lib/token-power.js";
import { UNDECIDED } from "./lib/units.js";
import { readProposal } from "./lib/voting.js";
import { loadLanguage, loadPhrases, t } from "./lib/words.js";
import { notice, row, said } from "./parts/basics.js";
import { Page } from "./parts/page.js";
import { problem } from "./parts/problem.js";
import { deadline, labels } from "./parts/summary.js";
import { Tally } from "./parts/tally.js";
import { connect } from "./protocol/client.js";
import { CheckFailed, isRefusal } from "./protocol/errors.js";
import { PASSING } from "./protocol/http.js";

const args = location.hash.slice(1).split("/");
const [number, genesisHash, language] = args;
const page = new Page(
	{ name: "embed", args, query: new URLSearchParams(), tab: "" },
	(error) => [h("h1", "", t("error.title")), problem(error)],
);
const live = () => ({ types: ["tally", "proof"], proposal: Number(number) });
let undecided = false;

async function count() {
	const shown = await readProposal(number);
	const href = `./#/proposal/${shown.proposal}`;
	session.oneVoteEach = shown.tally.mechanism === "one-member-one-vote";
	undecided = UNDECIDED.includes(shown.state);
	const definition = definitionOf(shown);
	if (definition) await loadPhrases("election").catch(failedImport);
	const about = withElection(shown, shown);
	return [
		labels(about),
		h("h1", { "data-id": shown.id }, said(shown.title)),
		deadline(about),
		definition &&
			hasClosed(shown) &&
			new ElectionOutcome(shown, definition, (each) => [winnerList(each), countChart(each)]),
		shown.snapshot_height !== "0" && new Tally(shown),
		row(
			h(
				"a",
				{ href, target: "_blank", class: "button" },
				t("embed.open"),
			),
		),
	];
}

/** @param {boolean} offline */
const showOffline = (offline) =>
	fill(byId("offline"), offline && notice("warn", t("offline")));

async function read() {
	if (!isKey(genesisHash)) throw new Mistake("error.link");
	session.client ??= await connect({ base: BASE, genesisHash });
	if (session.client.token) await loadTokenPhrases(session.client.token);
	const isNew = await page.show({ default: count, live });
	showOffline(false);
	// Embeds remain in old articles for years, so open no stream for a finished
	// vote.
	if (!isNew || !undecided) return;
	await listen(live());
	markStale(); // Catch up on changes made before the stream opened.
}

const retry = retrying(markStale);

const load = () =>
	read().catch((error) => {
		if (error instanceof CheckFailed || !(page.view || isRefusal(error, ...PASSING))) return page.fail(error);
		if (isFailedImport(error)) reloadScripts();
		showOffline(true);
		return retry();
	});

await loadLanguage(language, false);
addEventListener("hashchange", () => location.reload());
news.addEventListener("stale", load);
news.addEventListener("open", () => showOffline(false));
news.addEventListener("lost", () => showOffline(true));
fill(byId("page"), page);
await load();
byId("main").setAttribute("aria-busy", "false");
