// Runs the library's verifiers on vote records, each served by a mock node.
// Arguments: a JSON file with the cases, and the URL of a real node of their network.
import { readFileSync } from "node:fs";
import { provenVoters } from "../../src/web/meeting/voters.js";
import { readClosed } from "../../src/web/protocol/closed-ballots.js";
import { Refusal } from "../../src/web/protocol/errors.js";
import { checkElectionResult, checkVoteRecord, connect, provenElection, provenMinutes, provenProposal, provenText, voteRecord }
	from "../../src/web/protocol/index.js";
import { StateReader } from "../../src/web/protocol/state.js";

/** The part of an element that the page's notices use. */
class Element {
	attributes = {};
	children = [];
	setAttribute(name, value) {
		this.attributes[name] = value;
	}
	replaceChildren() {
		this.children = [];
	}
	append(child) {
		this.children.push(child);
	}
	toString() {
		return this.children.join(" ");
	}
}
globalThis.location = new URL(process.argv[3]);
globalThis.document = { createElement: () => new Element() };
const { session } = await import("../../src/web/lib/session.js");
const { loadPhrases } = await import("../../src/web/lib/words.js");
const { checkRecord } = await import("../../src/web/parts/record-check.js");
await loadPhrases(".");

const client = await connect({ base: process.argv[3], readPatienceMs: 0 });
client.patienceMs = 0;
session.client = client;

/** @param {any} forgery A `Case` of test_record_fields.py. */
function mockNode({ file, proposal, earlier }) {
	const proof = file.proofs?.[0];
	const rows = new Map(proof?.records?.map((row) => [row.key, row]));
	const keys = [...rows.keys()].filter((key) => /^(41|42|43|61|76)/.test(key));
	const firstReads = earlier ? [earlier.proofs[0]] : [];
	const missing = () => {
		throw new Refusal("not_found", "the record is withheld");
	};
	const parts = [...file.parts ?? []];
	return {
		"proposal.get": () => proposal,
		"state.proof": (params) => {
			const first = /^50\w{8}$/.test(`${params.keys}`) && firstReads.shift();
			return first ? { ...first, records: first.records.filter(({ key }) => key === params.keys[0]) } :
				{ ...proof, records: params.keys.map((key) => rows.get(key) ?? missing()) };
		},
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

/** @param {ReturnType<typeof checkVoteRecord>} checking */
const reported = (checking) => checking.then(
	({ binding, vote }) => ({ ...displayed(vote), text: [vote.title, vote.description, vote.actions], binding }),
	(error) => {
		if (error.name === "not_proven" && error.record)
			return "warns";
		throw error;
	});

/** @param {unknown} value */
const asJson = (value) => JSON.stringify(value, (_, each) => typeof each === "bigint" ? `${each}` : each);

/** The proven figures and voters of the minutes, and the notices of their button. @param {number} number @param {object | null} result */
async function minutes(number, result) {
	const { value: proven } = await provenProposal(client, number);
	const { value: text } = await provenText(client, number);
	const { value: election } = await provenElection(client, number);
	if (result)
		await checkElectionResult(result, { ...proven, ...text }, election);
	const checked = await checkRecord({ ...JSON.parse(asJson(proven)), proposal: number }, "COMMAND");
	const notices = checked.notices.flat().filter(Boolean).map((each) => `${each.attributes.class}: ${each}`);
	return notices.some((each) => each.startsWith("notice warn")) ? "warns" :
		{ ...displayed(proven), text, winners: election?.winners, notices,
			// Only a meeting's minutes list voters, and meetings need one vote per member.
			voters: client.network.oneVoteEach && await provenVoters(client, readClosed, [number], 0) };
}

/** @param {number} meeting */
const agenda = async (meeting) => (await provenMinutes(client, meeting)).value.agenda
	.map((item) => ({ ...displayed(item), text: [item.title, item.description, item.actions] }));

/** @param {number} number @param {string} signedId */
async function text(number, signedId) {
	const { id, value } = await provenText(client, number);
	return id === signedId ? value : "warns";
}

/** Runs a verifier against a new mock node. @param {any} forgery @param {() => Promise<unknown>} verify */
function verdictOf(forgery, verify) {
	const methods = mockNode(forgery);
	client.access.request = async (method, params) => methods[method](params);
	client.state = new StateReader(client);
	client.provenSets.clear();
	return verify().catch((error) => {
		if (!(error instanceof Refusal))
			throw error;
		return "fails";
	});
}

const results = [];
for (const forgery of JSON.parse(readFileSync(process.argv[2], "utf8"))) {
	const { proposal: { proposal: number, id }, result, meeting } = forgery;
	const record = await verdictOf(forgery, () => reported(voteRecord(client, number)));
	results.push({
		library: record,
		file: await verdictOf(forgery, () => reported(checkVoteRecord(forgery.file, client.genesisHash))),
		// The button calls the library, so it cannot pass where the library fails.
		minutes: record === "fails" ? record : await verdictOf(forgery, () => minutes(number, result)),
		text: await verdictOf(forgery, () => text(number, id)),
		...meeting && { agenda: await verdictOf(forgery, () => agenda(meeting)) },
	});
}
console.log(asJson(results));
