/* bcai-govd: read the configuration, run the node, turn signals into calls. */
#include "base/arena.h"
#include "base/container.h"
#include "base/default_dir.h"
#include "base/libc.h"
#include "base/log.h"
#include "base/log_writer.h"
#include "base/owner.h"
#include "config/alert_check.h"
#include "config/config.h"
#include "config/listen_check.h"
#include "config/path_check.h"
#include "config/config_peers.h"
#include "config/preflight.h"
#include "config/privacy.h"
#include "config/version.h"
#include "crypto/sign.h"
#include "http/http.h"
#include "node/api/listener.h"
#include "node/api/spent_links.h"
#include "node/node.h"
#include "node/stop_signals.h"
#include "node/supervisor.h"

#include <argp.h>
#include <errno.h>
#include <fcntl.h>
#include <jansson.h>
#include <signal.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

static void print_version(FILE *out, struct argp_state *state)
{
	(void)state;
	version_print(out, "bcai-govd");
}

enum { OPTION_CHECK = 256, OPTION_PRINT, OPTION_SET };

static const struct argp_option OPTIONS[] = {
	{"config", 'c', "FILE", 0,
	 "Read this YAML configuration file (default: config.yaml in the data "
	 "directory)",
	 0},
	{"data-dir", 'd', "DIR", 0,
	 "Store the node's data in this directory (default: $BCAI_GOV_DATA_DIR "
	 "or ~/.bcai-gov, if it contains a node)",
	 0},
	{"set", OPTION_SET, "KEY=VALUE", 0, "Override a setting (repeatable)",
	 0},
	{"check-config", OPTION_CHECK, NULL, 0,
	 "Check the configuration, then exit", 0},
	{"print-config", OPTION_PRINT, NULL, 0,
	 "Print each setting with its value and source, then exit", 0},
	{0},
};

/* Flags are applied last, whatever their place. */
#define FLAGS_MAX 64

struct arguments {
	const char *file;
	const char *data_dir;
	/* The command line's default; "" unless it contains a node. */
	char default_dir[FILE_PATH_BYTES];
	char *flags[FLAGS_MAX];
	unsigned flag_count;
	bool check;
	bool print;
};

static error_t on_option(int key, char *value, struct argp_state *state)
{
	struct arguments *a = state->input;

	switch (key) {
	case 'c':
		a->file = value;
		return 0;
	case 'd':
		a->data_dir = value;
		return 0;
	case OPTION_SET:
		if (!strchr(value, '='))
			argp_error(state,
				   "--set needs a value of the form KEY=VALUE");
		if (a->flag_count == FLAGS_MAX)
			argp_error(state, "too many --set options; use a "
					  "configuration file");
		a->flags[a->flag_count++] = value;
		return 0;
	case OPTION_CHECK:
		a->check = true;
		return 0;
	case OPTION_PRINT:
		a->print = true;
		return 0;
	default:
		return ARGP_ERR_UNKNOWN;
	}
}

static const struct argp ARGP = {
	.options = OPTIONS,
	.parser = on_option,
	.doc = "Run a BCAI governance node (validator or observer) in the "
	       "foreground.\vOptions override environment variables "
	       "(BCAI_GOVD_KEY), which override the configuration file. \"man "
	       "bcai-govd\" describes every setting.\n\nExit codes:\n   0  "
	       "clean shutdown\n   1  failure that may be temporary, such as a "
	       "full disk\n  20  stopped by double-sign protection, "
	       "or at an invalid finalised block\n  21  "
	       "stored data is corrupt\n  22  this release is incompatible "
	       "with the data or the network\n  23  the data directory is in "
	       "use\n  78  invalid configuration, genesis or node key",
};

static enum err apply_flags(struct config_set *set, struct arguments *a,
			    struct err_text *text)
{
	enum err e = ERR_OK;

	if (a->data_dir)
		e = config_set_value(set, "data_dir", a->data_dir, CONFIG_FLAG,
				     text);
	for (unsigned i = 0; e == ERR_OK && i < a->flag_count; i++) {
		char *equals = strchr(a->flags[i], '=');

		*equals = '\0';
		e = config_set_value(set, a->flags[i], equals + 1, CONFIG_FLAG,
				     text);
		*equals = '='; /* They are read again when it is reloaded. */
	}
	return e;
}

