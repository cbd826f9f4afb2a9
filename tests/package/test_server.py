"""The Debian package under a real systemd, operated as the manual describes. Only the step
`server` of scripts/check-systems runs this. The timers keep their real schedules."""

import contextlib
import pathlib
import re
import shlex
import shutil
import types

import pytest

from lib.acme import CERTBOT_INI, RENEW_NOW, move_listener, pebble
from lib.anvil import KEYS
from lib.app import App
from lib.basics import Failure, wait_until
from lib.browser import DESKTOP
from lib.community import CHAIN_ID
from lib.context import SOURCE
from lib.decisions import FRIEND
from lib.evm import COIN
from lib.mail import PASSWORD, MailServer
from lib.one_server import DOMAIN, manual, serving, use_private_hosts
from lib.pages import add_people
from lib.procedure import row as printed_row
from lib.safe import execute_as_safe
from lib.systemd import NEEDS_PACKAGE, System
from lib.token_power import FAUCET, guide_for_daos, token_chain

pytestmark = [pytest.mark.timeout(2400), NEEDS_PACKAGE]
URL = f"https://{DOMAIN}"
NEW_DOMAIN = "new.test"
SITE = types.SimpleNamespace(up={"nodes": [{"http": URL}]})
NAME = 'Riverside "Club": {$HOME} #1 %n'
SETUP = f"setup {DOMAIN} --name {shlex.quote(NAME)} --votes meetings"
AS_ANA = "--keys /var/lib/bcai-gov/keys --as setup-link --yes"
DATA, BACKUPS = "/var/lib/bcai-gov", "/var/backups/bcai-gov"
CONFIG = "/etc/bcai-gov/config.yaml"
CADDYFILE, SITE_FILE = "/etc/caddy/Caddyfile", "/etc/caddy/bcai-gov.caddy"
SYSTEM_CAS = "/etc/ssl/certs/ca-certificates.crt"
LOGO = SOURCE / "src/web/icon.png"
STORAGE_PORT, STORAGE_PASSWORD = 8090, "storage-password"
REMOTE = f"offsite webdav url=http://localhost:{STORAGE_PORT} user=club pass={STORAGE_PASSWORD}"
FIVE_MINUTES_S = 300
RESTORED = "The server was restored from older data"


class Providers:
    """The certificate authority (Pebble), the mail provider and the storage of the copies."""

    def __init__(self, context, stack):
        self.context, folder = context, pathlib.Path(context.folder)
        self.copies = folder / "copies"
        self.copies.mkdir()
        self.mail = stack.enter_context(MailServer(folder))
        self.cert, self.root = stack.enter_context(pebble(context))

    def storage(self):
        return serving(STORAGE_PORT, "rclone", "-q", "serve", "webdav", self.copies, "--addr",
                       f"127.0.0.1:{STORAGE_PORT}", "--user", "club", "--pass", STORAGE_PASSWORD)

    @contextlib.contextmanager
    def server(self, name, package="now"):
        """A new system with the package, whose Caddy already has another site."""
        system = System(self.context, name)
        system.path(SYSTEM_CAS).write_text(self.root + self.mail.cert.read_text())
        system.append("/etc/ssl/pebble.pem", pathlib.Path(self.cert).read_text("ascii"))
        system.path(CADDYFILE).write_text(
            "{\n\tacme_ca https://localhost:14000/dir\n\tacme_ca_root /etc/ssl/pebble.pem\n}\n"
            ':80 {\n\trespond "other site"\n\tlog\n}\n')
        with system:
            install(system, package)
            yield system

    def await_mail(self, address, *patterns, seconds=120):
        return wait_until(f"{address} gets mail with {patterns}", seconds, lambda: [
            message for message in self.mail.messages if message.address == address and all(
                re.search(pattern, f"{message['Subject']}\n{message.text}", re.M)
                for pattern in patterns)])[-1].text


@pytest.fixture
def providers(context):
    use_private_hosts(context, f"127.0.0.1 {NEW_DOMAIN}")
    with contextlib.ExitStack() as stack:
        yield Providers(context, stack)


