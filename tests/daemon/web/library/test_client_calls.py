"""The client library's call decoder and its import of Safe Transaction Builder files, in Node.js."""

from lib.context import SOURCE
from lib.npm import require_node, run

PRELUDE = """import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import * as gov from "./src/web/protocol/index.js";
import { argumentText, knownSignature } from "./src/web/protocol/call-data.js";
import { selector } from "./src/web/protocol/evm.js";
import { readSafeBatch } from "./src/web/protocol/safe-batch.js";
import { parseSignature } from "./src/web/protocol/signature.js";
const vectors = JSON.parse(readFileSync("tests/lib/call_vectors.json", "utf8"));
const { chain, safe } = vectors;
const read = (file) => readSafeBatch(file, { [chain]: safe }).calls;
const texts = (value) => Array.isArray(value) ? value.map(texts) : `${value}`;
"""


def check(script: str) -> None:
    require_node(20, 19)
    run(SOURCE, "node", "--input-type=module", "--eval", PRELUDE + script)


def test_calls_are_decoded() -> None:
    """The results equal the command line's, and every byte of the data affects the arguments."""
    check(r"""
    for (const { chain, name, coin } of vectors.chains)
        assert.deepEqual([gov.wellKnownChain(chain).name, gov.wellKnownChain(chain).coin], [name, coin]);
    for (const { name, signature, data, values } of vectors.decode) {
        const found = gov.decodeCall(signature, data);
        assert.deepEqual(found && texts(found.values), values, name);
        if (!found) continue;
        const typed = found.parameters.map((each, i) =>
            each.type === "string" ? found.values[i] : argumentText(each, found.values[i]));
        assert.equal(`0x${gov.encodeCall(signature, typed)}`, data, name);
        for (const [i, byte] of gov.fromHex(data).entries()) {
            const altered = gov.toHex(gov.fromHex(data).with(i, byte ^ 1 << i % 8));
            assert.notDeepEqual(gov.decodeCall(signature, altered)?.values, found.values, name);
        }
    }
    assert.equal(argumentText({ type: "string" }, '", \u202e\n'), '"\\", \\u202e\\n"');""")


def test_collisions_do_not_disguise_calls() -> None:
    check("""
    for (const each of vectors.known)
        assert.equal(parseSignature(knownSignature(selector(each))).canonical, each);
    const signature = "many_msg_babbage(bytes1)", data = gov.encodeCall(signature, ["0x00"]);
    assert.ok(data.startsWith("a9059cbb") && gov.decodeCall(signature, data));
    assert.equal(gov.readCall({ signature, data }), null);
    assert.equal(gov.readCall({ signature, data: data + "00".repeat(32) }).name, "transfer");""")


def test_files_are_imported() -> None:
    """The results equal the command line's in any encoding, and no damaged field crashes the reader."""
    check(r"""
    assert.throws(() => read(`{"chainId": ${chain}, "transactions": [{"to": "${safe}", "value": 1, "value": 9}]}`),
        { reason: "format" });
    for (const { name, file, calls, error } of vectors.import) {
        const text = JSON.stringify(file), marked = `\ufeff${text}`;
        if (error) {
            assert.throws(() => read(text), { reason: error }, name);
            continue;
        }
        assert.deepEqual(read(text).map(({ data, signature, ...rest }, i) => ({
            ...rest, data: `0x${data}`, signature: signature ? parseSignature(signature).canonical : "",
            ...calls[i].named && { named: signature } })), calls, name);
        const wide = (each) => [Buffer.from(each, "utf16le"), Buffer.from(each, "utf16le").swap16()];
        for (const bytes of [marked, Buffer.from(text), Buffer.from(marked), ...wide(marked)])
            assert.deepEqual(read(bytes), read(text), name);
        for (const bytes of [...wide(text), Buffer.from(text.replace("{", '{"\xe9":1,'), "latin1")])
            assert.throws(() => read(bytes), { reason: "encoding", message: /save it as UTF-8/ }, name);
        for (const junk of [null, 1.5, "", '["', [], [null], { toString: 1 }])
            for (let field = 0, seen = 1; field < seen; field++) {
                seen = 0;
                try {
                    read(JSON.stringify(file, (_, value) => seen++ === field ? junk : value));
                } catch (error) {
                    assert.ok(error instanceof gov.BatchRefused, error);
                }
            }
    }""")


