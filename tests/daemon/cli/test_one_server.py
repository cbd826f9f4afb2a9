"""`bcai-gov setup` without root or systemd, and `backup rotate`."""

import contextlib
import json
import os
import pathlib
import pty
import re
import shutil
import socket
import subprocess

import pytest

from lib.basics import wait_until
from lib.daemon import Daemon
from lib.inputs import FIRST_ACCOUNT
from lib.network import CommandLine, refuses
from lib.one_server import DOMAIN, haproxy, make_certificate, shell, use_private_hosts
from lib.output import converse

pytestmark = pytest.mark.core
NAME = 'Zoë\'s "Club": #1 \\n {$x} %s'
REFUSED, USAGE, CHECK_FAILED = 1, 3, 6
UNSET = 10001


def at(context, folder):
    return lambda *words, expect=0: CommandLine(context.build).cli(
        "--data-dir", str(folder), *map(str, words), expect=expect)


def step(rows, name):
    return next(row for row in rows if row["name"] == name)


def files(folder):
    return {path: path.read_bytes() for path in folder.rglob("*") if path.is_file()}


def free_ports():
    with socket.create_server(("127.0.0.1", 0)) as one, \
            socket.create_server(("127.0.0.1", 0)) as two:
        return one.getsockname()[1], two.getsockname()[1]


@contextlib.contextmanager
def running(context, folder, *settings):
    with Daemon(context, str(folder), *settings, listen=None) as node:
        wait_until("the node runs", 60, lambda: node.rpc("node.ready")["ready"])
        yield node


def on_terminal(context, folder, answer, *words):
    """The exit code and the text output of a command that gets `answer` on a terminal."""
    ours, theirs = pty.openpty()
    os.write(ours, answer.encode() + b"\n")
    done = subprocess.run([f"{context.build}/bcai-gov", "--data-dir", str(folder), *map(str, words)],
                          stdin=theirs, stderr=theirs, stdout=subprocess.PIPE, text=True,
                          timeout=120, check=False)
    os.close(theirs)
    os.close(ours)
    return done.returncode, " ".join(done.stdout.split())


def test_one_server_trial(context):
    """The first member and a member who was just invited vote at once, and the link ends."""
    folder = pathlib.Path(context.folder, "it's a trial")
    gov = at(context, folder)
    http, peer = free_ports()
    words = ("setup", f"http://LOCALHOST:{http}/", "--name", NAME, "--peer-port", peer,
             "--param", "standard.quorum_bp=2500")
    code, text = on_terminal(context, folder, " Meetings\n\ny", *words)
    assert code == 0
    assert "--proxy is ignored" in gov(*words, "--votes", "meetings", "--proxy", "nginx").err
    for part in ("An ordinary vote opens immediately", "(at least 2 minutes)",
                 "turnout of 25.0% and more than", "turnout of 25.0% and at least two thirds",
                 "needs the constitutional turnout", "more than half of the members vote themselves",
                 "exclude a member (after 14 days)", "wait 30 days to vote on registrars",
                 "A meeting needs 14 days of notice",
                 "must trust its operator", "! node not started", "was not checked"):
        assert part in text
    report = gov(*words, "--votes", "meetings").data
    assert report["link"].startswith(f"http://localhost:{http}/#/join/")
    assert report["link"] in text
    assert "hosts" in shell("sh", "-c", report["commands"][0]["command"] + " --print-config")

    written = files(folder)
    refuses(gov, [
        (("setup", "localhost", "--votes", "days"), REFUSED, "another value of standard."),
        (("setup", "localhost", "--param", "standard.delay_ms=1h"), REFUSED, "standard.delay_ms"),
        (("setup", "localhost", "--name", "Other"), REFUSED, "already sets site.name"),
        (("setup", "localhost:2000"), REFUSED, "already sets http.listen"),
        (("setup", "localhost", "--peer-port", "2000"), REFUSED, "already sets listen"),
        (("setup", DOMAIN), REFUSED, "has a network for another address")])
    assert files(folder) == written

    with running(context, folder):
        again = gov(*words).data
        assert again["link"] == report["link"]
        assert "refuses strangers" in step(again["steps"], "url")["text"]
        rows = gov("doctor").data
        assert step(rows, "url") == step(again["steps"], "url")
        assert "never been backed up" in step(rows, "backup")["text"]
        (folder / "keys/node.key").rename(folder / "away")
        assert "was not compared" in step(gov("doctor", expect=None).data, "url")["text"]
        (folder / "away").rename(folder / "keys/node.key")
        refuses(gov, [(("members", "accept", report["link"], "--as", "ana"), REFUSED, "--as setup-link")])
        gov("members", "replace-key", "--as", "setup-link", "--new-key", "ana", "--yes")
        link = gov("members", "invite", "--as", "ana", "--url", report["url"]).data["link"]
        gov("proposal", "submit", "--as", "ana", "--title", "First", "--yes")
        gov("wait", "proposal", 1, "voting")
        gov("members", "accept", link, "--as", "ben", "--yes")
        for name in ("ana", "ben"):
            gov("vote", 1, "for", "--as", name, "--yes")
    assert "unknown whether it was used" in step(gov(*words).data["steps"], "link")["text"]
    with running(context, folder, "http.access=public"):
        assert "serves strangers" in step(gov(*words, expect=CHECK_FAILED).data["steps"],
                                          "url")["text"]
    with running(context, folder):
        again = gov(*words).data
        assert (again["link"], again["rules"]) == (None, [])
        assert step(again["steps"], "link")["text"].startswith("used")
        assert not (folder / "keys/setup-link.key").exists()