def install(system, package):
    system.run(f"apt-get install -y --no-install-recommends {SOURCE}/{package}.deb")


def set_up_mail(system, providers):
    command = manual("mail", "bcai-gov mail setup").replace(
        "mail.example.org:587", f"localhost:{providers.mail.port}")
    system.run(f"echo {shlex.quote(PASSWORD)} | {command} user=club --password-file -")


def set_up_copies(system):
    system.run(manual("site", "runuser -u bcai-gov -- rclone") + f" create {REMOTE}")
    system.append(CONFIG, manual("site", "backup_copy") + "\n")


def failures(system):
    return {row["name"]: row["text"] for row in system.gov("doctor", None) if not row["ok"]}


def await_health(system):
    wait_until("doctor passes", 120, lambda: system.run("bcai-gov doctor"), 3)


def begin_slow_backup(system):
    """Leave the daily backup busy with its copy, and stop the timers."""
    system.run("systemctl stop 'bcai-gov-backup*'")
    system.append(CONFIG, "backup_copy: if rm slow; then sleep 30; fi\n")
    system.run(f"touch {DATA}/slow; systemctl start --no-block bcai-gov-backup")
    wait_until("the copy runs", 120, lambda: not system.path(f"{DATA}/slow").exists())


def propose(system, title, words=""):
    number = system.gov(f"proposal submit --title {title} {words} {AS_ANA}")["proposal"]
    system.gov(f"wait proposal {number} voting --timeout 120")


def await_backup(providers, folder, ballot):
    """A timer must put the ballot's block into a backup in `folder` within five minutes."""
    def has_ballot():
        return any(int(path.name.split("-")[-2]) >= int(ballot["height"]) for path in folder.rglob("*.backup"))
    wait_until("a backup has the ballot", FIVE_MINUTES_S, has_ballot, 3)


# --- Setup

def failed_step(system, words=""):
    report = system.gov(f"{SETUP} {words}", 6)
    assert report["link"] is None
    return next(f"{row['name']}: {row['text']}" for row in report["steps"] if not row["ok"])


def other_sites_are_safe(system, caddyfile):
    path = system.path(CADDYFILE)
    for text, code, cause in ((caddyfile + f"{DOMAIN} {{\n}}\n", 1, "already has a site"),
                              (caddyfile + "}", 6, "caddy adapt failed")):
        path.write_text(text)
        assert cause in system.gov(SETUP, code)["error"]["message"]
        assert system.run(f"ls -A {DATA}") == "config.yaml\n"
    # A site without braces cannot be followed by another.
    path.write_text(":80\nrespond other\n")
    assert failed_step(system).startswith("proxy: caddy validate failed")
    assert path.read_text() == ":80\nrespond other\n"
    assert system.run("ls -A /etc/caddy") == "Caddyfile\n"
    path.write_text(caddyfile)


def root_gives_nothing_away(system):
    """Without systemd, root's Caddy gets a file of root. A directory of root stays root's."""
    system.run("systemctl stop caddy bcai-gov-backup.timer;"
               "systemctl start bcai-gov-backup-changes; rmdir /run/systemd/system")
    backup, caddy = (row["command"].split() for row in system.gov(SETUP, 6)["commands"])
    assert backup[0] == "/sbin/runuser" and caddy[-1] == SITE_FILE
    assert system.path(SITE_FILE).stat().st_uid == 0
    system.run(f"mkdir /run/systemd/system; rm -r {SITE_FILE} {BACKUPS};"
               f"ln -s /etc/caddy {BACKUPS}")
    assert "does not belong to the user" in failed_step(system)
    assert system.path("/etc/caddy").stat().st_uid == 0
    system.run(f"rm {BACKUPS}; mkdir {BACKUPS}")


