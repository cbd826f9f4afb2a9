#include "config/preflight.h"

#include "admin/json/genesis_json.h"
#include "base/arena.h"
#include "base/protocol.h"
#include "config/alert_check.h"
#include "config/config_peers.h"
#include "config/listen_check.h"
#include "config/path_check.h"
#include "crypto/chain_keystore.h"
#include "ledger/ledger.h"
#include "storage/auditlog.h"
#include "storage/datadir.h"
#include "storage/rehearsal.h"
#include "storage/reserve.h"
#include "storage/signlog.h"

#include <dirent.h>
#include <errno.h>
#include <grp.h>
#include <pwd.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

#define SIGN_LOG       "keys/sign.log"
#define SIGN_LOG_BYTES (1u << 30)

/* --- Shared with the start --- */

static void drop_record(void *context, struct bytes key, struct bytes value)
{
	(void)context;
	(void)key;
	(void)value;
}

enum err preflight_genesis(const struct genesis *genesis, struct err_text *text)
{
	const struct ledger_sink sink = {.put = drop_record};
	struct ledger *ledger;
	enum err e;

	if (genesis->protocol > PROTOCOL_VERSION)
		return ERR_OK;
	e = ledger_new(&ledger, genesis, &sink, text);
	if (!e)
		ledger_free(&ledger);
	return e;
}

const struct config *preflight_effective(struct config *room,
					 const struct config *config)
{
	static char observer[] = "observer", unset[] = "";

	if (!file_is_there(config->data_dir, REHEARSAL_MARK))
		return config;
	*room = *config;
	room->role = observer;
	room->alerts.command = room->alerts.webhook = room->alerts.ping = unset;
	room->main_chain_count = 0;
	room->sentry_for.count = 0;
	return room;
}

static enum err find_key(struct key_info *out, char keys[FILE_PATH_BYTES],
			 const struct config *c, struct err_text *text)
{
	char log[FILE_PATH_BYTES];
	enum err e;

	if (file_path(keys, c->data_dir, "keys") ||
	    file_path(log, c->data_dir, SIGN_LOG))
		return err_set(text, ERR_IO, "data_dir: path too long");
	/* This also stops an observer, because the key is its identity. */
	if (signlog_has_moved(log))
		return err_set(text, ERR_KEY_MOVED,
			       "the key was moved to another machine with "
			       "\"bcai-gov validator export\"");
	e = keystore_info(out, keys, "node", text);
	return e ? e : config_check_peers(c, &out->public_key, text);
}

static enum err obtain_passphrase(struct passphrase **out,
				  const struct config *c, struct err_text *text)
{
	return passphrase_obtain(
		out, c->passphrase_file[0] ? c->passphrase_file : NULL,
		"Passphrase of the node's key: ", false, text);
}

enum err preflight_open_key(struct secret_key **out,
			    const struct config *config, struct err_text *text)
{
	struct passphrase *passphrase = NULL;
	char keys[FILE_PATH_BYTES];
	struct key_info info = {.encrypted = false};
	enum err e = find_key(&info, keys, config, text);

	if (!e && info.encrypted)
		e = obtain_passphrase(&passphrase, config, text);
	if (!e)
		e = keystore_open_node(out, keys, passphrase, text);
	passphrase_free(&passphrase);
	return e;
}

/* --- The node's files --- */

struct inspection {
	const struct config *config;
	struct genesis genesis;
	struct signlog_identity identity;
	char keys[FILE_PATH_BYTES];
	bool validates;
};

static enum err check_genesis(struct inspection *in, struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	struct err_text why;
	enum err e = file_path(path, in->config->data_dir, "genesis.json");

	if (!e)
		e = genesis_json_read(&in->genesis, path, text);
	if (e)
		return e == ERR_TOO_LARGE ? ERR_GENESIS : e;
	if (in->genesis.protocol > PROTOCOL_VERSION)
		return err_set(
			text, ERR_PROTOCOL_OLD,
			"%s needs protocol version %u, which this release "
			"does not support",
			path, in->genesis.protocol);
	if (preflight_genesis(&in->genesis, &why))
		return err_set(text, ERR_GENESIS, "%s: %s", path, why.text);
	genesis_hash(&in->identity.genesis, &in->genesis);
	return ERR_OK;
}

