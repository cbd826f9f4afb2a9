// Receipt page. It verifies a receipt in the browser: #/receipt/TX,
// #/receipt/PROPOSAL/ACCOUNT, or a file.
import { download, fill, focusOn, h } from "../lib/dom.js";
import { moment } from "../lib/format.js";
import { Mistake } from "../lib/mistake.js";
import { reload } from "../lib/route.js";
import { ask, findMember, session } from "../lib/session.js";
import { tokenPower } from "../lib/token-power.js";
import { areSameMarks, loadSealed, proveText, readProposal } from "../lib/voting.js";
import { language, t } from "../lib/words.js";
import { receiptPage } from "../offline/save.js";
import { ballotLines } from "../parts/ballot.js";
import {
	button,
	facts,
	link,
	notice,
	person,
	proposalLink,
	quiet,
	quote,
	row,
} from "../parts/basics.js";
import { field, form, submit } from "../parts/form.js";
import { CheckFailed, Refusal } from "../protocol/errors.js";
import { idsHash } from "../protocol/proposal.js";
import { provenAccount } from "../protocol/proven.js";
import { checkReceipt, parseReceiptFile } from "../protocol/receipt.js";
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
async function lookUp(ballot, { account, tx, code, payload }) {
	const [shown, latest] = await Promise.all([
		readProposal(ballot.proposal),
		ask("vote.get", { proposal: ballot.proposal, account }).catch(
			() => null,
		),
	]);
	const checksOne = code === 0 && !payload?.vote?.ids_hash;
	if (checksOne && !ballot.id) await proveText(shown);
	else if (checksOne && ballot.id !== shown.id)
		throw new CheckFailed("proposal", "the ballot is for another text");
	// If the lookup failed, the ballot may have been replaced.
	const stands = latest?.tx === tx;
	const lines = await ballotLines(proposalLink(shown), shown, ballot);
	return { reason: ballot.reason, shown, lines, stands, isUnnamed: latest?.name === null, later: !stands && latest?.tx };
}

/** Checks the texts against `ids_hash`, which can only verify all of them
 * together.
 * @param {Receipt["proven"]} proven @param {Proposal[]} shown */
function checkTexts({ code, payload }, shown) {
	const named = payload?.vote?.ids_hash;
	if (code === 0 && named && named !== idsHash(shown.map(({ id }) => id)))
		throw new CheckFailed("proposal", "a ballot is for another text");
}

/** @param {Receipt["proven"]} proven @param {boolean} stands */
function verdict(proven, stands) {
	const { code, signers, validators } = proven;
	const counted = isSealed(proven) ? "sealed.receiptTitle" : "receipt.counted";
	if (code === null)
		return notice(
			"warn",
			t("ballot.unchecked"),
			row(button(t("again"), () => reload())),
		);
	if (code) return notice("bad loud", t("receipt.refused"));
	return notice(
		stands ? "good" : "info",
		h("strong", "", t(stands ? counted : "receipt.genuine")),
		t("receipt.checked", { signers, validators }),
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
					await receiptPage(file, { lang: language, proposals }),
					"text/html",
				);
		},
	);

/** @param {Receipt} receipt */
async function show(receipt) {
	const { proven } = receipt;
	const { own, proxied } = isSealed(proven)
		? await (await loadSealed()).separateProxied(ballotsOf(proven), proven)
		: { own: ballotsOf(proven), proxied: [] };
	const [voter, ...items] = await Promise.all([
		findMember(proven.account),
		...own.map((ballot) => lookUp(ballot, proven)),
		...proxied,
	]);
	if (!items.length)
		throw new Mistake(proven.payload ? "receipt.noBallot" : "receipt.unknownKind");
	const proposals = items.map((each) => each.shown);
	checkTexts(proven, proposals);
	const holder = await tokenPower.parts?.provenVoter(proven);
	// An ended vote shows no name that was taken later.
	const name = items.some((each) => "isUnnamed" in each && each.isUnnamed) ? null : voter?.name;
	return [
		verdict(
			proven,
			items.every((each) => each.stands),
		),
		h(
			"ul",
			"card lines",
			items.map(({ reason, lines, later }) =>
				h(
					"li",
					"stack",
					lines,
					quote(reason),
					later &&
						notice(
							"warn",
							link(`/receipt/${later}`, t("receipt.changed")),
						),
				),
			),
		),
		h(
			"div",
			"card",
			facts(
				[t("receipt.voter"), holder ?? person(proven.account, name)],
				[t("receipt.time"), moment(proven.time_ms)],
				[t("key.public"), h("code", "", proven.account)],
				[t("receipt.id"), h("code", "", proven.tx)],
			),
		),
		saving(receipt, proposals),
	];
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
								?.index ?? key,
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

function fromFile() {
	const chooser = h("input", { type: "file", name: "file" });
	const result = h("div", { class: "stack", "data-touched": true });
	return [
		form(
			"check",
			field(t("receipt.file"), chooser, t("receipt.fileHint")),
			submit(t("receipt.check")),
			async () => {
				const chosen = chooser.files?.[0];
				fill(result);
				if (!chosen) throw new Mistake("form.file", {}, chooser);
				const bytes = new Uint8Array(await chosen.arrayBuffer());
				const receipt = await check(bytes).catch(() => null);
				focusOn(
					fill(
						result,
						receipt
							? await show(receipt)
							: notice(
									"bad loud",
									h("strong", "", t("receipt.false")),
								),
					),
				);
			},
		),
		result,
	];
}

/** @param {Uint8Array} bytes */
async function check(bytes) {
	const file = parseReceiptFile(bytes);
	return {
		file,
		proven: await checkReceipt(file, session.client.genesisHash),
	};
}

/** @param {Route} route */
export default async function receiptView({ args: [first, account] }) {
	if (!first) return [h("h1", "", t("receipt.check")), fromFile()];
	return [
		h("h1", "", t("receipt.title")),
		await show(
			await (account
				? receiptOfBallot(Number(first), account)
				: session.client.receipt(first)),
		),
	];
}
