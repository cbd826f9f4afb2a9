"""Tests of a members-only site: doc/spec/http.md 11."""

import base64
import gzip
import json
import os
import pathlib
import shutil
import subprocess
import time

import pytest

from lib import wallet
from lib.assertions import expect
from lib.club import HOUR_S, PARAMS, Club
from lib.daemon_log import expect_logged
from lib.founders import free_ports
from lib.listener import Listener
from lib.network import CommandLine, wait_until
from lib.passes import FEEDS, SITE, cli_pass, make_pass
from lib.remote import Member

NAMES = ["Anastasia", "Benedikt", "Chosokabe", "Devereux", "Evangeline"]
ANA, BEN, CHO, DEV, EVE = NAMES
TITLE, REASON, WELCOME = "Mend the boathouse roof", "It drips on my oars", "Ask Anastasia"
DAY_S = 24 * HOUR_S
AUDITOR = wallet.Key(bytes(range(32)))
REQUIRED, INVALID, EXPIRED = ((401, f"pass_{each}") for each in ("required", "invalid", "expired"))
SHUT_OUT = (403, "not_a_member")


class Site:
    def __init__(self, context, *settings, **options):
        self.club = Club(
            context, voters=[(name, 1, 0) for name in NAMES], preset="association",
            registrars=f"threshold=1 {ANA}", settings=settings,
            params=[*PARAMS, "members.protection=1", "checkpoint.ms=50",
                    f"register.appeal_ms={2 * HOUR_S * 1000}",
                    *(f"register.{act}_delay_ms={HOUR_S * 1000}"
                      for act in ("replace", "exclude"))], **options)
        self.net, self.node = self.club.net, self.club.node
        self.web = Listener(self.node)
        self.authority = f"127.0.0.1:{self.web.address[1]}"
        self.genesis = bytes.fromhex(self.node.status()["genesis_hash"])
        self.remote = Member(self.net, options=["--genesis-hash", self.genesis.hex()])

    def sign(self, key, seconds=HOUR_S, scope=SITE, authority=None, genesis=None):
        expiry_ms = int((time.time() + self.net.ahead + seconds) * 1000)
        return make_pass(key, genesis or self.genesis, authority or self.authority, expiry_ms,
                         scope)

    def pass_of(self, name):
        return cli_pass(self.net, name)["pass"]

    def outcome(self, text, path="/api/proposal.list", **headers):
        reply = self.web.get(path, {**header(text), **headers})
        return 200 if reply.status == 200 else reply.refusal

    def wait_shut_out(self, text):
        """The admin socket can show a change before the listener has its revocation."""
        wait_until("the key has lost access", 30, lambda: self.outcome(text) == SHUT_OUT)

    def key_of(self, name):
        return self.club.run("key", "show", name)["public_key"]

    def invite(self, *words):
        """Returns the link and the key of a new invitation."""
        done = self.node.cli("members", "invite", "--as", ANA, "--url", self.web.url, *words,
                             expect=0, environment={"no_proxy": "*"})
        assert "does not lead" not in done.err
        link = done.data["link"]
        return link, wallet.Key(bytes.fromhex(link.split("/")[-2]))

    def submit(self, key, payload, pass_key=None):
        """Send a transaction with a pass of its signer, or of `pass_key`."""
        body = wallet.tx_body(key.public, 0, payload,
                              int((time.time() + self.net.ahead + 600) * 1000))
        return self.web.ask("POST", "/api/tx.submit",
                            json.dumps({"tx": wallet.signed_tx(key, self.genesis, body).hex()}),
                            header(self.sign(pass_key or key)))


def last_error(stream):
    return [each["error"]["data"]["name"] for each in stream if "error" in each]


def header(text):
    return {"Bcai-Pass": text} if text else {}


def encodings(secret):
    """The forms in which `secret` can appear in a lower-case response."""
    forms = [secret, secret.hex().encode()]
    for shift in range(3):
        inner = base64.b64encode(bytes(shift) + secret)[4:-4]
        forms += [inner, inner.replace(b"+", b"-").replace(b"/", b"_")]
    return [form.lower() for form in forms]


