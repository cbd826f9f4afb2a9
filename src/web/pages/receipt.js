// Receipt page. It verifies a receipt in the browser: #/receipt/TX,
// #/receipt/PROPOSAL/ACCOUNT, or a file, which can also be a vote record.
import { loadBallotStatus } from "../lib/cast-ballots.js";
import { download, fill, focusOn, h } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { HIDDEN } from "../lib/hidden.js";
import { Mistake } from "../lib/mistake.js";
import { failedImport, loadPagePhrases } from "../lib/on-demand.js";
import { reload } from "../lib/route.js";
import { ask, findMember, noneIf, session } from "../lib/session.js";
import { tokenPower } from "../lib/token-power.js";
import { areSameMarks, loadSealed, proveText, readProposal } from "../lib/voting.js";
import { language, t } from "../lib/words.js";
import { readEvidence, signedTexts } from "../offline/enclosure.js";
import { receiptPage } from "../offline/save.js";
import { ballotLines } from "../parts/ballot.js";
import {
	button,
	facts,
	notice,
	person,
	proposalLink,
	quiet,
	quote,
	row,
} from "../parts/basics.js";
import { field, form, submit } from "../parts/form.js";
import { recountCommand } from "../parts/publish.js";
import { isEncodingError } from "../protocol/bytes.js";
import { CheckFailed, isRefusal, Refusal } from "../protocol/errors.js";
import { idsHash } from "../protocol/proposal.js";
import { isPendingNonce, provenPendingAccount, provenPendingIndex } from "../protocol/pending-key.js";
import { provenAccount } from "../protocol/proven.js";
import { castBallots, checkReceipt } from "../protocol/receipt.js";
import { voterOf } from "../protocol/tx.js";

/** @import { Proposal } from "../lib/answers.js" */
/** @import { Route } from "../lib/route.js" */

/** @typedef {Awaited<ReturnType<typeof session.client.receipt>>} Receipt */

export const live = () => ({ types: [] });

/** @param {Receipt["proven"]} proven */
const ballotsOf = ({ payload }) => payload?.vote?.ballots ?? [];

/** @param {Receipt["proven"]} proven */
const isSealed = (proven) => ballotsOf(proven).some(({ hidden }) => hidden);

/** @param {ReturnType<typeof ballotsOf>[0]} ballot
 * @param {Receipt["proven"]} proven */
async function readText(ballot, { code, payload }) {
	const shown = await readProposal(ballot.proposal);
	const checksOne = code === 0 && !payload?.vote?.ids_hash;
	if (checksOne && !ballot.id) await proveText(shown);
	else if (checksOne && ballot.id !== shown.id)
		throw new CheckFailed("proposal", "the ballot is for another text");
	return shown;
}

/** Returns an empty list if the node sends no proof.
 * @param {Receipt["proven"]} proven */
const readStatuses = (proven) =>
	loadBallotStatus()
		.then(({ receiptStatuses }) => receiptStatuses(castBallots(proven)))
		.catch((error) => {
			if (error instanceof CheckFailed || !(error instanceof Refusal)) throw error;
			return [];
		});

/** @typedef {Awaited<ReturnType<typeof readStatuses>>} Statuses */

/** The proposal of each ballot, or null if a restore may have given its number to another.
 * @param {Receipt["proven"]} proven @param {Statuses} statuses */
function readTexts(proven, statuses) {
	/** @type {Record<number, Promise<Proposal>>} */
	const read = {};
	return Promise.all(
		ballotsOf(proven).map(async (ballot, i) => {
			if (["other-vote", "old-checkpoint"].includes(`${statuses[i]?.cause}`)) return null;
			return (read[ballot.proposal] ??= readText(ballot, proven));
		}),
	);
}

/** Checks the texts against `ids_hash`, which can only verify all of them
 * together.
 * @param {Receipt["proven"]} proven @param {Proposal[]} shown */
function checkTexts({ code, payload }, shown) {
	const named = payload?.vote?.ids_hash;
	if (code === 0 && named && named !== idsHash(shown.map(({ id }) => id)))
		throw new CheckFailed("proposal", "a ballot is for another text");
}

