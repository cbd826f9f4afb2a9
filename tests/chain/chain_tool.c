/* Drives what talks to a chain, from its standard input.
 *
 * usage: chain_tool CHAIN-ID [NAME=VALUE...] URL...
 *
 * NAME is timeout (ms), budget; journal, key, cap, resend for a sender;
 * cursor, address, depth, from, poll, idle, expect for a follower. Lines in, as
 * JSON arrays:
 *
 *   ["call", METHOD, PARAMS]  ["status"]  ["balance"]
 *   ["send", GOAL, TO, VALUE, DATA, GAS]  ["drop", GOAL]  ["info", GOAL]
 *   ["batch", QUESTIONS]  ["each", QUESTIONS]  ["follower"]  ["expect", BOOL]
 *
 * Each is answered with one line; logs come as lines of their own. Ends with
 * its input. Names of hosts in hangs.invalid are looked up for four seconds. */
#include "base/arena.h"
#include "base/hex.h"
#include "chain/follower.h"
#include "chain/sender.h"
#include "chain/values.h"
#include "crypto/sign.h"

#include <dlfcn.h>
#include <ev.h>
#include <inttypes.h>
#include <netdb.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <unistd.h>

struct tool {
	struct ev_loop *loop;
	struct chain_rpc *rpc;
	struct chain_sender *sender;
	struct chain_follower *follower;
	struct evm_key *key;
	ev_io in;
	char line[1 << 18];
	size_t size;
};

/* Instead of libc's, for curl's thread too: a name server that is gone. */
int getaddrinfo(const char *host, const char *service,
		const struct addrinfo *hints, struct addrinfo **out)
{
	int (*libc)(const char *, const char *, const struct addrinfo *,
		    struct addrinfo **);
	void *found = dlsym(RTLD_NEXT, "getaddrinfo");

	memcpy(&libc, &found, sizeof(libc));
	if (host && strstr(host, "hangs.invalid"))
		sleep(4);
	return libc(host, service, hints, out);
}

static void print(json_t *answer)
{
	char *text = json_dumps(answer, JSON_COMPACT);

	puts(text);
	fflush(stdout);
	free(text);
	json_decref(answer);
}

static json_t *hex(const void *data, size_t size)
{
	return json_data(data, size);
}

/* ---- the follower's events */

static void on_log(void *context, const struct chain_log *log)
{
	json_t *topics = json_array();

	(void)context;
	for (unsigned i = 0; i < log->topic_count; i++)
		json_array_append_new(topics, hex(log->topic[i].b, HASH_BYTES));
	print(json_pack("{s{sososIsIso}}", "log", "topics", topics, "data",
			hex(log->data.data, log->data.size), "block",
			(json_int_t)log->block, "index", (json_int_t)log->index,
			"tx", hex(log->tx.b, HASH_BYTES)));
}

static void on_block(void *context, uint64_t block)
{
	(void)context;
	print(json_pack("{sI}", "block", (json_int_t)block));
}

static void on_reorg(void *context, uint64_t block)
{
	(void)context;
	print(json_pack("{sI}", "reorg", (json_int_t)block));
}

/* ---- commands */

static void on_call(void *context, enum err e, const json_t *result,
		    const char *data, const struct err_text *text)
{
	(void)context;
	print(json_pack("{sssOssss?}", "error", error_name(e), "result",
			result ? result : json_null(), "text",
			e == ERR_OK ? "" : text->text, "data", data));
}

/* Markers become {"failed": NAME, "text": …, "data": …}. */
static void on_each(void *context, enum err e, const json_t *results,
		    const char *data, const struct err_text *text)
{
	json_t *all = json_array(), *one;
	size_t i;

	json_array_foreach (results, i, one) {
		struct err_text words;
		enum err its = chain_result_error(one, &words);

		json_array_append_new(
			all, its == ERR_OK ? json_incref(one)
					   : json_pack("{ssssss?}", "failed",
						       error_name(its), "text",
						       words.text, "data",
						       chain_result_data(one)));
	}
	on_call(context, e, all, data, text);
	json_decref(all);
}