def root_has_the_rights_of_the_service(system, providers):
    """The service's settings make root neither run a command nor send a file of its own."""
    system.append(CONFIG, "backup_copy: id -un >>copier\n")
    system.run(f"mkdir -m 700 private; touch private/file; ln -s /root/private {DATA}/site-files")
    assert "omits site-files" in system.run(
        f"bcai-gov backup rotate {BACKUPS} --with-keys --passphrase-file {DATA}/backup.pass 2>&1")
    assert set(system.run(f"cat {DATA}/copier").split()) == {"bcai-gov"}
    system.run("bcai-gov key new own; test -e .bcai-gov/keys/own.key")
    set_up_mail(system, providers)
    system.run(f"install -m 600 /dev/null {DATA}/mail/list.csv")
    assert "cannot read mail/list.csv" in failures(system)["mail"]
    assert "Permission denied" in system.gov("mail status", 6)["problems"][0]
    system.run(f"install -m 600 {DATA}/mail/password own; ln -sf /root/own {DATA}/mail/password")
    for words in ("mail setup", "mail test you@example.org"):
        assert "Permission denied" in str(system.gov(words, None))


def accept(app, link, name, greeting):
    app.open(link)
    app.says(greeting, NAME)
    app.enter("Your name", name)
    app.press("Join")
    app.says("You are a member now")


def hold_the_first_vote(context, link, system, providers):
    with App(context, SITE, DESKTOP) as desk, App(context, SITE) as phone:
        accept(desk, link, "Ana", "the first member and registrar")
        phone.open(link)
        phone.says("This invitation has been used")
        add_people(desk, "Ben <ben@example.org>")
        set_up_mail(system, providers)
        desk.go("/people")
        desk.press("Email 1 invitation")
        invitation = re.search(rf"{URL}/\S+", providers.await_mail("ben@example.org"))[0]
        desk.says("Email sent")
        desk.go("/propose")
        desk.enter("Title", "Approve the accounts")
        desk.press("Preview")
        desk.press("Submit for a vote")
        desk.vote("For")
        desk.says("Your vote is recorded")
        desk.details("For 1 vote")
        phone.open("about:blank")
        accept(phone, invitation, "Ben", "Ana invites you")
        phone.go("/proposal/1")
        phone.vote("Against")
        phone.says("Your vote is recorded")
        desk.says("Against 1 vote")


def proxy_streams_and_logs_no_pass(system):
    secret = system.gov(f"--keys {DATA}/keys --node {URL} pass --read-as node")["pass"]
    curl = f"curl -siN --max-time 120 -H 'Bcai-Pass: {secret}'"
    assert "strict-transport-security" in system.run(f"{curl} {URL}")
    system.run(f"timeout 60 grep -q ^data: <({curl} '{URL}/api/events?types=block' 2>&1)")
    system.run("systemctl stop bcai-govd")
    assert " 502" in system.run(f"{curl} '{URL}/api/feed.atom?pass={secret}'")
    log = system.run("journalctl --sync; journalctl --all")
    assert "certificate obtained successfully" in log
    assert secret not in log and "bcai-pass" not in log.lower()


def test_server_setup(context, providers):
    """After failures at Caddy and at the certificate, the same command reaches a verified
    site, on which the first member and a member who was just invited vote in browsers."""
    with providers.server("first") as system:
        caddyfile = system.path(CADDYFILE).read_text()
        other_sites_are_safe(system, caddyfile)
        root_gives_nothing_away(system)
        system.path(SYSTEM_CAS).write_text(providers.mail.cert.read_text())
        assert failed_step(system, "--timeout 5").startswith("url: ")
        system.append(SYSTEM_CAS, providers.root)
        link = system.gov(SETUP)["link"]
        assert "trusted certificate, and refuses strangers" in str(system.gov("doctor"))
        assert system.path(CADDYFILE).read_text() == f"{caddyfile}\nimport {SITE_FILE}\n"
        assert system.run("curl -s http://localhost/") == "other site"
        assert f"Location: {URL}/" in system.run(f"curl -si http://{DOMAIN}/")
        assert system.run(f"find {DATA} ! -type l ! -user bcai-gov") == ""
        hold_the_first_vote(context, link, system, providers)
        assert system.gov(SETUP)["link"] is None
        root_has_the_rights_of_the_service(system, providers)
        proxy_streams_and_logs_no_pass(system)
        system.run(f"find {DATA}/ -mindepth 1 ! -path {DATA}/config.yaml -delete")
        assert "--restore FILE" in system.gov(SETUP, 1)["error"]["message"]
        system.run(manual("install", "systemctl disable --now bcai-govd"))
        assert system.gov(f"{SETUP} --param standard.quorum_bp=25%")["link"] not in (None, link)


