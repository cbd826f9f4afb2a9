// Facts about a vote's token power that come from state proofs.
import { fill, h } from "../lib/dom.js";
import { decimal, moment } from "../lib/format.js";
import { session } from "../lib/session.js";
import { t } from "../lib/words.js";
import { recordedPerson } from "../parts/basics.js";
import { readRecent } from "../protocol/privacy.js";
import { provenAccount } from "../protocol/proven.js";
import { decodeProposal, recordKey } from "../protocol/records.js";
import { provenReading } from "../protocol/token-power.js";

/** @import { Proposal } from "../lib/answers.js" */

/** By proposal, so that a live update does not move the page.
 * @type {Map<number, Awaited<ReturnType<typeof provenReading>>["value"]>} */
const readings = new Map();

/** @param {number} proposal whose voting has opened */
async function prove(proposal) {
	const { client } = session;
	const [record] = await readRecent(
		client,
		[recordKey("P", proposal)],
		(each) => each && decodeProposal(each).snapshot_height,
	);
	const vote = record && decodeProposal(record);
	if (vote?.snapshot_height)
		readings.set(proposal, (await provenReading(client, vote.snapshot_epoch)).value);
}

/** The time at which a vote reads the token. The line stays empty without a proof.
 * @param {Proposal} shown */
export function readingLine({ proposal, snapshot_height }) {
	if (snapshot_height === "0") return null;
	const line = h("p", { id: `reading-${proposal}`, class: "quiet" });
	const draw = () => {
		const reading = readings.get(proposal);
		return fill(
			line,
			reading &&
				t("holder.reading", {
					time: moment(reading.block_time_ms),
					block: decimal(reading.block),
				}),
		);
	};
	if (!readings.has(proposal)) prove(proposal).then(draw, () => null);
	return draw();
}

/** The account for which a receipt's key signed, or undefined if the ledger has dropped the key.
 * @param {{account: string, height: bigint}} receipt */
export async function provenVoter({ account, height }) {
	const { value } = await provenAccount(session.client, account, height);
	return value ? recordedPerson(value.account, value.name) : undefined;
}
