#include "cli/server/public_url.h"

#include "base/clock.h"
#include "cli/core/render.h"
#include "cli/remote/transport.h"
#include "cli/server/site.h"
#include "cli/server/standby.h"
#include "crypto/keystore.h"
#include "governance/prose.h"

#include <errno.h>
#include <stdlib.h>
#include <string.h>

#define REQUEST_MS 10000U
#define RETRY_MS   500U

static void note_move(json_t *state, const char *data_dir, json_t *findings)
{
	char former[SITE_URL_BYTES];

	if (!site_url(former, data_dir))
		return;
	json_put(state, "former_url", json_cstring(former));
	json_put(state, "moved_ms", json_u64(clock_wall_ms()));
	add_finding_warning(
		findings, "move",
		"keys and passkeys work only at the old name, so keep serving "
		"it until each member has copied their recovery code from "
		"%s/#/me/code; if mail is set up, it sends them these steps",
		former);
}

enum err public_url_record(const struct cli *cli, const char *url,
			   json_t *findings, struct err_text *text)
{
	const char *given = cli_option(cli, "ca-file");
	char *ca_file = given ? realpath(given, NULL) : NULL;
	json_t *record;
	enum err e;

	if (given && !ca_file)
		return file_fail(text, errno, "find", given);
	record = site_read_record(cli->data_dir, SITE_URL_FILE);
	if (strcmp(json_get_text(record, "url"), url) != 0) {
		json_decref(record);
		record = cli_params_text("url", url);
		note_move(record, cli->data_dir, findings);
	}
	if (ca_file)
		json_object_set_new(record, "ca_file", json_cstring(ca_file));
	e = site_write_record(cli->data_dir, SITE_URL_FILE, record, text);
	free(ca_file);
	json_decref(record);
	return e;
}

static bool agree(const json_t *a, const json_t *b, const char *field)
{
	return strcmp(json_get_text(a, field), json_get_text(b, field)) == 0;
}

/* A copy of this node, such as the old server after a move, has the same key.
 * Its latest block usually differs, and its instance always does. */
static const char *mismatch(const json_t *served, const json_t *before,
			    const json_t *after)
{
	const uint64_t height = json_get_number(served, "height");

	if (!agree(served, before, "genesis_hash"))
		return "it serves another network";
	if (!agree(served, before, "node_id"))
		return "it leads to another node of this network";
	if (agree(served, before, "instance") &&
	    (agree(served, before, "block_hash") ||
	     agree(served, after, "block_hash") ||
	     (height > json_get_number(before, "height") &&
	      height < json_get_number(after, "height"))))
		return NULL;
	return "it leads to a copy of this node, or to a cache";
}

static enum err compare(struct cli *cli, struct transport *t,
			struct admin_error *error)
{
	json_t *before = NULL, *served = NULL, *after = NULL;
	json_auto_t *params = json_pack("{sb}", "instance", true);
	enum err e =
		cli_ask(cli, "node.status", json_copy(params), &before, error);
	const char *cause;

	if (!e)
		e = transport_call(t, "node.status", params, REQUEST_MS,
				   &served, error);
	if (!e)
		e = cli_ask(cli, "node.status", NULL, &after, error);
	cause = e ? NULL : mismatch(served, before, after);
	if (cause) {
		e = ERR_CHECK_FAILED;
		snprintf(error->message, sizeof(error->message), "%s", cause);
	}
	json_decref(before);
	json_decref(served);
	json_decref(after);
	return e;
}

struct attempt {
	struct cli *cli;
	const char *url, *ca_file;
	bool needs_pass;
	bool lacks_key;
	struct admin_error error;
};

/* First as a stranger, and then with a pass that the node key signs. */
static enum err attempt(struct attempt *a)
{
	struct secret_key *key = NULL;
	struct err_text text = {""};
	char keys[FILE_PATH_BYTES];
	struct transport *t;
	enum err e = transport_new(&t, a->url, a->ca_file, &text);

	if (e)
		return cli_error_set(&a->error, e, text.text);
	e = compare(a->cli, t, &a->error);
	a->needs_pass = e == ERR_PASS_REQUIRED;
	a->lacks_key = a->needs_pass &&
		       (file_path(keys, a->cli->data_dir, "keys") ||
			keystore_open(&key, keys, "node", NULL, &text));
	if (key) {
		transport_use_key(t, key);
		e = compare(a->cli, t, &a->error);
	}
	transport_free(&t);
	secret_key_free(&key);
	return e;
}

static bool is_private(const struct cli *cli)
{
	struct config_set *set = site_config(cli->data_dir);
	const bool found = http_is_private(&config_get(set)->http);

	config_free(&set);
	return found;
}

static void report(json_t *findings, struct attempt *a, enum err e)
{
	prose_fold(a->error.message);
	if (a->lacks_key)
		add_finding_warning(findings, "url",
				    "%s leads to a private site; it was not "
				    "compared with this node, because the node "
				    "key cannot be opened",
				    a->url);
	else if (e)
		add_finding(findings, "url", false,
			    "%s does not lead to this node (%.240s); check the "
			    "DNS records, the firewall for ports 80 and 443, "
			    "and the proxy's log",
			    a->url, a->error.message);
	else if (!a->needs_pass && is_private(a->cli))
		add_finding(findings, "url", false,
			    "%s serves strangers, although http.access is "
			    "members; restart the node",
			    a->url);
	else
		add_finding(findings, "url", true, "%s leads to this node%s%s",
			    a->url,
			    strncmp(a->url, "https:", strlen("https:")) == 0
				    ? " with a trusted certificate"
				    : "",
			    a->needs_pass ? ", and refuses strangers"
					  : ", and is public");
}

void public_url_check(struct cli *cli, json_t *findings, uint64_t wait_ms)
{
	const uint64_t until_us = clock_mono_us() + 1000 * wait_ms;
	json_t *record = site_read_record(cli->data_dir, SITE_URL_FILE);
	struct attempt a = {.cli = cli,
			    .url = json_get_text(record, "url"),
			    .ca_file = cli_option(cli, "ca-file")};
	enum err e;

	if (!a.ca_file && json_get_text(record, "ca_file")[0])
		a.ca_file = json_get_text(record, "ca_file");
	if (!a.ca_file)
		a.ca_file = getenv("BCAI_GOV_CA_FILE");
	if (a.url[0]) {
		while ((e = attempt(&a)) && !a.lacks_key &&
		       clock_mono_us() < until_us)
			clock_sleep_ms(RETRY_MS);
		report(findings, &a, e);
		if (!e && !cli->dry_run && standby_awaits(cli->data_dir, a.url))
			standby_end(cli->data_dir, findings);
	}
	json_decref(record);
}
