// Runs the library's verifiers on vote records, each served by a mock node.
// Arguments: a JSON file with the cases, and the URL of a real node of their network.
import { readFileSync } from "node:fs";
import { Refusal } from "../../src/web/protocol/errors.js";
import { connect, provenElection, provenProposal, provenText, voteRecord } from "../../src/web/protocol/index.js";
import { StateReader } from "../../src/web/protocol/state.js";

const client = await connect({ base: process.argv[3], readPatienceMs: 0 });
client.patienceMs = 0;

/** @param {any} file @param {object} proposal The response to proposal.get. */
function mockNode(file, proposal) {
	const proof = file.proofs?.[0];
	const rows = new Map(proof?.records?.map((row) => [row.key, row]));
	const keys = [...rows.keys()].filter((key) => /^(41|61|76)/.test(key));
	const missing = () => {
		throw new Refusal("not_found", "the record is withheld");
	};
	const parts = [...file.parts ?? []];
	return {
		"proposal.get": () => proposal,
		"state.proof": (params) => ({ ...proof, records: params.keys.map((key) => rows.get(key) ?? missing()) }),
		"state.closed": () => ({ records: file.closed, cursor: null }),
		"state.part": () => ({ value: parts.shift() ?? missing() }),
		"state.signatures": ({ voters }) => ({
			signatures: voters.map((voter) => ({ ...file.signatures?.find((row) => `${row.voter}` === voter), voter: Number(voter), keys })),
			proposal_ids: Object.entries(file.proposal_ids ?? {}).map(([number, id]) => ({ proposal: number, id })),
		}),
	};
}

/** @param {any} vote */
const displayed = ({ type, state, privacy, ratifies, election, tally, review }) =>
	({ type, state, privacy, ratifies, election, tally, review });

/** @param {number} number */
async function library(number) {
	const { count, signatures, binding, vote } = await voteRecord(client, number);
	const isComplete = binding.ballots_with_id === count && signatures.signed_ballots === count &&
		signatures.signed_delegations === signatures.delegations;
	return isComplete ? { ...displayed(vote), text: [vote.title, vote.description, vote.actions], binding } : "warns";
}

/** The queries of the minutes, which count only if the record has passed. @param {number} number */
async function minutes(number) {
	return { ...displayed((await provenProposal(client, number)).value), text: (await provenText(client, number)).value,
		winners: (await provenElection(client, number)).value?.winners };
}

/** @param {() => Promise<unknown>} verify */
const verdictOf = (verify) => verify().catch((error) => {
	if (!(error instanceof Refusal))
		throw error;
	return "fails";
});

const results = [];
for (const { file, proposal } of JSON.parse(readFileSync(process.argv[2], "utf8"))) {
	const methods = mockNode(file, proposal);
	const number = proposal.proposal;
	client.access.request = async (method, params) => methods[method](params);
	client.state = new StateReader(client);
	client.provenSets.clear();
	const record = await verdictOf(() => library(number));
	results.push({
		library: record,
		minutes: typeof record === "string" ? record : await verdictOf(() => minutes(number)),
		text: await verdictOf(async () => {
			const { id, value } = await provenText(client, number);
			return id === proposal.id ? value : "warns";
		}),
	});
}
console.log(JSON.stringify(results, (_, value) => typeof value === "bigint" ? `${value}` : value));