/* Put the subject and the error's sentence before the details. */
static enum err about(const char *subject, enum err e, struct err_text *text)
{
	const struct err_text why = *text;

	return e ? err_set(text, e, "%s: %s%s%s", subject,
			   error_info(e)->sentence, why.text[0] ? ": " : "",
			   why.text)
		 : ERR_OK;
}

static bool has_passphrase(const struct config *c)
{
	return c->passphrase_file[0] || getenv(PASSPHRASE_ENVIRONMENT);
}

/* A node starts without its token. The check does not log in, because repeated
 * checks with a wrong PIN would lock the token. */
static enum err check_token(const struct inspection *in, const char *name,
			    struct err_text *text)
{
	const char *pin_file = in->config->token_pin_file;
	struct passphrase *pin = NULL;
	enum err e;

	fprintf(stderr, "warning: the key \"%s\" is in a PKCS#11 token, ",
		name);
	if (!pin_file[0]) {
		fputs("and token_pin_file is not set here\n", stderr);
		return ERR_OK;
	}
	fprintf(stderr,
		"which was not contacted; run \"bcai-gov key check %s\"\n",
		name);
	e = passphrase_from_file(&pin, pin_file, text);
	passphrase_free(&pin);
	return about("token_pin_file", e, text);
}

static enum err check_node_key(struct inspection *in, struct err_text *text)
{
	const struct config *c = in->config;
	struct key_info info = {.encrypted = false};
	struct secret_key *key = NULL;
	enum err e = find_key(&info, in->keys, c, text);

	if (e)
		return about("node key", e, text);
	in->identity.key = info.public_key;
	if (info.token[0])
		return check_token(in, "node", text);
	if (info.encrypted && !has_passphrase(c)) {
		fputs("warning: the node key is encrypted and passphrase_file "
		      "is not set here; the node starts only if it gets the "
		      "passphrase from its environment or a terminal\n",
		      stderr);
		return ERR_OK;
	}
	e = preflight_open_key(&key, c, text);
	secret_key_free(&key);
	return about(info.encrypted && c->passphrase_file[0] ? "passphrase_file"
							     : "node key",
		     e, text);
}

static bool is_founder(const struct inspection *in)
{
	for (uint32_t i = 0; i < in->genesis.validator_count; i++) {
		if (public_key_equal(&in->genesis.validators[i].key,
				     &in->identity.key))
			return true;
	}
	return false;
}

static bool has_signed(const struct inspection *in, const char *log)
{
	struct signlog_summary summary;
	uint8_t *data;
	size_t size;
	bool has;

	if (file_read(&data, &size, log, SIGN_LOG_BYTES, NULL))
		return false;
	has = !signlog_parse(&summary, data, size, &in->identity, NULL, NULL,
			     NULL) &&
	      summary.records > 0;
	free(data);
	return has;
}

/* As in a start, an unusable log stops only a validator of the genesis. */
static enum err check_sign_log(struct inspection *in, struct err_text *text)
{
	char log[FILE_PATH_BYTES];
	enum err e = file_path(log, in->config->data_dir, SIGN_LOG);

	if (e || strcmp(in->config->role, "observer") == 0 ||
	    (access(log, F_OK) != 0 && !store_check_link(log, NULL)))
		return e;
	e = access(log, R_OK | W_OK) == 0
		    ? signlog_check(log, &in->identity, text)
		    : file_fail(text, errno, "open", log);
	e = about(SIGN_LOG, e, text);
	if (e && !is_founder(in)) {
		fprintf(stderr, "warning: the node cannot validate: %s\n",
			text->text);
		return ERR_OK;
	}
	in->validates = !e && in->config->main_chain_count > 0 &&
			(is_founder(in) || has_signed(in, log));
	return e;
}