/** @param {Receipt["proven"]} proven @param {Statuses} statuses */
function verdict(proven, statuses) {
	const { code, signers, validators } = proven;
	const stands = statuses.length > 0 && statuses.every(({ status }) => status === "counted");
	const isPending = isSealed(proven) && !statuses.every(({ isFinal }) => isFinal);
	const counted = isPending ? "sealed.receiptTitle" : "receipt.counted";
	if (code === null)
		return notice(
			"warn",
			t("ballot.unchecked"),
			row(button(t("again"), () => reload())),
		);
	if (code) return notice("bad loud", t("receipt.refused"));
	if (statuses.some(({ status }) => status === "not-counted"))
		return notice("bad loud", h("strong", "", t("status.receiptLost")));
	return notice(
		stands ? "good" : "info",
		h("strong", "", t(stands ? counted : "receipt.genuine")),
		t("receipt.checked", { signers, validators }),
		h("p", "", statuses[0] ? t("status.proven", { time: moment(statuses[0].time_ms) }) : t("receipt.unchecked")),
		isSealed(proven) && h("p", "", t("sealed.receipt")),
	);
}

/** @param {Receipt} receipt @param {Proposal[]} proposals */
const saving = ({ file, proven }, proposals) =>
	form(
		"save",
		quiet(t("receipt.offline")),
		[
			submit(t("receipt.save")),
			submit(t("receipt.json"), "", "json"),
			button(t("print"), () => print()),
		],
		async ({ value }) => {
			const name = `receipt-${proven.tx.slice(0, 8)}`;
			if (value === "json")
				download(
					`${name}.json`,
					JSON.stringify(file),
					"application/json",
				);
			else
				download(
					`${name}.html`,
					await receiptPage(file, { lang: language, proposals: proposals.some((each) => each.text_hidden) ? [] : proposals }),
					"text/html",
				);
		},
	);

/** A receipt has the signed reason even if the operator has hidden it.
 * @param {ReturnType<typeof ballotsOf>[0]} ballot @param {string} account */
async function shownReason({ proposal, reason }, account) {
	const current = reason && (await session.client.call("vote.get", { proposal, account, proof: false }).catch(() => null));
	return current?.reason === HIDDEN ? HIDDEN : reason;
}

/** @param {Receipt["proven"]} proven @param {(Proposal | null)[]} texts @param {Statuses} statuses */
async function ballotList(proven, texts, statuses) {
	const ballots = ballotsOf(proven);
	const sealed = isSealed(proven) ? await loadSealed() : null;
	const members = await sealed?.representedLines(ballots, proven.account, proven.code === 0 ? texts : []);
	const items = ballots.map(async (ballot, i) => {
		const shown = texts[i];
		const lines = shown ? await ballotLines(proposalLink(shown), shown, ballot) : `#${ballot.proposal}`;
		return h("li", "stack", lines, members?.[i], quote(await shownReason(ballot, proven.account)), statuses[i]?.note);
	});
	return h("ul", "card lines", await Promise.all(items));
}

/** An ended vote shows no name that was taken later.
 * @param {string} account @param {Proposal[]} proposals */
async function voterName(account, proposals) {
	const [voter, ...ballots] = await Promise.all([
		findMember(account),
		...[...new Set(proposals)].map(({ proposal }) => ask("vote.get", { proposal, account }).catch(() => null)),
	]);
	return ballots.some((each) => each?.name === null) ? null : voter?.name;
}

/** @param {Receipt} receipt */
async function show(receipt) {
	const { proven } = receipt;
	if (!ballotsOf(proven).length)
		throw new Mistake(proven.payload ? "receipt.noBallot" : "receipt.unknownKind");
	const statuses = await readStatuses(proven);
	const texts = await readTexts(proven, statuses);
	const proposals = texts.flatMap((each) => each ?? []);
	await (texts.includes(null) ? Promise.all([...new Set(proposals)].map(proveText)) : checkTexts(proven, proposals));
	const voter = (isPendingNonce(proven.nonce) && await provenPendingAccount(session.client, proven.account))
		|| proven.account;
	const [list, name, holder] = await Promise.all([
		ballotList(proven, texts, statuses),
		voterName(voter, proposals),
		tokenPower.parts?.provenVoter(proven),
	]);
	return h(
		"div",
		"stack",
		verdict(proven, statuses),
		list,
		h(
			"div",
			"card",
			facts(
				[t("receipt.voter"), holder ?? person(voter, name)],
				[t("receipt.time"), moment(proven.time_ms)],
				[t("key.public"), h("code", "", proven.account)],
				[t("receipt.id"), h("code", "", proven.tx)],
			),
		),
		saving(receipt, [...new Set(proposals)]),
	);
}

