/* The data directory of `setup`: its configuration, keys and genesis. */
#include "cli/server/server.h"

#include "admin/json/genesis_json.h"
#include "base/arena.h"
#include "base/hex.h"
#include "base/text.h"
#include "cli/core/render.h"
#include "cli/data/backup_access.h"
#include "cli/power/founding.h"
#include "cli/server/direct.h"
#include "cli/server/public_url.h"
#include "cli/server/review.h"
#include "cli/server/successor_site.h"
#include "cli/server/standby.h"
#include "cli/setup/data_dir.h"
#include "cli/setup/new_network.h"
#include "cli/setup/setup.h"
#include "cli/signing/office_spec.h"
#include "config/config.h"
#include "config/config_file.h"
#include "config/config_peers.h"
#include "config/preflight.h"
#include "config/privacy.h"
#include "crypto/keystore.h"
#include "governance/offices/founding.h"
#include "governance/prose.h"
#include "net/address.h"

#include <glob.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define CONFIG_HEADER	 "# Added by bcai-gov setup."
#define HTTP_PORT	 8080
#define PEER_PORT	 7946
#define NODE_WEIGHT	 100
#define NAME_BYTES_MAX	 200
#define PASSPHRASE_BYTES 16

/* --- Reading --- */

static uint16_t port_of(const char *address)
{
	const char *colon = strrchr(address, ':');

	return colon ? (uint16_t)strtoul(colon + 1, NULL, 10) : 0;
}

static enum err differs(struct err_text *text, const char *key,
			const char *option)
{
	return err_set(text, ERR_FILE_EXISTS,
		       "config.yaml already sets %s to another value; change "
		       "it there, or omit %s",
		       key, option);
}

/* Until here, a port of 0 means that none was given. */
static enum err adopt_config(struct server *s, const struct config *c,
			     struct err_text *text)
{
	const char *name = cli_option(s->cli, "name");

	if (!s->is_founded && !cli_option(s->cli, "token") &&
	    (!config_is_private(c) || config_serves_strangers(c)))
		return err_set(text, ERR_FILE_EXISTS,
			       "config.yaml would make the new network public; "
			       "remove its settings listen and http, or set "
			       "\"http.access: members\" and \"strangers: "
			       "refuse\"");
	if (s->http_port && s->http_port != port_of(c->http.listen))
		return differs(text, "http.listen", "the port");
	if (s->peer_port && s->peer_port != port_of(c->listen))
		return differs(text, "listen", "--peer-port");
	if (name && strcmp(name, c->http.site.name) != 0)
		return differs(text, "site.name", "--name");
	s->has_tls = c->http.cert[0];
	s->is_direct = direct_is_configured(c);
	if (s->is_direct && s->proxy == PROXY_CADDY)
		return differs(text, "http.listen", "--proxy");
	s->http_port = port_of(c->http.listen);
	s->peer_port = port_of(c->listen);
	snprintf(s->upstream, sizeof(s->upstream), "%s", c->http.listen);
	return ERR_OK;
}

static enum err check_unused(const struct server *s, struct err_text *text)
{
	const char *dir = s->cli->data_dir;

	if (s->is_founded && !server_lacks_config(s))
		return err_set(
			text, ERR_FILE_EXISTS,
			"%.60s has a network for another address; to serve it "
			"here, set http.listen, http.hosts and http.access "
			"(members or public) in config.yaml, check advertise "
			"and strangers, and restart the node",
			dir);
	if (data_dir_config_sets(s->cli, "listen") ||
	    data_dir_config_sets(s->cli, "http") ||
	    data_dir_config_sets(s->cli, "http.listen"))
		return err_set(text, ERR_FILE_EXISTS,
			       "%.100s/config.yaml already configures a "
			       "listener; remove its settings listen and http",
			       dir);
	return ERR_OK;
}

/* Root would copy the target of such a link into a file of the link's owner. */
static enum err check_link(const char *path, struct err_text *text)
{
	char target[FILE_PATH_BYTES];

	config_file_target(target, path);
	if (!config_file_is_link(target))
		return ERR_OK;
	return err_set(text, ERR_FILE_EXISTS,
		       "%.150s is a link, but not to a regular file of the "
		       "link's owner; replace it with a file",
		       path);
}

static enum err read_config(struct server *s, struct err_text *text)
{
	struct config_set *set = config_new();
	const struct config *c = config_get(set);
	char path[FILE_PATH_BYTES];
	enum err e = file_path(path, s->cli->data_dir, "config.yaml");