static enum err check_evm_key(const struct inspection *in, const char *name,
			      struct err_text *text)
{
	struct passphrase *passphrase = NULL;
	struct evm_key *key = NULL;
	struct key_info info;
	enum err e = keystore_info_evm(&info, in->keys, name, text);

	if (e == ERR_KEY_UNKNOWN)
		return err_set(
			text, e,
			"main_chain: a validator needs the key \"%s\"; "
			"restore it from a backup; only if there is none, "
			"create it with \"bcai-gov key new --evm %s\"; "
			"or set \"role: observer\" if the node "
			"has left the validator set",
			name, name);
	if (!e && info.encrypted && !has_passphrase(in->config)) {
		fprintf(stderr,
			"warning: the key \"%s\" is encrypted and "
			"passphrase_file is not set here\n",
			name);
		return ERR_OK;
	}
	if (!e && info.encrypted)
		e = obtain_passphrase(&passphrase, in->config, text);
	if (!e)
		e = keystore_open_evm(&key, in->keys, name, passphrase, text);
	evm_key_free(&key);
	passphrase_free(&passphrase);
	return about(name, e, text);
}

static enum err check_chain_key(const struct inspection *in,
				struct err_text *text)
{
	struct key_info info;

	if (keystore_info_evm(&info, in->keys, CHAIN_KEY_NAME, NULL) ||
	    !info.token[0])
		return check_evm_key(in, CHAIN_KEY_NAME, text);
	return check_token(in, CHAIN_KEY_NAME, text);
}

static enum err check_evm_keys(const struct inspection *in,
			       struct err_text *text)
{
	enum err e = ERR_OK;
	unsigned used = 0;

	for (unsigned i = 0; !e && i < in->config->main_chain_count; i++) {
		const struct config_chain *chain = in->config->main_chain[i];

		if (!config_chain_has_contracts(chain))
			continue;
		if (used++ == 0)
			e = check_chain_key(in, text);
		if (!e)
			e = check_evm_key(in, chain->payer, text);
	}
	return e;
}

static enum err check_audit_log(const struct inspection *in,
				struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	struct audit_summary summary;
	enum err e = file_path(path, in->config->data_dir, "audit.log");
	struct stat st;

	/* Reading a FIFO would block, and the node refuses it. */
	if (!e && stat(path, &st) == 0 && !S_ISREG(st.st_mode))
		return err_set(text, ERR_CONFIG,
			       "%s is not a regular file; move it away, and "
			       "the node starts a new log",
			       path);
	if (!e)
		e = auditlog_check(path, &in->identity.genesis, text);
	/* A start reads only the first and the last line. */
	if (!e && auditlog_verify(&summary, path, &in->identity.genesis, text))
		fprintf(stderr, "warning: audit.log: %s\n", text->text);
	return e == ERR_NOT_FOUND ? ERR_OK : about("audit.log", e, text);
}

static enum err check_node(const struct config *c, struct err_text *text)
{
	struct inspection *in = mem_alloc(sizeof(*in));
	enum err e;

	in->config = c;
	genesis_init(&in->genesis);
	e = check_genesis(in, text);
	if (!e)
		e = check_node_key(in, text);
	if (!e)
		e = check_sign_log(in, text);
	if (!e && in->validates)
		e = check_evm_keys(in, text);
	if (!e)
		e = check_audit_log(in, text);
	genesis_fini(&in->genesis);
	free(in);
	return e;
}

/* --- Permissions --- */

/* A missing file passes, but a link without a target does not. */
static enum err check_access(const char *dir, const char *name, int mode,
			     struct err_text *text)
{
	char path[FILE_PATH_BYTES];

