"""Every verifying command and page succeeds only if all its claims are proven: SPEC proofs 6.15 to 6.17."""

import contextlib
import json
import pathlib
from collections.abc import Callable, Iterator
from typing import Any

import pytest

from lib import chain_network, elections, npm, public_names, wallet
from lib.app import App, open_vote, run
from lib.context import SOURCE, Context
from lib.forged_record import ForgedRecord, key_pair
from lib.liar import Liar
from lib.receipts import without_result
from lib.remote import Member, wait_proven
from lib.rpcproxy import Refusal, RpcProxy
from lib.sealed_records import club, finish, save
from lib.token_power import STEPPED, Token, Wallet, start_network, token_chain

PROVEN, FAILS, NOT_PROVEN = "proven", "fails", "not proven"
INPUTS = "genuine", "altered", "incomplete"
TITLE, WORDING = "Repair the roof", "We repair it in May."
REJECTED, NOT_APPROVED, AGAINST = 5, 4, 2
RECORD_READERS = "tally", "vote report", "vote list", "proposal show", "proposal proxies"
ELECTION_READERS = "election show", "election export", "vote anonymous"
# Each verifier's verdicts on the three inputs.
Verdicts = Iterator[tuple[str, list[str]]]


def verdict(done: Any) -> str:
    """Classify a command's result."""
    if not done.code:
        return PROVEN
    assert done.code == 6, done.out + done.err
    error = done.data.get("error", {})
    assert not error or error["hint"], error
    return NOT_PROVEN if error.get("name") == "not_proven" else FAILS


def with_wrong_signature(row: dict[str, Any]) -> dict[str, Any]:
    ballot = bytearray.fromhex(row["ballot"])
    ballot[-9] ^= 1
    return {**row, "ballot": ballot.hex()}


class Motion:
    """A public motion of five members, which passes 3:1. The second voter carries a delegated vote."""

    def __init__(self, context: Context) -> None:
        self.net, self.folder = club(context, 5, 1), pathlib.Path(context.folder)
        self.node = self.net.nodes[0]
        self.genesis = self.node.status()["genesis_hash"]
        self.url = self.net.up["nodes"][0]["http"]
        run(self.net, "delegate", "set", "p1", "--as", "p3")
        open_vote(self.net, "p0", TITLE, "--privacy", "public", "--action", f"text {WORDING}")
        self.receipt = run(self.net, "receipt", "get", run(self.net, "vote", 1, "for", "--as", "p0")["tx"])

    def end(self) -> None:
        """Complete the vote, and save its record."""
        for name, choice in ("p1", "for"), ("p2", "against"):
            run(self.net, "vote", 1, choice, "--as", name)
        finish(self.net, 1)
        save(self.node, 1, self.folder / "record.json")
        self.record = json.loads((self.folder / "record.json").read_text())

    def forge(self) -> ForgedRecord:
        """Return a copy of the record that the validator can alter."""
        return ForgedRecord(self.record, bytes.fromhex(self.genesis), key_pair(pathlib.Path(self.node.folder, "keys/node.key")))

    def write(self, name: str, *contents: Any) -> list[str]:
        """Write each content to a file, and return the paths."""
        paths = [self.folder / f"{name}-{i}" for i in range(len(contents))]
        for path, content in zip(paths, contents, strict=True):
            path.write_text(content if isinstance(content, str) else json.dumps(content), "utf-8")
        return [str(path) for path in paths]

    def records(self) -> list[str]:
        """The validator reverses the result. The incomplete record omits the signature that reveals it."""
        record = self.forge()
        record[record.keys("B")[1]]["choice"] = AGAINST
        record["P"]["state"], record["P"]["reason"] = REJECTED, NOT_APPROVED
        record.add_up()
        record.close()
        forged, voter = record.certified(), int.from_bytes(record.keys("B")[1][5:], "big")
        return self.write("record", self.record, forged,
                          {**forged, "signatures": [row for row in forged["signatures"] if row["voter"] != voter]})

    def receipts(self) -> list[str]:
        """The altered receipt is a saved page with another title."""
        shown = self.node.rpc("proposal.get", proposal=1)
        text = {name: shown[name] for name in ("proposer_key", "nonce", "type", "title", "description", "actions_layout")}
        slot = 'id="enclosed">'
        page = (SOURCE / "src/web/receipt.html").read_text("utf-8").replace(
            f"{slot}</script>", slot + json.dumps({"file": self.receipt, "lang": "en", "proposals": [text]}) + "</script>")
        return self.write("receipt", page, page.replace(TITLE, "Sell the boathouse"), without_result(self.receipt, self.genesis))

    def offline(self, *words: str) -> Any:
        """Run a command without a node."""
        return self.net.cli("--socket", f"{self.folder}/none", *words, "--genesis-hash", self.genesis)

    def library(self, call: str, *arguments: str) -> list[str]:
        """Return the verdict of the JavaScript expression `call` for each `argument`, or else the error's message."""
        npm.require_node(20, 19)
        return list(json.loads(npm.run(self.folder, "node", "--input-type=module", "-e", f"""
            import {{ readFileSync }} from "node:fs";
            const gov = await import("{SOURCE}/src/web/protocol/index.js");
            const read = (path) => JSON.parse(readFileSync(path, "utf8"));
            const genesis = "{self.genesis}", verdicts = [];
            for (const argument of {json.dumps(arguments)})
                verdicts.push(await (async () => {call})().then(({{ proven }}) => proven ? "{PROVEN}" : "unproven result",
                    (error) => ({{ not_proven: "{NOT_PROVEN}", check_failed: "{FAILS}" }})[error.name] ?? error.message));
            console.log(JSON.stringify(verdicts));""")))