	if (!e && (!s->is_founded || server_lacks_config(s)))
		e = check_link(path, text);
	if (!e && access(path, F_OK) == 0)
		e = config_load_file(set, path, text);
	s->is_configured = !e && site_serves(c, s->domain.name);
	if (!e)
		e = s->is_configured ? adopt_config(s, c, text)
				     : check_unused(s, text);
	config_free(&set);
	return e;
}

static enum err read_genesis(struct server *s, struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	enum err e = file_path(path, s->cli->data_dir, "genesis.json");

	if (!e)
		e = genesis_json_read(s->genesis, path, text);
	if (e)
		return e;
	e = new_network_compare(s->cli, s->genesis, text);
	s->wants_other_rules = e == ERR_FILE_EXISTS;
	return e;
}

static enum err check_name(const char *name, struct err_text *text)
{
	if (!name ||
	    (name[strspn(name, " ")] && strlen(name) <= NAME_BYTES_MAX &&
	     prose_is_line(cli_bytes(name))))
		return ERR_OK;
	return err_set(
		text, ERR_USAGE,
		"--name must be one line of UTF-8 text, of 1 to %d bytes",
		NAME_BYTES_MAX);
}

/* The URL is recorded after the passphrase. `restore` installs neither file,
 * but its configuration shows that the site had both. */
static bool had_passphrase(const char *dir)
{
	char url[SITE_URL_BYTES], path[FILE_PATH_BYTES], *yaml = NULL;
	const bool had = site_url(url, dir) ||
			 (!url[0] && file_is_there(dir, "db") &&
			  !file_path(path, dir, "config.yaml") &&
			  !text_read(&yaml, path, CONFIG_FILE_BYTES, NULL) &&
			  strstr(yaml, CONFIG_HEADER));

	free(yaml);
	return had;
}

static bool has_backups(void)
{
	glob_t found = {0};
	const bool has =
		glob(BACKUP_DIR "/*.backup", GLOB_NOSORT, NULL, &found) == 0;

	globfree(&found);
	return has;
}

/* A lost secret must not be replaced as in a first run. */
static enum err check_secrets(const struct server *s, struct err_text *text)
{
	const char *dir = s->cli->data_dir;

	if (!s->is_founded && s->is_packaged && has_backups() &&
	    !cli_option(s->cli, "successor-of"))
		return err_set(
			text, ERR_FILE_EXISTS,
			BACKUP_DIR
			" has backups of a site; bring it back with --restore "
			"FILE, or move them away to found a new network");
	if (!s->is_founded && file_is_there(s->keys, "sign.log") &&
	    !file_is_there(s->keys, "node.key"))
		return err_set(text, ERR_FILE_EXISTS,
			       "%.100s has a sign log, but its node.key is "
			       "missing; put that key back",
			       s->keys);
	if (!s->domain.is_trial &&
	    !file_is_there(dir, BACKUP_PASSPHRASE_FILE) && had_passphrase(dir))
		return err_set(
			text, ERR_CHECK_FAILED,
			"%.80s/" BACKUP_PASSPHRASE_FILE
			" is missing; put your copy back, for the node's user "
			"with mode 600. Only if you have none, write a new "
			"passphrase there, which opens no earlier backup",
			dir);
	return ERR_OK;
}

enum err server_read(struct server *s, struct err_text *text)
{
	const char *dir = s->cli->data_dir;
	enum err e = check_name(cli_option(s->cli, "name"), text);

	s->is_founded = file_is_there(dir, "genesis.json");
	if (!e)
		e = file_path(s->keys, dir, "keys");
	if (!e && !s->is_founded && file_is_there(dir, "db"))
		e = err_set(text, ERR_FILE_EXISTS,
			    "%.100s has a ledger but no genesis.json; restore "
			    "that file",
			    dir);
	if (!e)
		e = check_secrets(s, text);
	if (!e)
		e = read_config(s, text);
	if (!e && s->is_founded)
		e = read_genesis(s, text);
	if (!s->is_configured) {
		s->http_port = s->http_port ? s->http_port : HTTP_PORT;
		s->peer_port = s->peer_port ? s->peer_port : PEER_PORT;
		snprintf(s->upstream, sizeof(s->upstream), "127.0.0.1:%u",
			 s->http_port);
	}
	return e;
}

static struct hash hash_of_office(const struct office_rules *rules)
{
	const struct action action = {.kind = ACTION_OFFICE, .office = *rules};
	struct hash hash;

	actions_hash(&hash, &(struct action_list){&action, 1});
	return hash;
}

static bool has_office(const struct genesis *g,
		       const struct office_rules *rules)
{
	const struct hash wanted = hash_of_office(rules);

	for (uint32_t i = 0; i < g->office_count; i++) {
		const struct hash existing = hash_of_office(&g->offices[i]);

		if (hash_equal(&existing, &wanted))
			return true;
	}
	return false;
}

