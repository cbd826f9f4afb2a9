/* The daemon's configuration: sources, precedence, and what it refuses. */
#include "config/config.h"

#include <errno.h>
#include <setjmp.h>
#include <stdarg.h>
#include <stdint.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <unistd.h>
#include <cmocka.h>

#include "tests/unit/support/suite.h"

static enum err load_text(struct config_set *set, const char *yaml,
			  struct err_text *text)
{
	char path[] = "/tmp/bcai-config-XXXXXX";
	int fd = mkstemp(path);
	enum err e;

	assert_true(fd >= 0);
	assert_int_equal(write(fd, yaml, strlen(yaml)), strlen(yaml));
	close(fd);
	e = config_load_file(set, path, text);
	unlink(path);
	return e;
}

static void later_sources_win(void **state)
{
	struct config_set *set = config_new();
	struct err_text text;

	(void)state;
	assert_int_equal(config_get(set)->batch_txs, 1024);
	assert_int_equal(load_text(set,
				   "listen: 127.0.0.1:7\nbatch_txs: 5\n"
				   "bootstrap:\n  - aa@h:1\n  - bb@h:2\n",
				   &text),
			 ERR_OK);
	assert_string_equal(config_get(set)->listen, "127.0.0.1:7");
	assert_int_equal(config_get(set)->batch_txs, 5);
	assert_int_equal(config_get(set)->bootstrap.count, 2);
	assert_string_equal(config_get(set)->bootstrap.items[1], "bb@h:2");
	setenv("BCAI_GOVD_BATCH_TXS", "6", 1);
	assert_int_equal(config_load_environment(set, &text), ERR_OK);
	unsetenv("BCAI_GOVD_BATCH_TXS");
	assert_int_equal(config_get(set)->batch_txs, 6);
	assert_int_equal(
		config_set_value(set, "batch_txs", "7", CONFIG_FLAG, &text),
		ERR_OK);
	assert_int_equal(config_get(set)->batch_txs, 7);
	config_free(&set);
}

static void an_unknown_key_names_line_and_nearest_key(void **state)
{
	struct config_set *set = config_new();
	struct err_text text;

	(void)state;
	assert_int_equal(load_text(set, "role: auto\nlisen: x:1\n", &text),
			 ERR_CONFIG);
	assert_non_null(strstr(text.text, "lisen"));
	assert_non_null(strstr(text.text, "line 2, column 1"));
	assert_non_null(strstr(text.text, "did you mean \"listen\""));
	config_free(&set);
}

