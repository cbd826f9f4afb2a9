// Detection of vetoed proposals, from the node's unverified reports. SPEC governance 14.
import { ask, askRows } from "./session.js";
import { uses } from "./site.js";

/** @import { Proposal, Row } from "./answers.js" */

/** The states in which the council can veto a proposal. */
export const IN_PROGRESS = ["submitted", "voting", "decrypting", "counting", "queued"];

/** Whether a proposal that is still in progress will be cancelled if it passes. @param {Proposal} shown */
export const isVetoed = ({ state, vetoes }) =>
	IN_PROGRESS.includes(state) && !vetoes.overridden && vetoes.needed > 0 && vetoes.of_members >= vetoes.needed;

/** Sets `vetoed`, which the rows of a list lack. A failed request leaves its row unmarked.
 * @template {Row} Each @param {Each[]} rows @returns {Promise<Each[]>} */
export const withVetoes = (rows) =>
	Promise.all(rows.map(async (row) => {
		if (!uses().council || !IN_PROGRESS.includes(row.state) || row.state === "queued") return row;
		const params = { proposal: row.proposal, proof: false };
		// A tally is much smaller than a proposal, but reports a veto only during voting.
		const report = row.state === "voting"
			? ask("tally.get", params).then(({ cannot_pass }) => cannot_pass?.cause === "vetoed")
			: ask("proposal.get", params).then(isVetoed);
		return { ...row, vetoed: await report.catch(() => false) };
	}));

/** A proposer or a chair can give any reason, but only for a vote that has not opened or is withdrawn. @param {Row} about */
export const endedByVeto = ({ state, reason, snapshot_height, withdrawn }) =>
	state === "cancelled" && reason === "vetoed by the council" && snapshot_height !== "0" && !withdrawn;

/** The vetoed proposals among the last `count` cancelled ones. @param {number} count */
export const cancelledByVeto = async (count) =>
	uses().council
		? (await askRows("proposal.list", "proposals", { state: "cancelled", sort: "closing" }, count)).filter(endedByVeto)
		: [];
