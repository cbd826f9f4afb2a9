"""An SMTP server on loopback (aiosmtpd), and `bcai-gov mail` set up to use it."""

import asyncio
import contextlib
import email
import email.policy
import os
import pathlib
import socket
import ssl
import subprocess
import threading

from aiosmtpd.smtp import SMTP, AuthResult

from lib.listener import Listener

PASSWORD = "pässword: #1"


def make_certificate(folder, name):
    cert, key = (folder / f"{name}.{suffix}" for suffix in ("pem", "key"))
    subprocess.run(
        ["openssl", "req", "-x509", "-newkey", "ec", "-pkeyopt", "ec_paramgen_curve:P-256",
         "-nodes", "-days", "900", "-subj", "/CN=localhost", "-addext",
         "subjectAltName=DNS:localhost", "-out", cert, "-keyout", key],
        check=True, capture_output=True)
    return cert, key


class MailServer:
    """Keeps the messages that it accepts. `mode` is starttls, smtps or plain."""

    def __init__(self, folder, mode="starttls"):
        self.mode, self.port = mode, 0
        self.cert, key = make_certificate(folder, mode)
        self.tls = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH)
        self.tls.load_cert_chain(self.cert, key)
        self.messages, self.logins = [], 0
        self.greeting, self.mechanisms, self.login_refusal = None, None, None
        self.refusals = {}  # replies to RCPT, by address
        self.filtered = set()  # addresses whose messages are refused with a quote
        # The server stores message number `hold_at`, but replies only after `release`.
        self.hold_at, self.holds, self.release = None, threading.Event(), threading.Event()

    def __enter__(self):
        self.loop, self.sessions = asyncio.new_event_loop(), []
        listener = socket.create_server(("127.0.0.1", self.port))
        self.port = listener.getsockname()[1]
        self.server = self.loop.run_until_complete(self.loop.create_server(
            self.session, sock=listener, ssl=self.tls if self.mode == "smtps" else None))
        self.thread = threading.Thread(target=self.loop.run_forever, daemon=True)
        self.thread.start()
        return self

    def __exit__(self, *_):
        self.release.set()
        asyncio.run_coroutine_threadsafe(self.close(), self.loop).result(60)
        self.loop.call_soon_threadsafe(self.loop.stop)
        self.thread.join()
        self.loop.close()

    async def close(self):
        self.server.close()
        for session in self.sessions:
            # A TLS transport that is already closing cannot be aborted.
            if session.transport and not session.transport.is_closing():
                session.transport.abort()
        await asyncio.gather(*asyncio.all_tasks() - {asyncio.current_task()},
                             return_exceptions=True)

    def session(self):
        starttls = self.mode == "starttls"
        self.sessions.append(SMTP(
            self, hostname="localhost", loop=self.loop, enable_SMTPUTF8=True,
            tls_context=self.tls if starttls else None, require_starttls=starttls,
            authenticator=self.login, auth_required=starttls, auth_require_tls=starttls))
        return self.sessions[-1]

    def login(self, _server, _session, _envelope, _mechanism, given):
        self.logins += 1
        if self.login_refusal:
            return AuthResult(success=False, handled=False, message=self.login_refusal)
        return AuthResult(success=tuple(given) == (b"club", PASSWORD.encode()), handled=False)

    def hold(self, after):
        self.holds.clear()
        self.release.clear()
        self.hold_at = len(self.messages) + after

    async def handle_EHLO(self, _server, session, _envelope, name, replies):
        session.host_name = self.greeting = name
        return [f"250-AUTH {self.mechanisms}" if self.mechanisms and "AUTH" in line else line
                for line in replies]

    async def handle_RCPT(self, _server, _session, envelope, address, _options):
        if address not in self.refusals:
            envelope.rcpt_tos.append(address)
        return self.refusals.get(address, "250 OK")

    async def handle_DATA(self, _server, _session, envelope):
        message = email.message_from_string(envelope.content.decode(), policy=email.policy.SMTP)
        message.address, = envelope.rcpt_tos
        message.text = message.get_content().replace("\r\n", "\n")
        if message.address in self.filtered:
            return "554 blocked URL " + next(
                word for word in message.text.split() if word.startswith("http"))
        self.messages.append(message)
        if len(self.messages) == self.hold_at:
            self.holds.set()
            await self.loop.run_in_executor(None, self.release.wait)
        return f"250 queued as {len(self.messages)}"

    def take(self):
        taken, self.messages, self.hold_at = self.messages, [], None
        return taken


def setup_words(server, folder):
    """The arguments that set up mail through `server`."""
    password = folder / "mail-password"
    password.touch(0o600)
    password.write_text(PASSWORD + "\r\n", "utf-8")
    server.cert.chmod(0o644)
    return ("mail", "setup", f"server=smtp://localhost:{server.port}", "user=club",
            "from=club@example.org", "admin=admin@example.org", f"ca_file={server.cert}",
            "--password-file", str(password))


class Mailer:
    """The mail directory of a club's node, and the commands that use it."""

    def __init__(self, club, server):
        self.club, self.server = club, server
        self.folder = pathlib.Path(club.node.folder, "mail")
        self.folder.mkdir()
        self.log = club.folder / "mail.log"
        self.url = Listener(club.node).url
        (self.folder / "password").touch(0o600)
        (self.folder / "password").write_text(PASSWORD + "\r\n", "utf-8")
        self.configure()

    def configure(self, **changes):
        settings = {"server": f"smtp://localhost:{self.server.port}", "user": "club",
                    "ca_file": self.server.cert, "from": "club@example.org", "url": self.url,
                    "name": "Gärtner-Club", "per_hour": 2000, **changes}
        (self.folder / "config.yaml").write_text(
            "".join(f"{key}: {value}\n" for key, value in settings.items() if value), "utf-8")

    def write_list(self, name, lines, encoding="utf-8"):
        (self.folder / "new").write_text("\r\n".join(lines), encoding)
        (self.folder / "new").replace(self.folder / name)

    def run(self, *words, expect=0):
        return self.club.node.cli("--data-dir", self.club.node.folder, "mail", *words,
                                  expect=expect).data

    def command(self, *words):
        return [os.path.join(self.club.net.build, "bcai-gov"), "--socket", self.club.node.socket,
                "--data-dir", self.club.node.folder, "mail", *words]

    def prints(self, *words):
        return subprocess.run(
            self.command(*words), env={**os.environ, **self.club.net.clock.environment},
            stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=120,
            check=False).stdout

    @contextlib.contextmanager
    def service(self, code=0):
        """Run the sender in the background, and stop it with SIGTERM."""
        with self.log.open("a") as log:
            process = subprocess.Popen(
                self.command(), env={**os.environ, **self.club.net.clock.environment},
                stdin=subprocess.DEVNULL, stdout=log, stderr=log)
        try:
            yield process
            process.terminate()
            assert process.wait(120) == code, self.log.read_text()
        finally:
            process.kill()
            process.wait()
