// The reads of a meeting's page. A whole hall refreshes it at the same moment, so it takes two
// requests: one for the meeting, and one for everything that its items need. The parts of the page
// repeat these reads, and get the same responses (lib/reading.js).
import { agenda, standingIn } from "../lib/agenda.js";
import { newsHeight } from "../lib/checks.js";
import { prefetch, prefetchRecords } from "../lib/reading.js";
import { ask, askAll, askRows, parameters, session } from "../lib/session.js";
import { readProposal } from "../lib/voting.js";
import { recordKey } from "../protocol/records.js";
import { KEYS_A_REQUEST } from "../protocol/state.js";
import { lacksResult } from "./agenda.js";

/** @import { FullMeeting, Row } from "../lib/answers.js" */

/** @param {Row} item @param {string} letters */
const keysOf = ({ proposal }, letters) => [...letters].map((letter) => recordKey(letter, proposal));

/** The call names no account, so that all members share its response. @param {number} number */
export const readMeeting = (number) => Promise.all([ask("meeting.get", { meeting: number }), newsHeight()]);

/** @param {Row} item @param {bigint} height */
export function prefetchBallot(item, height) {
	const { proposal, privacy } = item;
	const opened = BigInt(item.snapshot_height);
	prefetch(standingIn(proposal), askRows("alert.list", "alerts", { proposal }));
	prefetchRecords(keysOf(item, privacy ? "Pk" : "P"), opened > height ? opened : height);
}

/** Returns the keys of the item's records. @param {Row} item */
function prefetchItem(item) {
	const { proposal, state, election, privacy } = item;
	if (lacksResult(item)) {
		prefetch(readProposal(proposal), election && askAll("election.get", { proposal, proof: false }));
		return keysOf(item, `P2${privacy ? "k" : ""}${election ? "lm" : ""}${item.type === "standard" ? "" : "1"}`);
	}
	if (state !== "submitted" || !item.action_count) return [];
	prefetch(readProposal(proposal), election ? session.me && ask("office.list") : item.type !== "standard" && parameters());
	return election ? keysOf(item, "P") : [];
}

/** @param {FullMeeting} meeting @param {bigint} height */
export function prefetchAgenda(meeting, height) {
	const account = session.me?.account;
	if (account && meeting.state === "announced")
		prefetch(agenda(false), askRows("delegation.list", "delegations", { account }));
	prefetchRecords(meeting.agenda.flatMap(prefetchItem).slice(0, KEYS_A_REQUEST), height);
}
