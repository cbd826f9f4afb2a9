"""Tests of the site settings, content codings, caching and unusual request heads."""

import contextlib
import gzip
import pathlib
import re
import subprocess

import pytest
import yaml

from lib.club import URL, cooperative
from lib.context import Context
from lib.listener import Listener
from lib.network import wait_until

SITE = {"name": 'Zoë\'s "Co-op"; <b>', "welcome": '# Hello\n\n\t"Vote" \\* here',
        "contact": "desk@example.org", "privacy_url": "https://example.org/privacy?a=b"}
SVG = b'<?xml version="1.0"?>\n<svg xmlns="http://www.w3.org/2000/svg"/>'
# 8 KiB in as many cookies as browsers keep for a domain.
COOKIES = {"Cookie": "; ".join(f"c{n:03}={n:039}" for n in range(180))}


def check_settings(context: Context, folder: str, logo: pathlib.Path) -> None:
    def daemon(*words: str) -> subprocess.CompletedProcess[str]:
        return subprocess.run([f"{context.build}/bcai-govd", "--data-dir", folder, *words],
                              capture_output=True, text=True, check=False)

    printed = yaml.safe_load(daemon("--print-config").stdout)
    assert {key: printed[f"site.{key}"] for key in SITE} == SITE
    logo.with_name("large").write_bytes(SVG.ljust((256 << 10) + 1))
    logo.with_name("page").write_bytes(b"<html>" + SVG)
    for setting, problem in [
            ("name=a\nb", "line break"), ("name=" + "é" * 101, "longer than 200"),
            ("name= ", "only spaces"), ("contact=caf\udce9", "UTF-8"),
            ("welcome=\x1b", "control character"), ("privacy_url=javascript:1", "https://HOST"),
            ("privacy_url=https://a@example.org", "user name"), (f"logo={logo}.absent", "logo"),
            (f"logo={logo.with_name('large')}", "256 KiB"),
            (f"logo={logo.with_name('page')}", "not a PNG")]:
        done = daemon("--check-config", "--set", f"site.{setting}")
        assert done.returncode, setting
        assert problem in done.stderr


@pytest.mark.core
@pytest.mark.both_protocols
def test_listener_site(context: Context) -> None:
    """Site settings are validated, and arrive unchanged or escaped wherever they are used."""
    logo = pathlib.Path(context.folder, "logo")
    logo.write_bytes(SVG)
    node = context.network(validators=1, settings=[
        f"site.{key}={value}" for key, value in {**SITE, "logo": logo}.items()]).nodes[0]
    web = Listener(node)
    assert web.get("/site.json").data == {**SITE, "logo": "site-logo"}
    assert web.get("/app.webmanifest").data["name"] == SITE["name"]
    assert b'"Co-op"; &#60;b&#62;</title>\n<link' in web.get("/").body
    assert b"&#34;Co-op&#34;; &#60;b&#62;</title>" in web.get("/api/feed.atom").body
    assert b'"Co-op"\\; <b>\r\nX-WR-CALNAME' in web.get("/api/calendar.ics").body
    image = web.get("/site-logo")
    assert (image.body, image.headers["Content-Type"]) == (SVG, "image/svg+xml")
    assert image.headers["Content-Security-Policy"].endswith("; sandbox")
    check_settings(context, node.folder, logo)
    logo.write_text("text")
    assert "site.logo" in node.cli("--data-dir", node.folder, "config", "check", expect=6).out

    icon = web.get("/icon.png").body
    logo.write_bytes(icon[:16] + (200).to_bytes(4, "big") * 2 + icon[24:])
    node.stop()
    node.start()
    assert web.get("/icon.png").body == logo.read_bytes()
    assert web.get("/app.webmanifest").data["icons"][0]["sizes"] == "200x200"


def check_codings(web: Listener) -> None:
    page = web.get("/", {"Accept-Language": "nl, de-AT;q=0.8, en;q=0.5"})
    version = re.findall(r'src="(v/\w+)/app.js"', page.body.decode())[0]
    assert page.headers["Link"] == f"<{version}/lang/de.js>; rel=modulepreload"
    assert page.headers["Cache-Control"] == "no-cache"
    bundle = f"/{version}/app.js"
    for accepted, coding in [("gzip, br", "br"), ("br;q=0.0, GZIP ; q=0.01", "gzip"),
                             ("gzip;q=0, brotli", None), ("", None)]:
        headers = web.get(bundle, {"Accept-Encoding": accepted}).headers
        assert headers["Content-Encoding"] == coding
        assert "immutable" in headers["Cache-Control"]
    for path in (bundle, "/protocol/client.js", "/api/params.list"):
        plain, packed = web.get(path), web.get(path, {"Accept-Encoding": "gzip"})
        assert gzip.decompress(packed.body) == plain.body
        assert plain.headers["Vary"] == packed.headers["Vary"] == "Accept-Encoding"
        assert [web.get(path, {"Accept-Encoding": coding, "If-None-Match": packed.headers["ETag"]})
                .status for coding in ("gzip", "identity")] == [304, 200]
    older = web.get("/v/0123/app.js")
    assert (older.body, older.headers["Cache-Control"]) == (web.get(bundle).body, "no-store")
    for path in ("/v/", f"/{version}", f"/{version}/index.html", f"{bundle}{'s' * 200}"):
        assert web.get(path).status == 404


