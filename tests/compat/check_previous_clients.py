"""The clients of the previous release, against the current daemon.

The file's name keeps it out of pytest's collection. The step `clients` of scripts/soak builds that
release and runs this file with PREVIOUS_BUILD (its client beside the current daemon),
PREVIOUS_RELEASE (its build directory, with the daemon and clockstep.so), PREVIOUS_NPM (its npm
tarball) and PREVIOUS_PROTOCOL (its highest protocol version)."""

import os
import pathlib
import re
import shlex
import shutil
import subprocess

import pytest

from lib import chain_network, columns, door, elections, exposure, meetings, npm
from lib.app import DAY_S, PARAMS, App
from lib.basics import wait_until
from lib.browser import DESKTOP
from lib.clock import Clock
from lib.context import SOURCE
from lib.hidden_texts import MEETING_RULES, hide, write_texts
from lib.network import CommandLine
from lib.recorded import RECORDS, RecordedNetwork, differences, records_with
from lib.remote import wait_proven
from lib.setup_site import Site
from lib.token_power import Token, Wallet, start_network, token_chain
from lib.upgrade import BUILD

PREVIOUS = int(os.environ["PREVIOUS_PROTOCOL"])
CURRENT = int(re.search(r"define PROTOCOL_VERSION (\d+)",
                        (SOURCE / "src/base/protocol.h").read_text("utf-8"))[1])
# Parameters that the previous release lacks. Its client receives them only after a network has
# set them.
NEW_PARAMETERS = ()
VOTERS = [(name, 900000, 100) for name in ("ana", "ben", "cho", "dev")]
READS = ["proposal list", "voter list", "voter show ben", "voter power dev", "voter agenda cho",
         "voter ballots ben", "delegate list dev", "delegates", "params", "stats", "alerts",
         "council show", "council show 1", "council list", "members list", "members show",
         "members show ben", "members acts", "treasury", "block 1", "validators --history"]
ACCOUNT_READS = {"voter show ben", "voter agenda dev", "voter ballots ben", "members list"}
LIVE_READS = ["status", "checkpoint", "anchor list", "watch --from 1 --count 20"]
SOCKET_READS = ["ready", "peers", "validators", "validator status", "monitor metrics", "db stats",
                "audit tail", "evidence"]

protocols = pytest.mark.parametrize("founded, protocol", sorted(
    {(PREVIOUS, PREVIOUS), (PREVIOUS, CURRENT), (CURRENT, CURRENT)}))


def network(context, founded, protocol, further=(), **options):
    net = context.network(
        validators=1, voters=VOTERS, council="threshold=2 ana,ben",
        clock=Clock(context).for_all_processes(),
        params=[*PARAMS, f"protocol={founded}", "halt.min_ms=31536000000", *further],
        **options)
    node = net.nodes[0]
    if protocol != founded:
        node.cli("proposal", "submit", "--as", "dev", "--type", "technical", "--title", "Upgrade",
                 "--action", f"upgrade {protocol} {BUILD} {node.height() + 20}", expect=0)
        net.wait_state(1, "voting")
        net.vote(["1", "for"], [name for name, _, _ in VOTERS])
        net.end_vote(1)
        net.step_until("the upgrade", 3600, lambda: node.rpc("network.get")["protocol"] == protocol)
    assert node.rpc("network.get")["protocol"] == protocol
    return net


class PreviousClient:
    def __init__(self, net, transport):
        self.node = net.nodes[0]
        self.program = CommandLine(os.environ["PREVIOUS_BUILD"], net.keys)
        self.place = ["--socket", self.node.socket] if transport == "socket" else \
            ["--node", net.up["nodes"][0]["http"], "--data-dir", f"{net.folder}.home"]

    def cli(self, *words, **options):
        return self.program.cli(*self.place, *words, environment={"no_proxy": "*"}, **options)

    def __call__(self, command):
        return self.cli(*shlex.split(command), expect=0).data

    def reads(self, commands):
        """The results agree with those of the current client, and can be printed as tables."""
        for command in commands:
            def agrees(command=command):
                current = self.node.network.cli(*self.place, *command.split(), expect=0,
                                                environment={"no_proxy": "*"}).data
                previous = self(command)
                if command == "params":
                    current = [row for row in current if row["name"] not in NEW_PARAMETERS]
                changed = list(differences(previous, current))
                if changed:
                    raise ValueError(changed)
                return True

            wait_until(f"both clients agree on {command}", 5, agrees)
            npm.run(SOURCE, f"{self.program.build}/bcai-gov", "--keys", self.program.keys,
                    *self.place, *command.split(), no_proxy="*")


