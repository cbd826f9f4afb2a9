/* The `setup` command: the order of its checks and steps, and its report. */
#include "cli/server/server.h"

#include "base/arena.h"
#include "base/clock.h"
#include "base/clock_sync.h"
#include "base/owner.h"
#include "cli/core/health_row.h"
#include "cli/core/help.h"
#include "cli/core/process.h"
#include "cli/core/network_rules.h"
#include "cli/core/render.h"
#include "cli/data/backup_access.h"
#include "cli/mail/service.h"
#include "cli/server/checks.h"
#include "cli/server/direct.h"
#include "cli/server/host.h"
#include "cli/server/public_url.h"
#include "cli/server/standby.h"
#include "cli/setup/daemon.h"
#include "cli/setup/predecessor.h"
#include "cli/setup/rules_text.h"
#include "cli/setup/setup.h"
#include "cli/signing/member_link.h"
#include "cli/signing/resolve_id.h"
#include "crypto/keystore.h"
#include "storage/backupmark.h"

#include <errno.h>
#include <pwd.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* With its directory, which is not in cron's PATH. */
#define AS_SERVICE_USER "/sbin/runuser -u " SERVICE_USER " -- "

#define WAIT_MS 120000U
#define POLL_MS 200U

static const char TRUST[] =
	"Members of a network with one server must trust its operator. The "
	"operator can read everything, block or drop ballots, roll the ledger "
	"back, invent members, use mailed invitations that nobody has opened, "
	"replace the keys of members who do not return, and serve a modified "
	"app that takes the members' keys. A vote's record reveals ballots "
	"that the members' keys did not sign, and names the members who must "
	"confirm a former key. "
	"Validators at independent operators reduce that power; see "
	"operations/grow.md in the documentation.";

/* --- Checks, before anything is written --- */

/* A trial never occupies the service's directory. */
static void choose_directory(struct server *s)
{
	struct cli *cli = s->cli;
	const bool is_given =
		cli_option(cli, "data-dir") || getenv("BCAI_GOV_DATA_DIR");
	char *real = realpath(is_given ? cli->data_dir : SERVICE_DIR, NULL);
	char *service = realpath(SERVICE_DIR, NULL);

	s->is_packaged = geteuid() == 0 && !s->domain.is_trial &&
			 getpwnam(SERVICE_USER) && real && service &&
			 strcmp(real, service) == 0;
	s->has_systemd = s->is_packaged && site_has_units(SERVICE_DIR);
	if (s->is_packaged) {
		snprintf(cli->data_dir, sizeof(cli->data_dir), SERVICE_DIR);
		if (!cli_option(cli, "socket"))
			snprintf(cli->socket, sizeof(cli->socket),
				 SERVICE_DIR "/admin.sock");
		owner_register(SERVICE_DIR);
	}
	free(real);
	free(service);
}

static enum err take_port(const struct cli *cli, const char *option,
			  uint16_t *port, struct err_text *text)
{
	const uint64_t value = cli_value(cli, option, *port);

	if (*port && *port != value)
		return err_set(text, ERR_USAGE,
			       "--%s must agree with the "
			       "port in DOMAIN",
			       option);
	*port = (uint16_t)value;
	return ERR_OK;
}

static enum err take_options(struct server *s, struct err_text *text)
{
	const char *proxy = cli_option(s->cli, "proxy");
	enum err e = domain_parse(&s->domain, s->cli->words[0], text);

	s->http_port = s->domain.port;
	if (!e)
		e = take_port(s->cli, "http-port", &s->http_port, text);
	if (!e)
		e = take_port(s->cli, "peer-port", &s->peer_port, text);
	if (!e && proxy && !(s->proxy = cli_named(proxy, proxy_name)))
		e = err_set(text, ERR_USAGE,
			    "--proxy must be caddy, nginx, apache, haproxy or "
			    "other");
	if (!e && proxy && s->domain.is_trial)
		cli_note(s->cli, "--proxy is ignored, because a trial on "
				 "localhost needs no web server");
	return e;
}

static enum err check_name(struct server *s, struct err_text *text)
{
	const char *name = s->domain.name;
	struct err_text why;
	bool is_local;