def disclosed(reply, secrets):
    body = reply.body
    if body and reply.headers["Content-Encoding"] == "gzip":
        body = gzip.decompress(body)
    text = (str(reply.headers).encode() + body).lower()
    return {secret for secret in secrets if any(form in text for form in encodings(secret))}


def api_paths(site, member, samples):
    """Every method, and every other route of the OpenAPI document, with parameters."""
    document = site.web.get("/api/openapi.json", header(member)).data
    expect("the scheme", document["components"]["securitySchemes"]["pass"]["name"], "Bcai-Pass")
    paths = {f"/api/{each['name']}": "" for each in site.node.rpc("rpc.methods")["methods"]}
    for path, verbs in document["paths"].items():
        paths[path] = "&".join(f"{each['name']}={samples[each['name']]}"
                               for each in verbs.get("get", {}).get("parameters", [])
                               if each["name"] in samples)
    return [f"{path}?{query}" for path, query in paths.items() if path.startswith("/api/")] + \
        ["/metrics?"]


@pytest.mark.core
@pytest.mark.both_protocols
def test_private_site_discloses_nothing(context):
    site = Site(context, f"site.welcome={WELCOME}", "site.name=Rowing club", "log_level=debug")
    club, web = site.club, site.web
    club.run("proposal", "submit", "--as", ANA, "--title", TITLE)
    site.net.wait_state(1, "voting")
    ballot = site.remote("vote", "1", "for", "--reason", REASON, "--as", BEN, "--yes").data["tx"]
    member, former = site.pass_of(ANA), site.pass_of(DEV)
    former_feeds = cli_pass(site.net, DEV, "--feeds")
    stream = web.stream("", header(former))
    left = site.remote("members", "leave", "--as", DEV, "--yes")
    assert "proven by its receipt" in left.err and "members acts" not in left.err
    expect("its stream", last_error(stream), ["not_a_member"])
    expect("after the resignation", site.outcome(former), SHUT_OUT)

    secrets = [each.encode() for each in (*NAMES, TITLE, REASON)] + \
        [bytes.fromhex(site.key_of(BEN)), bytes.fromhex(ballot)]
    samples = {"proposal": 1, "account": site.key_of(BEN), "tx": ballot, "begins": "a",
               "act": 1, "from_height": 1}
    visitors = [("", REQUIRED), (site.sign(wallet.Key()), SHUT_OUT), (former, SHUT_OUT)]
    seen = set()
    for path in api_paths(site, member, samples):
        warm = web.ask("HEAD" if "/events?" in path else "GET", path, headers=header(member))
        seen |= disclosed(warm, secrets)
        expect(path, warm.headers["Cache-Control"], "private, no-store")
        allowed = web.ask("OPTIONS", path).headers["Allow"]
        for text, refusal in visitors:
            for verb, more in (("GET", {}), ("GET", {"If-None-Match": warm.headers["ETag"] or "*"}),
                               ("GET", {"Accept-Encoding": "gzip"}), ("HEAD", {}), ("POST", {}),
                               ("PUT", {}), ("DELETE", {}), ("OPTIONS", {})):
                reply = web.ask(verb, path, headers={**header(text), **more})
                status = 204 if verb == "OPTIONS" else refusal[0] if verb in allowed else 405
                expect((verb, path, refusal),
                       (reply.status, reply.headers["ETag"], disclosed(reply, secrets)),
                       (status, None, set()))
    expect("the search finds what a member reads", seen, set(secrets))
    right = web.get("/api/appeal.get", header(former))
    expect("the data for an appeal", (sorted(right.data), right.data["kind"], disclosed(right, secrets)),
           (["act", "kind", "nonce", "until_ms"], "leave", set()))
    expect("for others", [site.outcome(text, "/api/appeal.get") for text, _ in visitors[:2]],
           [REQUIRED, SHUT_OUT])
    for feed in ("feed", "calendar"):
        expect(feed, site.outcome("", former_feeds[feed].removeprefix(web.url)), SHUT_OUT)

    for path in ("/", "/site.json", "/app.webmanifest", "/robots.txt", "/live", "/ready",
                 "/dashboard/", "/dashboard/nodes.json", "/receipt.html"):
        reply = web.get(path, {"Accept-Encoding": "gzip"})
        expect(path, (reply.status, reply.headers["X-Robots-Tag"], disclosed(reply, secrets)),
               (200, "noindex", set()))
    expect("robots", web.get("/robots.txt").body, b"User-agent: *\nDisallow: /\n")
    expect("embedding", web.get("/embed.html").status, 404)
    expect("the site's name", web.get("/site.json").data["name"], "Rowing club")
    expect("its welcome", web.get("/site.json", header(member)).data["welcome"], WELCOME)
    expect("metrics behind a proxy", site.outcome(member, "/metrics", Via="1.1 Caddy"),
           (403, "forbidden"))
    log = expect_logged(site.node.log, "/api/feed.atom: 403")
    assert not any(text[50:] in log for text in (member, former, former_feeds["pass"]))


