#include "config/config.h"

#include "base/arena.h"
#include "base/assert.h"
#include "base/container.h"
#include "base/files.h"
#include "base/hidden_list.h"
#include "base/log.h"
#include "base/nearest.h"
#include "base/span.h"
#include "base/text.h"
#include "chain/rpc.h"
#include "config/config_outline.h"
#include "config/config_owner.h"
#include "config/config_peers.h"
#include "net/address.h"
#include "net/net.h"

#include <cyaml/cyaml.h>
#include <errno.h>
#include <grp.h>
#include <inttypes.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <unistd.h>

/* Stored configurations have this key, which is no setting. */
#define IGNORED_KEY	   "check_signatures"
#define ENVIRONMENT_PREFIX "BCAI_GOVD_"
#define NODE_NAME_MAX	   31u /* as much as a line of the log shows */
#define NODE_NAME_LETTERS                                                      \
	"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789._-"

enum kind { KIND_TEXT, KIND_NUMBER, KIND_LIST, KIND_CHAINS };

/* The keys "metrics.KEY", in the form of the next table. */
#define METRICS_TABLE(X)                                                       \
	X(listen, TEXT, "", 0, 0, "")                                          \
	X(allow, TEXT, "", 0, 0, "")

/* X(key, kind, default, least, most, words). Numbers are held to least..most;
 * texts to the words, when there are any. */
#define CONFIG_TABLE(X)                                                        \
	X(data_dir, TEXT, "", 0, 0, "")                                        \
	X(listen, TEXT, "127.0.0.1:0", 0, 0, "")                               \
	X(advertise, TEXT, "", 0, 0, "")                                       \
	X(bootstrap, LIST, "", 0, 0, "")                                       \
	X(sentries, LIST, "", 0, 0, "")                                        \
	X(sentry_for, LIST, "", 0, 0, "")                                      \
	X(role, TEXT, "auto", 0, 0, "auto observer")                           \
	X(owner, TEXT, "", 0, 0, "")                                           \
	X(strangers, TEXT, "allow", 0, 0, "allow refuse")                      \
	X(grant_sites, TEXT, "", 0, 0, "")                                     \
	X(clock_jumps, TEXT, "auto", 0, 0, "warn auto wait")                   \
	X(keep, TEXT, "all", 0, 0, "")                                         \
	X(vote_signatures, TEXT, "keep", 0, 0, "keep discard")                 \
	X(log_level, TEXT, "info", 0, 0, "")                                   \
	X(log_format, TEXT, "text", 0, 0, "text json")                         \
	X(log_file, TEXT, "", 0, 0, "")                                        \
	X(node_name, TEXT, "", 0, 0, "")                                       \
	X(socket, TEXT, "", 0, 0, "")                                          \
	X(socket_ro, TEXT, "", 0, 0, "")                                       \
	X(socket_group, TEXT, "", 0, 0, "")                                    \
	X(passphrase_file, TEXT, "", 0, 0, "")                                 \
	X(token_pin_file, TEXT, "", 0, 0, "")                                  \
	X(backup_copy, TEXT, "", 0, 0, "")                                     \
	X(backup_list, TEXT, "", 0, 0, "")                                     \
	X(alert_drill_s, NUMBER, "0", 0, 3600, "")                             \
	X(workers, NUMBER, "0", 0, 256, "")                                    \
	X(batch_age_ms, NUMBER, "0", 0, 1000, "")                              \
	X(batch_bytes, NUMBER, "262144", 1024, 458752, "")                     \
	X(batch_txs, NUMBER, "1024", 1, 4096, "")                              \
	X(pool_bytes, NUMBER, "67108864", 1048576, 4294967296, "")             \
	X(account_rate, NUMBER, "1000", 0, 1000000, "")                        \
	X(connection_rate, NUMBER, "50000", 0, 1000000, "")                    \
	X(write_bytes, NUMBER, "268435456", 65536, 4294967296, "")             \
	X(closing_ballots, NUMBER, "16384", 0, 4294967296, "")                 \
	X(main_chain, CHAINS, "", 0, 0, "")

/* The keys "http.KEY"; a file may also have them in a mapping `http`. */
#define HTTP_TABLE(X)                                                          \
	X(listen, TEXT, "", 0, 0, "")                                          \
	X(cert, TEXT, "", 0, 0, "")                                            \
	X(key, TEXT, "", 0, 0, "")                                             \
	X(hosts, TEXT, "", 0, 0, "")                                           \
	X(access, TEXT, "public", 0, 0, "public members")                      \
	X(readers, TEXT, "", 0, 0, "")                                         \
	X(trusted_proxies, TEXT, "", 0, 0, "")                                 \
	X(web_root, TEXT, "", 0, 0, "")                                        \
	X(connections, NUMBER, "30000", 1, 1000000, "")                        \
	X(idle_connections, NUMBER, "1792", 0, 1000000, "")                    \
	X(timeout_ms, NUMBER, "15000", 100, 600000, "")                        \
	X(client_connections, NUMBER, "8192", 0, 1000000, "")                  \
	X(prefix_connections, NUMBER, "16384", 0, 1000000, "")                 \
	X(client_rate, NUMBER, "2000", 0, 1000000, "")                         \
	X(prefix_rate, NUMBER, "4000", 0, 1000000, "")                         \
	X(submit_rate, NUMBER, "300", 0, 1000000, "")

/* The same for "alerts.KEY". */
#define ALERTS_TABLE(X)                                                        \
	X(command, TEXT, "", 0, 0, "")                                         \
	X(webhook, TEXT, "", 0, 0, "")                                         \
	X(format, TEXT, "alertmanager", 0, 0,                                  \
	  "alertmanager slack discord google-chat matrix hookshot ntfy")       \
	X(ping, TEXT, "", 0, 0, "")                                            \
	X(severity, TEXT, "info", 0, 0, "info warning critical")               \
	X(omit, TEXT, "", 0, 0, "")                                            \
	X(repeat, TEXT, "4h", 0, 0, "")                                        \
	X(ping_every, TEXT, "1m", 0, 0, "")                                    \
	X(timeout_ms, NUMBER, "30000", 100, 120000, "")

