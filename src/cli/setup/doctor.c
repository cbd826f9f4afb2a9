/* What may be wrong with this node, and what to do. */
#include "cli/setup/doctor.h"

#include "admin/json/genesis_json.h"
#include "base/arena.h"
#include "base/clock.h"
#include "base/container.h"
#include "base/protocol.h"
#include "cli/core/options.h"
#include "cli/core/render.h"
#include "cli/data/backup_access.h"
#include "cli/data/backup_state.h"
#include "cli/mail/admin_alerts.h"
#include "cli/server/checks.h"
#include "cli/server/public_url.h"
#include "cli/server/site.h"
#include "cli/setup/daemon.h"
#include "cli/validator/key_rotate.h"
#include "cli/validator/key_token.h"
#include "config/config_peers.h"
#include "config/preflight.h"
#include "crypto/keystore.h"
#include "http/transport/tls.h"
#include "storage/backupmark.h"
#include "storage/datadir.h"
#include "storage/lastword.h"
#include "storage/reserve.h"
#include "storage/signlog.h"
#include "storage/store_rescue.h"

#include <errno.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define CLOCK_MOST_MS 500u
#define RENEW_MS      (UINT64_C(14) * 86400000)
/* Tolerance for an expiry date that is computed from a metric. */
#define SAME_DATE_MS 120000u

static void check_folder(struct cli *cli, json_t *list)
{
	struct stat st;
	mode_t others;

	if (stat(cli->data_dir, &st) != 0) {
		add_finding(
			list, "folder", false,
			"%s: %s; create the data directory with init, "
			"join or restore, or select another with --data-dir",
			cli->data_dir, strerror(errno));
		return;
	}
	others = container_is_secret_group(st.st_gid) ? 002 : 022;
	add_finding(list, "folder", (st.st_mode & others) == 0, "%s%s",
		    cli->data_dir,
		    st.st_mode & others
			    ? ": writable by other users; run chmod 700 on it"
			    : "");
}

/* A node that runs looks at its disk itself. */
static void check_disk(struct cli *cli, json_t *list)
{
	struct err_text text;
	bool good = data_dir_has_room(cli->data_dir, &text);

	if (access(cli->data_dir, F_OK) == 0)
		add_finding(list, "disk", good, "%s", text.text);
}

/* What the directory belongs to, as far as its files could be read. */
struct owner {
	bool has_key, has_genesis;
	bool has_moved; /* to another machine */
	struct signlog_identity is;
};

static void check_key(struct cli *cli, json_t *list, struct owner *owner)
{
	struct err_text text = {""};
	char dir[FILE_PATH_BYTES];
	struct key_info info;
	enum err e = file_path(dir, cli->data_dir, "keys/sign.log");

	owner->has_moved = !e && signlog_has_moved(dir);
	if (owner->has_moved)
		e = err_set(&text, ERR_KEY_MOVED,
			    "it was exported with validator export");
	if (!e)
		e = file_path(dir, cli->data_dir, "keys");
	if (!e)
		e = keystore_info(&info, dir, "node", &text);
	owner->has_key = !e;
	if (!e)
		owner->is.key = info.public_key;
	if (e)
		add_finding(list, "key", false, "%s: %s; %s",
			    error_info(e)->sentence, text.text,
			    error_info(e)->hint);
	else if (info.token[0])
		add_finding(list, "key", true,
			    "the node key is in a PKCS#11 token, which was not "
			    "contacted");
	else
		add_finding(
			list, "key", true, "%s",
			info.encrypted
				? "the node key is encrypted with a passphrase"
				: "the node key is valid, but has no "
				  "passphrase");
}

static void check_grant_sites(json_t *list, const char *printed);

static void check_genesis(struct cli *cli, json_t *list, const char *printed,
			  struct owner *owner)
{
	struct genesis *g = mem_alloc(sizeof(*g));
	char path[FILE_PATH_BYTES], hex[HASH_HEX_BYTES];
	struct err_text text = {""};
	struct hash hash;
	bool good;
	enum err e = file_path(path, cli->data_dir, "genesis.json");