def decide(net, old):
    """Change a parameter and hold an election. Returns the commands that show both."""
    change = old("proposal submit --as ana --type parameter --title Quorum --draft "
                 "--action 'parameter proposal.max_open=15'")["proposal"]
    old(f"proposal amend {change} --as ana --description 'Fewer at a time'")
    old(f"proposal publish {change} --as ana")
    election = elections.create(old, "ben", "stv", ["ana", "ben", "cho"], seats=2)
    rejected = old("proposal submit --as cho --title Pond --action 'text Dig'")["proposal"]
    old(f"wait proposal {rejected} voting")
    for voter in "ana", "ben", "cho":
        tx = old(f"vote {change} for {rejected} against --as {voter} --reason Because")["tx"]
        elections.vote(old, election, voter, 2, 1)
    shown = [f"tx show {tx}", f"election show {election}", *(
        f"{command} {number}" for number in (change, election, rejected)
        for command in ("proposal show", "tally", "vote list", "voter ballot ben"))]
    old.reads(["voter agenda dev", *shown])
    old(f"receipt get {tx} --file {net.folder}/receipt.json")
    old(f"receipt verify {net.folder}/receipt.json --genesis {old.node.folder}/genesis.json")

    net.end_vote(rejected)
    net.step_until("the parameter changes", 3600, lambda: any(
        (row["name"], row["value"]) == ("proposal.max_open", "15") for row in old("params")))
    assert sorted(elections.wait_result(old.node, election)["winners"]) == [1, 2]
    old(f"election export {election} --file {net.folder}/ballots.blt")
    return shown


@protocols
@pytest.mark.parametrize("transport", ["socket", "node"])
@pytest.mark.parametrize("preset", [None, "members"])
def test_previous_command_line(context, founded, protocol, transport, preset):
    net = network(context, founded, protocol, preset=preset,
                  registrars=preset and "threshold=1 ana")
    old = PreviousClient(net, transport)
    old("delegate set ben --as dev")
    shown = decide(net, old)
    old("council act --as ana --title Fewer --action 'parameter account.min_stake=2000000' "
        "--revert 'parameter account.min_stake=1000000'")
    old("council approve 1 --as ben")
    old("members guardians ana cho --as ben")
    if preset:
        link = old(f"members invite --as ana --url {net.up['nodes'][0]['http']}")["link"]
        old(f"members accept {link} --as new --name Zoë")
        shown.append("members acts 1")
    else:
        old("stake transfer cho 5 --as ana")
    wait_proven(old.node)
    old.reads([*shown, *READS])
    for command in LIVE_READS + (SOCKET_READS if transport == "socket" else []):
        old(command)


def permit_secret_votes(net):
    node = net.nodes[0]
    number = node.cli("proposal", "submit", "--as", "ana", "--type", "parameter", "--title", "Permit",
                      "--action", "parameter standard.privacy=7", expect=0).data["proposal"]
    net.wait_state(number, "voting")
    net.vote([str(number), "for"], [name for name, _, _ in VOTERS])
    net.end_vote(number)
    net.step_until("the parameter changes", 3600, lambda: any(
        (row["name"], row["value"]) == ("standard.privacy", "7") for row in node.cli("params").data))