def check_heads(web: Listener) -> None:
    for target, host, status in [
            ("/live", "localhost.:80", 200), ("/live", "localhost \t", 200),
            ("/live", "localhost..", 421), ("HTTP://localhost/live", "other.example", 200),
            ("http://localhost", "localhost", 200), ("http:///live", "localhost", 421),
            ("http://other.example/live", "localhost", 421),
            ("http://localhost@other.example/live", "localhost", 421)]:
        assert web.get(target, {"Host": host}).status == status, (target, host)
    for line, statuses in [(b"GET /ready HTTP/1.0", {200}), (b"GET /live HTTP/1.0", {200}),
                           (b"GET /api/params.list HTTP/1.0", {421}),
                           (b"GET /ready HTTP/1.1", {400, 421})]:
        assert int(web.raw(line + b"\r\n\r\n")[9:12]) in statuses, line
    # Without headers, the empty cookie of mhd.c is the last value in the read buffer.
    for size in range(6000, 16000, 1000):
        assert web.raw(b"GET /" + b"a" * size + b" HTTP/1.0\r\n\r\nmore")[9:12] == b"421"


def check_cookies(web: Listener) -> None:
    """A busy listener switches to large buffers after the first head that does not fit."""
    with contextlib.ExitStack() as idle:
        for _ in range(260):
            idle.enter_context(web.connect())
        assert web.raw(f"GET / HTTP/1.1\r\nCookie: {COOKIES['Cookie']}".encode())[9:12] == b"431"
        assert web.get("/", COOKIES).status == 200


@pytest.mark.core
@pytest.mark.both_protocols
def test_listener_delivery(context: Context) -> None:
    """Responses are compressed and cached correctly, and all valid request forms are served."""
    node = context.network(validators=1, settings=[
        "log_level=debug", "http.trusted_proxies=127.0.0.2"]).nodes[0]
    web, proxy = Listener(node), Listener(node, "127.0.0.2")
    assert web.get("/site.json").data == dict.fromkeys([*SITE, "logo"])
    if not web.uses_http2:
        check_cookies(web)
        check_heads(web)
    check_codings(web)
    assert [b'/vote/"' in each.get("/api/feed.atom", {"X-Forwarded-Prefix": "/vote/"}).body
            for each in (proxy, web)] == [True, False]
    assert proxy.get("/api/feed.atom", {"X-Forwarded-Prefix": "@other.example"}).status == 400

    repair = web.get("/%23/join/5ec7e75ec7e7")
    assert (repair.status, repair.headers["Cache-Control"]) == (200, "no-store")
    assert "5ec7e75ec7e7" not in f"{repair.headers}{repair.body}{node.log()}"
    error = web.ask("POST", "/api/node.status", "{")
    assert error.headers["Access-Control-Expose-Headers"] == "ETag, Retry-After"
    assert "request body" in error.data["error"]["data"]["hint"]
    assert "must be a list of strings" in web.post("state.proof", keys=1).data["error"]["message"]


@pytest.mark.both_protocols
def test_refused_host_is_reported(context: Context) -> None:
    """A site that refuses all its visitors fails `health` and `doctor`, and invitations
    to it get a warning. After it has served a visitor, refused names only warn."""
    club = cooperative(context)
    node, web = club.node, Listener(club.node)

    def site() -> list[tuple[bool, bool]]:
        return [(row["ok"], "vote.example" in row["text"])
                for row in node.rpc("node.health")["checks"] if row["name"] == "site"]

    def invite(url: str, code: int = 0) -> str:
        return node.cli("members", "invite", "--as", "ana", "--url", url, "--dry-run",
                        environment={"no_proxy": "*"}, expect=code).err

    assert site() == []
    assert "warning" not in invite(web.url)
    assert "does not lead to this network" in invite(URL)
    assert "does not lead to this network" in invite(f"{web.url}/elsewhere")
    assert web.get("/", {"Host": "vote.example"}).status == 421
    assert site() == [(True, True)]
    for _ in range(20):
        web.get("/", {"Host": "vote.example"})
    web.get("/", {"Host": "[2Jodd" if web.uses_http2 else "\x1b[2Jodd"})
    assert site() == [(False, True)]
    assert "http.hosts" in club.net.cli("--data-dir", node.folder, "doctor", expect=6).out
    wait_until("the log has the warning and the failure", 10,
               lambda: node.log().count("vote.example") == 2)
    assert "odd" not in node.log()
    assert web.get("/", {"X-Forwarded-For": "192.0.2.1"}).status == 200
    assert site() == [(True, True)]
    if web.tls:
        return  # The certificate covers neither of the following sites.
    # libcurl maps names below localhost to the loopback interface, without DNS.
    assert "add the name to http.hosts" in invite(web.url.replace("127.0.0.1", "vote.localhost"))
    other = Listener(context.network(validators=1).nodes[0])
    invite(other.url, code=3)
    for words in ("link", "ben", "--as", "ana"), ("invite", "--as", "ana"):
        error = node.cli("members", *words, "--url", other.url, expect=3).data["error"]
        assert "--url serves another network" in error["message"]