	genesis_init(g);
	if (!e)
		e = genesis_json_read(g, path, &text);
	if (!e)
		e = preflight_genesis(g, &text);
	good = g->protocol <= PROTOCOL_VERSION;
	if (e) {
		add_finding(list, "genesis", false, "%s: %s%s",
			    error_info(e)->sentence, text.text,
			    e == ERR_IO ? ""
					: "; use join to download the genesis "
					  "from a peer");
	} else {
		genesis_hash(&hash, g);
		owner->has_genesis = true;
		owner->is.genesis = hash;
		hash_hex(hex, &hash);
		add_finding(list, "genesis", good, "network %s, hash %s%s",
			    g->chain_id, hex,
			    good ? ""
				 : ": needs a newer protocol version than this "
				   "program supports; upgrade bcai-gov");
		if (g->token.source)
			check_grant_sites(list, printed);
	}
	genesis_fini(g);
	free(g);
}

static bool is_about(const json_t *row, const char *name)
{
	return strcmp(json_get_text(row, "name"), name) == 0;
}

/* True if the node reports, or has stopped for, a second process with its key.
 */
static bool is_key_elsewhere(struct cli *cli)
{
	struct admin_error error;
	struct last_word word;
	json_t *health, *row;
	bool found = false;
	size_t i;

	if (cli_ask(cli, "node.health", NULL, &health, &error))
		return last_word_read(&word, cli->data_dir) &&
		       word.code == ERR_KEY_ELSEWHERE;
	json_array_foreach (json_object_get(health, "checks"), i, row)
		found |= is_about(row, "identity") && !json_get_flag(row, "ok");
	json_decref(health);
	return found;
}

static const char *sign_log_advice(struct cli *cli, int error_number)
{
	if (error_number != ENOENT)
		return "keep the file, and make it readable and writable for "
		       "the node's user";
	return is_key_elsewhere(cli)
		       ? "do not create one, because another process is using "
			 "this key"
		       : "if it is lost, run key recover-sign-log";
}

/* As the daemon would find it when it starts. */
static void check_sign_log(struct cli *cli, json_t *list,
			   const struct owner *owner)
{
	struct err_text text = {""};
	char path[FILE_PATH_BYTES];
	enum err e = file_path(path, cli->data_dir, "keys/sign.log");

	if (e || owner->has_moved)
		return;
	if (store_check_link(path, &text)) {
		add_finding(list, "sign log", false, "%s", text.text);
		return;
	}
	if (access(path, R_OK | W_OK) != 0) {
		const int failure = errno;

		add_finding(list, "sign log", false,
			    "%s: %s; a validator cannot sign without its sign "
			    "log; %s",
			    path, strerror(failure),
			    sign_log_advice(cli, failure));
		return;
	}
	if (owner->has_key && owner->has_genesis)
		e = signlog_check(path, &owner->is, &text);
	if (e)
		add_finding(list, "sign log", false, "%s%s%s; %s",
			    error_info(e)->sentence, text.text[0] ? ": " : "",
			    text.text, error_info(e)->hint);
	else
		add_finding(list, "sign log", true,
			    "keys/sign.log is present (record of signed votes; "
			    "prevents double signing)");
}

/* Renewal is overdue in the last two weeks, or the last sixth of a short life.
 */
static void check_certificate(json_t *list, const struct tls *tls)
{
	const uint64_t left_ms = clock_span_ms(clock_wall_ms(), tls->until_ms);
	const bool good = left_ms > RENEW_MS ||
			  left_ms > (tls->until_ms - tls->from_ms) / 6;

	add_finding(list, "certificate", good, "valid until %s%s",
		    show_time(tls->until_ms),
		    good ? "" : "; renew it and send the node SIGHUP");
}

/* The value of a text key in what --print-config says; "" when it is unset. */
static void printed_path(char out[FILE_PATH_BYTES], const char *printed,
			 const char *start)
{
	const char *at = strstr(printed, start);

	at = at ? at + strlen(start) : "";
	snprintf(out, FILE_PATH_BYTES, "%.*s", (int)strcspn(at, "\""), at);
}

/* The expiry of the certificate that the node serves. Returns false if the node
 * does not report it. *until_ms is 0 if the node serves no TLS. */