@pytest.mark.parametrize("transport", ["socket", "node"])
@pytest.mark.parametrize("mode", ["sealed", "secret"])
def test_previous_command_line_with_a_hidden_vote(context, transport, mode):
    """The client casts an encrypted ballot, and reads the vote before and after its count."""
    net = network(context, CURRENT, CURRENT, preset="members", registrars="threshold=1 ana")
    old, node = PreviousClient(net, transport), net.nodes[0]
    if mode == "secret":
        permit_secret_votes(net)
    hidden = node.cli("proposal", "submit", "--as", "ana", "--title", "Hall", "--privacy", mode,
                      expect=0).data["proposal"]
    net.wait_state(hidden, "voting", seconds=120)
    net.vote([str(hidden), "against"], ["ben", "cho"])
    public = net.propose("cho")
    net.wait_state(public, "voting")
    wait_proven(node)
    old.cli("vote", str(public), "for", "--as", "ben", expect=0)
    old.cli("vote", str(hidden), "against", "--as", "dev", expect=0)
    assert len(node.rpc("vote.list", proposal=hidden)["votes"]) == 3

    tallies = {f"proposal show {hidden}", f"tally {hidden}"}
    records = {*tallies, f"vote list {hidden}", "proposal list", "voter agenda dev",
               "voter ballots ben", "voter show ben"}
    commands = {*records, *ACCOUNT_READS, "params", f"proposal show {public}", f"tally {public}"}
    wait_proven(node)
    old.reads(sorted(commands))
    net.end_vote(public)
    net.wait_state(hidden, "rejected", seconds=120)
    wait_proven(node)
    old.reads(sorted(tallies))


@pytest.mark.parametrize("transport", ["socket", "node"])
def test_previous_command_line_with_hidden_texts(context, transport):
    """The client lists, verifies and votes on a hidden proposal, poll and meeting item."""
    net = network(context, CURRENT, CURRENT, preset="members", registrars="threshold=1 ana",
                  further=MEETING_RULES)
    old, node = PreviousClient(net, transport), net.nodes[0]
    texts = write_texts(net)
    hide(node, *texts.entries)
    old(f"vote {texts.motion} against --as cho")
    elections.vote(old, texts.poll, "cho", 2)
    meetings.begin(net, 1)
    old(f"meeting open 1 {texts.item} --as ana")
    net.wait_state(texts.item, "voting")
    old(f"vote {texts.item} against --as cho")
    wait_proven(node)
    old.reads(["proposal list", "meeting show 1", "voter ballots ben", "voter agenda dev",
               f"members acts {texts.act}", f"election show {texts.poll}", *(
                   f"{command} {number}" for number in (texts.motion, texts.item)
                   for command in ("proposal show", "tally", "vote list"))])
    net.end_vote(texts.motion)
    wait_proven(node)
    old(f"tally {texts.motion} --save-record {net.folder}/record.json")


def test_previous_library_with_hidden_texts(context):
    net = network(context, CURRENT, CURRENT, preset="members", registrars="threshold=1 ana",
                  further=MEETING_RULES)
    texts = write_texts(net)
    hide(net.nodes[0], *texts.entries)
    stage = previous_library(context, net)
    stage("reject", texts.motion)
    meetings.begin(net, 1)
    net.nodes[0].cli("meeting", "open", "1", str(texts.item), "--as", "ana", expect=0)
    net.wait_state(texts.item, "voting")
    stage("reject", texts.item)


def test_previous_command_line_with_token_power(context):
    """Queries work over the socket and with --node."""
    with token_chain(context) as chain:
        token = Token(chain)
        ada = token.fund(Wallet("ada"), 1500)
        chain.finalise()
        net = start_network(context, token, params=PARAMS)
        node = net.nodes[0]
        node.cli("power", "link", "ada", "--evm", ada.save(net), expect=0)
        net.wait_state(net.propose("ada"), "voting")
        node.cli("vote", "1", "for", "--as", "ada", expect=0)
        wait_proven(node)
        for transport in "socket", "node":
            PreviousClient(net, transport).reads(
                ["proposal list", "proposal show 1", "tally 1", "vote list 1", "params"])


def test_previous_client_proves_a_paid_budget(context):
    net = chain_network.network(context, validators=1)
    node = net.nodes[0]
    number = elections.create(node, "henry_dao", "greedy", [
        {"label": f"Project {digit}", "cost": "1", "payee": f"0x{digit * 40}"} for digit in "12"],
        budget="2")
    net.wait_state(number, "voting")
    elections.vote(node, number, "alice_whale", 1, 2)
    net.end_vote(number)
    chain_network.wait_outcome(net, number)
    wait_proven(node)
    PreviousClient(net, "node").reads(
        [f"{command} {number}" for command in ("election show", "tally", "execution show")])


