"""Caddy with the site that `setup` writes."""

import contextlib
import json
import os
import pathlib
import re
import socket
import subprocess
from collections.abc import Iterator

from lib.basics import wait_until
from lib.nginx import accepts, make_certificate

PROXY_SOURCE = pathlib.Path(__file__).resolve().parents[2] / "src/cli/server/proxy.c"


def site_template() -> str:
    """Return the site that `setup` writes, with %s for its name and its upstream."""
    macro = PROXY_SOURCE.read_text().split("#define CADDY_SITE")[1].split("\n\n")[0]
    return "#" + "".join(map(json.loads, re.findall(r'"(?:[^"\\]|\\.)*"', macro)))


@contextlib.contextmanager
def caddy(work: str) -> Iterator[tuple[int, str, str]]:
    """Run Caddy on loopback, with a certificate from a file and without ACME or an admin
    endpoint. Yield its process id, its URL and its upstream address."""
    with socket.create_server(("127.0.0.1", 0)) as a, socket.create_server(("127.0.0.1", 0)) as b:
        port, upstream = a.getsockname()[1], f"127.0.0.1:{b.getsockname()[1]}"
    url = f"https://127.0.0.1:{port}"
    make_certificate(work)
    site = (site_template() % (url, upstream)).replace(
        "\treverse_proxy", "\tbind 127.0.0.1\n\ttls cert.pem key.pem\n\treverse_proxy")
    pathlib.Path(work, "Caddyfile").write_text(
        "{\n\tadmin off\n\tauto_https off\n\tskip_install_trust\n\tocsp_stapling off\n"
        "\tdefault_sni 127.0.0.1\n}\n" + site, encoding="utf-8")
    with open(os.path.join(work, "caddy.log"), "wb") as log, subprocess.Popen(
            ["caddy", "run"], cwd=work, stdout=log, stderr=log,
            env={"PATH": os.environ["PATH"], "HOME": work}) as process:
        try:
            wait_until("Caddy listens", 60, lambda: accepts(port))
            yield process.pid, url, upstream
        finally:
            process.kill()
