// The import of a Safe Transaction Builder file or a payment list, and the completion of calls, with translated refusals.
import { chainName } from "../lib/chain-name.js";
import { fill, h, withoutOverrides } from "../lib/dom.js";
import { Mistake } from "../lib/mistake.js";
import { failedImport } from "../lib/on-demand.js";
import { session } from "../lib/session.js";
import { t, term } from "../lib/words.js";
import { balanceOf } from "../parts/assets.js";
import { button, fold, notice, row, said } from "../parts/basics.js";
import { field, input } from "../parts/form.js";
import { problem } from "../parts/problem.js";
import { CHAIN_ACTIONS_MAX, isCall } from "../protocol/actions.js";
import { completeCalls as complete } from "../protocol/call-defaults.js";
import { BatchRefused, FILE_BYTES, importSafeBatch } from "../protocol/safe-batch.js";
import { CallView } from "./call.js";
import { digest } from "./digest.js";
import { claimOf, lookUp } from "./lookups.js";

/** @import { Action, Chain } from "../lib/answers.js" */
/** @import { Phrase } from "../lib/words.js" */
/** @import { ActionList, Maker } from "../parts/editor.js" */

const QUOTED_LENGTH = 200;

/** @param {unknown} error @returns {never} */
function translate(error) {
	if (!(error instanceof BatchRefused)) throw error;
	if (error.reason === "encoding") throw new Mistake("error.encoding");
	const { row: number = 0, found = "", expected = "" } = error.facts;
	throw new Mistake(/** @type {Phrase} */ (`refused.${error.reason}`), {
		row: number,
		expected,
		found: error.reason === "chain" ? chainName(found) : withoutOverrides(`${found}`).slice(0, QUOTED_LENGTH),
		type: term("type", "constitutional"),
	});
}

/** @param {Action[]} actions @param {string} type */
export const completeCalls = (actions, type) => complete(session.client, actions, type).catch(translate);

/** The content of an imported file, which can be removed but not edited. @type {Maker} */
export function importedFile({ name, actions }, { chains }) {
	/** @type {import("./amounts.js").Batch} */
	const batch = { actions, chain: actions[0].chain, chains };
	const calls = batch.actions.filter(isCall).map((each) => new CallView(each, batch));
	const gas = input("fallback_gas", { inputmode: "numeric" });
	const content = h("div", "stack", digest(calls, batch));
	lookUp(actions, chains).then((lookups) => fill(content, digest(calls, { ...batch, ...lookups })));
	return {
		element: h("div", "stack", h("strong", "", said(name)), content,
			calls.length > 0 && fold(t("edit.technical"), field(t("batch.laterGas"), gas))),
		read() {
			const fallback_gas = gas.value.trim();
			if (!fallback_gas) return { actions };
			if (!/^[1-9]\d*$/.test(fallback_gas)) throw new Mistake("refused.laterGas");
			return { actions: batch.actions.map((each) => (isCall(each) ? { ...each, fallback_gas } : each)) };
		},
	};
}

/** @param {File} file @param {Chain[]} chains */
async function readFile(file, chains) {
	if (/\.(xlsx?|ods|numbers)$/i.test(file.name)) throw new Mistake("refused.workbook");
	const isText = /\.txt$/i.test(file.name) && !/^\s*\{/.test(await file.slice(0, FILE_BYTES).text());
	if (!isText && !/\.[ct]sv$/i.test(file.name))
		return importSafeBatch(session.client, new Uint8Array(await file.slice(0, FILE_BYTES + 1).arrayBuffer())).catch(translate);
	const { importPayments } = await import("./list-import.js").catch(failedImport);
	return importPayments(file, {
		chains: chains.map(({ chain }) => chain),
		most: CHAIN_ACTIONS_MAX,
		describe: async (chain, token) => balanceOf(chains, chain, token) ?? claimOf(chain, token),
	});
}

/** A file with the name or a recipient of an earlier file may be its correction, so the member chooses.
 * @param {File} file @param {ActionList} list @param {HTMLElement} status */
async function addFile(file, list, status) {
	const actions = await readFile(file, list.context.chains);
	const files = list.editors().flatMap((editor) => {
		const { origin } = editor;
		return typeof origin !== "number" && origin.actions ? { editor, name: `${origin.name}`, earlier: origin.actions } : [];
	});
	if (files.some(({ earlier }) => JSON.stringify(earlier) === JSON.stringify(actions))) throw new Mistake("refused.twice");
	const payees = new Set(actions.map((each) => each.to ?? each.target));
	const similar = files.filter(({ name, earlier }) =>
		name === file.name || earlier.some((/** @type {Action} */ each) => payees.has(each.to ?? each.target)));
	/** @param {HTMLElement} [replaced] */
	function add(replaced) {
		fill(status);
		replaced?.remove();
		list.add("imported", { name: file.name, actions });
	}
	if (!similar.length) return add();
	const question = h("p", { "data-undecided-file": true }, said(t("batch.corrects", { name: file.name })));
	return fill(status, notice("warn", question, row(
		similar.map(({ editor, name }) => button(said(t("batch.replace", { name })), () => add(editor))),
		button(t("batch.keepBoth"), () => add()),
	)));
}

/** Otherwise the proposal would pay the uncorrected file. @param {HTMLElement} form */
export function requireImportChoice(form) {
	if (form.querySelector("[data-undecided-file]")) throw new Mistake("refused.undecided");
}

/** @param {ActionList} list */
export function importField(list) {
	const status = h("div", { role: "status" });
	const control = h("input", { type: "file", name: "batch" });
	control.onchange = async () => {
		const file = control.files?.[0];
		fill(status);
		if (file) await addFile(file, list, status).catch((error) => fill(status, problem(error)));
		control.value = "";
	};
	return h("div", "field", field(t("batch.import"), control), status);
}