def test_setup_shows_the_rules_first(context):
    """A terminal shows mistyped values before anything is written, and a refusal of other rules
    leads to a new network."""
    folder = pathlib.Path(context.folder, "club")
    gov = at(context, folder)
    http, peer = map(str, free_ports())
    words = ["--data-dir", str(folder), "setup", f"localhost:{http}", "--peer-port", peer,
             "--votes", "days"]
    mistyped = [*words, "--param", "standard.quorum_bp=25", "--office", "Board seats=3 term=24m"]
    for answers in ([], [""], ["no"]):
        shown, refusal = converse(context, mistyped, answers, USAGE).split("[y/N]")
        assert "standard.quorum_bp is 0.25%" in shown
        assert '"Board" has 3 seats with a term of 24 minutes' in shown
        assert "not accepted" in refusal
        assert not folder.exists()
    shown = converse(context, mistyped, ["y"])
    assert (shown.count("[y/N]"), shown.count("An ordinary vote")) == (1, 1)
    assert "save a recovery code" in shown and "Propose as registrar" in shown
    assert "[y/N]" not in converse(context, mistyped, [])

    for correction in (("--param", "standard.quorum_bp=25%"), ("--office", "Board seats=3 term=2y")):
        assert "start again" in converse(context, [*words, *correction], [], REFUSED)
    terms = {"24months": "2 years", "1Y": "1 year", "6mo": "183 days"}
    offices = [f"--office=Office{term} seats=1 term={term}" for term in terms]
    for number, unattended in enumerate((["--yes"], ["-o", "json"])):
        folder.rename(f"{folder}{number}")
        shown = converse(context, [*words, *offices, *unattended], [])
        assert re.findall(r"with a term of (\w+ \w+)", shown) == list(terms.values())
        assert "[y/N]" not in shown
    refuses(gov, [((*words[2:], "--office", f"Board seats=1 term={term}"), USAGE, "invalid office rule")
                  for term in ("0y", "y", "24M", "1.5y", "99999999999999999999y")])


def test_setup_raises_the_rate_of_decryption(context):
    """A given rate prevails, and `setup` can be repeated on a site with the rate of earlier releases."""
    http, peer = free_ports()
    words = ("setup", f"localhost:{http}", "--peer-port", peer, "--votes", "meetings")
    for name, more, wanted in (("new", (), 16), ("given", ("--param", "trustee.work_per_ms=4"), 4)):
        folder = pathlib.Path(context.folder, name)
        at(context, folder)(*words, *more)
        at(context, folder)(*words)
        parameters = json.loads((folder / "genesis.json").read_text())["parameters"]
        assert int(parameters.get("trustee.work_per_ms", 4)) == wanted, name