static void values_outside_their_bounds_are_refused(void **state)
{
	static const struct {
		const char *name, *key, *value;
	} CASES[] = {
		{"a word that is none", "role", "king"},
		{"part of a word", "log_format", "tex"},
		{"no number", "batch_txs", "many"},
		{"a negative number", "batch_txs", "-1"},
		{"zero where one is the least", "batch_txs", "0"},
		{"above the most", "batch_txs", "4097"},
		{"trailing text", "batch_txs", "5x"},
		{"more than 64 bits", "pool_bytes", "99999999999999999999"},
		{"an unknown key", "batch_tx", "5"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct config_set *set = config_new();
		struct err_text text;

		assert_int_equal(config_set_value(set, CASES[i].key,
						  CASES[i].value, CONFIG_FLAG,
						  &text),
				 ERR_CONFIG);
		assert_int_equal(config_get(set)->batch_txs, 1024);
		config_free(&set);
	}
}

static void a_data_directory_is_required(void **state)
{
	struct config_set *set = config_new();
	struct err_text text;

	(void)state;
	assert_int_equal(config_check(set, &text), ERR_CONFIG);
	assert_non_null(strstr(text.text, "--data-dir"));
	assert_int_equal(
		config_set_value(set, "data_dir", "/x", CONFIG_FLAG, &text),
		ERR_OK);
	assert_int_equal(config_check(set, &text), ERR_OK);
	config_free(&set);
}

static void printing_shows_where_values_come_from(void **state)
{
	struct config_set *set = config_new();
	struct err_text text;
	char *out = NULL;
	size_t size;
	FILE *f = open_memstream(&out, &size);

	(void)state;
	assert_int_equal(
		config_set_value(set, "data_dir", "/x", CONFIG_FLAG, &text),
		ERR_OK);
	config_print(set, f);
	fclose(f);
	assert_non_null(strstr(out, "data_dir: \"/x\"  # flag\n"));
	assert_non_null(strstr(out, "batch_txs: 1024  # default\n"));
	free(out);
	config_free(&set);
}

static void what_is_printed_can_be_read_again(void **state)
{
	struct config_set *set = config_new(), *again = config_new();
	struct err_text text;
	char *out = NULL;
	size_t size;
	FILE *f = open_memstream(&out, &size);

	(void)state;
	assert_int_equal(config_set_value(set, "node_name", "a \"b\" \\c # d",
					  CONFIG_FLAG, &text),
			 ERR_OK);
	assert_int_equal(
		config_set_value(set, "batch_txs", "7", CONFIG_FLAG, &text),
		ERR_OK);
	config_print(set, f);
	assert_int_equal(config_set_value(set, "bootstrap", "aa@h:1",
					  CONFIG_FLAG, &text),
			 ERR_OK);
	fclose(f);
	assert_int_equal(load_text(again, out, &text), ERR_OK);
	assert_string_equal(config_get(again)->node_name, "a \"b\" \\c # d");
	assert_int_equal(config_get(again)->batch_txs, 7);
	assert_int_equal(config_get(again)->bootstrap.count, 0);
	free(out);
	config_free(&again);
	again = config_new();
	f = open_memstream(&out, &size);
	config_print(set, f);
	fclose(f);
	assert_int_equal(load_text(again, out, &text), ERR_OK);
	assert_int_equal(config_get(again)->bootstrap.count, 1);
	assert_string_equal(config_get(again)->bootstrap.items[0], "aa@h:1");
	free(out);
	config_free(&again);
	config_free(&set);
}

static void a_fault_in_the_file_names_its_place(void **state)
{
	static const struct {
		const char *name, *yaml, *place, *what;
	} CASES[] = {
		{"no number", "role: auto\n\nworkers: many\n",
		 "line 3, column 1", "workers: \"many\" is not a number"},
		{"a word that is none", "  role: king\n", "line 1, column 3",
		 "role: \"king\" is not one of: auto observer"},
		{"a list where a value is wanted", "workers: [1, 2]\n",
		 "line 1, column 10", "expected a single value"},
		{"a value where a list is wanted", "bootstrap: x\n",
		 "line 1, column 12", "expected a list"},
		{"a key twice", "workers: 1\nworkers: 2\n", "line 1",
		 "duplicate key"},
		{"no YAML", "workers: 1\n}\n", "after line 1", "invalid YAML"},
		{"an unquoted IPv6 address", "role: auto\nlisten: [::1]:7946\n",
		 "line 2:", "in quotes"},
		{"a no-break space",
		 "role: auto\nkeep:\xc2\xa0none\nworkers: 1\n",
		 "line 2:", "no-break space"},
		{"a no-break space in the first line",
		 "keep:\xc2\xa0none\nworkers: 1\n",
		 "line 1:", "no-break space"},
		{"a second document", "workers: 1\n---\nrole: auto\n",
		 "line 2:", "second YAML document"},
		{"text after the end", "workers: 1\n...\nrole: auto\n",
		 "line 2:", "second YAML document"},
		{"a section twice", "site:\n  name: a\nrole: auto\nsite:\n",
		 "line 4, column 1", "duplicate key \"site\""},
		{"a null in a list", "http:\n  hosts:\n  - a\n  - null\n",
		 "line 4: hosts", "entry 2"},
		{"an unknown null", "role: auto\nlisen: null\n", "line 2",
		 "unknown key"},
		{"a name that two sections have",
		 "alerts:\n  timeout_ms: 1s\nhttp:\n  timeout_ms: 1h\n",
		 "line 4, column 3", "from 100 to 600000"},
		{"a part of the unit", "alert_drill_s: 1500ms\n", "line 1",
		 "or a duration"},
		{"a list in a later line", "role: auto\n\nworkers: [1]\n",
		 "line 3", "workers: expected a single value"},
		{"a long list",
		 "role: auto\nmain_chain:\n- assets: []\n- {}\n- {}\n- {}\n- "
		 "{}\n",
		 "line 2", "it has 5 entries, and the limit is 4"},
		{"a key of a chain",
		 "main_chain:\n- payer: ~\n  chain_id: 1h\n", "line 3",
		 "chain_id"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct config_set *set = config_new();
		struct err_text text;

		assert_int_equal(load_text(set, CASES[i].yaml, &text),
				 ERR_CONFIG);
		if (!strstr(text.text, CASES[i].place) ||
		    !strstr(text.text, CASES[i].what))
			fail_msg("%s: %s", CASES[i].name, text.text);
		config_free(&set);
	}
}

static void an_unindented_key_of_a_section_causes_a_warning(void **state)
{
	static const char MEANT[] = "http:\n  listen: h:1\nmetrics: null\n"
				    "listen: h:2\nsite:\nrole: auto\n";
	struct config_set *set = config_new();
	struct err_text text;

	(void)state;
	assert_int_equal(load_text(set, MEANT, &text), ERR_OK);
	assert_null(config_warning(set));
	assert_int_equal(load_text(set, "http:\nlisten: h:1\n", &text), ERR_OK);
	assert_non_null(strstr(config_warning(set), "line 2 "));
	assert_non_null(strstr(config_warning(set), "\"http.listen\""));
	config_free(&set);
}

static void a_long_value_is_reported_with_its_limit(void **state)
{
	struct config_set *set = config_new();
	struct err_text text;
	char yaml[5000];

	(void)state;
	snprintf(yaml, sizeof(yaml), "site:\n  name: a\n  welcome: %04097d\n",
		 1);
	assert_int_equal(load_text(set, yaml, &text), ERR_CONFIG);
	assert_non_null(strstr(text.text, "line 3, column 3: welcome"));
	assert_non_null(strstr(text.text, "4097 bytes, and the limit is 4096"));
	config_free(&set);
}

static void null_is_unset_and_durations_have_units(void **state)
{
	static const char YAML[] = "---\nlog_file: &none null\nworkers: ~\n"
				   "listen:\nsocket: *none\nbootstrap: null\n"
				   "main_chain: null\nmetrics: null\n"
				   "alert_drill_s: 2min\nbatch_age_ms: 1s\n"
				   "alerts: {webhook: NULL, omit: null}\n"
				   "site.name: null\nsite: {name: \"null\"}\n"
				   "---\n";
	struct config_set *set = config_new();
	const struct config *c = config_get(set);
	struct err_text text = {""};

	(void)state;
	if (load_text(set, YAML, &text) || load_text(set, "---\n", &text))
		fail_msg("%s", text.text);
	assert_string_equal(c->log_file, "");
	assert_string_equal(c->socket, "");
	assert_string_equal(c->listen, "127.0.0.1:0");
	assert_string_equal(c->alerts.webhook, "");
	assert_string_equal(c->http.site.name, "null");
	assert_int_equal(c->bootstrap.count, 0);
	assert_int_equal(c->alert_drill_s, 120);
	assert_int_equal(c->batch_age_ms, 1000);
	config_free(&set);
}

static void an_unknown_variable_of_ours_is_refused(void **state)
{
	struct config_set *set = config_new();
	struct err_text text;

	(void)state;
	setenv("BCAI_GOVD_LISEN", "x:1", 1);
	setenv("BCAI_GOV_SOCKET", "not ours", 1);
	assert_int_equal(config_load_environment(set, &text), ERR_CONFIG);
	assert_non_null(strstr(text.text, "variable BCAI_GOVD_LISEN:"));
	assert_non_null(strstr(text.text, "did you mean \"listen\""));
	unsetenv("BCAI_GOVD_LISEN");
	assert_int_equal(config_load_environment(set, &text), ERR_OK);
	unsetenv("BCAI_GOV_SOCKET");
	config_free(&set);
}

static void kubernetes_service_variables_are_ignored(void **state)
{
	static const struct {
		const char *name, *value;
		enum err expected;
	} CASES[] = {
		{"BCAI_GOVD_PORT", "tcp://192.0.2.1:7946", ERR_OK},
		{"BCAI_GOVD_SERVICE_HOST", "192.0.2.1", ERR_OK},
		{"BCAI_GOVD_SERVICE_PORT", "7946", ERR_OK},
		{"BCAI_GOVD_SERVICE_PORT_PEERS", "7946", ERR_OK},
		{"BCAI_GOVD_PORT_7946_TCP", "tcp://192.0.2.1:7946", ERR_OK},
		{"BCAI_GOVD_PORT_53_UDP_PROTO", "udp", ERR_OK},
		{"BCAI_GOVD_HTTP_PORT", "tcp://192.0.2.1:80", ERR_OK},
		{"BCAI_GOVD_HTTP_PORT_80_TCP_ADDR", "192.0.2.1", ERR_OK},
		{"BCAI_GOVD_PORT", "7946", ERR_CONFIG},
		{"BCAI_GOVD_HTTP_PORT", "80", ERR_CONFIG},
		{"BCAI_GOVD_ROLE", "A_SERVICE_PORT_B", ERR_CONFIG},
	};
	struct config_set *set = config_new();

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct err_text text = {""};

		setenv(CASES[i].name, CASES[i].value, 1);
		if (config_load_environment(set, &text) != CASES[i].expected)
			fail_msg("%s: %s", CASES[i].name, text.text);
		if (CASES[i].expected)
			assert_non_null(strstr(text.text, CASES[i].name));
		unsetenv(CASES[i].name);
	}
	config_free(&set);
}

static void addresses_and_names_must_be_some(void **state)
{
	static const struct {
		const char *key, *value;
	} CASES[] = {
		{"listen", "nowhere"},
		{"listen", "127.0.0.1:65536"},
		{"advertise", "example.org"},
		{"advertise", "a b:1"},
		{"advertise", "example.org:0"},
		{"bootstrap", "example.org:1"},
		{"bootstrap", "abcd@example.org:1"},
		{"node_name", "a \"word\""},
		{"node_name", "a-name-of-more-than-31-bytes-in-all"},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct config_set *set = config_new();
		struct err_text text = {""};

		assert_int_equal(config_set_value(set, "data_dir", "/x",
						  CONFIG_FLAG, &text),
				 ERR_OK);
		assert_int_equal(config_set_value(set, CASES[i].key,
						  CASES[i].value, CONFIG_FLAG,
						  &text),
				 ERR_OK);
		assert_int_equal(config_check(set, &text), ERR_CONFIG);
		if (strncmp(text.text, CASES[i].key, strlen(CASES[i].key)) != 0)
			fail_msg("%s: %s", CASES[i].key, text.text);
		config_free(&set);
	}
}

static void places_must_be_on_this_machine(void **state)
{
	static const struct {
		const char *key, *value;
		enum err outcome;
	} CASES[] = {
		{"data_dir", "/tmp", ERR_OK},
		{"data_dir", "/nonexistent/data", ERR_CONFIG},
		{"data_dir", "/dev/null", ERR_CONFIG},
		{"socket_group", "no-such-group-here", ERR_CONFIG},
		{"passphrase_file", "/nonexistent/passphrase", ERR_CONFIG},
	};

	(void)state;
	for (size_t i = 0; i < sizeof(CASES) / sizeof(CASES[0]); i++) {
		struct config_set *set = config_new();
		struct err_text text = {""};

		assert_int_equal(config_set_value(set, "data_dir", "/tmp",
						  CONFIG_FLAG, &text),
				 ERR_OK);
		assert_int_equal(config_set_value(set, CASES[i].key,
						  CASES[i].value, CONFIG_FLAG,
						  &text),
				 ERR_OK);
		assert_int_equal(config_check_places(set, &text),
				 CASES[i].outcome);
		config_free(&set);
	}
}

static void what_passes_is_no_fault_of_the_configuration(void **state)
{
	struct rlimit old, none;
	struct err_text text = {""};
	char path[] = "/tmp/test_config.XXXXXX";
	struct config_set *set = config_new();

	(void)state;
	close(mkstemp(path));
	assert_int_equal(getrlimit(RLIMIT_NOFILE, &old), 0);
	none = (struct rlimit){.rlim_cur = 0, .rlim_max = old.rlim_max};
	assert_int_equal(setrlimit(RLIMIT_NOFILE, &none), 0);
	assert_int_equal(config_load_file(set, path, &text), ERR_IO);
	assert_int_equal(setrlimit(RLIMIT_NOFILE, &old), 0);
	assert_non_null(strstr(text.text, "Too many open files"));
	assert_int_equal(config_load_file(set, path, &text), ERR_OK);
	unlink(path);
	assert_int_equal(config_load_file(set, path, &text), ERR_CONFIG);
	assert_int_equal(config_refused(&text, ENOSPC, "log_file", path),
			 ERR_DISK_FULL);
	config_free(&set);
}

static void reloading_names_what_needs_a_restart(void **state)
{
	struct config_set *now = config_new(), *wanted = config_new();
	struct err_text text;

	(void)state;
	assert_false(config_needs_restart(now, wanted, &text));
	assert_int_equal(load_text(wanted,
				   "log_level: debug\nlog_format: json\n"
				   "log_file: /x\nnode_name: n\n",
				   &text),
			 ERR_OK);
	assert_false(config_needs_restart(now, wanted, &text));
	assert_int_equal(load_text(wanted,
				   "workers: 3\nrole: observer\n"
				   "bootstrap:\n  - x\n",
				   &text),
			 ERR_OK);
	assert_true(config_needs_restart(now, wanted, &text));
	assert_string_equal(text.text, "bootstrap, role, workers");
	config_free(&now);
	config_free(&wanted);
}

#define CHAIN_ADDRESSES                                                        \
	"gateway: \"0x00000000000000000000000000000000000000a1\", "            \
	"treasury: \"0x00000000000000000000000000000000000000a2\", "           \
	"vault: \"0x00000000000000000000000000000000000000a3\", "              \
	"parameters: \"0x00000000000000000000000000000000000000a4\", "         \
	"token: \"0x00000000000000000000000000000000000000a5\""
#define CHAIN(id, more) "{chain_id: " #id ", " CHAIN_ADDRESSES ", " more "}"
#define ASSET		"0x0000000000000000000000000000000000000066"
#define SECRET_URL	"endpoints: [\"http://me:secret@h:8545/key-1?t=2\"]"

static void chains_are_read_and_shown_without_their_secrets(void **state)
{
	struct config_set *set = config_new();
	const struct config *c = config_get(set);
	struct err_text text;
	char *shown = NULL;
	size_t size;
	FILE *out;

	(void)state;
	assert_int_equal(
		load_text(set,
			  "main_chain:\n  - " CHAIN(31337, SECRET_URL
						    ", finality_depth: 2") "\n",
			  &text),
		ERR_OK);
	assert_int_equal(
		config_set_value(set, "main_chain",
				 CHAIN(5,
				       "endpoints: [\"https://x\"], "
				       "anchor_only: true, "
				       "calls_per_day: 30000, assets: [" ASSET
				       ", " ASSET "]"),
				 CONFIG_FLAG, &text),
		ERR_OK);
	assert_int_equal(c->main_chain_count, 2);
	assert_int_equal(c->main_chain[0]->chain_id, 31337);
	assert_int_equal(c->main_chain[0]->finality_depth, 2);
	assert_int_equal(c->main_chain[0]->contracts.token.b[19], 0xa5);
	assert_int_equal(c->main_chain[0]->calls_per_day, 0);
	assert_int_equal(c->main_chain[1]->calls_per_day, 30000);
	assert_false(c->main_chain[0]->anchor_only);
	assert_true(c->main_chain[1]->anchor_only);
	assert_int_equal(c->main_chain[0]->asset_count, 0);
	assert_int_equal(c->main_chain[1]->asset_count, 2);
	assert_int_equal(c->main_chain[1]->assets[1].b[19], 0x66);
	assert_string_equal(c->main_chain[1]->payer, "payer");
	out = open_memstream(&shown, &size);
	config_print(set, out);
	fclose(out);
	assert_non_null(strstr(shown, "http://h:8545"));
	assert_non_null(strstr(shown, "assets: [" ASSET ", " ASSET "], "));
	assert_null(strstr(shown, "secret"));
	assert_null(strstr(shown, "key-1"));
	free(shown);
	config_free(&set);
}

static void a_chain_that_is_none_says_what_is_wrong(void **state)
{
	static const struct {
		const char *value, *says;
	} ROWS[] = {
		{CHAIN(0, SECRET_URL), "chain_id: \"0\" is not a number"},
		{CHAIN(1, "payer: x"),
		 "endpoints: at least one RPC endpoint is required"},
		{CHAIN(1, "endpoints: [\"ws://me:secret@h\"]"),
		 "endpoints: entry 1 must have the form http"},
		{CHAIN(1, SECRET_URL ", stagger_ms: 1"), "stagger_ms"},
		{CHAIN(1, SECRET_URL ", assets: [USDC]"),
		 "assets: \"USDC\" is not an address"},
		{"{chain_id: 1, token: "
		 "0x00000000000000000000000000000000000000aa, " SECRET_URL "}",
		 "gateway is missing"},
		{"{chain_id: 1, gateway: \"0x12\"}", "gateway: \"0x12\""},
		{"31337", "expected {chain_id"},
		{CHAIN(7, SECRET_URL), "chain_id 7 is listed twice"},
	};
	struct config_set *set = config_new();
	struct err_text text;

	(void)state;
	assert_int_equal(config_set_value(set, "main_chain",
					  CHAIN(7, SECRET_URL), CONFIG_FLAG,
					  &text),
			 ERR_OK);
	for (size_t i = 0; i < sizeof(ROWS) / sizeof(ROWS[0]); i++) {
		assert_int_equal(config_set_value(set, "main_chain",
						  ROWS[i].value, CONFIG_FLAG,
						  &text),
				 ERR_CONFIG);
		if (!strstr(text.text, ROWS[i].says))
			fail_msg("%s: %s", ROWS[i].value, text.text);
		assert_null(strstr(text.text, "secret"));
	}
	config_free(&set);
}

static void http_is_a_mapping_or_keys_with_a_dot(void **state)
{
	static const struct {
		const char *yaml, *says;
	} FAULTS[] = {
		{"http:\n  cret: a\n", "did you mean \"http.cert\""},
		{"https:\n  cert: a\n", "did you mean \"http\""},
		{"http:\n  connections: 0\n",
		 "line 2, column 3: http.connections"},
		{"http:\n  key: a\nhttp.key: b\n",
		 "line 3, column 1: duplicate key: it is also set in the "
		 "section"},
	};
	struct config_set *set = config_new();
	const struct http_settings *http = &config_get(set)->http;
	struct err_text text;

	(void)state;
	assert_int_equal(load_text(set,
				   "listen: a:1\nhttp.submit_rate: 5\nhttp:\n  "
				   "listen: b:2\n  hosts: [c, d]\n",
				   &text),
			 ERR_OK);
	assert_string_equal(config_get(set)->listen, "a:1");
	assert_string_equal(http->listen, "b:2");
	assert_string_equal(http->hosts, "c,d");
	assert_int_equal(http->submit_rate, 5);
	for (size_t i = 0; i < sizeof(FAULTS) / sizeof(FAULTS[0]); i++) {
		assert_int_equal(load_text(set, FAULTS[i].yaml, &text),
				 ERR_CONFIG);
		if (!strstr(text.text, FAULTS[i].says))
			fail_msg("%s", text.text);
	}
	config_free(&set);
}

TEST_SUITE(test_config)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(
			chains_are_read_and_shown_without_their_secrets),
		cmocka_unit_test(a_chain_that_is_none_says_what_is_wrong),
		cmocka_unit_test(
			an_unindented_key_of_a_section_causes_a_warning),
		cmocka_unit_test(a_long_value_is_reported_with_its_limit),
		cmocka_unit_test(null_is_unset_and_durations_have_units),
		cmocka_unit_test(http_is_a_mapping_or_keys_with_a_dot),
		cmocka_unit_test(later_sources_win),
		cmocka_unit_test(an_unknown_key_names_line_and_nearest_key),
		cmocka_unit_test(values_outside_their_bounds_are_refused),
		cmocka_unit_test(a_data_directory_is_required),
		cmocka_unit_test(printing_shows_where_values_come_from),
		cmocka_unit_test(what_is_printed_can_be_read_again),
		cmocka_unit_test(a_fault_in_the_file_names_its_place),
		cmocka_unit_test(an_unknown_variable_of_ours_is_refused),
		cmocka_unit_test(kubernetes_service_variables_are_ignored),
		cmocka_unit_test(addresses_and_names_must_be_some),
		cmocka_unit_test(places_must_be_on_this_machine),
		cmocka_unit_test(what_passes_is_no_fault_of_the_configuration),
		cmocka_unit_test(reloading_names_what_needs_a_restart),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
