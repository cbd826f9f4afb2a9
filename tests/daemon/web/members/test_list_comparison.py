"""The comparison of a pasted list with the register, in Node.js."""

from lib.context import SOURCE
from lib.npm import require_node, run

IMPORTS = r"""import assert from "node:assert/strict";
import { compare, effectsOf, fingerprint, rosterChanges } from "./src/web/people/comparison.js";
import { KeptDecisions } from "./src/web/people/decisions.js";
import { leavingColumns } from "./src/web/people/leaving.js";

/** `people` have `row`, `state`, a public `name` and the stored `contact`. */
const registerOf = (people, self) => ({
    self,
    entries: people.map((each) => ({ ...each, account: each.row, label: each.name ?? each.contact?.name ?? "" })),
    stored: Object.fromEntries(people.flatMap(({ row, contact }) => (contact ? [[row, contact]] : []))),
});
const rowsOf = (contacts) => contacts.map(({ name, address, language, ...more }, i) =>
    ({ line: i + 1, name, contact: { name, address, language }, ...more }));
"""

EXAMPLES = r"""
const parse = (text) => text.split(",").map((each) => each.split(":"))
    .map(([name, address = "", state]) => ({ name, address, state }));
function outcome(known, listed, same = []) {
    const register = registerOf(parse(known).map(({ state = "invited", ...contact }, i) => ({ row: `${i}`, state, contact })));
    const rows = rowsOf(parse(listed).map(({ state, ...contact }) => ({ ...contact, hasLeft: state === "left" })));
    const found = compare(rows, register, new Map(same));
    return [
        ...found.added.map((row) => `new ${row.line}${found.ambiguous.includes(row) ? "?" : ""}`),
        ...found.changed.map(({ entry, after, isGuess }) => `${entry.row}=${after.name}:${after.address}${isGuess ? "?" : ""}`),
        ...found.former.map(({ row }) => `former ${row.line}`),
        ...found.missing.map((entry) => `missing ${entry.row}${found.twins.has(entry) ? "?" : ""}`),
    ].join(", ");
}
for (const [title, known, listed, expected, same] of [
    ["a corrected address", "Ann:a,Bo:b:member,Cy:c:expired", "Ann:x,Bo:y,Cy:z", "0=Ann:x, 1=Bo:y, 2=Cy:z"],
    ["a first address", "Ann", "Ann:a", "0=Ann:a"],
    ["no address, or other letter case", "Ann:a,Bo:b", "Ann,Bo:B", ""],
    ["a new surname", "Ann Lee:a", "Ann Ek:a", "0=Ann Ek:a?"],
    ["a new surname and address", "Ann Lee:a", "Ann Ek:b", "new 1, missing 0"],
    ["the same, matched", "Ann Lee:a", "Ann Ek:b", "0=Ann Ek:b", [[1, "0"]]],
    ["a new namesake", "Ann:a", "Ann:b,Ann:a", "new 1"],
    ["a namesake in a partial list", "Ann:a", "Ann:b", "new 1, missing 0", [[1, null]]],
    ["one namesake moves", "Ann:a,Ann:b", "Ann:c,Ann:a", "1=Ann:c"],
    ["both namesakes move", "Ann:a,Ann:b", "Ann:c,Ann:d", "new 1?, new 2?, missing 0, missing 1"],
    ["one of two namesakes", "Ann:a,Ann:b", "Ann:c", "new 1?, missing 0, missing 1"],
    ["namesakes without addresses", "Ann:a,Ann:b", "Ann,Ann", ""],
    ["one of two namesakes without addresses", "Ann,Ann", "Ann", "missing 1?"],
    ["a partner joins", "Ann:a", "Bo:a,Ann:a", "new 1"],
    ["a partner leaves", "Ann:a,Bo:a", "Bo:a", "missing 0"],
    ["a partner's new surname", "Ann Lee:a,Bo Ek:a", "Ann Ek:a,Bo Ek:a", "0=Ann Ek:a?"],
    ["a couple moves", "Ann:a,Bo:a", "Bo:b,Ann:b", "1=Bo:b, 0=Ann:b"],
    ["a former member", "Ann:a:left", "Ann:b", "former 1"],
    ["a former member's partner", "Ann:a:left", "Bo:a", "new 1"],
    ["a leaving date", "Ann:a", "Bo:a,Ann:a:left,Cy:c:left", "new 1, missing 0"],
])
    assert.equal(outcome(known, listed, same), expected, title);

const titles = ["Born", "Austritt", "Left", "Phone", "Note"];
const dated = leavingColumns(titles, [
    ["1.2.1970", "31.12.26", "2026", "030-12-345678", "2026"],
    ["3.4.1980", "", "31 Dec 2026", "", "treasurer"],
    ["5.6.1990", "", "2026-12-31", "", ""],
    ["", "", "", "", ""],
].map((cells) => ({ cells })));
assert.deepEqual(dated.map(({ title, isCertain }) => [title, isCertain]), [["Austritt", false], ["Left", true]]);
"""

