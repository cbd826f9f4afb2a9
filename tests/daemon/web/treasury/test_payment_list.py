"""The web app's reader of CSV payment lists, in Node.js."""

from lib.context import SOURCE
from lib.npm import require_node, run

SCRIPT = r"""import assert from "node:assert/strict";
import fs from "node:fs";
import { readPayments } from "./src/web/calls/payment-list.js";
const [to, token, other] = ["1", "2", "3"].map((digit) => `0x${digit.repeat(40)}`);
const read = (text, chains = ["1"]) =>
    readPayments(text, { chains, most: 3, describe: async (_, address) => address === token ? { decimals: 6, symbol: "TEST" } : {} })
        .catch(({ note }) => `${note.phrase.split(".")[1]} ${note.line}`);
for (const text of [
    `token_type,token_address,receiver,amount,id\nerc20,${token},${to},1500.25,\nnative,,${to},2,`,
    `March\r\rAmount;Recipient;Token\r1.500,25;${to};${token}\r\r2,000;eth:${to};ETH\r`,
    `to,asset,amount,chain\r\n${to},${token},"1,500.2500000",1\r\n${to},Coin,2,1\r\n`,
    `to\tamount\ttoken\n${to}\t1\u202f500,25\t${token}\n${to}\t2\tcoin`,
])
    assert.deepEqual(await read(text), [{ kind: "transfer", chain: "1", token, to, amount: "1500250000" },
        { kind: "transfer", chain: "1", token: null, to, amount: `${2n * 10n ** 18n}` }], text);

const head = "to,token,amount,note\n", good = `${to},coin,1.5\n`;
for (const [reason, cells] of Object.entries({
    ambiguous: ["1.500", '"1,500"', "1,500", "2,5"],
    amount: ["", "0.0", "-1", "(1)", "5 DAI", "1.2E+11", "0x10", "1 50", "9".repeat(78)],
    places: ["0.0000001"],
}))
    for (const cell of cells)
        assert.equal(await read(`${head}${to},${token},${cell}`), `${reason} 2`, cell);
for (const [text, expected, chains] of [
    [`${head}${good}${to},coin,"2,5"`, "amount 3"],
    [`${head}${to},,1`, "token 2"],
    [`${head}${to},DAI,1`, "token 2"],
    [`${head}${to},${other},1`, "decimals 2"],
    [`${head}base:${good}`, "to 2"],
    [`${head}0x${"aB".repeat(20)},coin,1`, "to 2"],
    [`${head}${good}Total,,1.5`, "total 3"],
    [`to,token,amount,token_type\n${to},${token},1,nft`, "type 2"],
    [head + good, "chain 2", ["1", "10"]],
    [`chain,${head}1,${good}10,${good}`, "chain 3", ["1", "10"]],
    [head + good.repeat(4), "count 1"],
    [head, "count 1"],
    [good, "header 1"],
    [good + head + good, "header 1"],
])
    assert.equal(await read(text, chains), expected, text);

// test_payment_lists.py gives the same cases to the command line.
const words = { A: to, B: other, TOKEN: token, CHAIN: "1", SYMBOL: "test" };
for (const { name, text, amounts, refused } of JSON.parse(fs.readFileSync("tests/lib/payment_lists.json", "utf8"))) {
    const result = await read(text.replace(/@([A-Z]+)/g, (_, word) => words[word]));
    if (refused) assert.equal(result, `${refused} 2`, name);
    else assert.deepEqual(result.map?.((each) => `${each.amount / (each.token ? 1e6 : 1e18)}`), amounts, `${name}: ${result}`);
}
"""


def test_payment_list_is_exact_or_refused() -> None:
    require_node(20, 19)
    run(SOURCE, "node", "--input-type=module", "--eval", SCRIPT)