@pytest.mark.core
@pytest.mark.both_protocols
def test_private_site_checks_passes(context):
    site = Site(context, f"http.readers={AUDITOR.public.hex()}", "http.client_rate=40",
                "http.hosts=vote.example.org, proxy.example.org:8443", "metrics.allow=127.0.0.9",
                tls=True)
    web, good = site.web, site.sign(AUDITOR)
    refused = web.get("/api/network.get")
    expect("the challenge", (refused.refusal, refused.headers["WWW-Authenticate"]),
           (REQUIRED, f'Bcai-Pass genesis="{site.genesis.hex()}"'))
    assert refused.headers["Date"]
    assert "WWW-Authenticate, Date" in refused.headers["Access-Control-Expose-Headers"]
    assert "Bcai-Pass" in web.ask("OPTIONS", "/api/events").headers["Access-Control-Allow-Headers"]
    expect("a reader, verified and then cached", [site.outcome(good + " ") for _ in "12"],
           [200, 200])
    feeds = site.sign(AUDITOR, 399 * DAY_S, FEEDS)
    for what, text, refusal in (
            ("short", good[:-1], INVALID),
            ("forged", good[:90] + "AB"[good[90] == "A"] + good[91:], INVALID),
            ("expired", site.sign(AUDITOR, -1), EXPIRED),
            ("too long", site.sign(AUDITOR, DAY_S + HOUR_S), INVALID),
            ("another network", site.sign(AUDITOR, genesis=bytes(32)), INVALID),
            ("another site", site.sign(AUDITOR, authority="vote.example.org"), INVALID),
            ("for feeds", feeds, INVALID)):
        expect(what, site.outcome(text), refusal)
    for path in ("/api/feed.atom", "/api/calendar.ics"):
        expect(path, [site.outcome("", f"{path}?pass={text}") for text in (feeds, good, "")],
               [200, INVALID, REQUIRED])
    expect("a pass in another URL", site.outcome("", f"/api/events?pass={feeds}"), REQUIRED)

    port = web.address[1]
    for host, authority, outcome in (
            ("Vote.Example.org.:443", "vote.example.org", 200),
            (f"vote.example.org:{port}", None, 200), ("proxy.example.org:8443", None, 200),
            (f"localhost:{port}", None, 200), ("localhost", None, 200),  # in the certificate
            ("vote.example.org:8443", None, INVALID), ("proxy.example.org", None, INVALID),
            ("203.0.113.5", None, INVALID), (f"203.0.113.5:{port}", None, INVALID),
            ("localhost:1", None, INVALID), ("127.0.0.1:1", None, INVALID),
            ("other.example.org", None, (421, "wrong_host"))):
        expect(host, site.outcome(site.sign(AUDITOR, authority=authority or host), Host=host),
               outcome)
    expect("a cached pass with another host", site.outcome(good, Host="vote.example.org"), INVALID)
    expect("metrics", [Listener(site.node, source).get("/metrics").status
                       for source in ("127.0.0.1", "127.0.0.9")], [401, 200])

    # A busy machine may need a longer pass to open the stream in time.
    seconds = 1
    while (reply := web.get("/api/events", header(site.sign(AUDITOR, seconds)))).status == 401:
        seconds *= 2
    assert b"pass_expired" in reply.body

    stranger = Listener(site.node, "127.0.1.1")
    request = (f"GET /api/network.get HTTP/1.1\r\nHost: {site.authority}\r\n"
               f"Bcai-Pass: {site.sign(wallet.Key())}\r\n")
    flood = stranger.raw((f"{request}\r\n" * 250 + f"{request}Connection: close\r\n\r\n").encode())
    assert b"too many refused passes" in flood
    expect("a cached pass at that address, and a new pass next door",
           [stranger.get("/api/network.get", header(good)).status,
            Listener(site.node, "127.0.1.2").get(
                "/api/network.get", header(site.sign(AUDITOR, 99))).status], [200, 200])

    config = pathlib.Path(context.folder, "config.yaml")
    config.write_text("http:\n  listen: 127.0.0.1:0\n  readers: [ana]\n")
    checked = subprocess.run([f"{site.net.build}/bcai-govd", "--data-dir", site.node.folder,
                              "--config", config, "--check-config"], capture_output=True, text=True,
                             check=False)
    assert 'http.readers: "ana" is not a public key' in checked.stdout + checked.stderr