/* A repeated run cannot add an office to the genesis. */
static enum err compare_offices(struct server *s, struct err_text *text)
{
	struct office_rules rules;
	enum err e = ERR_OK;
	int at = 0;

	for (const char *spec = NULL;
	     !e && (spec = cli_option_next(s->cli, "office", &at));) {
		e = office_spec_parse(&rules, spec, text);
		if (!e && !has_office(s->genesis, &rules))
			e = err_set(
				text, ERR_FILE_EXISTS,
				"the network was founded without these rules "
				"for \"%s\"; omit --office, and use the app's "
				"page of offices or `office define`",
				rules.name);
	}
	s->wants_other_rules = e == ERR_FILE_EXISTS;
	return e;
}

static enum err check_offices(const struct genesis *g, struct err_text *text)
{
	const enum err e = genesis_check_offices(g, text);
	uint32_t named = 0;

	if (e || !g->governance.value[PARAM_MEMBERS_PROTECTION])
		return e;
	for (uint32_t i = 0; i < g->office_count; i++) {
		named += office_kind_of(g->offices[i].name) == OFFICE_NAMED;
		if (founder_check_rules(&g->governance, &g->offices[i], named,
					text))
			return ERR_GENESIS;
	}
	return ERR_OK;
}

enum err server_plan(struct server *s, struct err_text *text)
{
	char id[LIMIT_CHAIN_ID_BYTES + 1];
	enum err e;

	if (cli_option(s->cli, "successor-of"))
		return successor_site_plan(s, text);
	if (s->is_founded)
		return compare_offices(s, text);
	snprintf(id, sizeof(id), "%.*s", (int)LIMIT_CHAIN_ID_BYTES,
		 s->domain.name);
	e = setup_genesis(s->genesis, id, false, text);
	if (!e)
		e = new_network_decide(s->cli, s->genesis, text);
	if (!e)
		e = check_offices(s->genesis, text);
	if (!e && s->genesis->token.source)
		e = founding_check_endpoint(s->cli, &s->genesis->token, text);
	s->is_reviewed = review_is_attended(s->cli);
	/* The questions about a token end with their own review. */
	if (!e && s->is_reviewed && !s->genesis->token.source)
		e = review_confirm(s->cli, s->genesis, text);
	return e;
}

/* --- Writing --- */

static void put_settings(FILE *f, const struct server *s)
{
	const char *name = cli_option(s->cli, "name");
	/* Lost settings may have made a token's site private too. */
	const bool is_private = s->is_founded || !s->genesis->token.source ||
				new_network_is_private(s->genesis);

	fputs(CONFIG_HEADER "\n", f);
	if (s->domain.is_trial)
		fprintf(f, "listen: \"127.0.0.1:%u\"\n", s->peer_port);
	else
		fprintf(f, "listen: \"%s:%u\"\nadvertise: \"%s:%u\"\n",
			address_has_ipv6() ? "[::]" : "0.0.0.0", s->peer_port,
			s->domain.name, s->peer_port);
	if (is_private)
		fputs("strangers: refuse\n", f);
	if (s->genesis->token.source &&
	    s->genesis->protocol >= PROTOCOL_SITE_GRANTS)
		fprintf(f, "grant_sites: \"%s\"\n", s->domain.name);
	fprintf(f, "http:\n  listen: \"%s\"\n  hosts: [\"%s\"]\n", s->upstream,
		s->domain.name);
	if (is_private)
		fputs("  access: members\n", f);
	if (!s->domain.is_trial)
		fputs("  trusted_proxies: [127.0.0.1]\n", f);
	if (name) {
		fputs("site:\n  name: ", f);
		config_print_quoted(name, f);
		fputc('\n', f);
	}
}

/* The package's file has comments, and may have other settings. */
static enum err write_config(const struct server *s, struct err_text *text)
{
	char path[FILE_PATH_BYTES], *old = NULL, *yaml = NULL;
	struct config_set *trial = config_new();
	size_t size = 0;
	FILE *f = open_memstream(&yaml, &size);
	enum err e = file_path(path, s->cli->data_dir, "config.yaml");

	if (!f)
		mem_exhausted();
	if (!e && access(path, F_OK) == 0)
		e = text_read(&old, path, CONFIG_FILE_BYTES, text);
	if (!e && old)
		fprintf(f, "%s\n", old);
	put_settings(f, s);
	fclose(f);
	if (!e)
		e = config_load_text(trial, path, yaml, text);
	if (!e)
		e = config_file_replace(path, cli_bytes(yaml), text);
	config_free(&trial);
	free(yaml);
	free(old);
	return e;
}