static bool query_served(struct cli *cli, uint64_t *until_ms)
{
	static const char METRIC[] =
		"\nbcai_tls_certificate_expires_in_seconds";
	struct admin_error error;
	const char *line;
	json_t *metrics;

	if (cli_ask(cli, "node.metrics", NULL, &metrics, &error))
		return false;
	line = strstr(json_get_text(metrics, "text"), METRIC);
	line = line ? strchr(line, ' ') : NULL;
	*until_ms = line ? (uint64_t)((double)clock_wall_ms() +
				      1000 * strtod(line, NULL))
			 : 0;
	json_decref(metrics);
	return true;
}

/* Returns NULL without TLS, and also if the configuration or the files do not
 * load, which check_config reports. Sets *is_unset in the first case. */
static struct tls *load_configured(const char *printed, bool *is_unset)
{
	char cert[FILE_PATH_BYTES], key[FILE_PATH_BYTES];
	struct err_text text;
	struct tls *tls;

	if (!printed[0])
		return NULL;
	printed_path(cert, printed, "\nhttp.cert: \"");
	printed_path(key, printed, "\nhttp.key: \"");
	*is_unset = !cert[0] || strstr(printed, "\nhttp.listen: \"\"");
	return *is_unset || tls_load(&tls, cert, key, &text) ? NULL : tls;
}

static void check_tls(struct cli *cli, json_t *list, const char *printed,
		      bool is_running)
{
	bool is_unset = false;
	struct tls *file = load_configured(printed, &is_unset);
	uint64_t served = 0;
	const bool is_known = is_running && query_served(cli, &served);

	if (file && is_known && served == 0)
		add_finding(list, "certificate", false,
			    "http.cert is set, but the running node serves no "
			    "TLS; restart the node");
	else if (file && is_known &&
		 (served > file->until_ms + SAME_DATE_MS ||
		  file->until_ms > served + SAME_DATE_MS))
		add_finding(list, "certificate", false,
			    "the node serves a certificate that is valid until "
			    "%s, not the certificate in http.cert; send it "
			    "SIGHUP, or restart it if the path has changed",
			    show_time(served));
	else if (file)
		check_certificate(list, file);
	else if (served > 0)
		add_finding(list, "certificate", served > clock_wall_ms(),
			    "the node serves a certificate that is valid until "
			    "%s%s",
			    show_time(served),
			    is_unset ? ", which config.yaml does not provide"
				     : "; it was not compared with http.cert "
				       "(see the row config)");
	tls_free(&file);
}

static void check_grant_sites(json_t *list, const char *printed)
{
	char sites[FILE_PATH_BYTES], *at = sites;
	bool is_open;

	if (!printed[0])
		return;
	printed_path(sites, printed, "\ngrant_sites: \"");
	is_open = !sites[0];
	while (at)
		is_open |= strcasecmp(strsep(&at, ", "), "plain") == 0;
	if (is_open)
		add_finding(list, "phishing", false,
			    "any site can obtain a holder's vote; in "
			    "config.yaml, set grant_sites to the hosts of all "
			    "sites on which holders sign in, without plain, "
			    "on every node (this needs the newest protocol "
			    "version)");
}

static void check_config(struct cli *cli, json_t *list)
{
	struct err_text text = {""};
	char out[4096], *at = out, *line;
	enum err e = daemon_ask(cli, "--check-config", out, sizeof(out), &text);

	add_finding(list, "config", !e, "%s",
		    e ? text.text : "the configuration is valid");
	while (!e && (line = strsep(&at, "\n"))) {
		const char *warning = daemon_warning(line);

		if (warning && strcmp(warning, CONFIG_PEER_PORT_OPEN) == 0)
			add_finding(list, "privacy", false, "%s", warning);
		else if (warning)
			add_finding_warning(list, "config", "%s", warning);
	}
}

void doctor_check_clock(json_t *list, const json_t *status, uint64_t here)
{
	uint64_t block = json_get_number(status, "block_time_ms");
	uint64_t behind = clock_span_ms(here, block);

	if (behind > CLOCK_MOST_MS)
		add_finding(list, "clock", false,
			    "this machine's clock is %s behind the time of the "
			    "last block; set up NTP, unless the validators' "
			    "clocks were ahead; see doc/operations/clock.md",
			    show_duration(behind));
	else
		add_finding(list, "clock", true,
			    "offset unknown: too few validators have reported "
			    "their time");
}

