"""Tests of the library against networks and nodes of other versions."""

import pathlib
import re

from lib import npm
from lib.app import open_vote
from lib.context import SOURCE, Context
from lib.pages import cooperative

SCRIPT = """import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
const [source, base, keyFile, newest] = process.argv.slice(1);
const gov = await import(`${source}/index.js`);
const { PROTOCOL_VERSION } = await import(`${source}/network.js`);
assert.equal(PROTOCOL_VERSION, Number(newest));

const key = await gov.keyFromSeed(await gov.readKeyFile(readFileSync(keyFile), ""));
const client = await gov.connect({ base });
await assert.rejects(client.call("state.absent"), { name: "unknown_method", hint: /upgrade/ });
const status = await new Promise((done) => {
    const stop = client.events({ types: ["status"] }, (event) => done(event, stop()));
});
assert.equal(status.protocol_supported, PROTOCOL_VERSION);
const { id } = await client.proposal(1);
const vote = { vote: { ballots: [{ proposal: 1, id, choice: "for" }] } };
await client.send(key, vote);

// The network is upgraded while the client is connected.
const plain = fetch;
const changes = { "network.get": { protocol: PROTOCOL_VERSION + 1 }, "proposal.get": { type: "future" } };
globalThis.fetch = async (url, options) => {
    const change = changes[`${url}`.split("/").pop()];
    assert(!`${url}`.endsWith("tx.submit"), "nothing is submitted");
    const response = await plain(url, options);
    return change ? Response.json({ ...await response.json(), ...change }) : response;
};
const refusal = { name: "needs_newer_client", hint: /latest release/ };
client.confirmClock(status.now_ms, PROTOCOL_VERSION + 1);
for (const payload of [vote, { resign: {} }])
    await assert.rejects(client.send(key, payload), refusal);
await assert.rejects(client.proposal(1), refusal);
await assert.rejects(gov.connect({ base }), refusal);

delete changes["network.get"];
await assert.rejects(client.proposal(1), { name: "check_failed" });"""


def test_unknown_protocol_version(context: Context) -> None:
    """A client signs nothing for a later version, and names the remedy for a missing method."""
    npm.require_node(20, 19)
    newest = re.findall(r"define PROTOCOL_VERSION (\d+)", (SOURCE / "src/base/protocol.h").read_text())
    net = cooperative(context, 1)
    open_vote(net, "ana", "A cargo bike")
    npm.run(pathlib.Path(context.folder), "node", "--input-type=module", "-e", SCRIPT,
            f"{SOURCE}/src/web/protocol", net.up["nodes"][0]["http"], f"{net.keys}/ana.key", *newest)