def previous_library(context, net):
    """Install the package, and return a function that runs a stage of previous-client.mjs."""
    project = pathlib.Path(context.folder, "project")
    project.mkdir()
    npm.run(project, "npm", "install", "--prefix=.", os.environ["PREVIOUS_NPM"],
            npm_config_cache=f"{context.folder}/npm-cache")
    shutil.copy(RECORDS / "previous-client.mjs", project)

    def stage(*words):
        return npm.run(project, "node", "previous-client.mjs", net.up["nodes"][0]["http"],
                       net.nodes[0].status()["genesis_hash"], net.keys, *words)

    return stage


@protocols
def test_previous_library(context, founded, protocol):
    net = network(context, founded, protocol)
    stage = previous_library(context, net)
    election = int(stage("vote"))
    net.end_vote(election)
    elections.wait_result(net.nodes[0], election)
    wait_proven(net.nodes[0])
    stage("verify", election)


# Two releases can have the same protocol version, so the record is found by the release number.
NUMBER = subprocess.check_output(
    [f"{os.environ['PREVIOUS_BUILD']}/bcai-gov", "version"], text=True).split()[1]
RELEASE, = (record for record in records_with(columns.FILE)
            if (RECORDS / record / "version").read_text().split()[1] == NUMBER)
RELEASED_NETWORKS = {line.partition("\t")[0]
                     for line in (RECORDS / RELEASE / columns.FILE).read_text().splitlines()}


@pytest.mark.parametrize("record", sorted(RELEASED_NETWORKS - {columns.PROXIES}))
def test_previous_columns(context, record):
    """That client takes its columns from the order of the daemon's fields."""
    columns.check(RecordedNetwork(context, record), record, os.environ["PREVIOUS_BUILD"], RELEASE)


def test_previous_columns_with_proxies(context):
    columns.check(columns.proxy_network(context), columns.PROXIES, os.environ["PREVIOUS_BUILD"],
                  RELEASE)


def test_previous_association_ends_its_exposure(context, monkeypatch):
    """The previous release founds the network, and the current programs replace it."""
    with monkeypatch.context() as patch:
        patch.setattr(context, "build", os.environ["PREVIOUS_RELEASE"])
        net = exposure.exposed_network(context)
    node = net.nodes[0]
    assert node.status()["protocol"]["version"] == PREVIOUS
    node.stop()
    net.build = context.build
    node.start()
    exposure.end_exposure(net, is_association=True)
    PreviousClient(net, "socket")("health")
    wait_proven(node)
    PreviousClient(net, "node").reads(["members list --read-as ana", "voter show ben --read-as ana"])


@pytest.mark.parametrize("votes", ["days", "meetings"])
def test_setup_accepts_a_previous_site(context, votes):
    site = pathlib.Path(context.folder, "site")
    words = ("--data-dir", str(site), "setup", "localhost", "--votes", votes)
    CommandLine(os.environ["PREVIOUS_BUILD"]).cli(*words, expect=0)
    genesis = (site / "genesis.json").read_bytes()
    CommandLine(context.build).cli(*words, expect=0)
    assert (site / "genesis.json").read_bytes() == genesis


def vote_for_upgrade(site, founder):
    founder.go("/propose")
    founder.enter("Title", "New voting rules")
    founder.press("More options")
    founder.press("Also offer unused features")
    founder.press("+ Upgrade")
    height = int(site.rpc("node.status")["height"]) + 60
    for name, value in {"version": CURRENT, "build": BUILD, "height": height}.items():
        founder.type(f"gov-action-editor [name={name}]", str(value))
    founder.press("Preview")
    founder.press("Submit for a vote")
    founder.says("Your proposal is submitted")

    def step_until(state):
        wait_until(f"the upgrade is {state}", 120, lambda: (
            site.rpc("proposal.get", proposal=1)["state"] == state or site.move_on(DAY_S)), 1)

    step_until("voting")
    founder.driver.refresh()
    founder.vote("For")
    founder.says("Your vote is recorded")
    step_until("executed")
    wait_until("the version is active", 300, lambda: (
        site.rpc("network.get")["protocol"] == CURRENT or site.move_on(3600)), 0.5)
    founder.driver.refresh()