static void tell_status(const struct tool *t)
{
	struct chain_rpc_status s;

	chain_rpc_status(t->rpc, &s);
	print(json_pack("{sbsbsIsisIsssIsIsbsisb}", "reachable", s.reachable,
			"wrong_id", s.wrong_id, "seen_id",
			(json_int_t)s.seen_id, "in_use", (int)s.in_use,
			"answered_ms", (json_int_t)s.answered_ms, "problem",
			s.problem.text, "calls", (json_int_t)s.calls,
			"calls_per_day", (json_int_t)s.calls_per_day,
			"over_budget", s.over_budget, "batch_max",
			(int)s.batch_max, "unconfirmed", s.unconfirmed));
}

static void tell_balance(const struct tool *t)
{
	char text[U256_TEXT_BYTES];
	struct u256 wei, reserve;
	bool low = chain_payer_balance(t->sender, &wei, &reserve);

	u256_format(text, &wei);
	print(json_pack("{sssb}", "wei", text, "low", low));
}

static void tell_goal(const struct tool *t, const struct hash *goal)
{
	static const char *const STATES[] = {"waiting", "mined", "reverted",
					     "stuck"};
	struct chain_sent_info i;

	if (!chain_sent_info(t->sender, goal, &i)) {
		print(json_pack("{ss}", "state", "unknown"));
		return;
	}
	print(json_pack("{sssosIsisIsssssisb}", "state", STATES[i.state], "tx",
			hex(i.tx.b, HASH_BYTES), "nonce", (json_int_t)i.nonce,
			"attempts", (int)i.attempts, "block",
			(json_int_t)i.block, "error", error_name(i.error),
			"text", i.text.text, "lost", (int)i.lost, "asked",
			i.asked));
}

static void tell_follower(const struct tool *t)
{
	struct err_text text;
	enum err e = chain_follower_problem(t->follower, &text);

	print(json_pack("{sIsIssss}", "head",
			(json_int_t)chain_follower_head(t->follower), "final",
			(json_int_t)chain_follower_final(t->follower), "error",
			error_name(e), "text", text.text));
}

static bool send_goal(struct tool *t, const struct hash *goal,
		      const json_t *line)
{
	const char *to = json_string_value(json_array_get(line, 2));
	struct evm_address address;
	struct u256 value;
	struct bytes data;
	enum err e;

	if ((to && !evm_address_parse(&address, to)) ||
	    !json_read_u256(&value, json_array_get(line, 3)) ||
	    !json_read_bytes(&data, json_array_get(line, 4)))
		return false;
	e = chain_send(t->sender, goal, to ? &address : NULL, &value, data,
		       (uint64_t)json_integer_value(json_array_get(line, 5)),
		       NULL);
	free((void *)(uintptr_t)data.data);
	if (e != ERR_OK)
		return false;
	tell_goal(t, goal);
	return true;
}

static bool run(struct tool *t, const json_t *line)
{
	const char *word = json_string_value(json_array_get(line, 0));
	struct hash goal;

	if (!word)
		return false;
	if (strcmp(word, "call") == 0) {
		chain_rpc_call(
			t->rpc, json_string_value(json_array_get(line, 1)),
			json_incref(json_array_get(line, 2)), on_call, t);
		return true;
	}
	if (strcmp(word, "batch") == 0) {
		chain_rpc_batch(t->rpc, json_incref(json_array_get(line, 1)),
				on_call, t);
		return true;
	}
	if (strcmp(word, "each") == 0) {
		chain_rpc_each(t->rpc, json_incref(json_array_get(line, 1)),
			       on_each, t);
		return true;
	}
	if (strcmp(word, "expect") == 0) {
		chain_follower_expect(t->follower,
				      json_is_true(json_array_get(line, 1)));
		return tell_follower(t), true;
	}
	if (strcmp(word, "status") == 0)
		return tell_status(t), true;
	if (strcmp(word, "balance") == 0)
		return tell_balance(t), true;
	if (strcmp(word, "follower") == 0)
		return tell_follower(t), true;
	if (!json_read_data(goal.b, HASH_BYTES, json_array_get(line, 1)))
		return false;
	if (strcmp(word, "send") == 0)
		return send_goal(t, &goal, line);
	if (strcmp(word, "drop") == 0)
		chain_send_drop(t->sender, &goal);
	tell_goal(t, &goal);
	return true;
}

static void take_lines(struct tool *t)
{
	char *end;

	while ((end = memchr(t->line, '\n', t->size))) {
		size_t size = (size_t)(end - t->line) + 1;
		json_t *line = json_loadb(t->line, size, 0, NULL);

		if (!run(t, line))
			print(json_pack("{ss}", "error", "usage"));
		json_decref(line);
		t->size -= size;
		memmove(t->line, end + 1, t->size);
	}
}

