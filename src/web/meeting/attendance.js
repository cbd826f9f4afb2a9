// The part of a meeting's minutes that lists the members who voted, and their proxies.
import { loadBallotStatus } from "../lib/cast-ballots.js";
import { h } from "../lib/dom.js";
import { session } from "../lib/session.js";
import { rich, t } from "../lib/words.js";
import { card, notice, quiet, recordedPerson, said } from "../parts/basics.js";
import { personOnRecord } from "../parts/vote-minutes.js";
import { readRoster } from "../people/roster.js";
import { provenVoters } from "./voters.js";

/** @import { Person } from "./voters.js" */

const collator = new Intl.Collator(undefined, { numeric: true });

/** The roster's names of members who never had a name in the ledger. It is empty unless a registrar reads it.
 * A removed name is not restored, and the list in the browser is not used, because an erasure does not reach it.
 * @param {Person[]} people */
async function listedNames(people) {
	const nameless = people.filter(({ name, name_removed }) => !name && !name_removed);
	const rows = nameless.length ? (await readRoster()).people : {};
	const byIndex = new Map(Object.values(rows).map((row) => [row.index, row]));
	return new Map(nameless.map(({ index, account, former_keys }) =>
		[index, ([...former_keys, account].map((key) => rows[key]).find(Boolean) ?? byIndex.get(index))?.name]));
}

/** @param {number[]} numbers */
const votesText = (numbers) => numbers.map((number) => t("proposal.number", { number })).join(", ");

/** @param {number[]} numbers the items with a result @param {bigint} minHeight */
export async function attendanceCard(numbers, minHeight) {
	const { readClosed } = await loadBallotStatus();
	const { voters, represented, incomplete } = await provenVoters(session.client, readClosed, numbers, minHeight);
	const listed = await listedNames([...voters, ...represented.map(({ member }) => member)]);
	const label = (/** @type {Person} */ who) => who.name || listed.get(who.index);
	/** Members without a name come last. @param {Person} a @param {Person} b */
	const byName = (a, b) => Number(!label(a)) - Number(!label(b)) || collator.compare(label(a) || a.account, label(b) || b.account);
	/** @param {Person} who */
	function named(who) {
		const name = listed.get(who.index);
		return name ? h("span", "", rich("meeting.listedName", { name: said(name), key: recordedPerson(who.account) })) : personOnRecord(who);
	}
	const proxies = represented.sort((a, b) => byName(a.member, b.member)).map(({ member, proxy, votes }) =>
		h("li", "", rich("minutes.proxy", { name: named(member), holder: named(proxy) }), " ", h("small", "", votesText(votes))));
	return card(
		"attendance",
		t("meeting.voters"),
		incomplete.length > 0 && notice("warn", t("meeting.votersIncomplete", { items: votesText(incomplete) })),
		h("p", "", t("meeting.voterCount", { count: voters.length })),
		voters.length > 0 && h("ul", "voters", voters.sort(byName).map((each) => h("li", "", named(each)))),
		proxies.length > 0 && [h("h3", "", t("minutes.proxies")), h("ul", "proxies", proxies)],
		quiet(t("meeting.votersProven")),
	);
}