# --- Loss of the server

def furnish(system, providers):
    """Returns the invitation link that Ben gets by mail."""
    system.gov(SETUP)
    set_up_copies(system)
    set_up_mail(system, providers)
    system.append(CONFIG, manual("http", "site.logo") + "\n")
    system.run(f"cp {LOGO} /etc/bcai-gov/logo.png; systemctl restart bcai-govd")
    system.append("/root/people.csv", "name,email\nBen,ben@example.org\nCho,cho@example.org\n")
    system.gov(f"members invite --from people.csv --file invitations-1.csv --all-new --url {URL} {AS_ANA}")
    system.run(manual("mail", "install -o"))
    return re.search(rf"{URL}/\S+", providers.await_mail("ben@example.org"))[0]


def restore(system, passphrase):
    system.run(f"rclone config create {REMOTE}")
    system.run(manual("site", "newest="))
    system.run(f"umask 077; echo {passphrase} >pass")
    report = system.run(manual("site", "bcai-gov setup") + " --yes --passphrase-file pass")
    assert "Roof" in report and "Salary" in report
    await_health(system)
    wait_until("the copy is verified", 120, lambda: "the destination lists" in str(system.gov("doctor")))
    system.run(f"curl -sf {URL}/site-logo | cmp - {LOGO}")


def vote_again(ben):
    ben.open(URL)
    for text in ("The ballot is missing from the vote", "Roof", "Salary"):
        ben.wait_text(text, "#lost-ballots")
    ben.press("Vote again", "#lost-ballots")
    ben.says(RESTORED)
    ben.details("For 1 vote")
    ben.lacks("Against 1 vote")
    ben.press("Back to the ballot")
    ben.vote("Against")
    ben.says("Your vote is recorded")
    ben.details("For 1 vote", "Against 1 vote")
    ben.go("/proposal/2")
    ben.says("its trustees lost the key")
    ben.press("Repeat this vote")
    ben.vote("Against")
    ben.says("Salary", "Your vote is recorded")
    ben.open("about:blank")


def only_own_copies_are_deleted(system, providers, earlier):
    system.run("systemctl stop bcai-gov-backup.timer; systemctl start bcai-gov-backup-changes")
    for _ in range(3):
        system.run("systemctl start bcai-gov-backup")
    copies = set(providers.copies.rglob("*.backup"))
    # A second copy remains if the test spans midnight.
    assert earlier < copies and len(copies - earlier) <= 2


def test_server_loss(context, providers):
    """A site survives a reboot, and the loss of its server during a public and a secret vote."""
    with App(context, SITE) as ben:
        with providers.server("first") as first:
            with providers.storage():
                link = furnish(first, providers)
                passphrase = first.run(f"cat {DATA}/backup.pass").strip()
                first.reboot()
                await_health(first)
                accept(ben, link, "Ben", "Welcome to")
                propose(first, "Roof")
                propose(first, "Salary", "--privacy secret")
                await_backup(providers, providers.copies, first.gov(f"vote 1 for {AS_ANA}"))
            # The storage is offline, so no copy can have these ballots.
            for number in 1, 2:
                ben.go(f"/proposal/{number}")
                ben.vote("Against")
                ben.says("Your vote is recorded")
            ben.open("about:blank")
            readable = first.run("journalctl --all").encode() + b"".join(
                path.read_bytes() for path in providers.copies.rglob("*.backup"))
            for secret in (passphrase, PASSWORD, STORAGE_PASSWORD, link.split("#")[1]):
                assert secret.encode() not in readable

        with providers.storage(), providers.server("second") as second:
            earlier = set(providers.copies.rglob("*.backup"))
            restore(second, passphrase)
            providers.await_mail("ben@example.org", RESTORED)
            vote_again(ben)
            assert "restored" in second.run("bcai-gov tally 1")
            only_own_copies_are_deleted(second, providers, earlier)
            second.reboot()
            await_health(second)


