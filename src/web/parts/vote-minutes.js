// The people in the record of an ended vote: who stopped it, whose seat was
// unusable, and who represented whom. They come from state proofs: SPEC governance 21.
import { h } from "../lib/dom.js";
import { HIDDEN } from "../lib/hidden.js";
import { session } from "../lib/session.js";
import { rich, t } from "../lib/words.js";
import { fromUtf8, Reader } from "../protocol/bytes.js";
import { CheckFailed } from "../protocol/errors.js";
import { decodeMinutes } from "../protocol/minutes.js";
import { provenAccount } from "../protocol/proven.js";
import { decodeAccount, recordKey } from "../protocol/records.js";
import { notice, quiet, quote, recordedPerson, said } from "./basics.js";

/** @import { Proposal } from "../lib/answers.js" */

const ACCOUNTS_PER_REQUEST = 32;

/** A person in the record of a vote. A name that was taken after the vote may have been another member's,
 * so it is marked and comes with the key: SPEC authority 1.3.
 * @param {{account: string, name: string | null, isLater?: boolean}} who */
export function personOnRecord({ account, name, isLater }) {
	const key = recordedPerson(account);
	if (name) return isLater ? h("span", "", rich("minutes.laterName", { name: said(name), key })) : recordedPerson(account, name);
	return session.oneVoteEach ? h("span", "", rich("minutes.nameless", { key })) : key;
}

/** @param {ReturnType<typeof decodeAccount>} who @param {Proposal} shown */
const personThen = (who, { voting_end_ms, ended_ms }) =>
	personOnRecord({ ...who, isLater: [voting_end_ms, ended_ms].some((end) => Number(end) && who.named_ms >= Number(end)) });

/** Returns a function that shows any of these accounts.
 * @param {number[]} indices @param {Proposal} shown */
export async function readPeople(indices, shown) {
	const left = [...new Set(indices)];
	/** @type {Record<number, ReturnType<typeof decodeAccount>>} */
	const accounts = {};
	while (left.length) {
		const some = left.splice(0, ACCOUNTS_PER_REQUEST);
		const records = await session.client.state.readEach(some.map((i) => recordKey("A", i)));
		for (const [i, record] of records.entries()) {
			if (!record) throw new CheckFailed("proposal", "the minutes name an unknown account");
			accounts[some[i]] = decodeAccount(record);
		}
	}
	return (/** @type {number} */ index) => personThen(accounts[index], shown);
}

/** @param {Proposal} shown @param {string} key */
async function provenVeto(shown, key) {
	const { value } = await provenAccount(session.client, key);
	const read = value && (await session.client.state.read([recordKey("V", shown.proposal, value.index)]));
	if (!value || !read?.records[0]) throw new CheckFailed("proposal", "a veto is not in the ledger");
	const reader = new Reader(read.records[0]);
	reader.u8(); // Its position.
	return [
		h("p", "", rich("minutes.vetoBy", { name: personThen(value, shown) })),
		quote(shown.text_hidden ? HIDDEN : fromUtf8(reader.blob())),
	];
}

/** @param {number[][]} proxies @param {(index: number) => Node} name */
const proxyList = (proxies, name) => [
	h("h3", "", t("minutes.proxies")),
	...proxies.map(([principal, holder]) =>
		h("p", "", rich("minutes.proxy", { name: name(principal), holder: name(holder) })),
	),
];

/** @param {Proposal} shown @param {bigint} minHeight */
export async function voteMinutes(shown, minHeight) {
	const { proposal, vetoes, reason } = shown;
	const { records } = await session.client.state.read([recordKey("v", proposal)], minHeight);
	const vetoed = await Promise.all(vetoes.accounts.map((key) => provenVeto(shown, key)));
	if (!records[0]) return vetoed.flat();
	const minutes = decodeMinutes(records[0]);
	const { cancellers, unusable, proxies } = minutes;
	const name = await readPeople([...cancellers, ...unusable, ...proxies.flat()], shown);
	return [
		minutes.vetoes && minutes.vetoes.count > 0 && h("p", "", t("veto.count", minutes.vetoes)),
		vetoed.flat(),
		vetoes.overridden && h("p", "", t("veto.overridden")),
		cancellers.flatMap((each) => [
			h("p", "", rich("minutes.cancelledBy", { name: name(each) })),
			quiet(t("minutes.reason")),
			quote(reason),
		]),
		unusable.map((each) =>
			notice("warn", h("p", "", rich("minutes.seatUnusable", { name: name(each) }))),
		),
		proxies.length > 0 && proxyList(proxies, name),
		session.oneVoteEach && !minutes.listsProxies && quiet(t("minutes.noProxies")),
	];
}