	if (host_resolve(name, &is_local, &why))
		return err_set(text, ERR_CHECK_FAILED,
			       "%.150s; create a DNS record (A or AAAA) for it "
			       "with this server's address",
			       why.text);
	if (is_local)
		add_finding(s->steps, "name", true,
			    "%s resolves to this machine", name);
	else
		add_finding_warning(s->steps, "name",
				    "%s does not resolve to an address of this "
				    "machine, which is right only behind NAT "
				    "or a proxy",
				    name);
	return ERR_OK;
}

static enum err check_port(uint16_t port, const char *option,
			   struct err_text *text)
{
	char program[HOST_PROGRAM_BYTES];

	if (!port || !host_port_is_used(port, program))
		return ERR_OK;
	return err_set(text, ERR_CHECK_FAILED,
		       "port %u is in use by %s; stop it%s%s", port,
		       program[0] ? program : "another program",
		       option ? ", or choose another port with --" : "",
		       option ? option : "");
}

/* Caddy needs both ports. */
static enum proxy detect_proxy(struct server *s)
{
	static const uint16_t PORTS[] = {443, 80};
	char program[HOST_PROGRAM_BYTES];

	for (size_t i = 0; i < sizeof(PORTS) / sizeof(*PORTS); i++) {
		if (!host_port_is_used(PORTS[i], program) ||
		    proxy_of_program(program) == PROXY_CADDY)
			continue;
		add_finding_warning(s->steps, "ports",
				    "port %u is in use by %s, so Caddy is not "
				    "set up",
				    PORTS[i],
				    program[0] ? program : "another program");
		return proxy_of_program(program);
	}
	return PROXY_CADDY;
}

static json_t *ask_status(struct cli *cli)
{
	struct admin_error error;
	json_t *status;

	admin_client_close(&cli->client);
	return cli_ask(cli, "node.status", NULL, &status, &error) ? NULL
								  : status;
}

static enum err check_ports(struct server *s, struct err_text *text)
{
	json_t *status = s->is_founded ? ask_status(s->cli) : NULL;
	enum err e = ERR_OK;

	s->is_running = status != NULL;
	json_decref(status);
	if (s->http_port == s->peer_port)
		return err_set(text, ERR_USAGE,
			       "--http-port and --peer-port must differ");
	if (!s->is_running)
		e = check_port(s->http_port, s->is_direct ? NULL : "http-port",
			       text);
	if (!e && !s->is_running)
		e = check_port(s->peer_port, "peer-port", text);
	if (e || s->domain.is_trial || s->is_direct)
		return e;
	if (!s->proxy)
		s->proxy = detect_proxy(s);
	return s->has_systemd && s->proxy == PROXY_CADDY
		       ? proxy_check_caddy(s->domain.name, s->upstream, text)
		       : ERR_OK;
}

static enum err check(struct server *s, struct err_text *text)
{
	enum err e = take_options(s, text);

	if (e)
		return e;
	choose_directory(s);
	e = server_restore(s, text);
	if (!e)
		e = server_read(s, text);
	if (s->domain.is_trial)
		snprintf(s->url, sizeof(s->url), "%s://localhost:%u",
			 s->has_tls ? "https" : "http", s->http_port);
	else
		snprintf(s->url, sizeof(s->url), "https://%s", s->domain.name);
	if (!e && !s->domain.is_trial)
		e = check_name(s, text);
	if (!e)
		e = check_ports(s, text);
	return e ? e : server_plan(s, text);
}

/* --- Commands that are left to the user --- */

/* A path as one word of a shell command, from any working directory. */
struct word {
	char text[4 * FILE_PATH_BYTES + 3];
};

static struct word quoted(const char *path)
{
	static const char PLAIN[] = "abcdefghijklmnopqrstuvwxyz0123456789/._-"
				    "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
	char *real = strchr(path, '/') || access(path, X_OK) == 0
			     ? realpath(path, NULL)
			     : NULL;
	const char *at = real && strlen(real) < FILE_PATH_BYTES ? real : path;
	const char *quote = at[strspn(at, PLAIN)] ? "'" : "";
	struct word word;
	char *end = stpcpy(word.text, quote);

	for (; *at; at++) {
		if (*at == '\'')
			end = stpcpy(end, "'\\'");
		*end++ = *at;
	}
	stpcpy(end, quote);
	free(real);
	return word;
}