def run_confirmed(system, page, start):
    system.run(re.sub(r"(?m)^bcai-gov .*", r"\g<0> --yes", manual(page, start)))


def test_server_snapshot(providers):
    """Root's commands from the manual recover a ballot after a snapshot, and start a successor."""
    stop, start = "systemctl stop bcai-govd", "systemctl start bcai-govd"
    with providers.storage(), providers.server("first") as system:
        furnish(system, providers)
        propose(system, "Roof")
        system.run("systemctl stop bcai-gov-backup.timer; systemctl start bcai-gov-backup")
        system.run(f"{stop} bcai-gov-mail 'bcai-gov-doctor*' 'bcai-gov-backup*'")
        system.run(f"tar -cPf snapshot.tar {DATA} {BACKUPS}; {start}")
        system.gov(f"vote 1 for {AS_ANA}")
        system.run("systemctl start bcai-gov-backup")
        system.run(f"{stop}; rm -r {DATA} {BACKUPS}; tar -xPf snapshot.tar")
        system.reboot()
        assert system.gov("vote list 1") == []
        later = re.search(r"\S+\.backup", failures(system)["copy"])[0]
        shutil.copy(providers.copies / "club" / later, system.path("/root/FILE.backup"))
        system.run(stop)
        run_confirmed(system, "site", f"export BCAI_GOV_DATA_DIR={DATA}\nbcai-gov restore")
        await_health(system)
        assert len(system.gov("vote list 1")) == 1
        providers.await_mail("ben@example.org", RESTORED)

        run_confirmed(system, "availability", stop)
        await_health(system)
        assert "refuses strangers" in str(system.gov("doctor"))
        assert (len(system.gov("members list")), system.gov("proposal list")) == (3, [])
        assert system.run(f"find {DATA} ! -type l ! -user bcai-gov") == ""


# --- Failures

def test_server_clock(providers):
    """The node's sandbox permits reading whether the clock is synchronised."""
    read = "import ctypes as c; assert c.CDLL(None).adjtimex(c.create_string_buffer(512)) >= 0"
    drop_ins = "/etc/systemd/system/bcai-govd.service.d"
    with providers.server("first") as system:
        system.gov(SETUP)
        system.path(drop_ins).mkdir()
        system.append(f"{drop_ins}/clock.conf", f"[Service]\nExecStartPre=python3 -c '{read}'\n")
        system.run("systemctl daemon-reload; systemctl restart bcai-govd")
        system.append(f"{drop_ins}/clock.conf", "ProtectClock=yes\n")
        system.run("systemctl daemon-reload; systemctl restart bcai-govd", 1)


def test_server_failures(providers):
    """Caddy restarts, a broken node fails its restart, and the administrator gets mail."""
    with providers.server("first") as system:
        system.gov(SETUP)
        set_up_mail(system, providers)
        system.run("systemctl kill --signal=KILL caddy")
        wait_until("Caddy restarts", 120, lambda: system.show("caddy", "NRestarts") == "1", 1)
        await_health(system)

        set_up_copies(system)
        system.run("systemctl start bcai-gov-backup", 1)
        assert system.show("bcai-gov-backup", "ActiveState") == "failed"
        assert list(failures(system)) == ["copy"]
        config = system.path(CONFIG).read_text()
        system.append(CONFIG, "site.logo: /absent.png\n")
        system.run("systemctl restart bcai-govd", 1)
        system.reboot()
        # A check must fail twice. The second run is the timer's.
        system.run("systemctl start bcai-gov-doctor")
        providers.await_mail("you@example.org", "^copy: .*refused", "^service: bcai-govd",
                             seconds=FIVE_MINUTES_S + 60)

        system.path(CONFIG).write_text(config)
        with providers.storage():
            system.run("systemctl restart bcai-govd; systemctl start bcai-gov-backup-changes")
            await_health(system)
            system.run("systemctl start bcai-gov-doctor")
            providers.await_mail("you@example.org", "passes its checks again")
            system.run("systemctl stop caddy bcai-gov-mail bcai-gov-backup-changes.timer")
            system.run("systemctl start bcai-gov-doctor; systemctl start bcai-gov-doctor")
            providers.await_mail("you@example.org", "^url: ", "^proxy: ", "^mail: ", "^backup: ")