@pytest.mark.timeout(1500)
def test_upgraded_site_holds_its_meeting(context, monkeypatch):
    """The previous release's app made the keys and the links, which expired before the upgrade."""
    with monkeypatch.context() as patch:
        patch.setattr(context, "build", os.environ["PREVIOUS_RELEASE"])
        site = Site(context, params=door.NO_HALTS)
    with site, App(context, site, DESKTOP) as chair, App(context, site) as phone:
        door.found_club(site, chair, phone)
        assert site.rpc("network.get")["protocol"] == PREVIOUS
        for app in chair, phone:
            app.open("about:blank")
        site.restart(context)
        phone.go("/")
        if CURRENT > PREVIOUS:
            vote_for_upgrade(site, chair)
        else:
            site.move_on(100 * DAY_S)
            chair.go("/")
        door.hold_meeting(site, chair, phone, context)


def test_previous_client_reads_later_names(context):
    """A new name adds a time to the account's record, and is hidden in ended votes."""
    net = network(context, CURRENT, CURRENT, preset="members", registrars="threshold=1 ana")
    old = PreviousClient(net, "node")
    old("delegate set ben --as dev")
    old("proposal submit --as ben --title Pond")
    net.wait_state(1, "voting")
    old("vote 1 for --as ben")
    net.end_vote(1)
    old("members name Benno --as ben")
    wait_proven(old.node)
    assert old("members show Benno")["name"] == "Benno"
    for command in ("members list", "voter show Benno", "proposal list", "proposal show 1",
                    "proposal proxies 1", "vote list 1", "voter ballot Benno 1",
                    f"tally 1 --save-record {net.folder}/record.json"):
        old(command)


def test_previous_client_in_list_votes(context):
    """It accepts a new link, stands, votes, and verifies results while they wait and afterwards."""
    net = context.network(
        validators=1, voters=VOTERS, preset="association", registrars="threshold=1 ana",
        office="Board seats=1 nominations=1h", settings=["http.access=public"],
        clock=Clock(context).for_all_processes(),
        params=[*PARAMS, "halt.min_ms=365d", "members.protection=1", "register.probation_ms=30d",
                "standard.voting_ms=7d"])
    old, node, site = PreviousClient(net, "node"), net.nodes[0], "http://127.0.0.1:1"
    first = node.cli("members", "invite", "--as", "ana", "--url", site, expect=0).data["link"]
    [row] = node.cli("members", "link", first, "--as", "ana", "--url", site, expect=0).data["links"]
    PreviousClient(net, "socket")(f"members accept {row['link']} --as eva --name Eva")
    election = old("office elect Board --title Board --as ben")["proposal"]
    old("office stand Board --as eva")
    net.move_on(3600)
    net.wait_state(election, "voting")
    motion = old("proposal submit --as ben --title Pond")["proposal"]
    net.wait_state(motion, "voting")
    for voter in "ana", "ben", "eva":
        old(f"election vote {election} Eva --as {voter}")
        tx = old(f"vote {motion} for --as {voter}")["tx"]
    net.end_vote(motion)
    for states in ("queued", "queued"), ("executed", "passed"):
        for number, state in zip((election, motion), states):
            net.wait_state(number, state, seconds=120)
            wait_proven(node)
            assert old(f"proposal show {number}")["state"] == state
            old(f"tally {number} --save-record {net.folder}/{number}-{state}.json")
            old(f"tally {number} --record {net.folder}/{number}-{state}.json")
        for command in ("proposal list", "members list", "members show Eva", "office list",
                        "voter agenda Eva", f"election show {election}"):
            old(command)
        net.move_on(4 * 86400)
    old(f"receipt get {tx} --file {net.folder}/receipt.json")
    old(f"receipt verify {net.folder}/receipt.json --genesis {node.folder}/genesis.json")