/* Takes ownership of `arguments`. */
static void suggest(struct server *s, const char *purpose, const char *name,
		    json_t *arguments)
{
	char program[FILE_PATH_BYTES];
	json_t *row = cli_params_text("purpose", purpose);

	process_find(program, sizeof(program), name);
	json_put(row, "command",
		 json_format("%s%s --data-dir %s%s",
			     s->is_packaged ? AS_SERVICE_USER : "",
			     quoted(program).text,
			     quoted(s->cli->data_dir).text,
			     json_string_value(arguments)));
	json_push(s->commands, row);
	json_decref(arguments);
}

/* --- Steps. Each adds a finding, and returns whether to continue. --- */

static bool fail(struct server *s, const char *step,
		 const struct err_text *text, const char *advice)
{
	add_finding(s->steps, step, false, "%s%s", text->text, advice);
	return false;
}

static uint64_t wait_ms(const struct cli *cli)
{
	return cli->timeout_given ? cli->timeout_ms : WAIT_MS;
}

/* The node trusts the date of the genesis, so it cannot detect this mistake. */
static void check_founding_date(const struct server *s)
{
	if (clock_sync_query() == CLOCK_SYNC_NO)
		add_finding_warning(
			s->steps, "clock",
			"not synchronised; if %s is in the future, correct the "
			"clock and found the network again before anyone joins",
			show_time(clock_wall_ms()));
}

static bool write_files(struct server *s)
{
	struct err_text text = {""};
	char output[4096], hash_text[SETUP_SHORT_BYTES];
	struct hash hash;
	enum err e = server_write(s, &text);

	if (e && !text.text[0])
		err_set(&text, e, "%s", error_info(e)->sentence);
	if (e ||
	    daemon_ask(s->cli, "--check-config", output, sizeof(output), &text))
		return fail(s, "network", &text,
			    s->is_direct ? "; see " DIRECT_GUIDE : "");
	genesis_hash(&hash, s->genesis);
	setup_short_hash(hash_text, &hash);
	add_finding(s->steps, "network", true, "%s in %.200s; genesis hash %s",
		    s->is_founded ? "already founded" : "founded",
		    s->cli->data_dir, hash_text);
	if (!s->is_founded)
		check_founding_date(s);
	return true;
}

/* Returns NULL if the node serves this network and can finalise blocks. */
static const char *node_problem(struct server *s)
{
	json_t *status = ask_status(s->cli);
	struct hash ours, served;
	const char *problem = NULL;

	genesis_hash(&ours, s->genesis);
	if (!json_get_hash(json_object_get(status, "genesis_hash"), &served))
		problem = "the node does not respond";
	else if (!hash_equal(&ours, &served))
		problem = "the running node belongs to another network";
	else if (health_row_waits_for_clock(s->cli))
		problem = "the node is " CLOCK_WAIT_TEXT
			  " (start NTP, or if the date is right, run bcai-gov "
			  "clock confirm)";
	else if (!json_get_flag(status, "ready") ||
		 json_get_number(status, "height") == 0)
		problem = "the node is not ready";
	else if (json_get_number(status, "validators") == 1 &&
		 strcmp(json_get_text(status, "role"), "validator") == 0 &&
		 !json_get_flag(status, "signing"))
		problem = "the only validator does not sign (if it waits for a "
			  "lost observer, run bcai-gov validator resume)";
	json_decref(status);
	return problem;
}

static bool start_node(struct server *s)
{
	const uint64_t until_us = clock_mono_us() + 1000 * wait_ms(s->cli);
	struct err_text text = {""};
	const bool has_new_config = s->is_restored || !s->is_configured;
	const char *problem;

	if (s->has_systemd && s->is_direct && direct_allow_port(&text))
		return fail(s, "node", &text, "");
	if (s->has_systemd &&
	    (host_systemctl("enable", NODE_UNIT, &text) ||
	     host_systemctl(has_new_config ? "restart" : "start", NODE_UNIT,
			    &text)))
		return fail(s, "node", &text, "; see journalctl -u bcai-govd");
	if (!s->has_systemd && !s->is_running) {
		add_finding_warning(s->steps, "node", "not started%s",
				    s->domain.is_trial
					    ? ""
					    : ", because that needs root, "
					      "systemd, the service's user and "
					      "units, and " SERVICE_DIR);
		suggest(s, "Start the node", "bcai-govd", json_string(""));
		return true;
	}
	while ((problem = node_problem(s)) && clock_mono_us() < until_us)
		clock_sleep_ms(POLL_MS);
	s->is_running = !problem;
	add_finding(s->steps, "node", !problem, "%s%s",
		    problem ? problem : "running and ready",
		    problem	     ? "; see its log, and run bcai-gov doctor "
				       "as its user"
		    : s->has_systemd ? "; " NODE_UNIT " starts it at boot"
				     : "");
	return !problem;
}

