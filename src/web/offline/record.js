// The offline page's report on a verified vote record: SPEC proofs 6.14 and 6.15.
import { definitions, element, moment, rows, votedText, word } from "./elements.js";

/** @typedef {Awaited<ReturnType<typeof import("../protocol/record-file.js").examineRecord>>} Examined */

const HEADS = "one-member-one-vote";
const WHOLE_BP = 10000;

/** @param {Examined} record @returns {[word: string, tone?: string]} */
export function recordVerdict({ gap, proven, binding }) {
	if (gap)
		return [{ late: "gapLate", signatures: "gapSignatures", outdated: "gapOutdated", text: "gapText" }[gap], "warn"];
	if (!proven)
		return ["notRecounted", "warn"];
	return binding.outcome_verified ? ["recordProven", "good"] : ["noResult"];
}

/** @param {number} bp */
const percent = (bp) => `${bp / 100}%`;

/** A number of members, or else a share of the voting power. @param {any} tally @param {string} weight */
function amount({ mechanism, eligible }, weight) {
	return mechanism === HEADS ? `${weight} / ${eligible.weight}` :
		percent(Number(BigInt(weight) * BigInt(WHOLE_BP) / (BigInt(eligible.weight) || 1n)));
}

/** A result that this page has not derived from the ballots is omitted. @param {Examined} record */
function resultRows({ vote: { state, tally }, binding }) {
	if (!binding.outcome_verified)
		return [];
	return rows({ outcome: word(state === "rejected" ? "rejected" : "passed"),
		...Object.fromEntries(Object.entries(tally.choices).map(([choice, { weight }]) => [choice, amount(tally, weight)])) });
}

/** @param {any} set */
const thresholdRows = (set) => rows({
	majority: `${set.approval.strict ? ">" : "≥"} ${percent(set.approval.threshold_bp)}`,
	quorum: amount(set, set.quorum.required),
});

/** @param {Examined} record */
function certifiedRows({ vote: { state, tally, election, actions, voting_start_ms, voting_end_ms, ended_early }, binding }) {
	const options = /** @type {{label: string}[]} */ (election?.office ? actions[0].options : []);
	return [...[tally, ...tally.further ?? []].flatMap(thresholdRows), ...rows({
		period: `${moment(voting_start_ms)} – ${moment(voting_end_ms)}${ended_early ? `\n${word("endedEarly")}` : ""}`,
		state: ["cancelled", "expired"].includes(state) && word("cancelled"),
		withdrawn: options.filter((_, i) => !election.consented.includes(i + 1)).map(({ label }) => label).join("\n"),
		changedKeys: binding.changed_keys.map(({ index, name }) => name ?? `#${index}`).join("\n"),
	})];
}

/** @param {Examined} record */
export function describeRecord(record) {
	const { vote, signatures, genesisHash } = record;
	const command = `bcai-gov vote report ${vote.proposal} --record FILE --genesis-hash ${genesisHash}`;
	return [
		definitions(...rows({ proposal: vote.proposal, subject: vote.title }), ...resultRows(record), ...rows({
			signedBallots: `${signatures.signed_ballots} / ${signatures.ballots}`,
			signedProxies: signatures.delegations && `${signatures.signed_delegations} / ${signatures.delegations}`,
			command,
		})),
		...votedText(vote.description, vote.actions),
		element("h3", word("certified")),
		definitions(...certifiedRows(record)),
		element("p", word("limits")),
		...vote.tally.mechanism === HEADS ? [] : [element("p", word("weights"))],
	];
}