def lying_nodes(stack: contextlib.ExitStack, url: str, method: str, *lies: Callable[[Any], Any]) -> list[str]:
    """Return the URL of the node, and that of a proxy for each lie."""
    liars = [stack.enter_context(Liar(url)) for _ in lies]
    for liar, lie in zip(liars, lies, strict=True):
        liar.lies[method] = lie
    return [url, *(liar.url for liar in liars)]


def each_signature(change: Callable[[dict[str, Any]], dict[str, Any]]) -> Callable[[Any], Any]:
    return lambda page: {**page, "signatures": [change(row) if "ballot" in row else row for row in page["signatures"]]}


def votes(context: Context) -> Verdicts:
    motion = Motion(context)
    receipts = motion.receipts()
    yield "receipt verify", [verdict(motion.offline("receipt", "verify", path)) for path in receipts]

    def with_node(url: str, name: str) -> Any:
        return Member(motion.net, url, name)("receipt", "verify", receipts[0], "--genesis-hash", motion.genesis, expect=None)

    assert with_node(motion.url, "open").data["ballots"][0]["status"] == "counted"
    motion.end()
    records = motion.records()
    for command in RECORD_READERS:
        yield f"{command} --record", [verdict(motion.offline(*command.split(), "1", "--record", path)) for path in records]
    yield "receipt verify --record", [verdict(motion.offline("receipt", "verify", receipts[0], "--record", path)) for path in records]
    yield "checkVoteRecord", motion.library("gov.checkVoteRecord(read(argument), genesis)", *records)
    with contextlib.ExitStack() as stack:
        urls = lying_nodes(stack, motion.url, "state.signatures",
                           each_signature(with_wrong_signature),
                           each_signature(lambda row: {"voter": row["voter"], "keys": row["keys"]}))
        paths = [motion.folder / f"saved-{name}" for name in INPUTS]
        yield "tally --save-record", [verdict(Member(motion.net, url, path.stem + "-home")("tally", "1", "--save-record", str(path), expect=None))
                                      for url, path in zip(urls, paths, strict=True)]
        assert [path.exists() for path in paths] == [True, False, True]
        yield "voteRecord", motion.library("gov.voteRecord(await gov.connect({ base: argument }), 1)", *urls)
        urls = lying_nodes(stack, motion.url, "state.ballots", lambda page: {"records": [{**page["records"][0], "value": None}]})
        urls += lying_nodes(stack, motion.url, "node.status", lambda _: {})[1:]
        yield "receipt verify --node", [verdict(with_node(url, name)) for url, name in zip(urls, INPUTS, strict=True)]