/* Never gives away an existing directory or a link's target. An interrupted run
 * can have left an empty directory, which rmdir() removes. */
static enum err make_backup_dir(struct err_text *text)
{
	const struct passwd *user = getpwnam(SERVICE_USER);
	struct stat st;

	if (user && stat(BACKUP_DIR, &st) == 0 && st.st_uid == user->pw_uid)
		return ERR_OK;
	if (rmdir(BACKUP_DIR) != 0 && errno != ENOENT)
		return err_set(text, ERR_FILE_EXISTS,
			       BACKUP_DIR
			       " exists, but does not belong to the "
			       "user " SERVICE_USER
			       "; move it away, or change its owner");
	if ((mkdir("/var/backups", 0755) != 0 && errno != EEXIST) ||
	    mkdir(BACKUP_DIR, 0700) != 0 || !user ||
	    lchown(BACKUP_DIR, user->pw_uid, user->pw_gid) != 0)
		return file_fail(text, errno, "create", BACKUP_DIR);
	return ERR_OK;
}

/* The first backup runs through the unit, which tests the unit too. */
static bool schedule_backups(struct server *s)
{
	const uint64_t before_ms = backup_mark_read(s->cli->data_dir);
	const struct word dir = quoted(s->cli->data_dir);
	struct err_text text = {"the backup service recorded no backup"};
	enum err failed;

	if (!s->has_systemd) {
		add_finding_warning(s->steps, "backup", "not scheduled");
		suggest(s, "Back up daily, for example from cron", "bcai-gov",
			json_format(" backup rotate %s/backups --with-keys "
				    "--passphrase-file %s/%s",
				    dir.text, dir.text,
				    BACKUP_PASSPHRASE_FILE));
		return true;
	}
	if (make_backup_dir(&text))
		return fail(s, "backup", &text, "");
	/* A failed copy fails the unit, but must not keep the site offline. */
	failed = host_systemctl("start", BACKUP_UNIT, &text);
	if (backup_mark_read(s->cli->data_dir) == before_ms ||
	    host_systemctl("enable", BACKUP_TIMER, &text) ||
	    host_systemctl("start", BACKUP_TIMER, &text) ||
	    host_systemctl("start", CHANGES_TIMER, &text) ||
	    host_systemctl("is-active", BACKUP_TIMER, &text))
		return fail(s, "backup", &text,
			    "; see journalctl -u bcai-gov-backup");
	add_finding(
		s->steps, "backup", true,
		"written to " BACKUP_DIR
		" and verified; timers repeat that after changes, and daily");
	if (failed)
		add_finding_warning(s->steps, "backup",
				    "the service failed after the backup; see "
				    "journalctl -u bcai-gov-backup");
	add_finding_warning(s->steps, "backup",
			    "keep a copy of the passphrase, " SERVICE_DIR
			    "/" BACKUP_PASSPHRASE_FILE
			    ", on another machine and apart from the backups");
	return true;
}

/* Root runs Caddy with this file, so the service's user must not own it. */
static enum err own_caddyfile(char path[FILE_PATH_BYTES],
			      const struct server *s, struct err_text *text)
{
	if (!s->is_packaged)
		return file_path(path, s->cli->data_dir, "Caddyfile");
	snprintf(path, FILE_PATH_BYTES, PROXY_SITE_FILE);
	return mkdir(PROXY_DIR, 0755) == 0 || errno == EEXIST
		       ? ERR_OK
		       : file_fail(text, errno, "create", PROXY_DIR);
}

static bool write_own_caddyfile(struct server *s)
{
	struct err_text text = {""};
	char path[FILE_PATH_BYTES], program[HOST_PROGRAM_BYTES];
	json_t *row;

	if (own_caddyfile(path, s, &text) ||
	    proxy_write_site(path, s->domain.name, s->upstream, &text))
		return fail(s, "proxy", &text, "");
	if (host_port_is_used(443, program) || host_port_is_used(80, program)) {
		s->snippet =
			proxy_snippet(s->proxy, s->domain.name, s->upstream);
		return true;
	}
	row = cli_params_text("purpose", "Start Caddy, as root");
	json_put(row, "command",
		 json_format("caddy run --adapter caddyfile --config %s",
			     quoted(path).text));
	json_push(s->commands, row);
	return true;
}

