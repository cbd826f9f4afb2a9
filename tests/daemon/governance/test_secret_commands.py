"""Secret votes, proxies and named trustees through the command line and the exports."""

import json
import pathlib
import re
import subprocess

import pytest

from lib import elections
from lib.app import PARAMS
from lib.basics import wait_until
from lib.clock import Clock
from lib.liar import Liar
from lib.listener import Listener
from lib.output import plain
from lib.postgres import TO_SCHEMA_3, Postgres
from lib.remote import Member, wait_proven

pytestmark = pytest.mark.idle

NAMES = "ana", "ben", "cho", "dev", "eve"
SECRET = "--privacy", "secret"


def start(context, *params, names=NAMES, **options):
    return context.network(validators=1, voters=[(name, 1, 0) for name in names],
                           params=[*PARAMS, "members.protection=1", *params], preset="association",
                           settings=["http.access=public"],
                           clock=Clock(context).for_all_processes(), **options)


def run(net, *words, expect=0):
    return net.nodes[0].cli(*map(str, words), expect=expect)


def prompt(net, *words):
    """The text that a person sees before signing."""
    return subprocess.run(
        [f"{net.build}/bcai-gov", "--data-dir", net.nodes[0].folder, "--keys", net.keys,
         *map(str, words)],
        stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=150, check=True).stderr


def submit(net, *words):
    return run(net, "proposal", "submit", "--as", "ana", "--title", "Hall", *words).data["proposal"]


def wait_counted(net, number):
    wait_until(f"proposal {number} is counted", 120, lambda: net.nodes[0].rpc(
        "proposal.get", proposal=number)["state"] not in ("voting", "decrypting", "counting"))


def signers(cli, number):
    return {row["name"]: row.get("proxy_name") for row in cli("vote", "list", str(number)).data}


def vote_offline(net, folder, number, choice, voter):
    form = pathlib.Path(folder, "form.json")
    form.write_text(json.dumps(run(net, "proposal", "show", number, "--voter", voter).data))
    signed = net.cli("--socket", f"{folder}/none", "--data-dir", net.nodes[0].folder, "vote",
                     str(number), choice, "--as", voter, "--dry-run", "--nonce", "50",
                     "--definition", str(form), expect=0)
    run(net, "tx", "submit", signed.data["raw"])
    return signed


def check_false_plaintexts(net, number):
    def flip_row(answer):
        answer["ballots"][0]["choice"] = "abstain"
        return answer

    with Liar(net.up["nodes"][0]["http"]) as liar:
        for lie in (flip_row, lambda answer: {**answer, "ballots": answer["ballots"][1:]},
                    lambda answer: flip_row({**answer, "part": "03" + answer["part"][2:]})):
            liar.lies["plaintext.list"] = lie
            Member(net, liar.url)("vote", "anonymous", str(number), expect=6)


