// The token holder's page: deposits, withdrawals and the linked wallet.
import { h } from "../lib/dom.js";
import { loadHoldings } from "../lib/holdings.js";
import { news } from "../lib/live.js";
import { failedImport } from "../lib/on-demand.js";
import { currentRoute } from "../lib/route.js";
import { session } from "../lib/session.js";
import { walletNews } from "../lib/wallets.js";
import { loadPhrases, t } from "../lib/words.js";
import { notice } from "../parts/basics.js";
import { chainNotices } from "../parts/chain-notices.js";
import { insecure } from "../parts/gate.js";
import { dropOutdatedCards } from "../parts/wallet-basics.js";
import { connectionCard } from "../parts/wallet-connection.js";
import { depositCards } from "../parts/wallet-deposit.js";
import { linkCard, recoveryCards } from "../parts/wallet-recovery.js";
import { stakeCard, withdrawalsCard, withdrawCard } from "../parts/wallet-stake.js";
import { provenMainChain } from "../protocol/vault-records.js";

/** @import { ChainStatus } from "../lib/answers.js" */
/** @import { Holdings } from "../lib/holdings.js" */

// The chain sends no events, and a proof follows its event only with the next
// checkpoint. The page therefore polls, less often as long as nothing happens.
const POLL_FIRST_MS = 1000;
const POLL_PENDING_MS = 4000;
const POLL_IDLE_MS = 20_000;

let timer = 0;
let pollMs = POLL_FIRST_MS;
let isPoll = false;
/** Loads run in order, so that a slow load cannot overwrite a later load.
 * @type {Promise<unknown>} */
let queue = Promise.resolve();

export const live = () => ({ types: ["chain", "maturity", "transfer"] });

function refresh() {
	if (!document.hidden && currentRoute().name === "wallet")
		news.dispatchEvent(new Event("stale"));
}
walletNews.addEventListener("change", refresh);

/** @param {boolean} isPending whether an EVM transaction waits for a block */
function schedulePoll(isPending) {
	const longest = isPending ? POLL_PENDING_MS : POLL_IDLE_MS;
	pollMs = isPoll ? Math.min(2 * pollMs, longest) : POLL_FIRST_MS;
	isPoll = false;
	clearInterval(timer);
	timer = setTimeout(() => {
		// This interval continues if the refresh fails before it reaches the page.
		timer = setInterval(refresh, POLL_IDLE_MS);
		isPoll = true;
		refresh();
	}, pollMs);
}

/** The cards, with the holder's next step first. @param {Holdings} holdings */
async function cards(holdings) {
	const { wallet, mine, status, progress } = holdings;
	const needsLink = wallet && !mine?.address;
	const deposit = await depositCards(holdings);
	return h(
		"div",
		"",
		chainNotices(/** @type {ChainStatus | undefined} */ (status)),
		!wallet && connectionCard(holdings),
		await recoveryCards(holdings),
		progress && deposit,
		needsLink && linkCard(holdings),
		stakeCard(holdings),
		withdrawalsCard(holdings),
		!progress && deposit,
		withdrawCard(holdings),
		!needsLink && linkCard(holdings),
		wallet && connectionCard(holdings),
	);
}

/** @returns {Promise<Element[]>} */
async function load() {
	const chain = !session.oneVoteEach && (await provenMainChain(session.client));
	if (!chain) return [notice("info", t("wallet.unused"))];
	const holdings = await loadHoldings(chain);
	const fresh = await cards(holdings);
	// The wallet may have responded to a request in the meantime.
	const plan = holdings.depositor?.journal.read() ?? undefined;
	if (JSON.stringify(plan) !== JSON.stringify(holdings.progress?.plan)) return load();
	dropOutdatedCards(fresh);
	schedulePoll(holdings.progress?.stage === "pending");
	return [...fresh.children];
}

export default async function wallet() {
	const heading = h("h1", "", t("wallet.title"));
	if (!isSecureContext) return [heading, insecure()];
	await Promise.all(["deposit", "me"].map(loadPhrases)).catch(failedImport);
	const loaded = queue.then(load);
	queue = loaded.catch(() => null);
	return [heading, await loaded];
}