static bool set_up_proxy(struct server *s)
{
	struct err_text text = {""};

	if (s->is_direct)
		return true;
	if (s->proxy != PROXY_CADDY) {
		s->snippet =
			proxy_snippet(s->proxy, s->domain.name, s->upstream);
		return true;
	}
	if (!s->has_systemd)
		return write_own_caddyfile(s);
	if (proxy_install_caddy(s->domain.name, s->upstream, &text))
		return fail(s, "proxy", &text, "; see journalctl -u caddy");
	add_finding(s->steps, "proxy", true,
		    "Caddy has validated and loaded " PROXY_SITE_FILE);
	return true;
}

/* Only a Caddy that was just reloaded is worth waiting for. */
static bool verify_site(struct server *s)
{
	const bool waits = s->cli->timeout_given ||
			   (s->has_systemd && s->proxy == PROXY_CADDY);

	if (!s->is_running) {
		add_finding_warning(s->steps, "url",
				    "%s was not checked; start the programs "
				    "below, and repeat this command",
				    s->url);
		/* The link is secret, so it must not go to an unknown site. */
		return s->domain.is_trial;
	}
	if (waits && s->cli->progress)
		cli_note(s->cli, "waiting for %s and its certificate", s->url);
	public_url_check(s->cli, s->steps, waits ? wait_ms(s->cli) : 0);
	if (!are_findings_good(s->steps))
		return false;
	json_decref(s->snippet);
	s->snippet = NULL;
	return true;
}

/* Nobody can propose before the first reading. */
static void check_reading(struct server *s)
{
	const uint64_t until_ms = clock_mono_ms() + wait_ms(s->cli);
	bool has = false;

	while (!has && clock_mono_ms() < until_ms) {
		json_t *status = rules_lookup(s->cli, "power.get", NULL);

		has = json_is_object(json_object_get(status, "reading"));
		json_decref(status);
		if (!has)
			clock_sleep_ms(POLL_MS);
	}
	add_finding(s->steps, "token", has,
		    has ? "the node has read the token; holders can vote"
			: "the node has not read the token; see \"chain "
			  "doctor\" and \"health\"");
}

static json_t *link_of(const struct server *s, const struct secret_key *key)
{
	struct invitation invitation;
	char link[MEMBER_LINK_BYTES];

	secret_key_seed(key, invitation.seed);
	genesis_hash(&invitation.genesis, s->genesis);
	invitation_write(link, s->url, &invitation);
	explicit_bzero(&invitation, sizeof(invitation));
	return json_string(link);
}

/* The link has the key of the genesis's only account. The web app replaces that
 * key with the browser's own (SPEC members 4.5), which ends the link. */
static void offer_link(struct server *s, const struct secret_key *key)
{
	struct admin_error error;
	char path[FILE_PATH_BYTES];
	json_t *member = NULL;

	if (!s->is_running && (file_is_there(s->cli->data_dir, "db") ||
			       s->genesis->lineage.count > 0)) {
		add_finding_warning(s->steps, "link",
				    "unknown whether it was used, because the "
				    "node is stopped");
	} else if (s->is_running &&
		   cli_ask(s->cli, "member.get",
			   id_params_account(secret_key_public(key)), &member,
			   &error)) {
		add_finding(s->steps, "link", false, "%s", error.message);
	} else if (!json_get_flag(member, "former_key")) {
		s->link = link_of(s, key);
	} else {
		add_finding(s->steps, "link", true,
			    "used; the first member has a key of their own");
		if (!keystore_path(path, s->keys, SERVER_LINK_KEY))
			(void)owner_unlink(path);
	}
	json_decref(member);
}

static void find_link(struct server *s)
{
	struct err_text text = {""};
	struct secret_key *key = NULL;
	const enum err e =
		keystore_open(&key, s->keys, SERVER_LINK_KEY, NULL, &text);

	if (!e)
		offer_link(s, key);
	else if (e != ERR_KEY_UNKNOWN)
		(void)fail(s, "link", &text, "");
	secret_key_free(&key);
}

/* The first backup ran before the standby ended, so it was not copied. The row
 * "copy" reports a failure. */