@pytest.mark.core
def test_association_votes_in_secret(context):
    net = start(context, office="Board seats=1")
    node, member = net.nodes[0], Member(net)
    for name in "dev", "eve":
        run(net, "delegate", "set", "ben", "--as", name)
    council = "election", "create", "--as", "ana", "--title", "Council", "--office", "council", \
        "--method", "stv", "--candidate", "ana", "--candidate", "ben"
    assert "privacy" not in run(net, *council, "--privacy", "public", "--dry-run").data
    called = run(net, *council)
    election = called.data["proposal"]
    assert "secret by this network's default" in called.err
    assert run(net, "office", "elect", "Board", "--as", "ana", "--title", "Board",
               "--dry-run").data["privacy"] == "secret"
    chair = "election", "create", "--as", "ana", "--title", "Chair", "--method", "single", \
        "--option", "ana", "--option", "ben", "--dry-run"
    assert run(net, *chair).data["privacy"] == "secret"
    assert "privacy" not in run(net, *chair, "--privacy", "public").data
    error = run(net, "election", "create", "--as", "ana", "--title", "Many", "--method", "meek",
                *(f"--option={n}x" for n in range(39)), expect=None).data["error"]
    assert "the limit is 38" in error["message"] and "--privacy public" in error["hint"]
    planned = node.rpc("proposal.get", proposal=election)
    net.move_on((int(planned["voting_start_ms"]) - int(planned["submitted_ms"])) // 1000)
    motion = submit(net, *SECRET)
    for number in motion, election:
        net.wait_state(number, "voting", seconds=120)
    for name in "ana", "ben":
        elections.consent(node, election, name)

    cast = member("vote", str(motion), "against", "--as", "ben")
    assert "for dev" in cast.err and "read your ballot with your name" in cast.err
    assert f"your ballot on proposal #{motion}: against" in cast.err
    assert "the proxy ben" in plain(net, "voter", "power", "dev", str(motion))
    assert run(net, "voter", "ballot", "dev", motion).data["tx"] == cast.data["tx"]
    account = run(net, "voter", "show", "dev").data["account"]
    assert "cast a secret ballot for you" in \
        Listener(node).get(f"/api/feed.atom?account={account}").body.decode()
    assert sorted(re.findall(r"encrypted choice on proposal #\d+ for (\w+)", prompt(
        net, "vote", motion, "for", "--as", "ben", "--dry-run"))) == ["dev", "eve", "yourself"]
    assert "a ballot that your proxy cast for you" in \
        prompt(net, "vote", motion, "against", "--as", "eve")
    assert "eve: the member has voted in person" in \
        vote_offline(net, context.folder, motion, "for", "ben").err
    run(net, "vote", motion, "for", "--as", "ana")
    node.cli("election", "vote", str(election), "-", "--as", "ben", stdin="ben\nana\n", expect=0)
    elections.vote(node, election, "cho", "ana")
    node.cli("election", "vote", str(election), "-", "--as", "ana", stdin="--none\n", expect=0)
    wait_proven(node)
    assert signers(member, motion) == {"ben": None, "dev": "ben", "eve": None, "ana": None}
    assert "PROXY" in plain(net, "vote", "list", str(motion))
    assert "with their voters" in plain(net, "proposal", "show", str(motion))

    net.end_vote(election)
    for number in motion, election:
        wait_counted(net, number)
    wait_proven(node)
    tally = member("tally", str(motion)).data
    assert [tally["choices"][name]["voters"] for name in ("for", "against")] == [3, 1]
    assert (tally["trustees"]["step"], tally["trustees"]["steps"]) == (2, 2)
    assert {row["choice"] for row in member("vote", "list", str(motion)).data} == {"hidden"}
    rows = member("vote", "anonymous", str(motion)).data
    assert sorted(row["choice"] for row in rows) == ["against", "for", "for", "for"]
    assert {name for row in rows for name in row} == {"proposal", "position", "choice"}
    assert member("vote", "anonymous", str(motion), "--limit", "2").data == rows[:2]
    listed = plain(net, "vote", "anonymous", str(election))
    assert len(re.findall("ben .* > ana", listed)) == 3 and "none of these" in listed
    file = f"{context.folder}/council.blt"
    assert member("election", "export", str(election), "--file", file).data["ballots"] == 4
    assert run(net, "count", file, "--method", "stv").data["winners"] == [2]
    check_false_plaintexts(net, motion)


def check_needed_trustee(net, trustee):
    """Without a spare, a trustee may restart during voting, but not stop."""
    check = "validator", "can-stop", "--socket", trustee.socket
    assert "can be restarted" in plain(net, *check, "--restart", "--wait")
    refused = plain(net, *check, code=6)
    assert "do NOT stop this node" in refused and "give --restart" in refused


@pytest.mark.core
def test_trustees_can_be_named(context):
    """Two observers decrypt a vote, although the third trustee runs no node."""
    net = start(context, "trustee.round_ms=1000", observers=2,
                words=["--trustees", "eve", "--observer-trustees"])
    key = run(net, "voter", "show", "eve").data["account"]
    assert net.nodes[0].rpc("network.get")["trustees"] == \
        sorted([key, *(node.node_id for node in net.nodes[1:])])
    net.nodes[2].stop()
    number = submit(net, *SECRET)
    wait_until("the agenda waits for the key", 60, lambda: "as soon as its trustees" in plain(
        net, "voter", "agenda", "ben"))
    wait_until("key generation", 60, lambda: "1 trustee can be spared, minus any that are offline"
               in plain(net, "tally", str(number)))
    net.nodes[2].start()
    net.wait_state(number, "voting", seconds=120)
    assert "absent    eve" in plain(net, "proposal", "show", str(number))
    check_needed_trustee(net, net.nodes[1])
    run(net, "vote", number, "against", "--as", "ben")
    action = "--type", "constitutional", "--action"
    named = submit(net, *action, f"trustees {key},{net.nodes[0].node_id}")
    assert "2 of 2 can decrypt" in plain(net, "proposal", "show", str(named))
    repair = submit(net, *action, "trustees validators")
    net.wait_state(repair, "voting")
    net.vote([str(repair), "for"], NAMES)
    net.end_vote(repair)
    net.step_until("the repair", 7200, lambda: "trustees" not in net.nodes[0].rpc("network.get"))
    wait_counted(net, number)
    assert [row["choice"] for row in run(net, "vote", "anonymous", number).data] == ["against"]
    later = net.wait_state(submit(net, *SECRET), "voting", seconds=120)
    assert [row["key"] for row in later["trustees"]["list"]] == [net.nodes[0].node_id]


@pytest.mark.slow
def test_proxy_of_many_members(context):
    """Their ballots need two transactions, and the plaintexts two parts."""
    names = ["ana", *(f"m{n}" for n in range(260))]
    net = start(context, "delegation.max_proxies=0", names=names)
    for name in names[1:]:
        run(net, "delegate", "set", "ana", "--as", name, "--wait",
            "finalized" if name == names[-1] else "accepted")
    number = submit(net, *SECRET)
    net.wait_state(number, "voting", seconds=120)
    assert run(net, "vote", number, "for", "--as", "ana").err.count("sent 128 ballots") == 2
    net.end_vote(number)
    wait_counted(net, number)
    wait_proven(net.nodes[0])
    assert [(row["position"], row["choice"])
            for row in Member(net)("vote", "anonymous", str(number)).data] == \
        [(position, "for") for position in range(261)]


def test_secret_vote_in_postgres(context):
    with Postgres(context.folder) as pg:
        net = start(context)
        run(net, "delegate", "set", "ben", "--as", "dev")
        number = submit(net, *SECRET)
        net.wait_state(number, "voting", seconds=120)
        run(net, "vote", number, "against", "--as", "ben")

        def exported():
            run(net, "export", "postgres", "--once")
            return pg.value(
                "SELECT concat_ws(' ', min(privacy), count(*), count(proxy), max(choice),"
                " (SELECT string_agg(choice, ' ') FROM anonymous_ballots))"
                " FROM proposals JOIN ballots USING (proposal)")

        assert exported() == "secret 2 1 hidden"
        net.end_vote(number)
        wait_counted(net, number)
        decrypted = "secret 2 1 hidden against against"
        wait_until("the anonymous ballots", 60, lambda: exported() == decrypted)
        pg.sql(TO_SCHEMA_3)
        assert exported() == decrypted