static void check_peers(json_t *list, const json_t *status)
{
	uint64_t peers = json_get_number(status, "peers");
	bool alone = json_get_number(status, "validators") <= 1;

	add_finding(list, "peers", peers > 0 || alone,
		    "%" PRIu64 " connected%s", peers,
		    peers > 0 || alone ? ""
				       : "; check the settings bootstrap and "
					 "listen, and the firewall");
}

/* `health` only warns, because a restart by a supervisor would not help. */
static void add_privacy(json_t *list, const json_t *warning)
{
	const json_t *row;
	size_t i;

	json_array_foreach (list, i, row) {
		if (is_about(row, "privacy"))
			return;
	}
	add_finding(list, "privacy", false, "%s",
		    json_get_text(warning, "text"));
}

/* A warning must not hide the failure that doctor_check_clock() would find. */
static bool has_clock_problem(const json_t *row, const json_t *status)
{
	const uint64_t behind_ms = clock_span_ms(
		clock_wall_ms(), json_get_number(status, "block_time_ms"));

	return !json_get_flag(row, "ok") ||
	       (json_get_flag(row, "warning") && behind_ms <= CLOCK_MOST_MS);
}

static void add_exposure(json_t *list, const json_t *exposure)
{
	const char *command = json_get_text(exposure, "command");

	if (exposure)
		add_finding_warning(list, "exposure", "%s%s%s",
				    json_get_text(exposure, "text"),
				    command[0] ? " " : "", command);
}

/* The node sees more than this command; but a clock that it could not compare
 * with others is measured by the last block. */
static void add_health(struct cli *cli, json_t *list, const json_t *status)
{
	bool compared =
		json_is_integer(json_object_get(status, "clock_ahead_ms"));
	bool tells_peers = false;
	struct admin_error error;
	json_t *health = NULL, *row;
	size_t i;

	if (cli_ask(cli, "node.health", NULL, &health, &error)) {
		add_finding(list, "health", false, "unknown: %s; %s",
			    error.message, error.hint);
		return;
	}
	json_array_foreach (json_object_get(health, "checks"), i, row) {
		tells_peers = tells_peers || is_about(row, "peers");
		compared = compared || (is_about(row, "clock") &&
					has_clock_problem(row, status));
		if (is_about(row, "privacy"))
			add_privacy(list, row);
		else if (compared || !is_about(row, "clock"))
			json_array_append(list, row);
	}
	if (!tells_peers) /* It is older than this program. */
		check_peers(list, status);
	if (!compared)
		doctor_check_clock(list, status, clock_wall_ms());
	add_exposure(list, json_object_get(health, "exposure"));
	json_decref(health);
}

/* A founder's place belongs to nobody until it says so; before it could, there
 * is no checkpoint that a declaration could name. */
static void check_owner(struct cli *cli, json_t *list, const json_t *status)
{
	const char *me = json_get_text(status, "node_id");
	struct admin_error error;
	const json_t *row;
	json_t *result;
	size_t i;

	if (strcmp(json_get_text(status, "role"), "validator") != 0 ||
	    cli_ask(cli, "validator.list", NULL, &result, &error))
		return;
	json_array_foreach (json_object_get(result, "validators"), i, row) {
		if (strcmp(json_get_text(row, "node_id"), me) == 0 &&
		    json_is_null(json_object_get(row, "owner")) &&
		    json_get_text(result, "checkpoint")[0])
			add_finding(list, "owner", true,
				    "no owner key is set, so replacing a lost "
				    "or stolen node key would need a vote; set "
				    "one with validator declare --owner KEY");
	}
	json_decref(result);
}

/* A network of fewer validators halts if it loses one key. */
#define VALIDATORS_WITH_SPARE 4u
/* The backup units create this file together with the first passphrase. */
#define NOT_COPIED_FILE BACKUP_PASSPHRASE_FILE ".not-copied"

/* Whether a sole validator's backups are encrypted, and sealed to no key but
 * its own. */
static bool is_only_recipient(struct cli *cli)
{
	struct config_set *set = site_config(cli->data_dir);
	const bool is_private = config_is_private(config_get(set));
	json_auto_t *result = NULL;
	struct admin_error error;

	config_free(&set);
	return is_private &&
	       !cli_ask(cli, "registrars.get", NULL, &result, &error) &&
	       json_array_size(json_object_get(result, "members")) == 0;
}

