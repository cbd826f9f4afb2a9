// Script of the offline receipt page. It verifies a receipt or a vote record, and
// shows the result.
import { decodeActions } from "../protocol/actions.js";
import { ballotKind, byPreference } from "../protocol/ballot-kind.js";
import { CheckFailed } from "../protocol/errors.js";
import { fingerprint } from "../protocol/network.js";
import { checkReceipt } from "../protocol/receipt.js";
import { examineRecord } from "../protocol/record-file.js";
import { voterOf } from "../protocol/tx.js";
import { byId, definitions, element, exactly, field, moment, rows, votedText, word } from "./elements.js";
import { parseEnclosure, readEvidence, signedTexts } from "./enclosure.js";
import { describeRecord, recordVerdict } from "./record.js";
import { WORDS } from "./words.js";

/** @import { Election } from "../protocol/election.js" */
/** @import { Content } from "../protocol/proposal.js" */
/** @import { Proven } from "../protocol/receipt.js" */
/** @import { Ballot, Vote } from "../protocol/tx.js" */
/** @import { Enclosure } from "./enclosure.js" */

/**
 * The state of one verification. It is in progress until `proven`, `record` or `error`
 * is set. `texts` has the signed text of each ballot.
 * @typedef {{steps: string[], texts: (Content | undefined)[], proven?: Proven,
 *   record?: import("./record.js").Examined, error?: unknown}} Check
 */

const FINGERPRINT_DIGITS = 32;

/** @type {Check | null} */
let current = null;

/** @param {string} id @param {string} key @param {string} [tone] */
function say(id, key, tone = "") {
	const text = key && word(key);
	// A screen reader repeats a status whenever it is written.
	if (byId(id).textContent !== text)
		byId(id).textContent = text;
	byId(id).className = tone;
}

/** @param {Content} content */
function actionsOf(content) {
	try {
		return decodeActions(content.actions_layout);
	} catch {
		// The receipt is valid even if this page cannot decode the actions.
		return null;
	}
}

/** Without a verified definition, marks are shown as numbers.
 * @param {Ballot} ballot @param {Election | undefined} election */
function choiceRows({ choice, marks }, election) {
	if (!marks)
		return rows({ choice: word(election && ["against", "abstain"].includes(choice) ? `${choice}All` : choice) });
	const kind = election ? ballotKind(election) : "numbers";
	const isTicked = kind === "single" || kind === "approval";
	const lines = (election ? byPreference(election, marks) : marks).map(({ option, value }) => {
		const line = element("dd", kind === "ranking" ? `${value}. ` : "");
		line.append(element("bdi", election?.options[option - 1]?.label ?? `#${option}`),
			isTicked || kind === "ranking" ? "" : `: ${value}`);
		return line;
	});
	return [element("dt", word(isTicked ? "ticked" : kind)), ...lines];
}

/** @param {Ballot} ballot @param {Content | undefined} content */
function describeBallot(ballot, content) {
	const { proposal, reason, id } = ballot;
	const actions = content && actionsOf(content);
	const election = /** @type {any} */ (actions?.find(({ kind }) => kind === "election"));
	return [
		definitions(...rows({ proposal, subject: content?.title }), ...choiceRows(ballot, election),
			...rows({ voterIndex: ballot.hidden && `${voterOf(ballot)}`, reason, proposalId: content ? "" : id })),
		...content ? votedText(content.description, actions ?? null) : [],
	];
}

/** @param {Vote} vote @param {Check["texts"]} texts */
const describeVote = ({ ballots, ids_hash }, texts) => [
	...ballots.flatMap((ballot, i) => describeBallot(ballot, texts[i])),
	...ids_hash && !texts.every(Boolean) ? [definitions(...rows({ idsHash: ids_hash }))] : [],
];

/** @param {Proven} proven @param {Check["texts"]} texts */
function describePayload({ payload }, texts) {
	if (!payload)
		return [element("p", word("unknownPayload"))];
	if (!payload.vote)
		return [element("p", word("noBallot")), element("pre", exactly(payload))];
	return [...describeVote(payload.vote, texts), element("p", word("replaceable"))];
}

/** @param {import("./record.js").Examined} record */
function showRecord(record) {
	byId("content").replaceChildren(...describeRecord(record));
	byId("details").replaceChildren(...rows({ time: moment(record.time_ms), proposalId: record.vote.id }));
}