def saved_records(node: Any, path: pathlib.Path) -> list[str]:
    """Save the record of proposal 1, a copy with a wrong signature, and a copy without signatures."""
    save(node, 1, path)
    file = json.loads(path.read_text())
    first, *others = file["signatures"]
    paths = [path.with_name(f"{name}.json") for name in INPUTS]
    for each, rows in zip(paths, ([first, *others], [with_wrong_signature(first), *others], []), strict=True):
        each.write_text(json.dumps({**file, "signatures": rows}))
    return [str(each) for each in paths]


def secret_election(context: Context) -> Verdicts:
    net, folder = club(context, 4, 1), pathlib.Path(context.folder)
    node = net.nodes[0]
    net.wait_state(elections.create(node, "p0", "approval", ["Slate", "Tiles"], "--privacy", "secret"), "voting")
    for name in "p0", "p1":
        elections.vote(node, 1, name, 1)
    finish(net, 1)
    paths = saved_records(node, folder / "record.json")
    for command in ELECTION_READERS:
        yield f"{command} --record", [verdict(net.cli(
            "--socket", f"{path}.none", *command.split(), "1", "--record", path, "--genesis", f"{node.folder}/genesis.json",
            *(["--file", f"{path}.blt"] if command == "election export" else []))) for path in paths]


def pages(context: Context) -> Verdicts:
    motion = Motion(context)
    motion.end()
    files = {"receipt": motion.receipts(), "record": motion.records()}
    with App(context, motion.net) as app:
        def tone(css: str, path: str) -> str:
            app.find(f"{css}:is(.good, .bad, .warn)")
            tones = app.run("return [...document.querySelectorAll(args[0])].flatMap((each) => [...each.classList])", css)
            assert path.endswith("-0") or "good" not in tones, app.text()
            return FAILS if "bad" in tones else NOT_PROVEN if "warn" in tones else PROVEN

        def in_app(path: str) -> str:
            app.go("/receipt")
            app.enter("Receipt file", path)
            app.press("Check a receipt")
            return tone("main .notice", path)

        def offline(path: str) -> str:
            app.open((SOURCE / "src/web/receipt.html").as_uri())
            app.type("#file", path)
            return tone("#verdict", path)

        for name, page in ("Check a receipt", in_app), ("offline page", offline):
            for kind, paths in files.items():
                yield f"{name}: {kind}", [page(path) for path in paths]
            page(files["record"][0])
            for words in TITLE, WORDING, "Against":
                app.wait_text(words)
            app.axe()
        app.wait_text("bcai-gov vote report 1 --record", "#content")
        offline(files["receipt"][0])
        app.wait_text(WORDING, "#content")