/* A halted network has a successor, but a ledger that nobody can decrypt is
 * lost, so only that case fails. */
static void check_backup_keys(struct cli *cli, json_t *list,
			      uint64_t validators)
{
	const bool is_uncopied = file_is_there(cli->data_dir, NOT_COPIED_FILE);
	char cause[FILE_PATH_BYTES + 200];

	if (validators < VALIDATORS_WITH_SPARE &&
	    !backup_state_has_keys(cli->data_dir))
		snprintf(cause, sizeof(cause),
			 "the network cannot continue without this validator's "
			 "key, and no recorded backup includes it; run backup "
			 "create FILE --with-keys");
	else if (is_uncopied)
		snprintf(cause, sizeof(cause),
			 "the keys in the backups need a passphrase that the "
			 "timer has created on this machine; copy "
			 "%s/" BACKUP_PASSPHRASE_FILE " to another machine, "
			 "and then delete " NOT_COPIED_FILE " beside it",
			 cli->data_dir);
	else
		return;
	if (validators == 1 && is_only_recipient(cli))
		add_finding(list, "backup", false,
			    "the ledger could be lost with this machine, "
			    "because the backups are encrypted, and no "
			    "registrar or other validator can open them; %s",
			    cause);
	else
		add_finding_warning(list, "backup", "%s", cause);
}

/* A backup from before `chain prepare` or `key rotate chain` restores a node
 * that cannot sign for the gateway. */
static void check_backup_chain_key(const struct cli *cli, json_t *list,
				   uint64_t validators)
{
	if (validators < VALIDATORS_WITH_SPARE &&
	    backup_state_has_keys(cli->data_dir) &&
	    backup_state_lacks_chain_key(cli->data_dir))
		add_finding_warning(
			list, "backup",
			"no recorded backup includes the current chain key, "
			"without which the network can neither anchor nor move "
			"funds; run backup create FILE --with-keys");
}

/* The alert BackupOld waits two days, which is too long for the only copy, and
 * it counts backups without keys. */
static void check_first_backup(struct cli *cli, json_t *list,
			       const json_t *status)
{
	const uint64_t validators = json_get_number(status, "validators");
	const bool has_backup = backup_mark_read(cli->data_dir) > 0;

	if (strcmp(json_get_text(status, "role"), "validator") != 0 ||
	    !file_is_there(cli->data_dir, "db") ||
	    cli_is_testnet_node(cli->socket))
		return;
	if (!has_backup && validators == 1 &&
	    json_get_number(status, "peers") == 0)
		add_finding_warning(
			list, "backup",
			"this is the only validator, no peer is connected, and "
			"%s; run backup create FILE --with-keys",
			json_get_number(status, "restored_ms")
				? "it has not been backed up since its restore"
				: "this data directory has never been backed "
				  "up");
	else if (has_backup)
		check_backup_keys(cli, list, validators);
	check_backup_chain_key(cli, list, validators);
}

static const char *exit_advice(const struct cli *cli,
			       const struct last_word *word)
{
	if (word->code == ERR_DISK_FULL)
		return reserve_advice(cli->data_dir);
	if (store_error_has_repair(word->text.text) ||
	    strstr(word->text.text, STORE_RESCUE_PREFIX))
		return "`bcai-gov db check` verifies the result";
	return error_info(word->code)->hint;
}

/* What it said when it ended by itself. */
static void check_last_word(const struct cli *cli, json_t *list)
{
	struct last_word word;

	if (last_word_read(&word, cli->data_dir))
		add_finding(list, "stopped", false, "%s: %s%s%s; %s",
			    show_time(word.time_ms),
			    error_info(word.code)->sentence,
			    word.text.text[0] ? ": " : "", word.text.text,
			    exit_advice(cli, &word));
}