	if (file_path(path, dir, name))
		return err_set(text, ERR_CONFIG, "data_dir: path too long");
	if (access(path, mode) == 0)
		return ERR_OK;
	return errno == ENOENT ? store_check_link(path, text)
			       : config_refused(text, errno, "data_dir", path);
}

static enum err check_store_files(const char *dir, struct err_text *text)
{
	char db[FILE_PATH_BYTES];
	DIR *d = file_path(db, dir, "db") ? NULL : opendir(db);
	enum err e = ERR_OK;

	if (!d)
		return ERR_OK;
	/* LevelDB's tables and logs, and the manifest that lists them. */
	for (struct dirent *f = readdir(d); f && !e; f = readdir(d)) {
		if (strchr("0123456789", f->d_name[0]) ||
		    strncmp(f->d_name, "MANIFEST", strlen("MANIFEST")) == 0)
			e = check_access(db, f->d_name, R_OK, text);
	}
	closedir(d);
	return e;
}

static enum err check_data_dir(const char *dir, struct err_text *text)
{
	static const struct {
		const char *name;
		int mode;
	} FILES[] = {
		{"", R_OK | W_OK | X_OK},    {"config.yaml", R_OK},
		{"LOCK", R_OK | W_OK},	     {"audit.log", R_OK | W_OK},
		{"db/", R_OK | W_OK | X_OK}, {"db/CURRENT", R_OK},
		{"db/LOCK", R_OK | W_OK},    {"genesis.json", F_OK},
	};
	struct err_text why;
	enum err e = ERR_OK;

	/* A node starts without this directory. */
	if (check_access(dir, "snapshots/", R_OK | W_OK | X_OK, &why))
		fprintf(stderr,
			"warning: the node cannot store state snapshots: %s\n",
			why.text);
	for (size_t i = 0; !e && i < sizeof(FILES) / sizeof(FILES[0]); i++)
		e = check_access(dir, FILES[i].name, FILES[i].mode, text);
	return e ? e : check_store_files(dir, text);
}

static enum err check_log_file(const char *path, struct err_text *text)
{
	struct stat st;

	if (!path[0])
		return ERR_OK;
	if (stat(path, &st) != 0)
		return errno == ENOENT
			       ? path_check_parent("log_file", path, text)
			       : config_refused(text, errno, "log_file", path);
	if (S_ISDIR(st.st_mode))
		return config_refused(text, EISDIR, "log_file", path);
	return access(path, W_OK) == 0
		       ? ERR_OK
		       : config_refused(text, errno, "log_file", path);
}

/* Root has read these already, but the node's user may be unable to. */
static enum err check_inputs(const struct config *c, struct err_text *text)
{
	const bool serves = c->http.listen[0];
	const char *const inputs[][2] = {
		{"passphrase_file", c->passphrase_file},
		{"token_pin_file", c->token_pin_file},
		{"http.cert", serves ? c->http.cert : ""},
		{"http.key", serves ? c->http.key : ""},
		{"http.web_root", serves ? c->http.web_root : ""},
		{"site.logo", serves ? c->http.site.logo : ""},
	};

	for (size_t i = 0; i < sizeof(inputs) / sizeof(inputs[0]); i++) {
		if (inputs[i][1][0] && access(inputs[i][1], R_OK) != 0)
			return config_refused(text, errno, inputs[i][0],
					      inputs[i][1]);
	}
	return ERR_OK;
}

/* --- All checks --- */

static enum err check_files(const struct config *c, struct err_text *text)
{
	const char *dir = c->data_dir;
	enum err e = check_data_dir(dir, text);

	if (!e)
		e = check_inputs(c, text);
	if (!e)
		e = check_log_file(c->log_file, text);
	if (!e)
		e = listen_check_sockets(c, text);
	if (!e)
		e = reserve_explain(data_dir_check_full(dir, text), dir, text);
	if (e)
		return e;
	if (file_is_there(dir, "genesis.json"))
		return check_node(c, text);
	fprintf(stderr,
		"warning: %s has no genesis.json, so no node starts there "
		"until init, join or restore has finished\n",
		dir);
	return ERR_OK;
}

