// Script of the offline receipt page. It verifies a receipt and shows the
// result.
import { decodeActions } from "../protocol/actions.js";
import { ballotKind, byPreference } from "../protocol/ballot-kind.js";
import { CheckFailed, demand } from "../protocol/errors.js";
import { fingerprint } from "../protocol/network.js";
import { idsHash, proposalId } from "../protocol/proposal.js";
import { checkReceipt, FILE_MAX }
	from "../protocol/receipt.js";
import { voterOf } from "../protocol/tx.js";
import { parseEnclosure, readReceiptFile } from "./enclosure.js";
import { WORDS } from "./words.js";

/** @import { Election } from "../protocol/election.js" */
/** @import { Content } from "../protocol/proposal.js" */
/** @import { Proven } from "../protocol/receipt.js" */
/** @import { Ballot, Vote } from "../protocol/tx.js" */
/** @import { Enclosure } from "./enclosure.js" */

/**
 * The state of one verification. It is in progress until `proven` or `error`
 * is set.
 * @typedef {{steps: string[], proposals: Content[], proven?: Proven,
 *   error?: unknown}} Check
 */

const FINGERPRINT_DIGITS = 32;

/** @type {Check | null} */
let current = null;

/** @param {string} id */
const byId = (id) => /** @type {HTMLElement} */ (document.getElementById(id));
/** @param {string} id */
const field = (id) => /** @type {HTMLInputElement} */ (byId(id));
/** @param {string} key */
const word = (key) => WORDS[field("language").value][key];

/** @param {string} tag @param {string} text @param {object} [properties] */
function element(tag, text, properties) {
	return Object.assign(document.createElement(tag), { textContent: text },
		properties);
}

/** @param {string} id @param {string} key @param {string} [tone] */
function say(id, key, tone = "") {
	const text = key && word(key);
	// A screen reader repeats a status whenever it is written.
	if (byId(id).textContent !== text)
		byId(id).textContent = text;
	byId(id).className = tone;
}

/** @param {Record<string, unknown>} values By text key. Empty ones are omitted. */
function rows(values) {
	return Object.entries(values).filter(([, value]) => value)
		.flatMap(([key, value]) => [element("dt", word(key)),
			element("dd", String(value), { dir: "auto" })]);
}

/** @param {Content} content @param {string} genesisHash */
function idOrNothing(content, genesisHash) {
	try {
		return proposalId(content, genesisHash);
	} catch {
		return "";
	}
}

/** @param {Content | undefined} content @returns {Election | undefined} */
function electionOf(content) {
	try {
		return /** @type {any} */ (decodeActions(content?.actions_layout ?? "")
			.find(({ kind }) => kind === "election"));
	} catch {
		// The receipt is valid even if this page cannot decode the actions.
		return undefined;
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

/** @param {Ballot} ballot @param {Map<unknown, Content>} proposals By id. */
function describeBallot(ballot, proposals) {
	const { proposal, reason, id } = ballot;
	const content = proposals.get(id);
	const list = element("dl", "");
	list.append(...rows({ proposal, subject: content?.title }),
		...choiceRows(ballot, electionOf(content)),
		...rows({ voterIndex: ballot.hidden && `${voterOf(ballot)}`, reason, proposalId: content ? "" : id }));
	if (!content?.description)
		return [list];
	const text = element("details", "");
	text.append(element("summary", word("text")),
		element("p", content.description, { dir: "auto" }));
	return [list, text];
}

/**
 * Describes a vote. An `ids_hash` authenticates either all enclosed texts or
 * none of them.
 * @param {Vote} vote @param {Content[]} enclosed @param {string} genesisHash
 */
function describeVote({ ballots, ids_hash }, enclosed, genesisHash) {
	const ids = enclosed.map((content) => idOrNothing(content, genesisHash));
	const proposals = new Map(ids.map((id, i) => [id, enclosed[i]]));
	const areNamed = ids.length === ballots.length && ids.every(Boolean) &&
		idsHash(ids) === ids_hash;
	const parts = ballots.flatMap((ballot, i) =>
		describeBallot(areNamed ? { ...ballot, id: ids[i] } : ballot, proposals));
	if (!ids_hash || areNamed)
		return parts;
	const list = element("dl", "");
	list.append(...rows({ idsHash: ids_hash }));
	return [...parts, list];
}

/** @param {Proven} proven @param {Content[]} enclosed */
function describePayload({ payload, genesisHash }, enclosed) {
	if (!payload)
		return [element("p", word("unknownPayload"))];
	if (!payload.vote) {
		const json = JSON.stringify(payload, (_, value) =>
			typeof value === "bigint" ? String(value) : value, 2);
		return [element("p", word("noBallot")), element("pre", json)];
	}
	return [
		...describeVote(payload.vote, enclosed, genesisHash),
		element("p", word("replaceable")),
	];
}

/** @param {Proven} proven @param {Content[]} proposals */
function showProven(proven, proposals) {
	byId("content").replaceChildren(...describePayload(proven, proposals));
	byId("fingerprint").textContent = fingerprint(proven.genesisHash);
	byId("details").replaceChildren(...rows({
		time: new Date(proven.time_ms).toLocaleString(field("language").value,
			{ dateStyle: "long", timeStyle: "long" }),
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
function verdictOf({ proven, error }) {
	if (error)
		return [error instanceof CheckFailed ? "invalid" : "unreadable", "bad"];
	if (!proven)
		return ["checking"];
	if (compareFingerprint(proven.genesisHash)[0] === "otherNetwork")
		return ["otherNetwork", "bad"];
	if (proven.code === null)
		return ["recorded"];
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
			`${word("failed")} ${word(error.step)}` : word("unreadable");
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
	byId("proven").hidden = !current.proven;
	if (current.proven) {
		showProven(current.proven, current.proposals);
		say("match", ...compareFingerprint(current.proven.genesisHash));
	}
}

/** @param {readonly unknown[]} wishes Language tags, the best first. */
function chooseLanguage(wishes) {
	field("language").value = wishes.map((tag) => String(tag).slice(0, 2))
		.find((lang) => lang in WORDS) ?? "en";
}

/** @param {() => Enclosure | Promise<Enclosure>} load */
async function examine(load) {
	/** @type {Check} */
	const check = { steps: [], proposals: [] };
	current = check;
	render();
	scrollTo(0, 0);
	try {
		const { file, proposals = [] } = await load();
		check.proposals = proposals;
		check.proven = await checkReceipt(file, null,
			(step) => check.steps.push(step));
	} catch (error) {
		check.error = error;
	}
	render();
}

/** @param {Blob} file @returns {Promise<Enclosure>} */
async function readFile(file) {
	demand(file.size <= FILE_MAX, "the file is too large for a receipt");
	return readReceiptFile(new Uint8Array(await file.arrayBuffer()));
}

function start() {
	chooseLanguage(navigator.languages);
	field("language").onchange = render;
	field("expected").oninput = render;
	field("file").onchange = () => {
		const file = field("file").files?.[0];
		if (file)
			examine(() => readFile(file));
	};
	field("pasted").oninput = () => {
		const text = field("pasted").value;
		if (text)
			examine(() => readFile(new Blob([text])));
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