static void on_input(struct ev_loop *loop, ev_io *w, int events)
{
	struct tool *t = w->data;
	ssize_t n = read(0, t->line + t->size, sizeof(t->line) - t->size);

	(void)events;
	if (n <= 0) {
		ev_break(loop, EVBREAK_ALL);
		return;
	}
	t->size += (size_t)n;
	take_lines(t);
}

/* ---- words */

static const char *word(char **words, const char *name, const char *otherwise)
{
	size_t size = strlen(name);

	for (; *words; words++)
		if (strncmp(*words, name, size) == 0 && (*words)[size] == '=')
			return *words + size + 1;
	return otherwise;
}

static uint32_t number(char **words, const char *name, const char *otherwise)
{
	return (uint32_t)strtoul(word(words, name, otherwise), NULL, 10);
}

static enum err open_sender(struct tool *t, char **words, uint64_t chain,
			    struct err_text *text)
{
	const char *secret = word(words, "key", "");
	uint8_t key[EVM_SECRET_BYTES];
	struct chain_sender_config config = {
		.chain = chain,
		.journal = word(words, "journal", NULL),
		.fee_cap_gwei = number(words, "cap", "100"),
		.resend_ms = number(words, "resend", "1000"),
	};

	if (!config.journal)
		return ERR_OK;
	if (!hex_decode(key, sizeof(key), secret, strlen(secret)))
		return err_set(text, ERR_USAGE, "key=HEX");
	t->key = evm_key_from_secret(key);
	config.payer = t->key;
	return chain_sender_open(&t->sender, t->loop, t->rpc, &config, text);
}

static enum err open_follower(struct tool *t, char **words,
			      struct err_text *text)
{
	struct evm_address address;
	struct chain_follower_config config = {
		.address = &address,
		.address_count = 1,
		.from = number(words, "from", "0"),
		.depth = number(words, "depth", "0"),
		.poll_ms = number(words, "poll", "100"),
		.idle_ms = number(words, "idle", "0"),
		.cursor = word(words, "cursor", NULL),
		.on_log = on_log,
		.on_block = on_block,
		.on_reorg = on_reorg,
	};

	if (!config.cursor)
		return ERR_OK;
	if (!evm_address_parse(&address, word(words, "address", "")))
		return err_set(text, ERR_USAGE, "address=0x...");
	return chain_follower_open(&t->follower, t->loop, t->rpc, &config,
				   text);
}

static enum err open_all(struct tool *t, char **words, struct err_text *text)
{
	struct chain_rpc_config config = {
		.chain = strtoull(words[0], NULL, 10),
		.timeout_ms = number(words, "timeout", "1000"),
		.calls_per_day = number(words, "budget", "0"),
	};
	enum err e;

	for (char **w = words + 1; *w && config.url_count < CHAIN_URLS; w++)
		if (strncmp(*w, "http", 4) == 0)
			config.url[config.url_count++] = *w;
	t->rpc = chain_rpc_new(t->loop, &config);
	e = open_sender(t, words, config.chain, text);
	if (e == ERR_OK)
		e = open_follower(t, words, text);
	if (t->follower)
		chain_follower_expect(t->follower,
				      number(words, "expect", "1"));
	return e;
}

int main(int argc, char **argv)
{
	static struct tool t;
	struct err_text text = {""};
	enum err e = crypto_init();

	if (argc < 3)
		return 2;
	/* It has no secrets, and a test of any user's counts its files. */
	prctl(PR_SET_DUMPABLE, 1);
	t.loop = ev_default_loop(0);
	if (e == ERR_OK)
		e = open_all(&t, argv + 1, &text);
	if (e == ERR_OK) {
		print(json_pack("{ss}", "ready", "yes"));
		ev_io_init(&t.in, on_input, 0, EV_READ);
		t.in.data = &t;
		ev_io_start(t.loop, &t.in);
		ev_run(t.loop, 0);
	} else {
		print(json_pack("{ssss}", "error", error_name(e), "text",
				text.text));
	}
	chain_follower_close(&t.follower);
	chain_sender_close(&t.sender);
	chain_rpc_free(&t.rpc);
	evm_key_free(&t.key);
	return e == ERR_OK ? 0 : 1;
}