static void find_default_dir(struct arguments *a)
{
	bool is_set = false;

	for (unsigned i = 0; i < a->flag_count; i++)
		is_set |= strncmp(a->flags[i],
				  "data_dir=", strlen("data_dir=")) == 0;
	if (is_set || default_dir(a->default_dir) ||
	    !file_is_there(a->default_dir, "genesis.json"))
		a->default_dir[0] = '\0';
}

static enum err load_file(struct config_set *set, const struct arguments *a,
			  struct err_text *text)
{
	const char *dir = a->data_dir;
	char path[FILE_PATH_BYTES];
	struct stat st;

	if (a->file)
		return config_load_file(set, a->file, text);
	if (!dir)
		dir = getenv("BCAI_GOVD_DATA_DIR");
	if (!dir && a->default_dir[0])
		dir = a->default_dir;
	if (!dir || file_path(path, dir, "config.yaml") != ERR_OK ||
	    (lstat(path, &st) != 0 && !file_error_passes(errno)))
		return ERR_OK;
	return config_load_file(set, path, text);
}

static enum err open_log(const char *path, struct err_text *text)
{
	const int error = log_writer_open(path);

	if (error && !path[0])
		return err_set(text, ERR_IO,
			       "cannot start the log's thread: %s",
			       strerror(error));
	return error ? config_refused(text, error, "log_file", path) : ERR_OK;
}

static enum err set_levels(const struct config *c, struct err_text *text)
{
	char *specs = strdup(c->log_level), *rest = specs, *spec;
	enum err e = ERR_OK;

	while (e == ERR_OK && (spec = strsep(&rest, ",")))
		e = log_set_level(spec);
	if (e != ERR_OK)
		err_set(text, e,
			"log_level: \"%s\" is invalid; expected LEVEL or "
			"SUBSYSTEM=LEVEL, where LEVEL is error, warn, info or "
			"debug",
			c->log_level);
	free(specs);
	return e;
}

static enum err set_up_log(const struct config *c, struct err_text *text)
{
	struct owner_ids previous;
	enum err e;

	owner_register(c->data_dir);
	previous = owner_enter(c->log_file);
	e = open_log(c->log_file, text);
	owner_leave(previous);
	if (e != ERR_OK)
		return e;
	log_set_json(strcmp(c->log_format, "json") == 0);
	log_set_name(c->node_name);
	return ERR_OK;
}

static enum err load_config(struct config_set *set, struct arguments *a,
			    struct err_text *text)
{
	enum err e = load_file(set, a, text);

	if (e == ERR_OK)
		e = config_load_environment(set, text);
	if (e == ERR_OK)
		e = apply_flags(set, a, text);
	if (e == ERR_OK && !config_get(set)->data_dir[0] && a->default_dir[0])
		e = config_set_value(set, "data_dir", a->default_dir,
				     CONFIG_DEFAULT, text);
	if (e == ERR_OK)
		e = config_check(set, text);
	if (e == ERR_OK)
		e = privacy_apply(set, config_get(set)->data_dir, text);
	if (e == ERR_OK)
		e = path_check_distinct(config_get(set), text);
	if (e == ERR_OK)
		e = set_levels(config_get(set), text);
	return e;
}

/* Each is a distinct thing for a supervisor to do. */
static int exit_code(enum err e)
{
	if (e == ERR_OK)
		return EXIT_SUCCESS;
	if (e == ERR_SIGN_REFUSED || e == ERR_KEY_ELSEWHERE ||
	    e == ERR_KEY_MOVED || e == ERR_EQUIVOCATION || e == ERR_BAD_BLOCK ||
	    e == ERR_INVALID_FINAL_TX)
		return EXIT_DOUBLE_SIGN;
	if (e == ERR_DATA_DAMAGED || e == ERR_ROOT_DIVERGED ||
	    e == ERR_AUDIT_DAMAGED || e == ERR_OTHER_HISTORY)
		return EXIT_DATA_DAMAGED;
	if (e == ERR_DATA_NEWER || e == ERR_DATA_OLDER || e == ERR_PROTOCOL_OLD)
		return EXIT_DATA_NEWER;
	if (e == ERR_DATA_LOCKED)
		return EXIT_DATA_LOCKED;
	if (e == ERR_CONFIG || e == ERR_GENESIS || e == ERR_PEER_ADDRESS ||
	    e == ERR_DATA_OTHER_NETWORK || e == ERR_DATA_OTHER_KEY ||
	    e == ERR_SIGNATURE_RULE)
		return EXIT_CONFIG;
	/* A key that cannot be opened is not opened by starting again. */
	if ((e >= ERR_KEY_UNKNOWN && e <= ERR_KEY_NAME) ||
	    e == ERR_KEY_IN_TOKEN)
		return EXIT_CONFIG;
	return EXIT_FAILURE;
}