@pytest.mark.core
@pytest.mark.both_protocols
def test_access_follows_the_register(context):
    adviser = wallet.Key()
    site = Site(context, council=f"threshold=1 {adviser.public.hex()}")
    club, net, web = site.club, site.net, site.web
    expect("a council member outside the register", site.outcome(site.sign(adviser)), 200)
    joining, withdrawn, lapsing = site.invite(), site.invite(), site.invite()
    expect("invitations", [site.outcome(site.sign(key)) for _, key in (joining, withdrawn, lapsing)],
           [200] * 3)
    club.members("withdraw", withdrawn[1].public.hex(), "--as", ANA)
    site.wait_shut_out(site.sign(withdrawn[1]))
    expect("accepting it", site.remote("members", "accept", withdrawn[0], "--as", "late",
                                       expect=1).data["error"]["name"], "invitation_void")
    joined = site.remote("members", "accept", joining[0], "--as", "newcomer", "--yes")
    assert "proven by its receipt" in joined.err
    site.wait_shut_out(site.sign(joining[1]))
    expect("the new member", site.outcome(site.pass_of("newcomer")), 200)
    assert site.remote("members", "accept", joining[0], "--as", "newcomer").data["earlier"]

    # A key without access may not probe for names, or even for accounts.
    stranger, member = wallet.Key(), bytes.fromhex(site.key_of(BEN))
    for key, payload in ((joining[1], wallet.set_name(BEN.encode())), (stranger, wallet.set_name(b"")),
                         (stranger, wallet.recover(member, bytes(range(20)), bytes(64) + b"\x1b"))):
        reply = site.submit(key, payload)
        expect("a transaction", (reply.refusal, disclosed(reply, [BEN.encode()])), (SHUT_OUT, set()))
    expect("another key's transaction",
           site.submit(stranger, wallet.set_name(b""), joining[1]).refusal, SHUT_OUT)
    expect("an error without details", site.submit(joining[1], wallet.set_name(b"")).refusal[0], 422)

    # A member without any key requests a new key, and the old key appeals.
    old, excluded = site.pass_of(CHO), site.pass_of(EVE)
    empty = ["--keys", f"{context.folder}/no-keys"]
    site.remote("members", "recover", CHO, "--new-key", "phone", *empty, expect=4)
    request = site.remote("members", "recover", site.key_of(CHO), "--new-key", "phone",
                          *empty).data["request"]
    site.remote("tally", "1", *empty, expect=4)
    club.members("recover", request, "--as", ANA)
    club.members("exclude", EVE, "--reason", "statutes 9", "--as", ANA, "--yes")
    replacement, exclusion = sorted(club.acts())[-2:]
    streams = [web.stream("types=ballot", header(each)) for each in (old, excluded)]
    club.wait_done(exclusion)
    expect("the replaced key", (last_error(streams[0]), site.outcome(old)),
           (["not_a_member"], SHUT_OUT))
    site.remote("members", "list", *empty)
    expect("an excluded member, during the appeal period", site.outcome(excluded), 200)
    assert f"members appeal {replacement}" in site.remote(
        "members", "list", "--read-as", CHO, expect=4).data["error"]["message"]
    appeal = site.remote("members", "appeal", str(replacement), "--as", CHO, "--yes")
    assert "proven by its receipt" in appeal.err
    net.wait_state(1, "voting")
    site.remote("vote", "1", "for", "--as", CHO, "--yes")
    expect("the old key, during its appeal", site.outcome(old), 200)
    net.vote(["1", "against"], [ANA, BEN, DEV])

    net.move_on(2 * HOUR_S + 1)
    expect("after the appeal period", (last_error(streams[1]), site.outcome(excluded)),
           (["not_a_member"], SHUT_OUT))
    expect("a valid invitation", site.outcome(site.sign(lapsing[1])), 200)
    net.move_on(360 * DAY_S)  # The TLS certificate lasts a year.
    net.end_vote(1)  # The step can count as a halt, which extends the vote.
    net.wait_state(1, "rejected")
    expect("the old key, after its appeal", site.remote("members", "list", "--read-as", CHO,
                                                        expect=4).data["error"]["name"], SHUT_OUT[1])
    wait_until("the invitation has expired", 30,
               lambda: site.outcome(site.sign(lapsing[1])) == SHUT_OUT)