def test_setup_asks_for_the_quorum_of_meetings(context):
    """The answer reaches the genesis and the rules. Without one, the parameter stays unset."""
    http, peer = map(str, free_ports())

    def found(name, answers, *more, code=0):
        path = pathlib.Path(context.folder, name, "genesis.json")
        shown = converse(context, ["--data-dir", str(path.parent), "setup", f"localhost:{http}",
                                   "--peer-port", peer, "--votes", "meetings", *more], answers, code)
        return shown, path.exists() and int(
            json.loads(path.read_text())["parameters"].get("meeting.quorum_bp", UNSET))

    shown, quorum = found("typed", ["7", "100.01%", "many", "12,5 %", "y"])
    assert (shown.count("expected a share of the members"), quorum) == (3, 1250)
    assert "such as the board, need a turnout of 12.5%" in shown.split("[y/N]")[0]
    assert "waits at least 3 days for an appeal" in shown
    assert found("typed", [])[1] == 1250
    shown, quorum = found("none", ["0", "y"])
    assert ("such as the board, need no quorum" in shown, quorum) == (True, 0)
    assert found("enter", ["", "y"])[1] == UNSET
    assert found("abandoned", [], code=USAGE)[1] is False
    for name, answers, more, wanted in (
            ("given", ["y"], ["--param", "meeting.quorum_bp=1/4"], 2500),
            ("unattended", [], ["--yes"], UNSET)):
        shown, quorum = found(name, answers, *more)
        assert ("Quorum of a meeting" in shown, quorum) == (False, wanted)
        assert "Every invited member can vote" in shown


def test_founder_enters_the_sitting_board(context):
    folder = pathlib.Path(context.folder, "club")
    gov = at(context, folder)
    http, peer = free_ports()
    words = ("setup", f"localhost:{http}", "--peer-port", peer, "--votes", "days",
             "--office", "Board seats=2 term=365d marks=seats")
    gov(*words, "--office", "board seats=1", expect=CHECK_FAILED)
    refuses(gov, [((*words, "--office", f"Chair seats=1 {rule}"), CHECK_FAILED, "without a vote")
                  for rule in ("nominations=5s", "endorsers=20")])
    assert not folder.exists()
    gov(*words)
    url = gov(*words).data["url"]
    refuses(gov, [((*words, "--office", "Auditor seats=1"), REFUSED, "office define")])
    with running(context, folder) as node:
        gov("members", "replace-key", "--as", "setup-link", "--new-key", "ana", "--yes")
        link = gov("members", "invite", "--as", "ana", "--url", url).data["link"]
        gov("members", "accept", link, "--as", "ben", "--name", "ben", "--yes")
        define = ("office", "define", '"First auditor" seats=1 majority=no', "--as")
        refuses(gov, [((*define, "ben"), REFUSED, "only the founder")])
        assert gov(*define, "ana", "--valid", 100, "--nonce", 7, "--dry-run").data["nonce"] == "7"
        gov(*define, "ana")
        for office, name in (("Board", "ana"), ("Board", "ben"), ("First auditor", "ben")):
            gov("office", "appoint", office, name, "--as", "ana", "--yes")
        registrar, *seats = gov("office", "list").data
        assert [seat["state"] for seat in seats] == ["appointed"] * 3
        assert gov("office", "show", "First auditor").data["plurality"]
        assert node.rpc("office.list", founder=True)["founder"] == registrar["account"]


