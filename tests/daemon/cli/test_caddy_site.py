"""The site file that `bcai-gov setup` writes, in a real Caddy with a mock as the node."""

import concurrent.futures
import contextlib
import http.client
import http.server
import pathlib
import subprocess
import threading

from lib.browser import find_program
from lib.network import CommandLine
from lib.one_server import DOMAIN, use_private_hosts, wait_for_port

BURST = 100  # above the 32 idle connections that Caddy keeps by default
SITE_PORT, NODE_PORT = 8000, 8080


@contextlib.contextmanager
def mock_node():
    """Respond only when a whole burst is waiting. Yield the ports of the connections."""
    ports, barrier = set(), threading.Barrier(BURST)

    class Handler(http.server.BaseHTTPRequestHandler):
        protocol_version = "HTTP/1.1"

        def do_GET(self):  # noqa: N802
            ports.add(self.client_address[1])
            barrier.wait(60)
            self.send_response_only(204)
            self.end_headers()

    class Server(http.server.ThreadingHTTPServer):
        request_queue_size = BURST

    with Server(("127.0.0.1", NODE_PORT), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield ports
        finally:
            server.shutdown()


@contextlib.contextmanager
def caddy(context, site):
    """Serve the site over plain HTTP, with an idle timeout that a slow test cannot reach."""
    pathlib.Path(context.folder, "Caddyfile").write_text(
        "{\n\tadmin off\n}\n" + site.replace(f"\n{DOMAIN} {{", f"\n:{SITE_PORT} {{")
        .replace("keepalive 10s", "keepalive 1h"), encoding="utf-8")
    with subprocess.Popen([find_program("caddy"), "run"], cwd=context.folder,
                          env={"HOME": context.folder}) as process:
        try:
            wait_for_port(SITE_PORT)
            yield
        finally:
            process.kill()


def get_status(_):
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", SITE_PORT, 60)) as link:
        link.request("GET", "/")
        return link.getresponse().status


def test_caddy_site_reuses_connections_after_a_burst(context):
    use_private_hosts(context)
    report = CommandLine(context.build).cli("--data-dir", f"{context.folder}/node", "setup", DOMAIN,
                                            "--votes", "days", "--proxy", "caddy", expect=0).data
    command = next(row["command"] for row in report["commands"] if "caddy run" in row["command"])
    site = pathlib.Path(command.split()[-1]).read_text("utf-8")
    with mock_node() as ports, caddy(context, site), \
            concurrent.futures.ThreadPoolExecutor(BURST) as pool:
        for _ in range(3):
            assert list(pool.map(get_status, range(BURST))) == [204] * BURST
    # The default would open 68 more connections for each later burst.
    assert len(ports) < 1.5 * BURST