/* An operator's own account, for example, has no access to the keys. */
static bool is_other_user(const char *dir)
{
	struct stat st;

	return stat(dir, &st) == 0 && st.st_uid != geteuid() &&
	       st.st_uid != 0 && access(dir, W_OK) != 0 && errno == EACCES;
}

/* Takes no lock, because a supervisor does not retry a start that found the
 * directory locked. A node that starts meanwhile invalidates the result. */
static enum err check_database(const struct config *c,
			       preflight_data_check *check_data,
			       struct err_text *text)
{
	long pid;
	const bool was_in_use = data_lock_is_held(c->data_dir, &pid);
	const enum err e = was_in_use ? ERR_OK : check_data(c, text);

	if (was_in_use || (e && data_lock_is_held(c->data_dir, &pid)))
		puts(PREFLIGHT_IN_USE);
	else if (e == ERR_IO || e == ERR_DISK_FULL || e == ERR_NO_MEMORY)
		fprintf(stderr, "warning: the database was not checked: %s\n",
			text->text);
	else
		return e;
	return ERR_OK;
}

static enum err check_all(const struct config *c, const struct config_set *set,
			  preflight_data_check *check_data,
			  struct err_text *text)
{
	const bool has_access = !is_other_user(c->data_dir);
	enum err e = ERR_OK;

	if (!has_access)
		fprintf(stderr,
			"warning: keys, sockets, permissions and the database "
			"were not checked; run the check as the owner of %s\n",
			c->data_dir);
	else
		e = check_files(c, text);
	if (!e)
		e = listen_check_ports(set, stderr, text);
	if (!e)
		e = alert_check(&c->alerts, text);
	return e || !has_access ? e : check_database(c, check_data, text);
}

/* The saved user ID stays root, so that the process can return to it. */
static enum err check_as(struct owner_ids service, const struct config *c,
			 const struct config_set *set,
			 preflight_data_check *check_data,
			 struct err_text *text)
{
	const struct passwd *user = getpwuid(service.uid);
	char name[48];
	struct err_text why = {""};
	enum err e;

	if (user)
		snprintf(name, sizeof(name), "%s", user->pw_name);
	else
		snprintf(name, sizeof(name), "%u", service.uid);
	if ((user ? initgroups(name, service.gid) : setgroups(0, NULL)) != 0 ||
	    setresgid(service.gid, service.gid, 0) != 0 ||
	    setresuid(service.uid, service.uid, 0) != 0) {
		fprintf(stderr,
			"warning: checked as root, not as the node's user %s: "
			"%s\n",
			name, strerror(errno));
		return check_all(c, set, check_data, text);
	}
	e = check_all(c, set, check_data, &why);
	if (setresuid(0, 0, 0) != 0 || setresgid(0, 0, 0) != 0)
		return file_fail(text, errno, "switch back to", "root");
	return e ? err_set(text, e, "for the node's user %s: %s", name,
			   why.text)
		 : ERR_OK;
}

enum err preflight_check(const struct config_set *set,
			 preflight_data_check *check_data,
			 struct err_text *text)
{
	const struct config *config = config_get(set);
	struct config room;
	const struct config *c = preflight_effective(&room, config);
	struct owner_ids service;

	if (c != config)
		fputs("warning: " REHEARSAL_EFFECT "\n", stderr);
	if (data_dir_service_user(&service, c->data_dir))
		return check_as(service, c, set, check_data, text);
	if (owner_find(&service, c->data_dir))
		fprintf(stderr,
			"warning: checked as root, because LOCK, db or keys "
			"belongs to root; if user %u runs the node, first run "
			"\"chown -R %u %s\"\n",
			service.uid, service.uid, c->data_dir);
	return check_all(c, set, check_data, text);
}