/** @param {Proven} proven @param {Check["texts"]} texts */
function showProven(proven, texts) {
	byId("content").replaceChildren(...describePayload(proven, texts));
	byId("details").replaceChildren(...rows({
		time: moment(proven.time_ms),
		errorCode: proven.code,
		account: proven.account,
		chainId: proven.chainId,
		signers: `${proven.signers} / ${proven.validators}`,
		height: proven.height,
		tx: proven.tx,
	}));
}

/** @param {string} genesisHash @returns {[word: string, tone?: string]} */
function compareFingerprint(genesisHash) {
	const typed = field("expected").value.toLowerCase()
		.replace(/[\s:-]/g, "").replace(/^0x/, "");
	if (!genesisHash.startsWith(typed))
		return ["otherNetwork", "bad"];
	if (typed.length >= FINGERPRINT_DIGITS)
		return ["sameNetwork", "good"];
	return [typed && "incomplete"];
}

/** @param {Check} check @returns {[word: string, tone?: string]} */
function verdictOf({ proven, record, error }) {
	if (error instanceof CheckFailed)
		return [error.step === "record" ? "invalidRecord" : "invalid", "bad"];
	if (error)
		return ["unreadable", "bad"];
	const genesisHash = (proven ?? record)?.genesisHash;
	if (genesisHash && compareFingerprint(genesisHash)[0] === "otherNetwork")
		return ["otherNetwork", "bad"];
	if (!proven)
		return record ? recordVerdict(record) : ["checking"];
	if (proven.code === null)
		return ["recorded", "warn"];
	if (proven.code)
		return ["refused", "bad"];
	if (proven.payload?.vote?.ballots.some(({ hidden }) => hidden))
		return ["sealed", "good"];
	return [proven.payload?.vote ? "counted" : "accepted", "good"];
}

/** @param {Check} check */
function showSteps({ steps, error }) {
	const items = steps.map((step) => element("li", `${word(step)} ✓`));
	if (error instanceof Error) {
		const what = error instanceof CheckFailed ?
			`${word("failed")} ${word(error.step === "proposal" ? "signedText" : error.step)}` : word("unreadable");
		const item = element("li", what, { className: "bad" });
		item.append(element("p", error.message, { lang: "en" }));
		items.push(item);
	}
	byId("steps").replaceChildren(...items);
	byId("checked").hidden = !items.length;
}

function render() {
	document.documentElement.lang = field("language").value;
	document.title = word("title");
	for (const node of document.querySelectorAll("[data-word]"))
		node.textContent = word(node.getAttribute("data-word") ?? "");
	if (!current)
		return;
	say("verdict", ...verdictOf(current));
	showSteps(current);
	const { proven, record, texts } = current;
	const genesisHash = (proven ?? record)?.genesisHash;
	byId("proven").hidden = !genesisHash;
	if (!genesisHash)
		return;
	if (proven)
		showProven(proven, texts);
	if (record)
		showRecord(record);
	byId("fingerprint").textContent = fingerprint(genesisHash);
	say("match", ...compareFingerprint(genesisHash));
}

/** @param {readonly unknown[]} wishes Language tags, the best first. */
function chooseLanguage(wishes) {
	field("language").value = wishes.map((tag) => String(tag).slice(0, 2))
		.find((lang) => lang in WORDS) ?? "en";
}

/** @param {() => Enclosure | ReturnType<typeof readEvidence>} load */
async function examine(load) {
	/** @type {Check} */
	const check = { steps: [], texts: [] };
	current = check;
	render();
	scrollTo(0, 0);
	try {
		const evidence = await load();
		if ("record" in evidence) {
			check.record = await examineRecord(evidence.record, null);
		} else {
			const proven = await checkReceipt(evidence.file, null, (step) => check.steps.push(step));
			check.texts = signedTexts(proven, evidence.proposals ?? []);
			check.proven = proven;
		}
	} catch (error) {
		check.error = error;
	}
	render();
}

function start() {
	chooseLanguage(navigator.languages);
	field("language").onchange = render;
	field("expected").oninput = render;
	field("file").onchange = () => {
		const file = field("file").files?.[0];
		if (file)
			examine(() => readEvidence(file));
	};
	field("pasted").oninput = () => {
		const text = field("pasted").value;
		if (text)
			examine(() => readEvidence(new Blob([text])));
	};
	render();
	byId("inert").hidden = true;
	byId("checker").hidden = false;
	const enclosed = byId("enclosed").textContent;
	if (enclosed)
		examine(() => {
			const enclosure = parseEnclosure(enclosed);
			chooseLanguage([enclosure.lang, ...navigator.languages]);
			return enclosure;
		});
}

start();