struct daemon {
	struct arguments *arguments;
	struct config_set *started; /* what the node runs with */
	struct config_set *latest;  /* what the log follows; may be `started` */
	bool again; /* another node follows the one that ended */
	struct listeners listeners;
};

static void take_over(struct daemon *d, struct config_set *set)
{
	if (d->latest != d->started)
		config_free(&d->latest);
	d->latest = set;
}

static void renew_certificate(const struct daemon *d)
{
	const char *cert = config_get(d->started)->http.cert;
	struct err_text text = {""};

	if (!d->listeners.web || !cert[0])
		return;
	if (http_renew(d->listeners.web, &text) == ERR_OK)
		log_info(HTTP, "reloaded the TLS certificate from %s", cert);
	else
		log_error(HTTP,
			  "failed to reload the TLS certificate, keeping the "
			  "old certificate: %s",
			  text.text);
}

/* Read everything again. What concerns the log is taken over and its file
 * opened anew, as is the certificate; for the rest the node must start again.
 */
static void on_hup(struct ev_loop *loop, ev_signal *w, int events)
{
	struct daemon *d = w->data;
	struct config_set *set = config_new();
	struct err_text text = {""}, reopen = {""};
	enum err e = load_config(set, d->arguments, &text);

	(void)loop;
	(void)events;
	renew_certificate(d);
	if (e == ERR_OK)
		e = set_up_log(config_get(set), &text);
	if (e != ERR_OK) {
		config_free(&set);
		if (set_up_log(config_get(d->latest), &reopen) != ERR_OK)
			log_error(NODE,
				  "cannot reopen the log file, so the old file "
				  "stays in use: %s",
				  reopen.text);
		log_error(NODE, "configuration not reloaded: %s", text.text);
		return;
	}
	take_over(d, set);
	if (config_needs_restart(d->started, set, &text))
		log_warn(NODE,
			 "configuration reloaded; restart the node to apply "
			 "the changes to %s",
			 text.text);
	else
		log_info(NODE, "configuration reloaded");
}

/* A HUP that comes before the loop runs is carried out then, and one behind it
 * by nobody; neither ends the process. */
static void hold_hup(int how)
{
	sigset_t set;

	sigemptyset(&set);
	sigaddset(&set, SIGHUP);
	sigprocmask(how, &set, NULL);
}

/* Only until the node runs: later, a core dump is of more use. */
static void refuse_start(void)
{
	const struct error_info *info = error_info(ERR_NO_MEMORY);
	struct err_text text;

	file_explain_exhaustion(&text);
	fprintf(stderr, "bcai-govd: %s: %s\n  hint: %s\n", info->sentence,
		text.text, info->hint);
	_exit(exit_code(ERR_NO_MEMORY));
}