DECISIONS = r"""
const contactOf = (text) => ({ name: text.split(":")[0], address: text.split(":")[1] ?? "" });
const listOf = (text) => rowsOf(text.split(",").filter(Boolean).map((each) => ({ ...contactOf(each), text: each })));
const peopleOf = (text) => text.split(",").map((each, i) => ({ row: `${i}`, state: "member", contact: contactOf(each) }));
const KNOWN = "Ann Lee:a,Bo:b,Cy:c";

/** Ann Ek is Ann Lee, the listed Bo is another person, and Cy has left. A null among `edits` is a reload. */
function after(edits, known = KNOWN) {
    let text = "Ann Ek:e,Bo:x,Di:d";
    let decisions = new KeptDecisions();
    const [ann, bo] = listOf(text);
    decisions.pair(ann, "0", true);
    decisions.pair(bo, "1", false);
    decisions.removes.add("2");
    const register = registerOf(peopleOf(known));
    for (const edit of [text, ...edits]) {
        if (edit === null) decisions = Object.assign(new KeptDecisions(), { value: JSON.parse(JSON.stringify(decisions.value)) });
        text = edit ?? text;
        decisions.follow(listOf(text), register.entries);
    }
    const { invited, updated, removed } = effectsOf(compare(listOf(text), register, decisions.same), register, decisions);
    return [
        ...invited.map(({ name }) => `+${name}`), ...updated.map(({ entry, row }) => `${entry.row}=${row.name}`),
        ...removed.map(({ label }) => `-${label}`), ...decisions.lost(register, removed, []).map((name) => `lost ${name}`),
    ].join(", ");
}
const KEPT = "+Bo, +Di, 0=Ann Ek, -Cy";
for (const [title, edits, expected, known] of [
    ["a reload", [null], KEPT],
    ["a typo in another row", ["Ann Ek:e,Bo:x,Di:dd", null], KEPT],
    ["another order", ["Bo:x,Di:d,Ann Ek:e"], KEPT],
    ["new addresses", [null, "Ann Ek:f,Bo:y,Di:d", null], KEPT],
    ["a new name, and then a new address", ["Ann Eck:e,Bo:x,Di:d", "Ann Eck:f,Bo:x,Di:d"], "+Bo, +Di, 0=Ann Eck, -Cy"],
    ["an emptied field", ["", null, "Ann Ek:e,Bo:x,Di:d"], KEPT],
    ["a row that is cut and pasted", ["Bo:x,Di:d", "Bo:x,Di:d,Ann Ek:e"], KEPT],
    ["a new name and address at once", ["Ann Eck:f,Bo:x,Di:d"], "+Ann Eck, +Bo, +Di, -Cy, lost Ann Ek"],
    ["the same, after a reload", ["Ann Eck:f,Bo:x,Di:d", null], "+Ann Eck, +Bo, +Di, -Cy, lost Ann Ek"],
    ["a partner who stays", ["Ann Ek:e,Tom:e,Bo:x", "Tom:e,Bo:x"], "+Tom, +Bo, -Cy, lost Ann Ek"],
    ["the matched person's own row", ["Ann Ek:e,Ann Lee:a,Bo:x"], "+Ann Ek, +Bo, -Cy, lost Ann Ek"],
    ["a leaver who is listed again", ["Ann Ek:e,Bo:x,Di:d,Cy:c"], "+Bo, +Di, 0=Ann Ek, lost Cy"],
    ["a save whose response was lost", [null], "0=Ann Ek, -Cy", `${KNOWN},Bo:x,Di:d`],
])
    assert.equal(after(edits, known), expected, title);

const founder = { row: "0", state: "member", name: "Kate" };
const listed = { ...founder, contact: contactOf("Katherine") };
const others = peopleOf("Al,Bo,Cy,Di").slice(1);
for (const [people, text, isAsked] of [
    [[founder], "Katherine,Al", true], [[founder], "Kate,Al", false], [[founder, ...others], "Katherine", true],
    [[listed, ...others], "Ed", false], [[listed, ...others], "Kathy,Bo,Cy,Di", true],
])
    assert.equal(Boolean(compare(listOf(text), registerOf(people, "0"), new Map()).unlistedSelf), isAsked, text);
"""

