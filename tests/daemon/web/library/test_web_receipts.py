"""Tests of receipt verification in the browser and in the offline receipt
page."""

import json
import pathlib
import textwrap

from lib.assertions import expect_equal
from lib.basics import Failure
from lib.browser import DESKTOP, axe_source
from lib.clock import Clock
from lib.modules import WITHOUT_WEBCRYPTO, modules
from lib.receipts import Header, check_receipt, merkle_root, without_result
from lib.upgrade import VOTERS
from lib.validators import submit, wait_for_epoch
from lib.wallet import Key, fixed, keyed

TITLE = "Dach </script><img src=x> $& <!--"
REASON = "שלום <b>עולם</b> 🗳"
COUNTED = {"de": "angenommen", "es": "fue aceptado", "fr": "a été accepté",
           "en": "ballot was accepted"}


def network_in_epoch_2(context):
    net = context.network(validators=1, clock=Clock(context), params=[
        "checkpoint.ms=50", "constitutional.timelock_ms=0",
        *(f"{kind}.{rule}" for kind in ("standard", "constitutional")
          for rule in ("voting_ms=600000", "delay_ms=0"))])
    for epoch in (1, 2):
        number = submit(net, f"add KEY {200 + epoch}", net.nodes[0].node_id)
        net.vote([str(number), "for"], VOTERS)
        net.end_vote(number)
        wait_for_epoch(net.nodes[0], epoch)
    return net


def vote(browser, net):
    """Cast a ballot. Return the receipt file, its verified content and the
    offline page that contains it."""
    number = net.propose("henry_dao", title=TITLE)
    net.wait_state(number, "voting")
    return browser.run("""const [proposal, reason] = args;
        const read = await client.proposal(proposal);
        const { tx } = await client.send(bob, { vote: { ballots: [
            { proposal, choice: "against", reason, id: read.id }] } });
        const { file, proven } = await client.receipt(tx);
        return [file, proven,
            await receiptPage(file, { lang: "de", proposals: [read] })]""",
        number, REASON)


def check_alterations(browser, file):
    """Altering any byte of a receipt or an epoch proof, or changing its length,
    must fail verification."""
    expect_equal("steps that fail", set(browser.run("""const [file] = args;
        const spoilt = (hex) => [...altered(hex), hex + "00", hex.slice(0, -2)];
        const seen = new Set();
        // The epochs are proven once, not again for each byte.
        for (const receipt of spoilt(file.receipt))
            seen.add(await outcome(() => checkReceipt({ receipt },
                client.genesisHash, undefined, async () => client.network)));
        for (const proof of spoilt(file.epochs[1]))
            seen.add(await outcome(() =>
                checking("epochs", () => client.network.prove(2, proof))));
        for (const lie of [{ tx: newSeed() }, { epochs: [] }, { epochs: [7] },
                { epochs: file.epochs.toReversed() }, { receipt: null }])
            seen.add(await outcome(() => checkReceipt({ ...file, ...lie }, null)));
        seen.delete("check_failed headers"); // Only where there are several.
        return [...seen]""", file)), {f"check_failed {step}" for step in (
            "genesis", "network", "transaction", "block", "epochs",
            "certificate", "result", "checkpoint")})


def check_spellings(browser, file):
    digits, text = file["receipt"], json.dumps(file, indent=1)
    for content in (
            text.encode("utf-8-sig"), text.encode("utf-16"),
            ("\ufeff" + text).encode("utf-16-be"), textwrap.fill(text).encode(),
            "\r\n".join(textwrap.wrap("0x" + digits.upper())).encode(),
            bytes.fromhex(digits)):
        expect_equal(content[:20], browser.run(
            "return parseReceiptFile(fromHex(args[0])).receipt", content.hex()),
            digits)
    for content in text.encode("utf-16-le"), text.encode("utf-32"), f"{text} \xe9".encode("latin-1"):
        assert "save it as UTF-8" in browser.run(
            "try { parseReceiptFile(fromHex(args[0])) } catch (error) { return error.message }", content.hex())


