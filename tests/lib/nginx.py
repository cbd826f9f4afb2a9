"""nginx with TLS on loopback, as a recording proxy or as a baseline."""

import base64
import contextlib
import hashlib
import os
import pathlib
import shutil
import socket
import subprocess
from collections.abc import Iterator

from lib.basics import Skip, wait_until

CONFIGURATION = """daemon off;
master_process off;
pid nginx.pid;
worker_rlimit_nofile 4096;
events { worker_connections 4000; }
http {
    client_body_temp_path .; proxy_temp_path .; fastcgi_temp_path .;
    uwsgi_temp_path .; scgi_temp_path .;
    log_format requests escape=none
        '$connection\\t$request_method\\t$request_uri\\t$http_accept_encoding\\t$request_body';
    server {
        listen 127.0.0.1:%d ssl %s;
        ssl_protocols TLSv1.3;
        ssl_certificate cert.pem;
        ssl_certificate_key key.pem;
        %s
    }
}
"""


def make_certificate(directory: str) -> None:
    """Write a self-signed P-256 certificate for 127.0.0.1 to cert.pem and key.pem."""
    subprocess.run(["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt",
                    "ec_paramgen_curve:P-256", "-nodes", "-subj", "/CN=bench", "-addext",
                    "subjectAltName=IP:127.0.0.1", "-keyout", "key.pem", "-out", "cert.pem"],
                   cwd=directory, check=True, capture_output=True)


def accepts(port: int) -> bool:
    """Return whether something listens on this loopback port."""
    with socket.socket() as link:
        return link.connect_ex(("127.0.0.1", port)) == 0


def find() -> str | None:
    return shutil.which("nginx", path=os.environ["PATH"] + ":/usr/sbin")


@contextlib.contextmanager
def serve(directory: str, port: int, site: str, http2: bool = True) -> Iterator[int]:
    """Run one process with the certificate in `directory`, and yield its id."""
    program = find()
    if not program:
        raise Skip("nginx is missing; scripts/bootstrap --tests installs it")
    pathlib.Path(directory, "nginx.conf").write_text(
        CONFIGURATION % (port, "http2" if http2 else "", site), encoding="utf-8")
    with subprocess.Popen([program, "-p", directory, "-c", "nginx.conf",
                           "-e", "stderr"]) as process:
        try:
            wait_until("nginx listens", 60, lambda: accepts(port))
            yield process.pid
        finally:
            process.terminate()


def trust_flag(directory: str) -> str:
    """After a certificate error, Chromium repeats the handshake and caches nothing."""
    key = subprocess.check_output(
        ["openssl", "pkey", "-in", "key.pem", "-pubout", "-outform", "der"], cwd=directory)
    digest = base64.b64encode(hashlib.sha256(key).digest()).decode()
    return f"--ignore-certificate-errors-spki-list={digest}"