@pytest.mark.core
@pytest.mark.both_protocols
def test_commands_sign_passes(context):
    site = Site(context, "strangers=allow", observers=1)
    remote, web = site.remote, site.web
    assert "--read-as" in remote("members", "list", expect=4).data["error"]["hint"]
    remote("members", "list", "--read-as", "nobody", expect=5)
    expect("members", len(remote("members", "list", "--read-as", BEN).data), len(NAMES))
    for node in site.net.nodes:  # A validator, and an observer that is not admitted.
        keys = ["--keys", f"{node.folder}/keys"]
        remote("members", "list", *keys, expect=4 if node.index else 0)
    site.node.cli("peer", "add", f"{node.status()['node_id']}@{site.net.up['nodes'][1]['p2p']}",
                  expect=0)
    remote("members", "list", *keys)
    site.node.cli("peer", "ban", node.status()["node_id"], expect=0)
    wait_until("the banned peer is shut out", 30,
               lambda: remote("members", "list", *keys, expect=None).code == 4)
    site.net.nodes[1].stop()

    site.club.run("proposal", "submit", "--as", ANA, "--title", TITLE)
    assert '"proposal"' in remote("watch", "proposal", "--from", "1",
                                  "--count", "1", "--read-as", BEN).out
    assert "members only" not in remote("top", "--read-as", BEN).out
    replaced = remote("members", "replace-key", "--new-key", "laptop", "--as", DEV, "--yes")
    assert "proven by its receipt" in replaced.err

    site.node.cli("validator", "declare", "--owner", AUDITOR.public.hex(), "--yes",
                  "--data-dir", site.node.folder, expect=0)
    expect("a validator's owner", site.outcome(site.sign(AUDITOR)), 200)

    # A wallet recovers an account from a machine that has no key with access.
    wallet_keys = pathlib.Path(context.folder, "wallet")
    site.net.cli("key", "new", "purse", "--evm", "--keys", str(wallet_keys), expect=0)
    for each in wallet_keys.iterdir():
        shutil.copy(each, site.net.keys)
    site.club.run("key", "link", EVE, "--evm", "purse", "--recovery")
    recover = ["key", "recover", "tablet", "--evm", "purse", "--keys", str(wallet_keys)]
    assert "--account" in remote(*recover, expect=4).data["error"]["message"]
    sent = remote(*recover, "--account", site.key_of(EVE), "--nonce",
                  site.club.run("voter", "show", EVE)["nonce"], expect=6)
    assert "cannot read the site to verify" in sent.out
    assert site.node.rpc("register.acts")["acts"][0]["wallet"]

    feeds = cli_pass(site.net, BEN, "--feeds", "--valid", "30d")
    assert abs(int(feeds["expires_ms"]) / 1000 - time.time() - 30 * DAY_S) < HOUR_S
    assert feeds["feed"].endswith(site.key_of(BEN))
    assert TITLE.encode() in web.get(feeds["calendar"].removeprefix(web.url)).body
    remote("pass", "--valid", "2d", "--read-as", BEN, expect=3)
    site.node.cli("pass", expect=3)
    for words, start in ((["--feeds"], web.url), ([], "AQ")):
        printed = subprocess.run(
            [f"{site.net.build}/bcai-gov", *remote.words, "--keys", site.net.keys, "pass",
             "--read-as", BEN, *words], env={**os.environ, "no_proxy": "*"},
            capture_output=True, text=True, check=True).stdout
        assert printed.startswith(start)

    # The site's clock counts, not the clock of the member's machine.
    with subprocess.Popen(
            [f"{site.net.build}/bcai-gov", *remote.words, "--keys", site.net.keys, "-o", "ndjson",
             "watch", "ballot", "--from", "1", "--count", "2", "--timeout", "120",
             "--read-as", BEN], env={**os.environ, "no_proxy": "*"}, text=True,
            stdout=subprocess.PIPE, stderr=subprocess.PIPE) as watch:
        site.net.wait_state(1, "voting")
        site.club.run("vote", "1", "for", "--as", ANA)
        assert ANA in watch.stdout.readline()
        site.net.move_on(3 * DAY_S)
        expect("the node's clock has moved", site.outcome(""), REQUIRED)
        assert any("resuming" in line for line in watch.stderr), "the expired stream ends"
        site.club.run("proposal", "submit", "--as", ANA, "--title", "Another")
        site.net.wait_state(2, "voting")
        site.club.run("vote", "2", "for", "--as", CHO)
        assert CHO in watch.stdout.readline()
    site.net.cli(*remote.words, "members", "list", expect=0, environment={
        "no_proxy": "*", "LD_PRELOAD": "", "BCAI_GOV_READ_AS": BEN})


