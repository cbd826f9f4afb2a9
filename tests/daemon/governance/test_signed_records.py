"""The voters' signatures in vote records: SPEC proofs 6.11 and 6.12."""

import json
import pathlib
from typing import Any

import pytest

from lib.app import open_vote, run
from lib.context import Context
from lib.daemon import Daemon
from lib.forgeries import CASES, Forgeries
from lib.output import plain
from lib.sealed_records import club, compare_library, finish, large_vote, save


@pytest.mark.parametrize("privacy", ["public", *(pytest.param(mode, marks=pytest.mark.slow)
                                                 for mode in ("sealed", "secret"))])
def test_dishonest_validator(context: Context, privacy: str) -> None:
    """The record and the receipt give the verdicts of the table."""
    site = Forgeries(context, privacy)
    genesis = "--genesis-hash", site.node.status()["genesis_hash"]
    for case, number in site.numbers.items():
        record, receipt, _ = CASES[case]
        path = str(site.folder / f"{case}.json")
        saved = site.node.cli("tally", str(number), "--save-record", path, expect=6 if record in ("fails", "warns") else 0).data
        if record == "fails":
            assert "does not match its signatures" in saved["error"]["message"], case
            assert " (account " in saved["error"]["message"], "the message names the member"
            continue
        if case == "honest":
            assert saved["signatures"]["signed_delegations"] == (1 if privacy == "secret" else 2)
        tally = "tally", str(number), "--record", path, *genesis
        assert ("could have forged" in plain(site.net, *tally, "--trust-validators")) == (record == "warns"), case
        if case == "honest":
            assert "ballots are signed by their voters" in plain(site.net, *tally)
        site.net.cli(*tally, "--trust-validators", "--require-signatures", expect=6 if record == "warns" else 0)
        if receipt:
            verify = "receipt", "verify", str(site.folder / case), "--record", path, *genesis
            rows = site.net.cli(*verify, "--trust-validators", expect=6 if receipt == "not-counted" else 0).data["ballots"]
            assert {"unproven" if row.get("unproven") else row["status"] for row in rows} == {receipt}, case
            if receipt == "unproven":
                site.net.cli(*verify, "--trust-validators", "--require-signatures", expect=6)
                cause = "an OLDER ballot was counted instead" if case == "reordered" else "lacks its signature"
                assert f"{cause} (warning: not proven)\n" in plain(site.net, *verify, code=6)


def test_signature_is_bound_to_its_vote(context: Context) -> None:
    """A genuine signature of something else fails, and a discarded signature is not proven."""
    net = club(context, 12, 1)
    node, path = net.nodes[0], pathlib.Path(context.folder, "record.json")

    def signed(*words: Any) -> str:
        return str(run(net, *words, "--dry-run", "--nonce", 0)["raw"])

    other_proxy = signed("delegate", "set", "p1", "--as", "p2")
    other_member = signed("delegate", "set", "p0", "--as", "p3")
    other_type = signed("delegate", "set", "p0", "--as", "p2", "--types", "technical")
    run(net, "delegate", "set", "p0", "--as", "p2", "--types", "standard")
    run(net, "delegate", "set", "p1", "--as", "p2")
    # Eight ballots share one hash of their proposals' ids.
    numbers = [open_vote(net, f"p{i}", f"Motion {i}", "--privacy", "public") for i in range(4, 12)]
    other_vote, other_choice = signed("vote", 2, "for", "--as", "p0"), signed("vote", 1, "against", "--as", "p0")
    for name in "p0", "p1":
        run(net, "vote", *(word for number in numbers for word in (number, "for")), "--as", name)
    run(net, "members", "replace-key", "--as", "p1", "--new-key", "newer", "--yes")
    node.stop()
    with Daemon(context, node.folder, "vote_signatures=discard", listen=None):
        node.wait_ready()
        run(net, "vote", 2, "for", "--as", "p3")
    node.start()
    finish(net, 2)
    assert "warning: 2 of 3 ballots" in plain(net, *save(node, 2, path.with_name("other.json"), code=6), code=6)
    verify = save(node, 1, path)
    report = plain(net, *verify)
    assert "\n2 of 2 ballots are signed by their voters" in report and "warning" not in report
    assert "\n1 of 1 delegated votes have signed delegations" in report
    assert "a change of device, for p1\n" in report

    record = json.loads(path.read_text())
    first, second, carried = record["signatures"]
    hop, = carried["delegations"]
    for change, problem in (
            ({"signatures": [{**first, "ballot": second["ballot"]}]}, "foreign key"),
            ({"signatures": [{**first, "ballot": other_vote}]}, "differs from the signed"),
            ({"signatures": [{**first, "ballot": other_choice}]}, "differs from the signed"),
            ({"signatures": [{**first, "ballot": hop["tx"]}]}, "differs from the signed"),
            ({"proposal_ids": {**record["proposal_ids"], "2": "00" * 32}}, "differs from the signed"),
            ({"signatures": [{**first, "ballot": 7}]}, "invalid signature"),
            ({"signatures": [first, first]}, "repeated voter"),
            ({"signatures": [{**carried, "ballot": first["ballot"]}]}, "was not counted"),
            ({"signatures": [{**carried, "delegations": [{**hop, "tx": other_proxy}]}]}, "other accounts"),
            ({"signatures": [{**carried, "delegations": [{**hop, "tx": other_member}]}]}, "other accounts"),
            ({"signatures": [{**carried, "delegations": [{**hop, "tx": other_type}]}]}, "does not apply")):
        path.write_text(json.dumps({**record, **change}))
        assert problem in net.cli(*verify, expect=6).data["error"]["message"], change
    del record["signatures"], record["proposal_ids"]
    path.write_text(json.dumps(record))
    assert "warning: 0 of 2 ballots" in plain(net, *verify, code=6)
    compare_library(net, 1, path)


@pytest.mark.slow
@pytest.mark.heavy
@pytest.mark.timeout(900)
def test_large_vote_is_signed_by_default(context: Context) -> None:
    path = pathlib.Path(context.folder, "record.json")
    with large_vote(context, 10001) as net:
        assert "\n10,001 of 10,001 ballots are signed" in plain(net, *save(net.nodes[0], 1, path))
        compare_library(net, 1, path)


def test_a_former_key_of_a_proxy_names_the_proxy(context: Context) -> None:
    net = club(context, 4, 1)
    run(net, "delegate", "set", "p0", "--as", "p2")
    number = open_vote(net, "p1", "Motion", "--privacy", "public")
    run(net, "members", "replace-key", "--as", "p0", "--new-key", "newer", "--yes")
    run(net, "vote", number, "for", "--as", "newer")
    finish(net, number)
    report = plain(net, *save(net.nodes[0], number, pathlib.Path(context.folder, "record.json")))
    assert "a change of device, for p0\n" in report