static int run(struct daemon *daemon)
{
	struct ev_loop *loop = ev_default_loop(EVFLAG_AUTO);
	const struct config *config = config_get(daemon->started);
	ev_signal hup;
	struct err_text text = {""};
	struct node *node = NULL;
	enum err e;

	listeners_await(&daemon->listeners, config);
	e = node_new(&node, loop, config, stop_signals_catch, &text);
	if (e == ERR_OK)
		e = listeners_attach(&daemon->listeners, node, &text);
	if (e != ERR_OK) {
		node_free(&node);
		log_error(NODE, "cannot start: %s (%d): %s",
			  error_info(e)->sentence, (int)e, text.text);
		if (config->log_file[0])
			fprintf(stderr, "bcai-govd: cannot start: %s: %s\n",
				error_info(e)->sentence, text.text);
		return exit_code(e);
	}
	listen_check_record(daemon->started);
	if (privacy_record_override(daemon->started, &text))
		log_warn(NODE, "cannot record whether the site is private: %s",
			 text.text);
	mem_on_exhaustion(NULL);
	ev_signal_init(&hup, on_hup, SIGHUP);
	hup.data = daemon;
	ev_signal_start(loop, &hup);
	hold_hup(SIG_UNBLOCK);
	/* It may have found at once why it must not run. */
	if (node_stopped_by(node) == ERR_OK) {
		struct spent_links *links = spent_links_new(node);

		supervisor_report_started();
		ev_run(loop, 0);
		spent_links_free(&links);
	}
	daemon->again = node_starts_over(node);
	if (daemon->again) { /* As before the first. */
		hold_hup(SIG_BLOCK);
		ev_signal_stop(loop, &hup);
	} else {
		signal(SIGHUP, SIG_IGN);
	}
	e = node_stopped_by(node);
	node_free(&node);
	if (stop_signals_release(daemon->again) && daemon->again) {
		log_info(NODE, "not restarting, because a stop signal arrived");
		daemon->again = false;
	}
	ev_loop_destroy(loop);
	take_over(daemon, daemon->started);
	return exit_code(e);
}

/* False if this user may not search the directory. */
static bool lacks_genesis(const char *dir)
{
	char path[FILE_PATH_BYTES];

	return !file_path(path, dir, "genesis.json") &&
	       access(path, F_OK) != 0 && errno == ENOENT;
}

static int check(const struct config_set *set)
{
	const struct config *config = config_get(set);
	struct err_text text = {""};
	enum err e = http_check(&config->http, &config->metrics, &text);

	if (e == ERR_OK)
		e = preflight_check(set, node_check_data, &text);
	if (e == ERR_OK && config_is_private(config) &&
	    config_serves_strangers(config))
		fputs("warning: " CONFIG_PEER_PORT_OPEN "\n", stderr);
	if (e == ERR_OK && alert_format_advice(&config->alerts, &text))
		fprintf(stderr, "warning: %s\n", text.text);
	if (e == ERR_OK)
		puts(lacks_genesis(config->data_dir)
			     ? PREFLIGHT_NO_GENESIS
			     : "the configuration is valid");
	else
		fprintf(stderr, "bcai-govd: %s\n", text.text);
	/* The exit code reports an invalid setting, but no setting helps. */
	if (e == ERR_KEY_PERMISSIONS)
		fprintf(stderr, PREFLIGHT_HINT "%s\n", error_info(e)->hint);
	return exit_code(e);
}

int main(int argc, char **argv)
{
	struct arguments arguments = {0};
	struct config_set *set = config_new();
	struct err_text text = {""};
	int code = EXIT_SUCCESS;
	enum err e;

	container_exit_on_signals();
	hold_hup(SIG_BLOCK);
	libc_limit_retained_memory();
	argp_program_version_hook = print_version;
	mem_on_exhaustion(refuse_start);
	/* Otherwise jansson reports a lack of memory as a syntax error. */
	json_set_alloc_funcs(mem_take, free);
	argp_err_exit_status = EXIT_CONFIG;
	argp_parse(&ARGP, argc, argv, 0, NULL, &arguments);
	find_default_dir(&arguments);
	signal(SIGPIPE, SIG_IGN);
	if ((e = load_config(set, &arguments, &text)) != ERR_OK) {
		fprintf(stderr, "bcai-govd: %s\n", text.text);
		code = exit_code(e);
	} else if (arguments.print) {
		config_print(set, stdout);
	} else if ((e = config_check_places(set, &text)) != ERR_OK ||
		   (!arguments.check &&
		    (e = set_up_log(config_get(set), &text)) != ERR_OK)) {
		fprintf(stderr, "bcai-govd: %s\n", text.text);
		code = exit_code(e);
	} else if ((e = crypto_init()) != ERR_OK) {
		crypto_explain(&text, e);
		fprintf(stderr, "bcai-govd: %s\n", text.text);
		code = exit_code(e);
	} else if (arguments.check) {
		code = check(set);
	} else {
		struct daemon daemon = {&arguments, set, set, true};

		config_log_ignored_variables();
		while (daemon.again && code == EXIT_SUCCESS)
			code = run(&daemon);
		listeners_close(&daemon.listeners);
	}
	config_free(&set);
	return code;
}