# --- The direct listener

def test_server_direct(context, providers):
    """The site moves from Caddy to port 443 and back. Mail, a reboot and a renewal work there."""
    trust = "REQUESTS_CA_BUNDLE=/etc/ssl/pebble.pem "
    served = f"openssl s_client -connect {DOMAIN}:443 </dev/null | openssl x509"
    with providers.server("first") as system:
        link = system.gov(SETUP)["link"]
        system.append("/etc/letsencrypt/cli.ini", CERTBOT_INI)
        system.run(manual("http", "systemctl disable"))
        system.run(trust + manual("http", "certbot certonly"))
        move_listener(system.path(CONFIG), True)
        system.run(manual("http", "systemctl stop"))
        system.reboot()
        await_health(system)
        assert "CAP_NET_BIND_SERVICE" not in system.run("bcai-gov doctor")

        old, pid = system.run(served), system.show("bcai-govd", "MainPID")
        system.run(trust + RENEW_NOW)
        wait_until("the new certificate is served", 120, lambda: system.run(served) != old)
        assert system.show("bcai-govd", "MainPID") == pid
        assert system.run(f"stat -c '%U %a' {DATA}/site-files/tls.pem") == "bcai-gov 600\n"
        hold_the_first_vote(context, link, system, providers)
        system.run("systemctl stop certbot.timer; systemctl enable caddy")
        assert {"proxy", "renewal"} <= set(failures(system))

        move_listener(system.path(CONFIG), False)
        system.run(manual("http", "rm -f"))
        await_health(system)
        assert system.show("bcai-govd", "AmbientCapabilities") == ""


# --- A token and a Safe

def open_the_first_poll(system, guide):
    guide.section("2. Set up the server").run(system, "setup", *(f"--param={each}" for each in (
        "standard.delay_ms=0", "treasury.delay_ms=0", "treasury.voting_ms=60000",
        "treasury.timelock_ms=0", "treasury.late_window_bp=0")))
    system.run(f"echo {KEYS[0]} | bcai-gov key import wallet --evm")
    with guide.section("3. Hold the first poll") as step:
        for command in ("power link", "proposal submit", "wait", "vote", "power verify"):
            step.run(system, command)


def attach_the_safe(system, guide, chain):
    """Three commands and one transaction of the Safe."""
    with guide.section("4. Deploy the contracts") as step:
        payer = printed_row(step.run(system, "chain deploy"), "payer").split()[0]
        chain.rpc("anvil_setBalance", payer, hex(COIN))
        deployed = step.run(system, "chain deploy", without="--dry-run")
    assert "backed up with its new keys, and restarted" in deployed
    assert system.run(f"find {DATA} /etc/bcai-gov ! -type l ! -user bcai-gov") == ""

    def only_the_module_is_missing():
        report = step.run(system, "chain doctor", code=6)
        if re.findall(r"^✗ (\w+)", report, re.M) != ["safe"]:
            raise Failure(report)
        return True
    with guide.section("5. Enable the module") as step:
        wait_until("the deployment is finalised", 120, only_the_module_is_missing, 3)
    execute_as_safe(chain, guide.values["SAFE"], FAUCET, printed_row(deployed, "to"),
                    printed_row(deployed, "data"))