def test_one_server_refusals(context):
    """Each check comes before the first write."""
    use_private_hosts(context)
    folder = pathlib.Path(context.folder, "node")
    gov = at(context, folder)
    days = ("setup", "localhost", "--votes", "days")
    with socket.create_server(("127.0.0.1", 7946)):
        refuses(gov, [(days, CHECK_FAILED, "port 7946 is in use by")])
    refuses(gov, [
        (("setup", "192.0.2.1"), USAGE, "IP address"),
        (("setup", "unknown.test"), CHECK_FAILED, "create a DNS record"),
        (("setup", "localhost"), USAGE, "--votes meetings or --votes days"),
        ((*days, "--name", "a\nrole: observer"), USAGE, "one line"),
        ((*days, "--proxy", "iis"), USAGE, "--proxy must be"),
        ((*days, "--http-port", "80"), USAGE, "from 1024"),
        ((*days, "--http-port", "7946"), USAGE, "must differ"),
        ((*days, "--param", "members.equal=0"), USAGE, "members.equal must be 1")])
    assert not folder.exists()
    folder.mkdir()
    config = folder / "config.yaml"
    config.symlink_to("missing")
    refuses(gov, [(days, REFUSED, "is a link, but not to a regular file")])
    config.unlink()
    for half in ("http.access: members", "strangers: refuse"):
        config.write_text(f"http.listen: 127.0.0.1:8080\nhttp.hosts: localhost\n{half}\n")
        refuses(gov, [(days, REFUSED, "would make the new network public")])
    config.write_text("listen: 127.0.0.1:2000\n")
    refuses(gov, [(days, REFUSED, "already configures a listener")])
    (folder / "db").mkdir()
    refuses(gov, [(days, REFUSED, "has a ledger but no genesis.json")])
    assert sorted(os.listdir(folder)) == ["config.yaml", "db"]


def test_one_server_resumes(context):
    """A run that ended after any file continues, and keeps the earlier files."""
    use_private_hosts(context)
    folder = pathlib.Path(context.folder, "node")
    gov = at(context, folder)
    words = ("setup", DOMAIN, "--votes", "days", "--name", NAME)
    order = ("config.yaml", "keys/node.key", "keys/setup-link.key", "keys/sign.log",
             "genesis.json", "backup.pass", "public-url.json", "Caddyfile")
    report = gov(*words).data
    assert report["link"] is None
    assert [row["command"].split()[0].split("/")[-1] for row in report["commands"]] == \
        ["bcai-govd", "bcai-gov", "caddy"]
    assert set(files(folder)) == {folder / name for name in order}
    # A sign log is bound only after its genesis is written.
    for count in (7, 6, 5, 3, 2, 1):
        for name in order[count:]:
            (folder / name).unlink()
        kept = files(folder)
        gov(*words)
        assert kept.items() <= files(folder).items()
        assert len(files(folder)) == len(order)
    assert "absent.pem" in step(gov(*words, "--ca-file", folder / "absent.pem",
                                    expect=CHECK_FAILED).data["steps"], "network")["text"]
    site = (folder / "Caddyfile").read_text()
    for text, cause in ((site.replace(DOMAIN, "former.test"), "does not forward"),
                        (site.replace(":8080", ":8081"), "does not forward"),
                        ("mine", "not written by setup")):
        (folder / "Caddyfile").write_text(text)
        assert cause in step(gov(*words, expect=CHECK_FAILED).data["steps"], "proxy")["text"]
        assert (folder / "Caddyfile").read_text() == text
    for proxy, line in (("nginx", f"upstream bcai-gov.{DOMAIN} {{\n    server 127.0.0.1:8080;"),
                        ("nginx", f"proxy_pass http://bcai-gov.{DOMAIN};"),
                        ("apache", f"ServerName {DOMAIN}"), ("other", "Keep the Host header")):
        assert line in gov(*words, "--proxy", proxy).data["snippet"]
    (folder / "genesis.json").unlink()
    assert not step(gov(*words, expect=CHECK_FAILED).data["steps"], "network")["ok"]
    assert not (folder / "genesis.json").exists()