@pytest.mark.core
@pytest.mark.both_protocols
def test_private_site_fails_closed(context):
    """A node that is syncing its state refuses even a configured reader."""
    site = Site(context, f"http.readers={AUDITOR.public.hex()}", observers=1)
    observer, (port,) = site.net.nodes[1], free_ports(1)
    web = Listener(observer)
    good = header(site.sign(AUDITOR, authority=f"127.0.0.1:{web.address[1]}"))
    expect("before", web.get("/api/network.get", good).status, 200)
    expect("the peer ports", [node.status()["strangers"] for node in site.net.nodes],
           ["refuse"] * 2)
    for node in site.net.nodes:
        node.stop()
    shutil.rmtree(f"{observer.folder}/db")
    os.mkdir(f"{observer.folder}/joining")
    with subprocess.Popen([f"{site.net.build}/bcai-govd", "--data-dir", observer.folder],
                          env={**os.environ, "BCAI_GOVD_METRICS_LISTEN": f"127.0.0.1:{port}"},
                          stderr=subprocess.DEVNULL) as daemon:
        try:
            metrics = Listener(observer)
            metrics.tls, metrics.uses_http2 = None, False
            metrics.address = ("127.0.0.1", port)
            wait_until("the listeners are open", 60, lambda: is_open(metrics))
            expect("the API", [web.get(f"/api/{path}", good).refusal
                               for path in ("network.get", "events", "openapi.json")],
                   [(503, "not_ready")] * 3)
            expect("no reason", metrics.get("/ready").data["error"]["message"],
                   web.get("/api/events").data["error"]["message"])
            expect("metrics", [metrics.get("/metrics", more).status
                               for more in ({}, {"Via": "1.1 proxy"})], [200, 403])
        finally:
            daemon.terminate()


def is_open(web):
    try:
        return web.get("/live").status
    except ConnectionError:
        return None


def test_init_makes_a_network_of_members_private(context):
    folder = pathlib.Path(context.folder)
    accounts = folder / "accounts.csv"
    accounts.write_text(f"name,key\nana,{AUDITOR.public.hex()}\n")
    cli = CommandLine(context.build).cli
    for preset in ("association", "members"):
        first, second = folder / preset, folder / f"{preset}-second"
        cli("init", "--data-dir", str(first), "--chain-id", "club", "--preset", preset,
            "--accounts", str(accounts), expect=0)
        cli("init", "--data-dir", str(second), "--genesis", str(first / "genesis.json"), expect=0)
        for each in (first, second):
            config = (each / "config.yaml").read_text()
            expect(each, ['strangers: "refuse"' in config, 'http.access: "members"' in config],
                   [True] * 2)