/** Fetches a ballot's receipt. The transaction id comes from the node, so the
 * receipt is checked against the account, proposal, choice and marks. The receipt of
 * an opened ballot still has only its ciphertext, and a proxy may have signed it.
 * @param {number} proposal @param {string} account */
async function receiptOfBallot(proposal, account) {
	const told = await ask("vote.get", { proposal, account });
	if (!told.tx) throw new Refusal("pruned", "the ballot's block is pruned");
	const receipt = await session.client.receipt(told.tx);
	const signer = receipt.proven.account;
	const [signerIndex, index] =
		signer === account && !isSealed(receipt.proven)
			? []
			: await Promise.all(
					[signer, account].map(
						async (key) =>
							(await provenAccount(session.client, key)).value
								?.index ?? (await provenPendingIndex(session.client, key, account)) ?? key,
					),
				);
	// The ledger keeps only a holder's last eight keys.
	if (session.client.token && signerIndex === signer) throw new Mistake("holder.oldKey");
	if (
		!ballotsOf(receipt.proven).some(
			(ballot) =>
				ballot.proposal === proposal &&
				(ballot.hidden
					? voterOf(ballot) === index
					: signerIndex === index &&
						ballot.choice === told.choice &&
						areSameMarks(ballot.marks, told.marks)),
		)
	)
		throw new CheckFailed(
			"transaction",
			"the receipt is for another ballot",
		);
	return receipt;
}

/** @param {number} proposal @param {string} account */
async function showBallot(proposal, account) {
	const receipt = await receiptOfBallot(proposal, account).catch(noneIf("pruned"));
	if (receipt) return show(receipt);
	const shown = await readProposal(proposal);
	const found = await (await loadBallotStatus()).prunedBallot(shown, account);
	if (!found) throw new Mistake("error.pruned");
	const lines = await ballotLines(proposalLink(shown), shown, found.ballot);
	return [found.note, h("div", "card stack", lines, facts([t("key.public"), h("code", "", account)]))];
}

function fromFile() {
	const chooser = h("input", { type: "file", name: "file" });
	const result = h("div", { class: "stack", "data-touched": true });
	return [
		form(
			"check",
			field(t("receipt.file"), chooser),
			submit(t("receipt.check")),
			async () => {
				const chosen = chooser.files?.[0];
				fill(result);
				if (!chosen) throw new Mistake("form.file", {}, chooser);
				focusOn(fill(result, await showFile(chosen)));
			},
		),
		result,
	];
}

/** Returns null for an error that means that the file is invalid. @param {unknown} error */
function noneIfInvalid(error) {
	if (error instanceof Refusal && (isEncodingError(error) || !isRefusal(error, "check_failed", "malformed"))) throw error;
	return null;
}

/** @param {import("../offline/enclosure.js").Enclosure} enclosure */
async function check({ file, proposals = [] }) {
	const proven = await checkReceipt(file, session.client.genesisHash);
	signedTexts(proven, proposals);
	return { file, proven };
}

/** @param {Blob} chosen */
async function showFile(chosen) {
	const invalid = notice("bad loud", h("strong", "", t("receipt.false")));
	const evidence = await readEvidence(chosen).catch(noneIfInvalid);
	if (evidence && "record" in evidence) {
		const { showRecordFile } = await import("../parts/record-check.js").catch(failedImport);
		return (await showRecordFile(evidence.record, recountCommand).catch(noneIfInvalid)) ?? invalid;
	}
	const receipt = evidence && (await check(evidence).catch(noneIfInvalid));
	return receipt ? show(receipt) : invalid;
}

/** @param {Route} route */
export default async function receiptView({ args: [first, account] }) {
	await loadPagePhrases();
	if (!first) return [h("h1", "", t("receipt.check")), fromFile()];
	return [
		h("h1", "", t("receipt.title")),
		await (account ? showBallot(Number(first), account) : show(await session.client.receipt(first))),
	];
}