def check_saved_page(browser, genesis):
    browser.wait_text(COUNTED["de"], "#verdict")
    for text in (TITLE, REASON, "Dagegen"):
        browser.wait_text(text, "#content")
    browser.axe()
    browser.screenshot("receipt-phone")
    for lang, words in COUNTED.items():
        browser.click(f"option[value={lang}]")
        browser.wait_text(words, "#verdict")
    expect_equal("fingerprint", browser.text("#fingerprint").split(),
                 textwrap.wrap(genesis[:32], 4))
    browser.type("#expected", genesis[::-1])
    browser.wait_text("another network", "#verdict")
    browser.resize(DESKTOP)
    browser.media(dark=True)
    browser.axe()
    browser.screenshot("receipt-desktop-dark")
    for typed, words in ((genesis[:31], "Enter all"), (genesis.upper(), "match")):
        browser.type("#expected", typed)
        browser.wait_text(words, "#match")


class Validator:
    """The network's only validator. Its key lets the test build receipts that a
    node would produce only by chance."""

    ALONE = b"\1" + bytes(15)

    def __init__(self, node, file, genesis):
        clear = pathlib.Path(node.folder, "keys", "node.key").read_bytes()
        self.key, self.genesis = Key(clear[48:80]), bytes.fromhex(genesis)
        self.file = without_result(file, genesis)
        self.early = bytes.fromhex(self.file["receipt"])
        self.tx, self.height, _ = check_receipt(self.file, self.genesis)

    def file_of(self, receipt):
        return json.dumps({**self.file, "receipt": receipt.hex()})

    def refused(self, code):
        results = merkle_root([
            keyed(b"bcai-gov/result/1", self.tx + fixed(code, 4))])
        record = bytes(92) + merkle_root([
            keyed(b"bcai-gov/outcome/1", fixed(self.height) + results)])
        digest = keyed(b"bcai-gov/checkpoint/1", self.genesis + record)
        only_leaf = fixed(0) + fixed(1) + b"\0"
        return self.file_of(
            self.early[:-1] + b"\1" + fixed(code, 4) + 2 * only_leaf + record +
            self.ALONE + self.key.sign(b"bcai-gov/checkpoint-sign/1" + digest))

    def final_by_child(self, parent=None):
        """Return a receipt with an extra child header and a certificate for
        that child."""
        # The certificate has 125 bytes and is followed by the "no result" flag.
        end = len(self.early) - 126
        start = next(at for at in range(end - 168, 0, -168) if
                     Header(self.early[at:], self.genesis).height == self.height)
        last = Header(self.early[end - 168:end], self.genesis)
        when = fixed(last.epoch, 4) + fixed(last.view + 1)
        child = when + fixed(last.height + 1) + fixed(last.view) + \
            (parent or last.digest) + bytes(108)
        digest = Header(child, self.genesis).digest
        statement = b"bcai-gov/vote/1\0" + self.genesis + when + b"\4" + digest
        return self.file_of(
            self.early[:start - 4] + fixed((end - start) // 168 + 1, 4) +
            self.early[start:end] + child + b"\4" + when + digest + self.ALONE +
            self.key.sign(statement) + b"\0")

    def sealed_by_child(self, parent_view_error):
        """Return the proof of epoch 1 with an extra child header in its seal."""
        proof = bytes.fromhex(self.file["epochs"][0])
        start, end = 4 + int.from_bytes(proof[:4], "big") + 5, len(proof) - 125
        last = Header(proof[end - 168:end], self.genesis)
        when = fixed(last.epoch, 4) + fixed(last.view + 2)
        child = (when + fixed(last.height + 1) + fixed(last.view + parent_view_error) +
                 last.digest + bytes(76) + last.set_change)
        digest = Header(child, self.genesis).digest
        statement = b"bcai-gov/vote/1\0" + self.genesis + when + b"\4" + digest
        return (proof[:start - 4] + fixed((end - start) // 168 + 1, 4) +
                proof[start:end] + child + b"\4" + when + digest + self.ALONE +
                self.key.sign(statement)).hex()


def check_parent_view(browser, validator):
    """A signed seal is invalid if a header has the wrong parent view."""
    for error, expected in ((0, "ok"), (1, "check_failed epochs")):
        expect_equal("seal", browser.run("""return outcome(() =>
            checking("epochs", () => client.network.prove(1, args[0])))""",
            validator.sealed_by_child(error)), expected)


def check_axe_looks(browser):
    if not axe_source(browser.context.source):
        return
    browser.run("document.body.replaceChildren(document.createElement('input'))")
    try:
        browser.axe()
    except Failure as failure:
        expect_equal(failure, "label: <input>" in str(failure), True)
    else:
        raise Failure("axe does not find a field without a label")


def check_other_files(browser, file, page, validator):
    for i, (content, words) in enumerate((
            (json.dumps({**file, "epochs": []}), "This receipt is not valid"),
            (validator.final_by_child(), "too early"),
            (validator.final_by_child(bytes(32)), "This receipt is not valid"),
            (validator.refused(409), "did not count"),
            ("Dear member", "cannot be read"),
            (page.replace('"title":"Dach', '"title":"Keller'), "This receipt is not valid"))):
        path = browser.folder / f"brought{i}"
        path.write_text(content, "utf-8")
        browser.type("#file", path)
        browser.wait_text(words, "#verdict")
    expect_equal("a title that was not signed", "Keller" in browser.text(), False)


def check_vote_record(browser, net, genesis):
    """A vote record contains the epoch proofs, as a receipt does."""
    file = browser.run("""const { voteRecord } = await import("/protocol/vote-record.js");
        return (await voteRecord(client, 1, (await client.proposal(1)).id)).file""")
    words = ("tally", "1", "--record", "-", "--genesis-hash", genesis)
    counted = net.cli(*words, stdin=json.dumps(file), expect=0).data
    expect_equal("ballots", len(counted["ballots"]), len(VOTERS))
    file["epochs"].pop()
    net.cli(*words, stdin=json.dumps(file), expect=6)


def test_web_receipts(context):
    """The browser verifies a receipt across consensus epochs and rejects it if
    any byte changes, and the saved page verifies it without a node or
    WebCrypto."""
    net = network_in_epoch_2(context)
    node = net.nodes[0]
    genesis = node.status()["genesis_hash"]
    path = pathlib.Path(context.folder, "receipt.json")
    with modules(context, net, bob="bob_dev") as browser:
        file, proven, page = vote(browser, net)
        path.write_text(json.dumps(file))
        shown = net.cli("receipt", "verify", str(path), "--genesis-hash",
                        genesis, expect=0).data
        expect_equal("proven", (proven["tx"], proven["height"], proven["code"]),
                     (shown["tx"], shown["height"], 0))
        check_alterations(browser, file)
        check_parent_view(browser, Validator(node, file, genesis))
        check_spellings(browser, file)
        check_vote_record(browser, net, genesis)

        tx = browser.run("""const { tx } = await client.send(bob,
            { set_name: { name: "Robert" } });
            return (await client.receipt(tx)).proven.tx""")
        node.cli("receipt", "get", tx, "--file", str(path), expect=0)
        browser.open(net.up["nodes"][0]["http"] + "/receipt.html")
        browser.type("#pasted", path.read_text())
        browser.wait_text("was accepted", "#verdict")
        browser.wait_text("Robert", "#content")

        net.down()
        saved = path.with_suffix(".html")
        verify = ("receipt", "verify", str(saved), "--genesis-hash", genesis)
        digits = file["receipt"]
        middle = len(digits) // 2
        forged = digits[:middle] + f"{int(digits[middle], 16) ^ 1:x}" + digits[middle + 1:]
        saved.write_text(page.replace(digits, forged), "utf-8")
        net.cli(*verify, expect=6)
        saved.write_text(page[:page.index(digits)], "utf-8")
        assert "a complete receipt" in str(net.cli(*verify, expect=1).data)
        saved.write_text(page, "utf-8")
        expect_equal("the saved page", net.cli(*verify, expect=0).data, shown)
        browser.before_pages(WITHOUT_WEBCRYPTO)
        browser.open(saved.as_uri())
        check_saved_page(browser, genesis)
        check_other_files(browser, file, page, Validator(node, file, genesis))
        check_axe_looks(browser)