def test_import_limits() -> None:
    """Payments need no new contracts."""
    check("""
    const load = (count, row, treasury_calls = true) => gov.importSafeBatch(
        { call: async () => [{ chain: `${chain}`, safe, treasury_calls }] },
        JSON.stringify({ chainId: chain, transactions: Array(count).fill({ to: safe, ...row }) }));
    const payment = { data: gov.encodeCall("transfer(address,uint256)", [safe, 7]) };
    const bytes = (size) => ({ data: "11".repeat(size) });
    assert.equal(gov.decodeActions(gov.encodeActions(await load(64, payment)))[63].amount, 7n);
    assert.equal((await load(16, payment, false))[0].kind, "transfer");
    for (const row of [{ ...payment, value: 1 }, { data: `${payment.data}00` }, bytes(8192)])
        assert.equal((await load(7, row))[0].kind, "treasury-call");
    const [custom] = await load(1, { ...bytes(4), contractMethod: { name: "burn", inputs: [{ type: "uint8" }] } });
    assert.deepEqual([custom.data, custom.signature], ["11111111", undefined]);
    for (const [reason, ...words] of [["count", 65, payment], ["idle", 1, {}],
        ["callBytes", 1, bytes(8193)], ["bytes", 9, bytes(8192)], ["size", 64, bytes(8192)],
        ["bytes", 64, bytes(1000)], ["contracts", 1, bytes(4), false]])
        await assert.rejects(load(...words), { reason });""")


def test_expensive_calls_get_enough_gas() -> None:
    """The node is a stand-in on which a call needs as much gas as it has value."""
    check("""
    const client = { async call(method, params) {
        if (method === "chain.status") return [{ chain: `${chain}`, treasury_calls: true }];
        const calls = gov.decodeActions(params.actions).map(({ value, gas }) =>
            ({ gas_used: `${value}`, reverted: gas < value, returned: 0 }));
        return { calls, ok: !calls.some((each) => each.reverted), reason: "out of gas", checks_results: true };
    } };
    const complete = (...values) => gov.completeCalls(client,
        values.map((value) => ({ kind: "treasury-call", chain, target: safe, value })));
    const actions = await complete(...Array(28).fill(60_000), 2_000_000, 2_000_000);
    assert.ok(actions.every(({ gas, value, require_true }) => gas > value && !require_true));
    assert.ok(actions.reduce((sum, { gas }) => sum + gas, 0n) <= 12_000_000n);
    await assert.rejects(complete(7_000_000, 7_000_000), /out of gas/);
    await assert.rejects(complete(6_010_000, 6_010_000), { reason: "gas" });
    await assert.rejects(complete(13_000_000), { reason: "gas" });""")


def test_approval_of_a_proxy_is_completed() -> None:
    """The call is bound to the implementation. Without eth_simulateV1 it does not require true,
    because a token such as USDT returns nothing."""
    check("""
    const implementation = `0x${"12".repeat(20)}`;
    const calls = [{ gas_used: null, boolean: true, code_hash: "34".repeat(32), implementation }];
    const client = { call: async (method, params) => method === "chain.status" ?
        [{ chain: `${chain}`, treasury_calls: params.treasury }] : { calls, ok: true, binds: true, checks_results: true } };
    const [action] = gov.decodeActions(gov.encodeActions(await gov.completeCalls(client, [{ kind: "treasury-call",
        chain, target: safe, value: 0, data: gov.encodeCall("approve(address,uint256)", [safe, 7]) }])));
    assert.equal(action.implementation, implementation);
    assert.ok(!action.require_true);""")