/* Without a passphrase, because the service must start unattended. */
static enum err find_or_make_key(const struct server *s, const char *name,
				 struct public_key *out, struct err_text *text)
{
	struct secret_key *key;
	struct key_info info = {0};
	enum err e = keystore_info(&info, s->keys, name, text);

	*out = info.public_key;
	if (e != ERR_KEY_UNKNOWN)
		return e;
	key = secret_key_new();
	*out = *secret_key_public(key);
	e = keystore_create(s->keys, name, key, NULL, KEY_COST_MODERATE, text);
	secret_key_free(&key);
	return e;
}

/* An empty log is safe for any key, because nothing can have been signed for a
 * genesis that does not exist yet. */
static enum err prepare_sign_log(const struct server *s,
				 const struct public_key *node,
				 struct err_text *text)
{
	struct signlog_identity identity = {.key = *node};
	char path[FILE_PATH_BYTES];
	const enum err e = file_path(path, s->keys, "sign.log");

	if (e)
		return e;
	if (access(path, F_OK) != 0)
		return signlog_create(path, &identity, text);
	genesis_hash(&identity.genesis, s->genesis);
	return signlog_check(path, &identity, text);
}

static enum err add_first_member(struct server *s, struct err_text *text)
{
	struct public_key member;
	const enum err e = find_or_make_key(s, SERVER_LINK_KEY, &member, text);

	if (e)
		return e;
	s->genesis->registrars = (struct registrars){
		.count = 1, .members = {member}, .threshold = 1};
	return genesis_add_account(s->genesis, &member, 1, 0, "", text);
}

static enum err found(struct server *s, struct err_text *text)
{
	struct genesis *g = s->genesis;
	struct public_key node;
	enum err e = find_or_make_key(s, "node", &node, text);

	if (!e)
		e = genesis_add_validator(g, &node, NODE_WEIGHT, "", text);
	if (!e && (g->token.source || g->lineage.count == 0))
		e = g->token.source ? founding_add_endpoint(s->cli, &g->token,
							    NULL, text)
				    : add_first_member(s, text);
	if (!e)
		e = genesis_check(g, text);
	if (!e)
		e = preflight_genesis(g, text);
	if (!e)
		e = prepare_sign_log(s, &node, text);
	return e ? e : data_dir_finish(s->cli, g, &node, text);
}

static enum err write_passphrase(const struct server *s, struct err_text *text)
{
	char path[FILE_PATH_BYTES], line[2 * PASSPHRASE_BYTES + 1];
	uint8_t secret[PASSPHRASE_BYTES];
	enum err e = file_path(path, s->cli->data_dir, BACKUP_PASSPHRASE_FILE);

	if (e || access(path, F_OK) == 0)
		return e;
	random_bytes(secret, sizeof(secret));
	hex_encode(line, secret, sizeof(secret));
	line[sizeof(line) - 1] = '\n';
	e = file_create(path, line, sizeof(line), 0600, text);
	if (!e && s->is_founded)
		add_finding_warning(
			s->steps, "backup",
			"wrote a new passphrase to " BACKUP_PASSPHRASE_FILE
			"; earlier backups keep theirs");
	explicit_bzero(secret, sizeof(secret));
	explicit_bzero(line, sizeof(line));
	return e;
}

static enum err record_site(const struct server *s, struct err_text *text)
{
	const char *dir = s->cli->data_dir;
	struct config_set *set = site_config(dir);
	const enum err e = privacy_record(config_get(set), dir, text);

	config_free(&set);
	if (s->is_founded && !s->is_configured && !standby_is_drill(dir))
		add_finding_warning(
			s->steps, "config",
			"the site's settings were lost, so config.yaml has new "
			"settings for members only; add your own again, such "
			"as site.name and backup_copy");
	return e ? e : public_url_record(s->cli, s->url, s->steps, text);
}

enum err server_write(struct server *s, struct err_text *text)
{
	const bool is_new = !s->is_founded;
	enum err e = s->is_founded ? successor_site_make_way(s, text)
				   : data_dir_begin(s->cli, text);

	/* A failed restore may have left its marker. */
	if (!e && is_new)
		e = file_remove_tree(s->cli->data_dir, STANDBY_FILE, text);
	if (!e && !s->is_configured)
		e = write_config(s, text);
	if (!e && !s->is_founded)
		e = found(s, text);
	if (!e && !s->domain.is_trial)
		e = write_passphrase(s, text);
	return e ? e : record_site(s, text);
}