static bool verify_and_activate(struct server *s)
{
	const char *dir = s->cli->data_dir;
	const bool was_standby = standby_is_on(dir);
	const bool is_verified = verify_site(s);
	struct err_text text;

	if (cli_flag(s->cli, "activate"))
		standby_end(dir, s->steps);
	standby_report(dir, s->steps);
	if (s->has_systemd && was_standby && !standby_is_on(dir) &&
	    host_systemctl("start", BACKUP_UNIT, &text))
		add_finding_warning(s->steps, "backup", "%s", text.text);
	return is_verified;
}

static void run_steps(struct server *s)
{
	bool is_verified;

	if (!write_files(s) || !start_node(s) ||
	    !(s->domain.is_trial || (schedule_backups(s) && set_up_proxy(s))))
		return;
	is_verified = verify_and_activate(s);
	if (!standby_is_drill(s->cli->data_dir))
		mail_service_start(s->cli, s->steps);
	if (s->has_systemd && s->is_direct)
		site_check_direct(s->steps, s->domain.name);
	if (s->has_systemd)
		site_check_copy(s->cli, s->steps);
	if (!is_verified)
		return;
	if (!s->genesis->token.source)
		find_link(s);
	else if (s->is_running)
		check_reading(s);
}

/* --- Report --- */

static void show_report(struct cli *cli, const json_t *report)
{
	const json_t *steps = json_object_get(report, "steps");
	const json_t *row;
	size_t i;

	show_findings(cli, steps, 8);
	rules_print(stdout, json_object_get(report, "rules"));
	if (json_get_text(report, "trust")[0]) {
		putchar('\n');
		help_paragraph(stdout, "", json_get_text(report, "trust"));
	}
	json_array_foreach (json_object_get(report, "commands"), i, row)
		printf("\n%s:\n  %s\n", json_get_text(row, "purpose"),
		       json_get_text(row, "command"));
	if (json_get_text(report, "snippet")[0])
		printf("\nAdd this site to your web server, and reload "
		       "it:\n\n%s",
		       json_get_text(report, "snippet"));
	if (!are_findings_good(steps))
		puts("\nSetup is not complete. Repeat the command to "
		     "continue.");
	if (json_get_text(report, "link")[0])
		printf("\nOpen this link in your own browser to become the "
		       "first member and registrar.\n"
		       "Keep it secret; it works once. Then save a recovery "
		       "code, because nobody can be\n"
		       "admitted for weeks if you lose your key. Once a "
		       "colleague has joined, propose a\n"
		       "second registrar: open their name under People, and "
		       "press \"Propose as registrar\".\n\n%s\n",
		       json_get_text(report, "link"));
}

/* Once the link is used, votes may have changed the rules of the genesis. */
static int emit_report(struct server *s)
{
	const bool is_written = file_is_there(s->cli->data_dir, "genesis.json");
	json_t *status = s->is_running ? ask_status(s->cli) : NULL;
	json_t *report = cli_params_text("url", s->url);
	const bool is_on_screen = s->is_reviewed && isatty(STDOUT_FILENO);

	json_put(report, "dir", json_cstring(s->cli->data_dir));
	json_object_set(report, "steps", s->steps);
	json_put(report, "rules",
		 is_written && !is_on_screen && (!s->is_founded || s->link) &&
				 s->genesis->lineage.count == 0
			 ? rules_in_words(s->genesis)
			 : json_array());
	json_put(report, "trust",
		 is_written && json_get_number(status, "validators") <= 1
			 ? json_string(TRUST)
			 : json_null());
	json_object_set(report, "commands", s->commands);
	json_object_set(report, "snippet",
			s->snippet ? s->snippet : json_null());
	json_object_set(report, "link", s->link ? s->link : json_null());
	json_decref(status);
	return cli_emit(s->cli, report, show_report);
}

/* The directory is moved and not deleted, because it can have other keys. */
static json_t *hint_of(const struct server *s, enum err e)
{
	if (s->is_restored)
		return json_string("the backup was restored; remove the cause, "
				   "and repeat the command");
	if (e == ERR_KEY_NO_PASSPHRASE)
		return json_string(
			"nothing was changed; enter the passphrase at "
			"a terminal, or give --passphrase-file FILE");
	if (!s->wants_other_rules)
		return json_string("nothing was changed; \"bcai-gov help "
				   "setup\" lists the options");
	if (s->is_packaged)
		return json_string(
			"nothing was changed; to start again without the "
			"members and votes so far, see \"Discard a site\" in "
			"operations/install.md");
	return json_format("nothing was changed; to start again without the "
			   "members and votes so far, stop the node, move the "
			   "directory %s away, and repeat this command",
			   quoted(s->cli->data_dir).text);
}