@pytest.mark.slow
def test_one_server_other_proxy(context):
    """The server on port 443 gets a snippet, and the link needs trusted HTTPS to this node."""
    use_private_hosts(context, "192.0.2.1 elsewhere.test")
    os.environ["PATH"] += ":/usr/sbin"
    os.environ["no_proxy"] = "*"
    folder, copy, other = (pathlib.Path(context.folder, name) for name in ("node", "copy", "other"))
    gov = at(context, folder)
    cert, key = make_certificate(context, DOMAIN)

    def problem(*words):
        report = gov("setup", DOMAIN, *words, expect=CHECK_FAILED).data
        assert report["link"] is None
        return step(report["steps"], "url")["text"]

    with haproxy(context, cert, key, "backend bcai-gov\n mode http\n"):
        report = gov("setup", DOMAIN, "--votes", "days").data
        assert "port 443 is in use by haproxy" in step(report["steps"], "ports")["text"]
        far = at(context, other)("setup", "elsewhere.test", "--votes", "days", "--proxy", "caddy",
                                 "--http-port", 8081, "--peer-port", 7947).data
        assert step(far["steps"], "name")["warning"]
        assert "reverse_proxy 127.0.0.1:8081" in far["snippet"]
    shutil.copytree(folder, copy)
    with haproxy(context, cert, key, report["snippet"]):
        with running(context, folder):
            assert "certificate" in problem()
            done = gov("setup", DOMAIN, "--ca-file", cert).data
            assert done["link"].startswith(f"https://{DOMAIN}/#/join/")
            assert done["snippet"] is None
            assert "trusted certificate" in step(gov("doctor").data, "url")["text"]
        with running(context, folder, "http.listen=127.0.0.1:8082", "listen=127.0.0.1:0"):
            with running(context, copy):
                assert "a copy of this node" in problem()
            with running(context, other, "http.listen=127.0.0.1:8080", "http.access=public",
                         f"http.hosts={DOMAIN}"):
                assert "another network" in problem()
                assert not step(gov("doctor", expect=CHECK_FAILED).data, "url")["ok"]

    backups = folder / "backups"
    command = next(row["command"] for row in report["commands"] if "rotate" in row["command"])
    shell("sh", "-c", command)
    first = next(backups.iterdir())
    assert re.fullmatch(r"\w{8}-[\d-]{20}-\w{8}-\d+-\w{8}\.backup", first.name)
    old = [f"{first.name[:8]}-2020-01-{stamp}.backup" for stamp in (
        "01-000000000", "02-000000000", "09-000000000", "09-120000000")]
    foreign = ["monday.backup", "zzzzzzzz-2020-01-01-000000000.backup"]
    for name in old + foreign:
        (backups / name).touch()
    refuses(gov, [(("backup", "rotate", str(backups), "--keep", "0"), USAGE, "from 1")])
    gov("backup", "rotate", backups, "--keep", 1, "--config", folder / "missing", expect=None)
    assert len(os.listdir(backups)) == 7
    fresh = pathlib.Path(gov("backup", "rotate", backups, "--keep", 3, "--with-keys",
                             "--passphrase-file", folder / "backup.pass",
                             "--config", folder / "config.yaml").data["file"])
    # Across midnight, the first backup is of another day.
    kept = [old[1]] if re.match(first.name[:19], fresh.name) else [first.name]
    assert sorted(os.listdir(backups)) == sorted([*kept, old[3], fresh.name, *foreign])


def test_init_explains_a_new_network(context):
    """`init` prints the rules in words."""
    done = subprocess.run([f"{context.build}/bcai-gov", "--data-dir", f"{context.folder}/node", "init",
                           "--chain-id", "club", "--preset", "members", *FIRST_ACCOUNT], check=True,
                          stdin=subprocess.DEVNULL, capture_output=True, text=True)
    assert "An ordinary vote opens after 1 day. It lasts 7 days" in " ".join(done.stdout.split())


def test_trial_with_certificate(context):
    """The link and the checks of a trial follow its listener to HTTPS."""
    folder = pathlib.Path(context.folder, "site")
    gov, (http, peer) = at(context, folder), free_ports()
    gov("setup", f"localhost:{http}", "--peer-port", peer, "--votes", "days")
    cert, key = make_certificate(context, "localhost")
    config = folder / "config.yaml"
    config.write_text(config.read_text().replace("\nhttp:", f"\nhttp:\n  cert: {cert}\n  key: {key}"))
    assert gov("setup", "localhost").data["link"].startswith(f"https://localhost:{http}/")
    with running(context, folder):
        assert step(gov("--ca-file", cert, "doctor").data, "url")["ok"]