def stored_files(context: Context) -> Verdicts:
    net, folder = club(context, 4, 1), pathlib.Path(context.folder)
    open_vote(net, "p0", TITLE, "--privacy", "public")
    wait_proven(net.nodes[0])

    def written(name: str, content: bytes) -> str:
        (folder / name).write_bytes(content)
        return str(folder / name)

    def altered(path: pathlib.Path) -> str:
        content = bytearray(path.read_bytes())
        content[len(content) // 2] ^= 1
        return written(f"altered-{path.name}", bytes(content))

    backup, passphrase = folder / "backup", ("--passphrase-file", written("passphrase", b"a long and secret passphrase\n"))
    (folder / "passphrase").chmod(0o600)
    run(net, "--data-dir", net.nodes[0].folder, "backup", "create", backup, "--with-keys", *passphrase)
    yield "backup verify", [verdict(net.cli("backup", "verify", *words)) for words in (
        (str(backup), *passphrase), (altered(backup), *passphrase), (str(backup),))]
    net.nodes[0].stop()
    log = pathlib.Path(net.nodes[0].folder, "audit.log")
    yield "audit verify", [verdict(net.cli("audit", "verify", path)) for path in (
        str(log), altered(log), written("cut", log.read_bytes()[:-9]))]


def token_power(context: Context) -> Verdicts:
    clock = chain_network.SharedClock(context)
    with token_chain(context) as chain, contextlib.closing(RpcProxy(chain.url)) as proxy:
        token = Token(chain, "CompoundToken")
        ada = token.fund(Wallet("ada"), 1500)
        chain.finalise()
        net = start_network(context, token, clock=clock, params=STEPPED)
        run(net, "power", "link", "ada", "--evm", ada.save(net))
        net.wait_state(net.propose("ada"), "voting")
        run(net, "vote", 1, "for", "--as", "ada")

        def verify(function: str, change: Callable[[str], str], *words: str) -> str:
            selector = chain.selector(function)
            proxy.lie = lambda method, params, result: (
                change(result) if method == "eth_call" and params[0]["data"].startswith(selector) else result)
            return verdict(net.nodes[0].cli("power", "verify", "1", "--endpoint", proxy.url, *words))

        def doubled(value: str) -> str:
            return f"0x{2 * int(value, 16):064x}"

        def refuse(_: str) -> str:
            raise Refusal("missing trie node")

        yield "power verify", [verify("getPriorVotes(address,uint256)", change) for change in (str, doubled, refuse)]
        assert verify("getPriorVotes(address,uint256)", refuse, "--trust-validators") == NOT_PROVEN
        assert [verify("totalSupply()", doubled, *words) for words in ([], ["--trust-validators"])] == [NOT_PROVEN, PROVEN]
        net.end_vote(1)
        yield "power verify --record", [verdict(net.cli(
            "power", "verify", "1", "--record", path, "--genesis", f"{net.nodes[0].folder}/genesis.json", "--endpoint", chain.url))
            for path in saved_records(net.nodes[0], pathlib.Path(context.folder, "record.json"))]


def anchors(context: Context) -> Verdicts:
    net = chain_network.network(context, validators=1)
    node, chain, path = net.nodes[0], net.chains[0], pathlib.Path(context.folder, "anchor.json")
    number = net.propose("henry_dao")
    run(net, "proposal", "cancel", number, "--as", "henry_dao")
    run(net, "anchor", "get", chain_network.wait_anchored(node, number)["height"], "--file", path)
    file, altered = json.loads(path.read_text()), path.with_name("altered.json")
    altered.write_text(json.dumps({**file, "checkpoint": {**file["checkpoint"], "state_root": "11" * 32}}))
    verify = "--socket", f"{path}.none", "anchor", "verify", "--genesis", f"{node.folder}/genesis.json"
    gateway = "--gateway", chain.gateway, "--endpoint", chain.url
    yield "anchor verify", [verdict(net.cli(*verify, *words)) for words in ((str(path), *gateway), (str(altered), *gateway), (str(path),))]


# The verifiers, by the function that gives them their inputs.
TABLE: dict[Callable[[Context], Verdicts], list[str]] = {
    votes: [*(f"{command} --record" for command in RECORD_READERS), "tally --save-record", "receipt verify",
            "receipt verify --record", "receipt verify --node", "voteRecord", "checkVoteRecord"],
    secret_election: [f"{command} --record" for command in ELECTION_READERS],
    pages: [f"{page}: {kind}" for page in ("Check a receipt", "offline page") for kind in ("receipt", "record")],
    stored_files: ["backup verify", "audit verify"],
    anchors: ["anchor verify"],
    token_power: ["power verify", "power verify --record"],
}


@pytest.mark.parametrize("inputs", TABLE, ids=lambda inputs: inputs.__name__)
def test_only_genuine_input_succeeds(context: Context, inputs: Callable[[Context], Verdicts]) -> None:
    assert dict(inputs(context)) == dict.fromkeys(TABLE[inputs], [PROVEN, FAILS, NOT_PROVEN])


def test_every_verifying_command_is_listed(context: Context) -> None:
    """A command verifies evidence if it is named `verify`, reads or saves a record, or can trust the validators."""
    names = [name.split(" ", 1) for name in public_names.command_line_names(pathlib.Path(context.build))]
    listed = {name for verifiers in TABLE.values() for name in verifiers}
    assert {name for kind, name in names if kind == "command" and "verify" in name.split()
            or kind == "option" and name.endswith((" --record", " --save-record"))} <= listed
    assert {name.split(" --")[0] for _, name in names if name.endswith(" --trust-validators")} <= {
        name.split(" --")[0] for name in listed}


def invent_principals(record: ForgedRecord, count: int) -> None:
    """The delegate gets further votes. Without the list of proxies, only the base contradicts them."""
    record[record.keys("C")[0]]["stake"] += count
    del record.records[b"v" + record.number]


def move_delegation(record: ForgedRecord) -> None:
    key = record.keys("C")[0]
    record.records[key[:5] + wallet.fixed(99, 4)] = record.records.pop(key)


def assign(letter: str, field: str, value: int) -> Callable[[ForgedRecord], None]:
    def forge(record: ForgedRecord) -> None:
        record[record.keys(letter)[0]][field] = value
    return forge


CONTRADICTIONS: list[tuple[Callable[[ForgedRecord], None], str]] = [
    (lambda record: invent_principals(record, 2), "the voters exceed"),
    (assign("P", "outside_base", 2), "the voters exceed"),
    (assign("C", "quadratic", 2**40), "the voters exceed"),
    (assign("P", "total[.voters]", 9), "the base of the quorum contradicts"),
    (assign("P", "snapshot_height", 2**40), "voting opened above"),
    (assign("B", "height", 1), "before voting opened"),
    (assign("B", "height", 2**40), "a ballot was cast above"),
    (assign("P", "min_stake", 2), "lacks the stake"),
    (move_delegation, "has no ballot"),
    (assign("C", "stake", 2), "list of proxies contradicts"),
    (assign("b", "carried", 2), "numbers of ballots and delegates"),
]


def test_facts_within_a_record_agree(context: Context) -> None:
    """A contradiction fails in both implementations, even for a user who trusts the validators."""
    motion = Motion(context)
    motion.end()
    files = []
    for forge, _ in CONTRADICTIONS:
        forge(record := motion.forge())
        counts = record["b"]["carried"]
        record.add_up()
        record["b"]["carried"] = counts
        record.close()
        files.append({**record.certified(), "signatures": []})
    # Five votes of five members are possible.
    invent_principals(record := motion.forge(), 1)
    record.add_up()
    record.close()
    *paths, possible = motion.write("forged", *files, record.certified())
    for path, (_, cause) in zip(paths, CONTRADICTIONS, strict=True):
        error = motion.offline("tally", "1", "--record", path, "--trust-validators").data["error"]
        assert error["name"] == "check_failed" and cause in error["message"], (cause, error)
    assert verdict(motion.offline("tally", "1", "--record", possible)) == NOT_PROVEN
    assert motion.library("gov.checkVoteRecord(read(argument), genesis)", *paths, possible) == [FAILS] * len(paths) + [NOT_PROVEN]


def test_node_proves_a_replacement(context: Context) -> None:
    """During voting, a later ballot replaces that of the receipt only with its signature."""
    motion = Motion(context)
    run(motion.net, "vote", 1, "against", "--as", "p0")
    verify = "receipt", "verify", *motion.write("receipt", motion.receipt), "--genesis-hash", motion.genesis
    with contextlib.ExitStack() as stack:
        urls = lying_nodes(stack, motion.url, "state.signatures", each_signature(lambda row: {"voter": row["voter"], "keys": []}))
        results = [Member(motion.net, url)(*verify, expect=None) for url in urls]
    assert [(verdict(done), done.data["ballots"][0]["status"]) for done in results] == [(PROVEN, "replaced"), (NOT_PROVEN, "replaced")]