static int cmd_SETUP(struct cli *cli)
{
	struct server s = {.cli = cli,
			   .genesis = mem_alloc(sizeof(*s.genesis)),
			   .steps = json_array(),
			   .commands = json_array()};
	struct err_text text = {""};
	enum err e;
	int code;

	genesis_init(s.genesis);
	e = check(&s, &text);
	if (e) {
		json_auto_t *hint = hint_of(&s, e);

		code = cli_fail_with(cli, e,
				     text.text[0] ? text.text
						  : error_info(e)->sentence,
				     json_string_value(hint));
	} else {
		run_steps(&s);
		code = emit_report(&s);
		if (!are_findings_good(s.steps))
			code = CLI_EXIT_CHECK_FAILED;
	}
	json_decref(s.steps);
	json_decref(s.commands);
	json_decref(s.snippet);
	json_decref(s.link);
	genesis_fini(s.genesis);
	free(s.genesis);
	return code;
}

static const struct cli_option SETUP_OPTIONS[] = {
	{"name", "TEXT", false,
	 "Name of the community on the site (default: DOMAIN)"},
	{"votes", "HOW", false,
	 "Either meetings, for votes that a chair can close after 2 minutes, "
	 "or days, for votes "
	 "of at least 3 days (default: ask on the terminal)"},
	{"param", "KEY=VALUE", true,
	 "Set a genesis parameter, such as standard.quorum_bp=25%"},
	OPTION_OFFICE,
	OPTION_TOKEN,
	OPTION_BALANCES,
	OPTION_TOKEN_ENDPOINT,
	{"proxy", "SERVER", false,
	 "Web server in front of the node: caddy, nginx, apache, haproxy or "
	 "other. Only Caddy is configured; for the others, a configuration is "
	 "printed (default: the server on port 443 or 80, otherwise caddy)"},
	{"restore", "FILE", false,
	 "Restore the site of a lost server from this backup and its "
	 "passphrase, instead of founding a network. With the DOMAIN "
	 "localhost, make an isolated copy for a drill"},
	{"activate", NULL, false,
	 "Confirm that this restored server has replaced the old server, so "
	 "that it sends mail and copies backups (default: wait until the "
	 "site's URL leads here)"},
	{"ledger", "FILE", false,
	 "With --restore, take the ledger from this backup if it is newer. "
	 "It needs no keys, and may come from an observer"},
	OPTION_SUCCESSOR_OF,
	{"http-port", "PORT", false,
	 "Loopback port of the node's HTTP listener (default: 8080)",
	 VALUE_NUMBER, 1024, UINT16_MAX},
	{"peer-port", "PORT", false,
	 "Port for the nodes of further operators (default: 7946)",
	 VALUE_NUMBER, 1024, UINT16_MAX},
	OPTIONS_END};

const struct cli_command COMMAND_SETUP = {
	.words = "setup",
	.group = CLI_GROUP_SETUP,
	.arguments_min = 1,
	.arguments_max = 1,
	.arguments = "DOMAIN",
	.doc = "Set up a voting site on this server",
	.details =
		"Founds a members-only network in which each member has one "
		"vote, starts "
		"the node, backups, Caddy and any configured mail, and "
		"verifies that "
		"https://DOMAIN leads to this node. It then prints a link that "
		"makes a browser the first member and registrar. With --token, "
		"the site is public, and holders vote with their wallets "
		"instead. On a terminal, it prints the rules and asks before "
		"it "
		"founds the network, unless --yes is given. Without root, "
		"systemd or the package, it writes the files and prints the "
		"commands that start them. Use the DOMAIN localhost for a "
		"trial. Repeating the command resumes it, and never replaces a "
		"network. It waits up to 120 seconds each for the node and the "
		"certificate, unless --timeout is given. Exits with 6 if a "
		"check or step fails.",
	.options = SETUP_OPTIONS,
	.no_dry_run = true,
	.is_local = true,
	.output = PLAIN_OUTPUT,
	.run = cmd_SETUP,
};