def test_server_safe(context, providers):
    """A DAO attaches its Safe. A new server pays from it with the backup of `chain deploy`."""
    with token_chain(context, CHAIN_ID) as chain:
        guide = guide_for_daos(chain, DOMAIN)
        chain.finalise()
        with providers.server("first") as first:
            open_the_first_poll(first, guide)
            await_health(first)
            begin_slow_backup(first)
            attach_the_safe(first, guide, chain)
            first.run(f"cp $(ls -t {BACKUPS}/*.backup | head -n 1) last; cp {DATA}/backup.pass pass")

        with providers.server("second") as second:
            shutil.copytree(first.written("/root"), second.path("/root"), dirs_exist_ok=True)
            second.run(f"bcai-gov setup {DOMAIN} --restore last --yes --passphrase-file pass")
            assert second.path(f"{DATA}/keys/chain.key").exists()
            wait_until("the chain works", 120, lambda: second.run("bcai-gov chain doctor"), 3)
            with guide.section("6. Make a first payment") as step:
                step.run(second, "treasury")
                step.run(second, "proposal submit", RECIPIENT=FRIEND)
            second.run("bcai-gov wait proposal 2 voting; bcai-gov vote 2 for --as member")
            wait_until("the Safe pays", FIVE_MINUTES_S,
                       lambda: chain.balance(FRIEND) == COIN // 1000, 3)
            await_health(second)


# --- Upgrade

def change_the_host_name(system, providers):
    config = system.path(CONFIG)
    config.write_text(config.read_text().replace(f'"{DOMAIN}"', f'"{DOMAIN}", "{NEW_DOMAIN}"')
                      .replace(f"{DOMAIN}:", f"{NEW_DOMAIN}:"))
    system.append(SITE_FILE, system.path(SITE_FILE).read_text().replace(DOMAIN, NEW_DOMAIN))
    system.run(f"systemctl restart bcai-govd; bcai-gov setup {NEW_DOMAIN}")
    system.run(f"curl -sf {URL}; curl -sf https://{NEW_DOMAIN}; bcai-gov doctor")
    system.gov("mail test ana@example.org")
    providers.await_mail("ana@example.org", f"https://{NEW_DOMAIN}$")


def test_server_upgrade(providers):
    """The previous release's site keeps its vote and its backups. Its host
    name can change, and it returns after a removal or a purge."""
    with providers.server("first", "previous") as system:
        system.gov(SETUP)
        system.gov(f"--data-dir {DATA} proposal submit --title Roof {AS_ANA}")
        system.run(f"cp {DATA}/backup.pass saved.pass")
        set_up_mail(system, providers)
        install(system, "now")
        await_health(system)
        for unit, program in (("bcai-govd", "bcai-govd"), ("bcai-gov-mail", "bcai-gov")):
            system.run(f"cmp /proc/{system.show(unit, 'MainPID')}/exe /usr/bin/{program}")
        await_backup(providers, system.path(BACKUPS), system.gov(f"vote 1 for {AS_ANA}"))

        system.run(f"bcai-gov setup {DOMAIN}; bcai-gov mail setup admin=you@example.org")
        system.run(f"cmp {DATA}/backup.pass saved.pass")
        assert system.show("caddy", "Restart") == "on-failure"
        change_the_host_name(system, providers)
        system.run("apt-get remove -y bcai-gov")
        assert system.run("systemctl list-units --no-legend --state=active 'bcai*'") == ""
        install(system, "now")
        await_health(system)
        system.run("DEBIAN_FRONTEND=noninteractive apt-get purge -y bcai-gov")
        install(system, "now")
        assert "refuses strangers" in str(system.gov(f"setup {NEW_DOMAIN}"))
        await_health(system)
        config = system.path(CONFIG).read_text()
        system.run("apt-get purge -y bcai-gov; rm -r /etc/bcai-gov")
        install(system, "now")
        assert "refuses strangers" in str(system.gov(f"setup {NEW_DOMAIN}"))
        assert system.path(CONFIG).read_text() == config