/* The same for "site.KEY". The HTTP listener validates all but `hidden`. */
#define SITE_TABLE(X)                                                          \
	X(name, TEXT, "", 0, 0, "")                                            \
	X(logo, TEXT, "", 0, 0, "")                                            \
	X(welcome, TEXT, "", 0, 0, "")                                         \
	X(contact, TEXT, "", 0, 0, "")                                         \
	X(privacy_url, TEXT, "", 0, 0, "")                                     \
	X(hidden, TEXT, "", 0, 0, "")

enum config_key {
#define CONFIG_ENUM(key, ...) KEY_##key,
	CONFIG_TABLE(CONFIG_ENUM)
#undef CONFIG_ENUM
#define METRICS_ENUM(key, ...) KEY_metrics_##key,
		METRICS_TABLE(METRICS_ENUM)
#undef METRICS_ENUM
#define HTTP_ENUM(key, ...) KEY_http_##key,
			HTTP_TABLE(HTTP_ENUM)
#undef HTTP_ENUM
#define ALERTS_ENUM(key, ...) KEY_alerts_##key,
				ALERTS_TABLE(ALERTS_ENUM)
#undef ALERTS_ENUM
					KEY_dashboard_nodes,
#define SITE_ENUM(key, ...) KEY_site_##key,
	SITE_TABLE(SITE_ENUM)
#undef SITE_ENUM
		KEY_COUNT
};

struct config_row {
	const char *key;
	enum kind kind;
	const char *value; /* default */
	uint64_t least, most;
	const char *words;
};