/* A node removes its socket whenever it exits in an orderly way. */
static void check_unclean_exit(const struct cli *cli, json_t *list,
			       const struct admin_error *error)
{
	struct last_word word;
	struct stat st;
	long pid;

	if (error->code == ERR_UNREACHABLE && stat(cli->socket, &st) == 0 &&
	    S_ISSOCK(st.st_mode) && !data_lock_is_held(cli->data_dir, &pid) &&
	    !last_word_read(&word, cli->data_dir))
		add_finding_warning(
			list, "stopped",
			"the node did not shut down cleanly: it left its "
			"socket behind, as after a crash, SIGKILL or a power "
			"failure; check its log and the system log");
}

/* The usual hint, to start the node, must not contradict another row. */
static void add_unreachable(const struct cli *cli, json_t *list,
			    const struct admin_error *error)
{
	const char *next = error->hint;
	struct last_word word;
	long pid;

	if (error->code == ERR_UNREACHABLE &&
	    data_lock_is_held(cli->data_dir, &pid))
		next = "a process is using the data directory; wait if the "
		       "node is starting, or select its socket with --socket";
	else if (error->code == ERR_UNREACHABLE &&
		 (!are_findings_good(list) ||
		  last_word_read(&word, cli->data_dir)))
		next = "follow the advice of the other failed checks first";
	add_finding(list, "socket", false, "%s; %s", error->message, next);
}

static void check_running(struct cli *cli, json_t *list, const char *printed)
{
	struct admin_error error;
	json_t *status;
	const enum err e = cli_ask(cli, "node.status", NULL, &status, &error);

	check_tls(cli, list, printed, !e);
	if (e) {
		add_unreachable(cli, list, &error);
		check_last_word(cli, list);
		check_unclean_exit(cli, list, &error);
		check_disk(cli, list);
		return;
	}
	add_finding(list, "socket", true,
		    "the node is running and responds on %s", cli->socket);
	add_health(cli, list, status);
	check_owner(cli, list, status);
	check_first_backup(cli, list, status);
	public_url_check(cli, list, 0);
	json_decref(status);
}

static void show_list(struct cli *cli, const json_t *list)
{
	show_findings(cli, list, 12);
}

static int cmd_DOCTOR(struct cli *cli)
{
	json_t *list = json_array();
	struct owner owner = {0};
	const bool notifies = cli_flag(cli, "notify");
	struct err_text text = {""};
	char printed[65536];
	bool well, is_unsent;
	int code;

	check_folder(cli, list);
	check_key(cli, list, &owner);
	key_rotate_check_files(cli, list);
	key_token_note(cli, "this command does not contact the token, but `key "
			    "check` does");
	/* check_config reports a configuration that does not load. */
	if (daemon_ask(cli, "--print-config", printed, sizeof(printed), &text))
		printed[0] = '\0';
	check_genesis(cli, list, printed, &owner);
	check_sign_log(cli, list, &owner);
	check_config(cli, list);
	check_running(cli, list, printed);
	site_check(cli, list, notifies);
	is_unsent = notifies && !cli->dry_run &&
		    admin_alerts_send(cli, list, &text);
	well = are_findings_good(list);
	code = cli_emit(cli, list, show_list);
	if (is_unsent) {
		cli_note(cli, "mail to the administrator failed: %s",
			 text.text);
		return CLI_EXIT_REFUSED;
	}
	return well ? code : CLI_EXIT_CHECK_FAILED;
}

static const struct cli_option DOCTOR_OPTIONS[] = {
	{"notify", NULL, false,
	 "Mail the node's firing alerts, and checks that fail in two "
	 "consecutive runs, to admin in the mail settings. Exits with 1 if "
	 "that fails"},
	OPTIONS_END};

const struct cli_command COMMAND_DOCTOR = {
	.words = "doctor",
	.group = CLI_GROUP_SETUP,
	.arguments = "",
	.doc = "Diagnose problems with this node and its files",
	.details =
		"Checks the data directory, key, genesis, sign log, "
		"configuration (as \"config check\" does), served TLS "
		"certificate and disk. If the node is "
		"running, adds the checks of \"health\" and, after \"setup\", "
		"requests the public URL; otherwise reports "
		"why it last stopped, if it recorded a reason. Also checks the "
		"backups, their copy and mail, and a site's host name, proxy "
		"and timers. Exits with 6 "
		"if a check fails.",
	.options = DOCTOR_OPTIONS,
	.is_local = true,
	.output = FINDING_OUTPUT,
	.run = cmd_DOCTOR,
};
