#include "cli/postgres/copier.h"

#include "base/arena.h"
#include "base/hex.h"
#include "cli/signing/payload.h"
#include "proto/codec_tx.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* Fits into a socket's buffer, so that sending does not wait for the server. */
#define COPY_BYTES  (128u << 10)
#define WAITING_MAX 2048u

void copier_fini(struct copier *c)
{
	for (int i = 0; i < COPIER_TABLES; i++)
		lines_fini(&c->lines[i]);
	for (int i = 0; i < COPIER_EVENTS; i++) {
		json_decref(c->waiting[i]);
		c->waiting[i] = NULL;
	}
}

enum err copier_differ(struct admin_error *error, uint64_t height)
{
	return export_refuse(error, ERR_CHECK_FAILED,
			     "compare the block with other nodes; if this node "
			     "is correct, export into another --schema",
			     "the node's block at height %" PRIu64
			     " differs from the block in the database",
			     height);
}

static enum err send_lines(struct copier *c, enum copier_table table)
{
	static const char *const NAMES[COPIER_TABLES] = {
		"blocks", "transactions", "events"};
	struct lines *l = &c->lines[table];
	const struct bytes all = {(const uint8_t *)l->data, l->size};

	l->size = 0;
	return all.size ? database_copy(c->db, NAMES[table], all) : ERR_OK;
}

static enum err end_row(struct copier *c, enum copier_table table)
{
	lines_end(&c->lines[table]);
	return c->lines[table].size < COPY_BYTES ? ERR_OK
						 : send_lines(c, table);
}

/* Append one field for each name in the NULL-terminated list `names`. */
static void put_members(struct lines *l, const json_t *o,
			const char *const *names)
{
	for (; *names; names++) {
		if (strcmp(*names, "time_ms") == 0)
			lines_time(l, json_get_number(o, *names));
		else
			lines_field(l, json_object_get(o, *names));
	}
}

static enum err put_event(struct copier *c, json_t *event)
{
	static const char *const COLUMNS[] = {"height",	  "position", "time_ms",
					      "type",	  "tx",	      "account",
					      "proposal", "amount",   NULL};
	json_t *rest = json_copy(event);

	put_members(&c->lines[COPIER_EVENTS], event, COLUMNS);
	for (size_t i = 0; COLUMNS[i]; i++)
		json_object_del(rest, COLUMNS[i]);
	lines_field(&c->lines[COPIER_EVENTS], rest);
	json_decref(rest);
	return end_row(c, COPIER_EVENTS);
}

static enum err put_block(void *context, size_t index, json_t *block)
{
	static const char *const COLUMNS[] = {"height",	  "time_ms", "hash",
					      "parent",	  "epoch",   "view",
					      "proposer", NULL};
	struct copier *c = context;
	const json_t *event = json_array_get(c->waiting[COPIER_BLOCKS], index);
	const char *parent = json_get_text(event, "parent");
	const uint64_t height = json_get_number(event, "height");

	if (parent[0] && strcmp(parent, json_get_text(block, "parent")) != 0)
		return copier_differ(c->node->error, height - 1);
	if (!json_equal(json_object_get(event, "hash"),
			json_object_get(block, "hash")))
		return copier_differ(c->node->error, height);
	put_members(&c->lines[COPIER_BLOCKS], block, COLUMNS);
	lines_field(&c->lines[COPIER_BLOCKS], json_object_get(event, "txs"));
	return end_row(c, COPIER_BLOCKS);
}

/* Append a transaction's kind, nonce and content, or nulls if this release
 * cannot decode it. */
static void put_content(struct copier *c, const char *hex)
{
	struct lines *l = &c->lines[COPIER_TRANSACTIONS];
	const size_t size = strlen(hex) / 2;
	uint8_t *raw = mem_alloc(size + 1);
	json_t *content = NULL, *nonce = NULL;
	struct arena arena;
	struct tx tx;

	arena_init(&arena, CODEC_TX_ARENA_BYTES);
	if (size > 0 && hex_decode(raw, size, hex, strlen(hex)) &&
	    !codec_tx_decode(&tx, &arena, &c->genesis,
			     (struct bytes){raw, size}, NULL)) {
		content = json_object();
		payload_put(content, &tx.payload);
		nonce = json_u64(tx.nonce);
	}
	lines_field(l, json_object_get(content, "kind"));
	lines_field(l, nonce);
	json_object_del(content, "kind");
	lines_field(l, content);
	json_decref(content);
	json_decref(nonce);
	arena_fini(&arena);
	free(raw);
}

static enum err put_tx(struct copier *c, const json_t *event, const char *raw)
{
	static const char *const COLUMNS[] = {"height", "position", "time_ms",
					      "index",	"tx",	    "account",
					      NULL};
	struct lines *l = &c->lines[COPIER_TRANSACTIONS];

	put_members(l, event, COLUMNS);
	lines_field(l,
		    json_object_get(json_object_get(event, "result"), "name"));
	put_content(c, raw);
	return end_row(c, COPIER_TRANSACTIONS);
}

static enum err take_tx(void *context, size_t index, json_t *answer)
{
	struct copier *c = context;

	return put_tx(c, json_array_get(c->waiting[COPIER_TRANSACTIONS], index),
		      json_get_text(answer, "raw"));
}

static enum err ask_waiting(struct copier *c, enum copier_table table)
{
	static const struct {
		const char *method, *by;
		node_client_visit *take;
	} HOW[COPIER_EVENTS] = {{"block.get", "height", put_block},
				{"tx.get", "tx", take_tx}};
	json_t *questions = json_array();
	const json_t *event;
	enum err e;
	size_t i;

	json_array_foreach (c->waiting[table], i, event)
		json_push(questions,
			  cli_params_text(HOW[table].by,
					  json_get_text(event, HOW[table].by)));
	e = node_client_call_each(c->node, HOW[table].method, questions,
				  HOW[table].take, c);
	json_decref(questions);
	json_array_clear(c->waiting[table]);
	return e;
}

/* Takes ownership of `event`. */
static enum err add_waiting(struct copier *c, enum copier_table table,
			    json_t *event)
{
	if (!c->waiting[table])
		c->waiting[table] = json_array();
	json_push(c->waiting[table], event);
	return json_array_size(c->waiting[table]) < WAITING_MAX
		       ? ERR_OK
		       : ask_waiting(c, table);
}

enum err copier_add(struct copier *c, json_t *event, const char *parent)
{
	const char *type = json_get_text(event, "type");
	const enum err e = put_event(c, event);

	if (!e && strcmp(type, "block") == 0) {
		json_t *block = json_copy(event);

		json_put(block, "parent", json_string(parent));
		return add_waiting(c, COPIER_BLOCKS, block);
	}
	if (e || strcmp(type, "tx") != 0)
		return e;
	return c->contents
		       ? add_waiting(c, COPIER_TRANSACTIONS, json_incref(event))
		       : put_tx(c, event, "");
}

enum err copier_flush(struct copier *c)
{
	enum err e = ask_waiting(c, COPIER_BLOCKS);

	if (!e)
		e = ask_waiting(c, COPIER_TRANSACTIONS);
	for (enum copier_table table = 0; !e && table < COPIER_TABLES; table++)
		e = send_lines(c, table);
	return e;
}