static const struct config_row ROWS[KEY_COUNT] = {
#define CONFIG_ROW(key, kind, value, least, most, words)                       \
	{#key, KIND_##kind, value, UINT64_C(least), UINT64_C(most), words},
	CONFIG_TABLE(CONFIG_ROW)
#define METRICS_ROW(key, ...) CONFIG_ROW(metrics.key, __VA_ARGS__)
		METRICS_TABLE(METRICS_ROW)
#undef METRICS_ROW
#define HTTP_ROW(key, ...) CONFIG_ROW(http.key, __VA_ARGS__)
			HTTP_TABLE(HTTP_ROW)
#undef HTTP_ROW
#define ALERTS_ROW(key, ...) CONFIG_ROW(alerts.key, __VA_ARGS__)
				ALERTS_TABLE(ALERTS_ROW)
#undef ALERTS_ROW
					CONFIG_ROW(dashboard.nodes, TEXT, "", 0,
						   0, "")
#define SITE_ROW(key, ...) CONFIG_ROW(site.key, __VA_ARGS__)
						SITE_TABLE(SITE_ROW)
#undef SITE_ROW
#undef CONFIG_ROW
};

/* The keys from `first` up to `end` may stand in a mapping of that name. */
static const struct section {
	const char *name;
	int first, end;
} SECTIONS[] = {
	{"metrics", KEY_metrics_listen, KEY_http_listen},
	{"http", KEY_http_listen, KEY_alerts_command},
	{"alerts", KEY_alerts_command, KEY_dashboard_nodes},
	{"dashboard", KEY_dashboard_nodes, KEY_site_name},
	{"site", KEY_site_name, KEY_COUNT},
};
#define SECTION_COUNT (sizeof(SECTIONS) / sizeof(SECTIONS[0]))

static const char *const SOURCE_NAMES[] = {"default", "file", "environment",
					   "flag"};

struct config_set {
	struct config config;
	enum config_source source[KEY_COUNT];
	struct err_text warning;
};

static void *field(struct config *c, enum config_key key)
{
	void *const fields[KEY_COUNT] = {
#define CONFIG_FIELD(name, ...) [KEY_##name] = &c->name,
		CONFIG_TABLE(CONFIG_FIELD)
#undef CONFIG_FIELD
#define METRICS_FIELD(name, ...) [KEY_metrics_##name] = &c->metrics.name,
			METRICS_TABLE(METRICS_FIELD)
#undef METRICS_FIELD
#define HTTP_FIELD(name, ...) [KEY_http_##name] = &c->http.name,
				HTTP_TABLE(HTTP_FIELD)
#undef HTTP_FIELD
#define ALERTS_FIELD(name, ...) [KEY_alerts_##name] = &c->alerts.name,
					ALERTS_TABLE(ALERTS_FIELD)
#undef ALERTS_FIELD
						[KEY_dashboard_nodes] =
							&c->http.dashboard_nodes,
#define SITE_FIELD(key, ...) [KEY_site_##key] = &c->http.site.key,
		SITE_TABLE(SITE_FIELD)
#undef SITE_FIELD
	};

	return fields[key];
}

static bool is_scalar(enum config_key key)
{
	return ROWS[key].kind == KIND_TEXT || ROWS[key].kind == KIND_NUMBER;
}

static const char *member_name(int key)
{
	return strchr(ROWS[key].key, '.') + 1;
}

static const char *nearest_key(const char *word)
{
	const char *best = ROWS[0].key;
	size_t least;

	for (int i = 1; i < KEY_COUNT; i++) {
		if (nearest_distance(word, ROWS[i].key) <
		    nearest_distance(word, best))
			best = ROWS[i].key;
	}
	for (unsigned i = 0; config_chain_member(i); i++) {
		if (nearest_distance(word, config_chain_member(i)) <
		    nearest_distance(word, best))
			best = config_chain_member(i);
	}
	least = nearest_distance(word, best);
	for (int i = SECTIONS[0].first; i < KEY_COUNT; i++) {
		if (nearest_distance(word, member_name(i)) < least) {
			least = nearest_distance(word, member_name(i));
			best = ROWS[i].key;
		}
	}
	for (size_t i = 0; i < SECTION_COUNT; i++) {
		if (nearest_distance(word, SECTIONS[i].name) < least) {
			least = nearest_distance(word, SECTIONS[i].name);
			best = SECTIONS[i].name;
		}
	}
	return best;
}

static bool is_one_of(const char *value, const char *words)
{
	size_t size = strlen(value);

	for (const char *at = words; *at;) {
		size_t word = strcspn(at, " ");

		if (word == size && memcmp(at, value, size) == 0)
			return true;
		at += word + strspn(at + word, " ");
	}
	return false;
}

static char *copy_text(const char *value)
{
	return mem_copy(value, strlen(value) + 1);
}

static enum err parse_keep(uint64_t *out, const char *value,
			   struct err_text *text)
{
	uint64_t ms = 0;

	if (strcmp(value, "all") != 0 && !span_parse(&ms, value))
		return err_set(text, ERR_CONFIG,
			       "keep: \"%.32s\" is neither \"all\" nor a "
			       "duration such as 90d (days), 12h or 45s",
			       value);
	/* Months read as minutes would cost nearly all history. */
	if (value[strlen(value) - 1] == 'm')
		return err_set(text, ERR_CONFIG,
			       "keep: \"%.32s\" is ambiguous: write %llud for "
			       "months, or %llus for minutes",
			       value, ms / 60000 * 30ull, ms / 1000ull);
	*out = ms;
	return ERR_OK;
}

static bool is_url(enum config_key key)
{
	return key == KEY_alerts_webhook || key == KEY_alerts_ping;
}

/* An address may be a secret: it is not repeated. */
static enum err check_alerts(enum config_key key, const char *value,
			     struct err_text *text)
{
	const bool may_be_never = key == KEY_alerts_repeat;
	uint64_t ms;

	if (is_url(key) && value[0] && !config_is_url(value))
		return err_set(text, ERR_CONFIG,
			       "%s: the URL must have the form http://HOST… or "
			       "https://HOST…",
			       ROWS[key].key);
	if (key == KEY_alerts_command && value[0] &&
	    (value[0] != '/' || strstr(value, "://")))
		return err_set(text, ERR_CONFIG,
			       "alerts.command: the value must be the absolute "
			       "path of a program; put a command with "
			       "arguments into a script");
	if ((may_be_never || key == KEY_alerts_ping_every) &&
	    !(may_be_never && strcmp(value, "never") == 0) &&
	    !span_parse(&ms, value))
		return err_set(text, ERR_CONFIG,
			       "%s: \"%.32s\" is not a duration such as 4h, "
			       "30m or 45s%s",
			       ROWS[key].key, value,
			       may_be_never ? ", or never" : "");
	return ERR_OK;
}

static enum err check_hidden(const char *value, struct err_text *text)
{
	struct hidden_list list;
	const enum err e = hidden_list_parse(&list, value, text);

	free(list.entries);
	return e;
}

static enum err set_text(struct config_set *set, enum config_key key,
			 const char *value, struct err_text *text)
{
	char **to = field(&set->config, key);

	if (ROWS[key].words[0] && !is_one_of(value, ROWS[key].words))
		return err_set(text, ERR_CONFIG, "%s: \"%s\" is not one of: %s",
			       ROWS[key].key, value, ROWS[key].words);
	if (key == KEY_keep && parse_keep(&set->config.keep_ms, value, text))
		return ERR_CONFIG;
	if (check_alerts(key, value, text))
		return ERR_CONFIG;
	if (key == KEY_site_hidden && check_hidden(value, text))
		return ERR_CONFIG;
	free(*to);
	*to = copy_text(value);
	return ERR_OK;
}

static enum err set_number(struct config_set *set, enum config_key key,
			   const char *value, struct err_text *text)
{
	const struct config_row *row = &ROWS[key];
	uint64_t *to = field(&set->config, key);
	const uint64_t unit_ms = span_unit_of(row->key);
	uint64_t v;
	char *end;
	bool is_valid;

	errno = 0;
	v = strtoull(value, &end, 10);
	is_valid = (!errno && end != value && !*end && value[0] != '-') ||
		   (unit_ms && span_parse_in(&v, value, unit_ms));
	if (!is_valid || v < row->least || v > row->most)
		return err_set(text, ERR_CONFIG,
			       "%s: \"%.64s\" is not a number from %" PRIu64
			       " to %" PRIu64 "%s",
			       row->key, value, row->least, row->most,
			       unit_ms ? SPAN_HINT : "");
	*to = v;
	return ERR_OK;
}

static enum err add_to_list(struct config_set *set, enum config_key key,
			    const char *value, struct err_text *text)
{
	struct config_list *list = field(&set->config, key);

	if (list->count == CONFIG_BOOTSTRAP_MAX)
		return err_set(text, ERR_CONFIG, "%s: more than %u peers",
			       ROWS[key].key, CONFIG_BOOTSTRAP_MAX);
	list->items[list->count++] = copy_text(value);
	return ERR_OK;
}

static void free_list(struct config_list *list)
{
	for (unsigned i = 0; i < list->count; i++)
		free(list->items[i]);
}

/* Takes the entry. */
static enum err add_chain(struct config_set *set, struct config_chain *chain,
			  struct err_text *text)
{
	struct config *c = &set->config;
	enum err e = ERR_OK;

	if (c->main_chain_count == CONFIG_CHAINS_MAX)
		e = err_set(text, ERR_CONFIG, "main_chain: more than %u chains",
			    CONFIG_CHAINS_MAX);
	for (unsigned i = 0; e == ERR_OK && i < c->main_chain_count; i++) {
		if (c->main_chain[i]->chain_id == chain->chain_id)
			e = err_set(text, ERR_CONFIG,
				    "main_chain: chain_id %" PRIu64
				    " is listed twice",
				    chain->chain_id);
	}
	if (e != ERR_OK)
		config_chain_free(&chain);
	else
		c->main_chain[c->main_chain_count++] = chain;
	return e;
}

static enum err add_chain_line(struct config_set *set, const char *value,
			       struct err_text *text)
{
	struct config_chain *chain;
	struct err_text problem;
	enum err e = config_chain_parse(&chain, value, &problem);

	return e ? err_set(text, e, "main_chain: %s", problem.text)
		 : add_chain(set, chain, text);
}

static int find_key(const char *key)
{
	for (int i = 0; i < KEY_COUNT; i++) {
		if (strcmp(ROWS[i].key, key) == 0)
			return i;
	}
	return -1;
}

bool config_is_overridden(const struct config_set *set, const char *key)
{
	const int i = find_key(key);

	return i >= 0 && set->source[i] > CONFIG_FILE;
}

bool config_is_default(const struct config_set *set, const char *key)
{
	const int i = find_key(key);

	return i >= 0 && set->source[i] == CONFIG_DEFAULT;
}

bool config_limits_of(struct config_limits *out, const char *key)
{
	const int i = find_key(key);

	if (i < 0)
		return config_chain_limits_of(out, key);
	*out = (struct config_limits){ROWS[i].value, ROWS[i].least,
				      ROWS[i].most};
	return true;
}

/* A refusal quotes what it refuses, and a URL in the wrong place is a secret
 * all the same. Returns `e`. */
static enum err without_url(struct err_text *text, enum err e)
{
	char *quoted = e && text ? strchr(text->text, '"') : NULL;
	char *url = quoted ? strstr(quoted, "://") : NULL, *end;

	if (!url)
		return e;
	url += strlen("://");
	end = quoted + 1 + strcspn(quoted + 1, "\"");
	if (url < end)
		memmove(url, end, strlen(end) + 1);
	return e;
}

enum err config_set_value(struct config_set *set, const char *key,
			  const char *value, enum config_source source,
			  struct err_text *text)
{
	int i = find_key(key);
	enum err e = ERR_OK;

	if (strcmp(key, IGNORED_KEY) == 0)
		return ERR_OK;
	if (i < 0) {
		e = err_set(text, ERR_CONFIG,
			    "unknown key \"%s\"; did you mean \"%s\"?", key,
			    nearest_key(key));
		return without_url(text, e);
	}
	switch (ROWS[i].kind) {
	case KIND_TEXT:
		e = set_text(set, (enum config_key)i, value, text);
		break;
	case KIND_NUMBER:
		e = set_number(set, (enum config_key)i, value, text);
		break;
	case KIND_LIST:
		e = add_to_list(set, (enum config_key)i, value, text);
		break;
	case KIND_CHAINS:
		e = add_chain_line(set, value, text);
		break;
	}
	if (e == ERR_OK)
		set->source[i] = source;
	return without_url(text, e);
}

struct config_set *config_new(void)
{
	struct config_set *set = mem_alloc(sizeof(*set));

	for (int i = 0; i < KEY_COUNT; i++) {
		enum err e = ERR_OK;

		if (is_scalar((enum config_key)i))
			e = config_set_value(set, ROWS[i].key, ROWS[i].value,
					     CONFIG_DEFAULT, NULL);
		/* An empty word list admits the empty default. */
		assert(e == ERR_OK);
	}
	return set;
}

void config_free(struct config_set **pset)
{
	struct config_set *set = *pset;

	if (!set)
		return;
	for (int i = 0; i < KEY_COUNT; i++) {
		if (ROWS[i].kind == KIND_TEXT)
			free(*(char **)field(&set->config, (enum config_key)i));
		if (ROWS[i].kind == KIND_LIST)
			free_list(field(&set->config, (enum config_key)i));
	}
	for (unsigned i = 0; i < set->config.main_chain_count; i++)
		config_chain_free(&set->config.main_chain[i]);
	free(set);
	*pset = NULL;
}

const struct config *config_get(const struct config_set *set)
{
	return &set->config;
}

const char *config_warning(const struct config_set *set)
{
	return set->warning.text[0] ? set->warning.text : NULL;
}

struct file_section {
	struct file_member {
		char *value;
		char **list;
		unsigned count;
	} members[KEY_COUNT];
};

/* The file as libcyaml reads it: every scalar a string, so that one setter
 * checks values wherever they come from. */
struct file_config {
	char *value[KEY_COUNT];
	char **list[KEY_COUNT];
	unsigned list_count[KEY_COUNT];
	struct config_chain_file *chains;
	unsigned chain_count;
	struct file_section
		*sections[SECTION_COUNT]; /* NULL: absent or empty */
};

static const cyaml_schema_value_t LIST_ENTRY = {
	CYAML_VALUE_STRING(CYAML_FLAG_POINTER, char, 1,
			   PEER_KEY_BYTES + NET_ADDRESS_BYTES),
};

static bool is_listed(int key)
{
	return key == KEY_metrics_allow || key == KEY_http_hosts ||
	       key == KEY_http_trusted_proxies || key == KEY_alerts_omit ||
	       key == KEY_dashboard_nodes || key == KEY_http_readers ||
	       key == KEY_site_hidden;
}

static unsigned entries_max(int key)
{
	return key == KEY_site_hidden ? HIDDEN_ENTRIES_MAX
				      : CONFIG_BOOTSTRAP_MAX;
}

/* Outside its section, site.hidden is either a list or one text. */
static bool is_sequence(const struct outline *outline, int key)
{
	const struct outline_key *place =
		outline_find(outline, "%s", ROWS[key].key);

	return ROWS[key].kind == KIND_LIST ||
	       (key == KEY_site_hidden && place && place->is_list);
}

static void fill_section(const struct section *s, cyaml_schema_field_t *mapping,
			 cyaml_schema_field_t *members)
{
	static const cyaml_schema_field_t TEXT = CYAML_FIELD_STRING_PTR(
		"", CYAML_FLAG_OPTIONAL, struct file_member, value, 0, 4096);
	static const cyaml_schema_field_t LIST = CYAML_FIELD_SEQUENCE_COUNT(
		"", CYAML_FLAG_POINTER_NULL_STR | CYAML_FLAG_OPTIONAL,
		struct file_member, list, count, &LIST_ENTRY, 0, 64);

	*mapping = (cyaml_schema_field_t)CYAML_FIELD_MAPPING_PTR(
		s->name, CYAML_FLAG_OPTIONAL | CYAML_FLAG_POINTER_NULL_STR,
		struct file_config, sections[0], members);
	mapping->data_offset +=
		(uint32_t)((size_t)(s - SECTIONS) * sizeof(void *));
	for (int i = s->first; i < s->end; i++, members++) {
		const uint32_t at =
			(uint32_t)((size_t)i * sizeof(struct file_member));

		*members = is_listed(i) ? LIST : TEXT;
		if (is_listed(i))
			members->value.sequence.max = entries_max(i);
		members->key = member_name(i);
		members->data_offset += at;
		members->count_offset += at;
	}
}

static void fill_schema(cyaml_schema_field_t fields[KEY_COUNT],
			const struct outline *outline)
{
	for (int i = 0; i < KEY_COUNT; i++) {
		cyaml_schema_field_t *f = &fields[i];

		f->key = ROWS[i].key;
		f->value.flags = CYAML_FLAG_OPTIONAL |
				 (is_scalar((enum config_key)i)
					  ? CYAML_FLAG_POINTER
					  : CYAML_FLAG_POINTER_NULL_STR);
		f->data_offset =
			(uint32_t)(offsetof(struct file_config, value) +
				   (size_t)i * sizeof(char *));
		if (is_sequence(outline, i)) {
			f->value.type = CYAML_SEQUENCE;
			f->value.data_size = sizeof(char *);
			f->value.sequence.entry = &LIST_ENTRY;
			f->value.sequence.max = entries_max(i);
			f->data_offset =
				(uint32_t)(offsetof(struct file_config, list) +
					   (size_t)i * sizeof(char **));
			f->count_offset =
				(uint32_t)(offsetof(struct file_config,
						    list_count) +
					   (size_t)i * sizeof(unsigned));
			f->count_size = sizeof(unsigned);
		} else if (ROWS[i].kind == KIND_CHAINS) {
			f->value.type = CYAML_SEQUENCE;
			f->value.data_size = sizeof(struct config_chain_file);
			f->value.sequence.entry = &CONFIG_CHAIN_SCHEMA;
			f->value.sequence.max = CONFIG_CHAINS_MAX;
			f->data_offset = offsetof(struct file_config, chains);
			f->count_offset =
				offsetof(struct file_config, chain_count);
			f->count_size = sizeof(unsigned);
		} else {
			f->value.type = CYAML_STRING;
			f->value.data_size = sizeof(char);
			f->value.string.max = 4096;
		}
	}
}

/* Collect the reason and the backtrace that libcyaml logs. Each line is cut,
 * because the reason can quote a long value. */
static void gather(cyaml_log_t level, void *ctx, const char *format,
		   va_list args)
{
	struct err_text *said = ctx;
	size_t n = strlen(said->text);
	char line[ERR_TEXT_BYTES / 2];

	(void)level;
	vsnprintf(line, sizeof(line), format, args);
	snprintf(said->text + n, sizeof(said->text) - n, "%.*s\n",
		 (int)strcspn(line, "\n"), line);
}

struct source {
	const char *path, *yaml;
	const struct outline *outline;
};

/* Prefix `problem` with the position of `key`, which may be NULL. */
static enum err key_problem(struct err_text *text, const struct source *from,
			    const struct outline_key *key, const char *problem)
{
	if (!key)
		return err_set(text, ERR_CONFIG, "%s: %s", from->path, problem);
	return err_set(text, ERR_CONFIG, "%s: line %u, column %u: %s",
		       from->path, key->line, key->column, problem);
}

/* The key of this name that is nearest to `line`, or NULL. */
static const struct outline_key *key_near(const struct source *from,
					  const char *name, unsigned line)
{
	const struct outline_key *best = NULL;

	for (unsigned i = 0; i < from->outline->count; i++) {
		const struct outline_key *key = &from->outline->keys[i];

		if (strcmp(outline_name(key), name) == 0 &&
		    (!best || abs((int)(key->line - line)) <
				      abs((int)(best->line - line))))
			best = key;
	}
	return best;
}

/* Describe the limit on a value or list that `key` exceeds, if `reason` is
 * about one. */
static bool describe_limit(struct err_text *out, const struct outline_key *key,
			   const char *reason)
{
	static const char LENGTH[] = "STRING length > ";
	static const char ENTRIES[] = "Excessive entries (";
	const char *length = strstr(reason, LENGTH);
	const char *entries = strstr(reason, ENTRIES);

	if (length)
		err_set(out, ERR_CONFIG,
			"%s: the value is too long: it has %zu bytes, and the "
			"limit is %lu",
			outline_name(key), key->bytes,
			strtoul(length + strlen(LENGTH), NULL, 10));
	else if (entries)
		err_set(out, ERR_CONFIG,
			"%s: the list is too long: it has %u entries, and the "
			"limit is %lu",
			outline_name(key), key->items,
			strtoul(entries + strlen(ENTRIES), NULL, 10));
	return length || entries;
}

#define LIBYAML "libyaml: "

/* What libcyaml calls it, and what it means to who wrote the file. */
static const struct {
	const char *said, *means;
} MEANINGS[] = {
	{"Expecting STRING", "expected a single value"},
	{"Expecting SEQUENCE",
	 "expected a list, with lines of the form \"  - VALUE\""},
	{"Expecting MAPPING", "expected lines of the form \"KEY: VALUE\""},
	{"Mapping field already seen", "duplicate key"},
	{"STRING length <", "an entry of the list is empty"},
	{"STRING length", "the value is too long"},
	{"Excessive entries", "the list is too long"},
	{LIBYAML, "invalid YAML: "},
};

/* "Load: REASON" and, lower down, "in mapping field 'KEY' (line: 2, column:
 * 10)". */
static enum err file_problem(struct err_text *text, const struct source *from,
			     char *said)
{
	static const char UNEXPECTED[] = "Unexpected key: ";
	const char *at = strstr(said, "(line: "), *detail = "";
	const char *unknown = strstr(said, UNEXPECTED), *means;
	const char *where = "line", *in_field = strstr(said, "field '");
	const struct outline_key *key = NULL;
	char name[OUTLINE_PATH_BYTES];
	struct err_text problem;
	unsigned line = 0, column = 0;
	size_t i = 0, n = sizeof(MEANINGS) / sizeof(MEANINGS[0]);

	if (at && sscanf(at, "(line: %u, column: %u)", &line, &column) != 2)
		line = 0;
	if (in_field && sscanf(in_field, "field '%64[^']", name) == 1)
		key = key_near(from, name, line);
	said[strcspn(said, "\n")] = '\0';
	if (unknown) {
		unknown += strlen(UNEXPECTED);
		err_set(&problem, ERR_CONFIG,
			"unknown key \"%.64s\"; did you mean \"%s\"?", unknown,
			nearest_key(unknown));
		(void)without_url(&problem, ERR_CONFIG);
		return key_problem(text, from, key_near(from, unknown, line),
				   problem.text);
	}
	if (key && describe_limit(&problem, key, said))
		return key_problem(text, from, key, problem.text);
	while (i < n && !strstr(said, MEANINGS[i].said))
		i++;
	means = i < n ? MEANINGS[i].means : said;
	/* What libyaml stumbles over comes after what was read last. */
	if (i < n && strcmp(MEANINGS[i].said, LIBYAML) == 0) {
		detail = strstr(said, LIBYAML) + strlen(LIBYAML);
		where = "after line";
	} else if (key) {
		err_set(&problem, ERR_CONFIG, "%s: %s", name, means);
		means = problem.text;
	}
	if (line == 0)
		return err_set(text, ERR_CONFIG, "%s: %s%s", from->path, means,
			       detail);
	return err_set(text, ERR_CONFIG, "%s: %s %u, column %u: %s%s",
		       from->path, where, line, column, means, detail);
}

static enum err file_value(struct config_set *set, const struct source *from,
			   const char *key, const char *value,
			   struct err_text *text)
{
	struct err_text problem;

	if (!config_set_value(set, key, value, CONFIG_FILE, &problem))
		return ERR_OK;
	return key_problem(text, from, outline_find(from->outline, "%s", key),
			   problem.text);
}

static enum err file_chain(struct config_set *set, const struct source *from,
			   const struct config_chain_file *entry,
			   unsigned number, struct err_text *text)
{
	struct config_chain_file given = *entry;
	const struct outline_key *key = NULL;
	struct config_chain *chain;
	struct err_text problem, all;
	enum err e;

	for (unsigned i = 0; i < CONFIG_CHAIN_VALUES; i++)
		given.value[i] = outline_value(
			outline_find(from->outline, "main_chain/%u/%s", number,
				     config_chain_member(i)),
			given.value[i]);
	e = config_chain_take(&chain, &given, &problem);
	if (e != ERR_OK) {
		err_set(&all, e, "main_chain, entry %u: %s", number,
			problem.text);
		/* The problem starts with the name of its key. */
		key = outline_find(from->outline, "main_chain/%u/%.*s", number,
				   (int)strcspn(problem.text, ": "),
				   problem.text);
	} else {
		e = add_chain(set, chain, &all);
	}
	set->source[KEY_main_chain] = CONFIG_FILE;
	if (!key)
		key = outline_find(from->outline, "main_chain");
	return e ? key_problem(text, from, key, all.text) : ERR_OK;
}

/* The value of a key outside the sections; NULL if it is absent or null. */
static const char *top_value(const struct source *from,
			     const struct file_config *file, int key)
{
	return outline_value(outline_find(from->outline, "%s", ROWS[key].key),
			     file->value[key]);
}

/* A list becomes one text with commas, as a flag would give it. */
static enum err set_joined(struct config_set *set, const struct source *from,
			   const struct outline_key *place,
			   const struct file_member *m, int key,
			   struct err_text *text)
{
	struct err_text problem;
	char *value = NULL;
	size_t size;
	FILE *f = open_memstream(&value, &size);
	enum err e;

	assert(f);
	fputs(m->value ? m->value : "", f);
	for (unsigned i = 0; i < m->count; i++)
		fprintf(f, "%s%s", i ? "," : "", m->list[i]);
	fclose(f);
	e = config_set_value(set, ROWS[key].key, value, CONFIG_FILE, &problem);
	free(value);
	return e ? key_problem(text, from, place, problem.text) : ERR_OK;
}

static enum err file_member(struct config_set *set, const struct source *from,
			    const struct file_config *file,
			    const struct file_member *m, int key,
			    struct err_text *text)
{
	const struct outline_key *place = outline_find(
		from->outline, "%.*s/%s", (int)strcspn(ROWS[key].key, "."),
		ROWS[key].key, member_name(key));
	struct err_text problem;

	if (!outline_value(place, m->value) && !m->count)
		return ERR_OK;
	if (top_value(from, file, key) || file->list_count[key] > 0) {
		err_set(&problem, ERR_CONFIG,
			"duplicate key: it is also set in the section %.*s",
			(int)strcspn(ROWS[key].key, "."), ROWS[key].key);
		return key_problem(
			text, from,
			outline_find(from->outline, "%s", ROWS[key].key),
			problem.text);
	}
	return set_joined(set, from, place, m, key, text);
}

static enum err file_list(struct config_set *set, const struct source *from,
			  const struct file_config *file, int key,
			  struct err_text *text)
{
	const struct file_member m = {NULL, file->list[key],
				      file->list_count[key]};
	enum err e = ERR_OK;

	if (is_listed(key))
		return set_joined(
			set, from,
			outline_find(from->outline, "%s", ROWS[key].key), &m,
			key, text);
	for (unsigned i = 0; e == ERR_OK && i < m.count; i++)
		e = file_value(set, from, ROWS[key].key, m.list[i], text);
	return e;
}

static enum err apply_file(struct config_set *set, const struct source *from,
			   const struct file_config *file,
			   struct err_text *text)
{
	enum err e = ERR_OK;

	for (int i = 0; e == ERR_OK && i < KEY_COUNT; i++) {
		if (is_scalar((enum config_key)i) && top_value(from, file, i))
			e = file_value(set, from, ROWS[i].key, file->value[i],
				       text);
		else if (file->list_count[i] > 0)
			e = file_list(set, from, file, i, text);
	}
	for (unsigned i = 0; e == ERR_OK && i < file->chain_count; i++)
		e = file_chain(set, from, &file->chains[i], i + 1, text);
	for (size_t s = 0; s < SECTION_COUNT; s++) {
		const struct file_section *below = file->sections[s];

		for (int i = SECTIONS[s].first;
		     below && e == ERR_OK && i < SECTIONS[s].end; i++)
			e = file_member(set, from, file, &below->members[i], i,
					text);
	}
	return e;
}

static enum err load_yaml(struct config_set *set, const struct source *from,
			  struct err_text *text)
{
	cyaml_schema_field_t fields[KEY_COUNT + SECTION_COUNT + 2] = {0};
	cyaml_schema_field_t members[SECTION_COUNT][KEY_COUNT] = {0};
	const cyaml_schema_value_t top = {
		CYAML_VALUE_MAPPING(CYAML_FLAG_POINTER, struct file_config,
				    fields),
	};
	struct err_text said = {""};
	const cyaml_config_t how = {
		.log_fn = gather,
		.log_ctx = &said,
		.log_level = CYAML_LOG_ERROR,
		.mem_fn = cyaml_mem,
	};
	struct file_config *file = NULL;
	cyaml_err_t failed;
	enum err e;

	fill_schema(fields, from->outline);
	for (size_t i = 0; i < SECTION_COUNT; i++)
		fill_section(&SECTIONS[i], &fields[KEY_COUNT + i], members[i]);
	fields[KEY_COUNT + SECTION_COUNT] =
		(cyaml_schema_field_t)CYAML_FIELD_IGNORE(IGNORED_KEY,
							 CYAML_FLAG_OPTIONAL);
	failed =
		cyaml_load_data((const uint8_t *)from->yaml, strlen(from->yaml),
				&how, &top, (cyaml_data_t **)&file, NULL);
	if (failed != CYAML_OK) {
		if (!said.text[0])
			err_set(&said, ERR_CONFIG, "%s",
				cyaml_strerror(failed));
		return file_problem(text, from, said.text);
	}
	if (!file)
		return ERR_OK; /* An empty file says nothing. */
	e = apply_file(set, from, file, text);
	cyaml_free(&how, &top, file, 0);
	return e;
}

/* "listen" is valid both in a section and outside, so a missing indentation
 * moves the peer port. It is only a warning, because the section may be empty
 * on purpose. */
static void check_indentation(struct config_set *set, const struct outline *o)
{
	for (unsigned i = 1; i < o->count; i++) {
		const struct outline_key *above = &o->keys[i - 1];
		const struct outline_key *key = &o->keys[i];
		char name[2 * OUTLINE_PATH_BYTES];

		if (!above->is_null || above->bytes > 0)
			continue;
		snprintf(name, sizeof(name), "%s.%s", above->path, key->path);
		if (strcmp(nearest_key(name), name) == 0)
			(void)err_set(&set->warning, ERR_CONFIG,
				      "line %u of the configuration sets "
				      "\"%s\" and leaves the section above it "
				      "empty; indent the line to set \"%s\"",
				      key->line, key->path, name);
	}
}

enum err config_load_text(struct config_set *set, const char *name,
			  const char *yaml, struct err_text *text)
{
	struct outline *outline = mem_alloc(sizeof(*outline));
	struct err_text problem;
	enum err e = outline_read(outline, yaml, &problem);

	if (e) {
		(void)without_url(&problem, e);
		err_set(text, e, "%s: %s", name, problem.text);
	} else if (!outline->is_empty) {
		e = load_yaml(set, &(struct source){name, yaml, outline}, text);
		check_indentation(set, outline);
	}
	free(outline);
	return e;
}

enum err config_load_file(struct config_set *set, const char *path,
			  struct err_text *text)
{
	char *yaml;
	enum err e;

	errno = 0;
	e = text_read_once(&yaml, path, CONFIG_FILE_BYTES, NULL, text);
	if (e && file_error_passes(errno))
		return config_refused(text, errno, "config", path);
	if (e == ERR_NOT_FOUND)
		return err_set(text, ERR_CONFIG,
			       "%s: cannot open the configuration file", path);
	if (e)
		return ERR_CONFIG;
	e = config_load_text(set, path, yaml, text);
	free(yaml);
	return e;
}

/* "batch_txs" of "BATCH_TXS=5"; false for what is too long to be a key. */
static bool key_of_variable(char *key, size_t room, const char *name,
			    size_t size)
{
	if (size >= room)
		return false;
	for (size_t i = 0; i < size; i++)
		key[i] = name[i] >= 'A' && name[i] <= 'Z'
				 ? (char)(name[i] - 'A' + 'a')
				 : name[i];
	key[size] = '\0';
	for (size_t i = 0; i < SECTION_COUNT; i++) {
		const size_t n = strlen(SECTIONS[i].name);

		if (strncmp(key, SECTIONS[i].name, n) == 0 && key[n] == '_')
			key[n] = '.';
	}
	return true;
}

static bool has_our_prefix(const char *entry)
{
	return strncmp(entry, ENVIRONMENT_PREFIX, strlen(ENVIRONMENT_PREFIX)) ==
	       0;
}

void config_log_ignored_variables(void)
{
	const char *first = NULL;
	unsigned count = 0;

	for (char **at = environ; *at; at++) {
		if (!has_our_prefix(*at) || !container_is_service_variable(*at))
			continue;
		if (count++ == 0)
			first = *at;
	}
	if (first)
		log_warn(NODE,
			 "ignoring Kubernetes service variables such as %.*s "
			 "(%u in total), which are not settings; set "
			 "enableServiceLinks: false in the pod to remove them",
			 (int)strcspn(first, "="), first, count);
}

enum err config_load_environment(struct config_set *set, struct err_text *text)
{
	const size_t prefix = strlen(ENVIRONMENT_PREFIX);

	for (char **at = environ; *at; at++) {
		const char *equals = strchr(*at, '=');
		struct err_text problem;
		char key[64];

		if (!equals || !has_our_prefix(*at) ||
		    container_is_service_variable(*at))
			continue;
		if (!key_of_variable(key, sizeof(key), *at + prefix,
				     (size_t)(equals - *at) - prefix))
			snprintf(key, sizeof(key), "%.60s", *at + prefix);
		if (config_set_value(set, key, equals + 1, CONFIG_ENVIRONMENT,
				     &problem) != ERR_OK)
			return err_set(text, ERR_CONFIG,
				       "environment variable %.*s: %s",
				       (int)(equals - *at), *at, problem.text);
	}
	return ERR_OK;
}

static enum err check_address(const char *key, const char *value,
			      uint16_t lowest_port, struct err_text *text)
{
	char host[ADDRESS_HOST_BYTES];
	uint16_t port;

	if (!strrchr(value, ':'))
		return err_set(text, ERR_CONFIG, "%s: \"%s\" has no port", key,
			       value);
	if (address_split(host, &port, value) != ERR_OK || port < lowest_port)
		return err_set(text, ERR_CONFIG,
			       "%s: \"%s\" is not HOST:PORT with a port from "
			       "%u to 65535",
			       key, value, (unsigned)lowest_port);
	return ERR_OK;
}

enum err config_check(const struct config_set *set, struct err_text *text)
{
	const struct config *c = &set->config;
	enum err e;

	if (!c->data_dir[0])
		return err_set(text, ERR_CONFIG,
			       "data_dir is not set; use --data-dir, "
			       "BCAI_GOVD_DATA_DIR or the configuration file");
	if (strlen(c->node_name) > NODE_NAME_MAX ||
	    c->node_name[strspn(c->node_name, NODE_NAME_LETTERS)])
		return err_set(
			text, ERR_CONFIG,
			"node_name: \"%.64s\" is invalid; use at most %u "
			"letters, digits, dots, dashes and underscores",
			c->node_name, NODE_NAME_MAX);
	e = check_address("listen", c->listen, 0, text);
	if (e == ERR_OK && c->advertise[0])
		e = check_address("advertise", c->advertise, 1, text);
	if (e == ERR_OK)
		e = config_check_owner(c, text);
	return e ? e : config_check_peers(c, NULL, text);
}

enum err config_refused(struct err_text *text, int error_number,
			const char *key, const char *path)
{
	return err_set(text,
		       file_error_passes(error_number)
			       ? file_error(error_number)
			       : ERR_CONFIG,
		       "%s: %s: %s", key, path, strerror(error_number));
}

enum err config_check_places(const struct config_set *set,
			     struct err_text *text)
{
	const struct config *c = &set->config;
	struct stat st;
	bool there = stat(c->data_dir, &st) == 0;

	if (!there && file_error_passes(errno))
		return config_refused(text, errno, "data_dir", c->data_dir);
	if (!there && lstat(c->data_dir, &st) == 0)
		return file_fail(text, ENOENT, "open", c->data_dir);
	if (!there || !S_ISDIR(st.st_mode))
		return err_set(
			text, ERR_CONFIG,
			"data_dir: the directory %s does not exist; create it "
			"with \"bcai-gov init\" or \"bcai-gov join\"",
			c->data_dir);
	if (c->passphrase_file[0] && access(c->passphrase_file, R_OK) != 0)
		return config_refused(text, errno, "passphrase_file",
				      c->passphrase_file);
	errno = 0;
	if (!c->socket_group[0] || getgrnam(c->socket_group))
		return ERR_OK;
	if (file_error_passes(errno))
		return config_refused(text, errno, "socket_group",
				      c->socket_group);
	return err_set(text, ERR_CONFIG,
		       "socket_group: the group \"%s\" does not exist",
		       c->socket_group);
}

/* --- Reloading --- */

static bool is_live(enum config_key key)
{
	return key == KEY_log_level || key == KEY_log_format ||
	       key == KEY_log_file || key == KEY_node_name;
}

static bool same_list(const struct config_list *a, const struct config_list *b)
{
	if (a->count != b->count)
		return false;
	for (unsigned i = 0; i < a->count; i++) {
		if (strcmp(a->items[i], b->items[i]) != 0)
			return false;
	}
	return true;
}

static bool same_chains(const struct config *a, const struct config *b)
{
	bool same = a->main_chain_count == b->main_chain_count;

	for (unsigned i = 0; same && i < a->main_chain_count; i++)
		same = config_chain_equal(a->main_chain[i], b->main_chain[i]);
	return same;
}

static bool same_value(const struct config_set *a, const struct config_set *b,
		       enum config_key key)
{
	const void *x = field((struct config *)(uintptr_t)&a->config, key);
	const void *y = field((struct config *)(uintptr_t)&b->config, key);

	switch (ROWS[key].kind) {
	case KIND_TEXT:
		return strcmp(*(char *const *)x, *(char *const *)y) == 0;
	case KIND_NUMBER:
		return *(const uint64_t *)x == *(const uint64_t *)y;
	case KIND_LIST:
		return same_list(x, y);
	case KIND_CHAINS:
		return same_chains(&a->config, &b->config);
	}
	return true;
}

bool config_needs_restart(const struct config_set *now,
			  const struct config_set *wanted,
			  struct err_text *keys)
{
	size_t used = 0;

	keys->text[0] = '\0';
	for (int i = 0; i < KEY_COUNT; i++) {
		if (is_live((enum config_key)i) || i == KEY_backup_copy ||
		    i == KEY_backup_list ||
		    same_value(now, wanted, (enum config_key)i))
			continue;
		if (used < sizeof(keys->text))
			used += (size_t)snprintf(
				keys->text + used, sizeof(keys->text) - used,
				"%s%s", used ? ", " : "", ROWS[i].key);
	}
	return used > 0;
}

void config_print_quoted(const char *value, FILE *out)
{
	fputc('"', out);
	for (; *value; value++) {
		if (*value == '"' || *value == '\\')
			fputc('\\', out);
		if (*value == '\n')
			fputs("\\n", out);
		else if ((unsigned char)*value < ' ')
			fprintf(out, "\\x%02x", (unsigned)*value);
		else
			fputc(*value, out);
	}
	fputc('"', out);
}

static void print_text(enum config_key key, const char *value, FILE *out)
{
	char host[256];

	if (is_url(key) && value[0]) {
		chain_url_redact(host, sizeof(host), value);
		value = host;
	}
	config_print_quoted(value, out);
}

void config_print_list(const struct config_list *list, const char *key,
		       const char *source, FILE *out)
{
	fprintf(out, "%s:%s  # %s\n", key, list->count ? "" : " []", source);
	for (unsigned i = 0; i < list->count; i++) {
		fputs("  - ", out);
		config_print_quoted(list->items[i], out);
		fputc('\n', out);
	}
}

static void print_chains(const struct config *c, const char *source, FILE *out)
{
	fprintf(out, "main_chain:%s  # %s\n", c->main_chain_count ? "" : " []",
		source);
	for (unsigned i = 0; i < c->main_chain_count; i++)
		config_chain_print(c->main_chain[i], out);
}

void config_print(const struct config_set *set, FILE *out)
{
	for (int i = 0; i < KEY_COUNT; i++) {
		const void *at = field((struct config *)&set->config,
				       (enum config_key)i);
		const char *source = SOURCE_NAMES[set->source[i]];

		switch (ROWS[i].kind) {
		case KIND_TEXT:
			fprintf(out, "%s: ", ROWS[i].key);
			print_text((enum config_key)i, *(char *const *)at, out);
			fprintf(out, "  # %s\n", source);
			break;
		case KIND_NUMBER:
			fprintf(out, "%s: %" PRIu64 "  # %s\n", ROWS[i].key,
				*(const uint64_t *)at, source);
			break;
		case KIND_LIST:
			config_print_list(at, ROWS[i].key, source, out);
			break;
		case KIND_CHAINS:
			print_chains(&set->config, source, out);
			break;
		}
	}
}