PROPERTY = r"""
let seed = 1;
const below = (count) => (seed = (seed * 48271) % 2147483647) % count;
const pick = (values) => values[below(values.length)];
// Small pools cause namesakes and shared addresses.
const newName = () => `${pick(["Ann", "Bo", "Cy", "Éva", "Eva"])} ${pick(["Lee", "Ek", "Ng", "Roy"])}`;
const newAddress = () => (below(6) ? `${below(14)}@example.org` : "");
const newContact = () => ({ name: newName(), address: newAddress(), language: pick([undefined, undefined, "de"]) });
const EDITS = [{}, {}, {}, { name: newName }, { address: newAddress }, { name: newName, address: newAddress }];
const isCurrent = ({ state }) => !["left", "excluded", "withdrawn"].includes(state);
const plain = (value) => JSON.parse(JSON.stringify(value));
const seen = { invited: 0, updated: 0, removed: 0, ambiguous: 0, former: 0, matched: 0 };

function newPerson(_, i) {
    const state = pick(["member", "member", "member", "invited", "expired", "unapproved", "left", "withdrawn"]);
    const contact = newContact();
    const name = state === "member" && below(2) ? contact.name : null;
    return { row: `key${i}`, state, name, contact: name && !below(4) ? undefined : contact, endingAct: below(12) ? undefined : 1 };
}

function nextYear(people) {
    const kept = people.filter(({ contact }) => contact && below(5)).map(({ contact }) => ({
        ...contact,
        ...Object.fromEntries(Object.entries(pick(EDITS)).map(([field, make]) => [field, make()])),
        hasLeft: !below(12),
    }));
    const all = [...kept, ...Array.from({ length: below(4) }, newContact)];
    // The reader refuses duplicates.
    const distinct = new Map(all.map((each) => [`${each.name.replace("É", "E")} ${each.address}`, each]));
    return rowsOf([...distinct.values()].map((each) => [below(1000), each]).sort(([a], [b]) => a - b).map(([, each]) => each));
}

function decide(rows, register) {
    const decisions = { same: new Map(), invites: below(4) > 0, updates: below(4) > 0, readmits: !below(3) };
    const { added, changed, missing } = compare(rows, register, decisions.same);
    if (added.length > 0 && missing.length > 0 && below(2)) decisions.same.set(pick(added).line, pick(missing).row);
    const separable = changed.filter(({ isCertain }) => !isCertain);
    if (separable.length > 0 && !below(3)) decisions.same.set(pick(separable).row.line, null);
    decisions.removes = new Set(register.entries.filter(() => below(2)).map(({ row }) => row));
    return decisions;
}

function check(people, rows) {
    const register = registerOf(people, "key0");
    const untouched = effectsOf(compare(rows, register, new Map()), register, new KeptDecisions());
    assert.deepEqual(untouched.removed, [], "missing people stay by default");

    const decisions = decide(rows, register);
    const preview = compare(rows, register, decisions.same);
    const { added, changed, unchanged, former, missing } = preview;
    const paired = [...changed, ...unchanged, ...former];
    assert.deepEqual([...added, ...paired.map(({ row }) => row)].map(({ line }) => line).sort(),
        rows.filter(({ hasLeft }) => !hasLeft).map(({ line }) => line).sort(), "each row is in one group");
    assert.deepEqual([...[...changed, ...unchanged].map(({ entry }) => entry), ...missing].map(({ row }) => row).sort(),
        people.filter(isCurrent).map(({ row }) => row).sort(), "each person is in one group");
    for (const [line, key] of decisions.same)
        assert.equal(paired.find(({ row }) => row.line === line)?.entry.row ?? null, key, "the registrar's pair counts");
    for (const { row, entry, after } of [...changed, ...unchanged])
        assert.deepEqual(after, { name: row.name, address: row.contact.address || (entry.contact?.address ?? ""),
            language: row.contact.language ?? entry.contact?.language }, "the preview shows the list's data");

    // Saving compares again with a register that it has read again.
    const effects = effectsOf(preview, register, decisions);
    const reread = registerOf(plain(people), "key0");
    assert.equal(fingerprint(effectsOf(compare(rows, reread, decisions.same), reread, decisions)), fingerprint(effects));

    const keys = effects.invited.map(({ line }) => `line${line}`);
    const stored = { ...register.stored, ...Object.fromEntries(rosterChanges(effects, keys)) };
    const shown = { ...register.stored };
    for (const { line, contact } of decisions.invites ? added : []) shown[`line${line}`] = contact;
    for (const { row } of decisions.readmits ? former : []) shown[`line${row.line}`] = row.contact;
    for (const { entry, after } of decisions.updates ? changed : []) shown[entry.row] = after;
    assert.deepEqual(plain(stored), plain(shown), "exactly the preview is stored");
    assert.deepEqual(effects.removed, missing.filter((entry) => !preview.twins.has(entry)).filter(({ row, state, endingAct }) =>
        decisions.removes.has(row) && row !== "key0" && state !== "unapproved" && !endingAct), "only ticked people are removed");

    if (decisions.invites && decisions.updates) {
        const next = registerOf([...people, ...keys.map((row) => ({ row, state: "invited" }))]
            .map((each) => ({ ...each, contact: stored[each.row] })));
        const again = compare(rows, next, new Map());
        assert.deepEqual([...again.added, ...again.changed.map(({ row }) => row)]
            .filter(({ contact, line }) => contact.address && !former.some(({ row }) => row.line === line)), [],
            "the same list changes nothing again");
    }
    for (const [name, found] of Object.entries({ ...preview, ...effects, matched: [...decisions.same] }))
        if (name in seen) seen[name] += found.length;
}

for (let round = 0; round < 3000; round++) {
    const people = Array.from({ length: below(12) }, newPerson);
    const rows = nextYear(people);
    try {
        check(people, rows);
    } catch (error) {
        console.error(`round ${round}`, JSON.stringify({ people, rows }));
        throw error;
    }
}
assert.ok(Object.values(seen).every((count) => count > 100), JSON.stringify(seen));
"""


def run_script(script: str) -> None:
    require_node(20, 19)
    run(SOURCE, "node", "--input-type=module", "--eval", IMPORTS + script)


def test_comparison_of_usual_changes() -> None:
    run_script(EXAMPLES)


def test_decisions_outlast_edits_or_are_reported() -> None:
    run_script(DECISIONS)


def test_exactly_the_preview_is_stored() -> None:
    """3,000 generated pairs of lists, with random decisions of the registrar."""
    run_script(PROPERTY)
