/* Handlers for tx.find and voter.find, which expand a prefix and an optional
 * suffix to full IDs. */
#include "admin/server/server.h"

#include "admin/methods/values.h"
#include "base/hex.h"

#include <stdlib.h>
#include <string.h>

struct search {
	struct rpc_call *call;
	const char *begins, *ends; /* hex digits */
	const char *name;	   /* of the id in a row */
	json_t *rows;
	uint32_t limit;
	bool looked; /* at one ID or more, so that every page makes progress */
	bool more;   /* from `next` on */
	struct hash next;
	struct admin_fetched older; /* unprocessed IDs, descending */
};

static bool take(struct search *s, const struct hash *id)
{
	char hex[HASH_HEX_BYTES];
	json_t *row;

	hash_hex(hex, id);
	if (!hex_fits(hex, s->begins, ""))
		return false;
	if (json_array_size(s->rows) == s->limit ||
	    (s->looked && call_is_late(s->call))) {
		s->more = true;
		s->next = *id;
		return false;
	}
	s->looked = true;
	if (hex_fits(hex, s->begins, s->ends)) {
		row = json_object();
		json_put(row, s->name, json_string(hex));
		if (s->call->method == rpc_method(RPC_VOTER_FIND))
			put_name(row, "account", call_governance(s->call));
		json_push(s->rows, row);
	}
	return true;
}

/* Process the IDs from older blocks up to `until`, or all of them if it is
 * NULL. */
static void take_older(struct search *s, const struct hash *until)
{
	for (; s->older.id_count > 0 && !s->more; s->older.id_count--) {
		const struct hash *id = &s->older.ids[s->older.id_count - 1];
		int order = until ? hash_compare(id, until) : -1;

		if (order > 0)
			return;
		if (order < 0)
			take(s, id);
	}
}

static bool take_stored(void *arg, const struct hash *id)
{
	struct search *s = arg;

	take_older(s, id);
	return !s->more && take(s, id);
}

static int descending(const void *a, const void *b)
{
	return hash_compare(b, a);
}

static enum err fetch_older(struct search *s, const struct hash *from)
{
	const struct admin_need need = {
		.kind = ADMIN_NEED_IDS, .begins = s->begins, .ends = s->ends};
	struct admin_fetched *o = &s->older;
	enum err e = call_fetch(s->call, o, &need);

	qsort(o->ids, o->id_count, sizeof(o->ids[0]), descending);
	while (o->id_count > 0 &&
	       hash_compare(&o->ids[o->id_count - 1], from) < 0)
		o->id_count--;
	return e;
}

/* The digits of a parameter, "" when it is absent. */
static enum err take_digits(struct rpc_call *call, const char *name,
			    const char **out)
{
	const char *text = call_text(call, name);
	size_t size = text ? strlen(text) : 0;

	*out = text ? text : "";
	if (size == strspn(*out, "0123456789abcdefABCDEF") &&
	    size < HASH_HEX_BYTES && (size > 0 || !text))
		return ERR_OK;
	return err_set(&call->text, ERR_RPC_PARAMS,
		       "\"%s\" must be 1 to 64 hex digits", name);
}

/* Find the start of the search: the cursor, or else the lowest ID with the
 * prefix. */
static enum err take_from(struct rpc_call *call, const char *begins,
			  struct hash *from)
{
	const char *cursor = call_text(call, "cursor");
	char hex[HASH_HEX_BYTES];

	if (!cursor) {
		memset(hex, '0', sizeof(hex));
		memcpy(hex, begins, strlen(begins));
		cursor = hex;
		hex[HASH_HEX_BYTES - 1] = '\0';
	}
	return hex_decode(from->b, HASH_BYTES, cursor, strlen(cursor))
		       ? ERR_OK
		       : err_set(&call->text, ERR_RPC_PARAMS,
				 "invalid \"cursor\"; use the value from the "
				 "previous page");
}

static enum err find(struct rpc_call *call,
		     enum err (*each)(void *, const struct hash *,
				      admin_id_sink *, void *),
		     const char *list, const char *name)
{
	struct search s = {.call = call, .name = name};
	struct hash from;
	enum err e = take_digits(call, "begins", &s.begins);

	if (!e)
		e = take_digits(call, "ends", &s.ends);
	if (!e)
		e = call_limit(call, &s.limit);
	if (!e)
		e = take_from(call, s.begins, &from);
	if (!e && call->method == rpc_method(RPC_TX_FIND))
		e = fetch_older(&s, &from);
	if (e)
		return e;
	s.rows = json_array();
	e = each(call->server->ctx, &from, take_stored, &s);
	take_older(&s, NULL);
	if (!e && !s.more && json_array_size(s.rows) == 0)
		e = call->server->backend->whole(call->server->ctx,
						 &call->text);
	call->result = json_object();
	json_put(call->result, list, s.rows);
	json_put(call->result, "cursor",
		 s.more ? json_hash(&s.next) : json_null());
	if (s.older.searched_from > 1)
		json_put(call->result, "searched_from",
			 json_u64(s.older.searched_from));
	if (s.older.is_told)
		json_put(call->result, "told_by", json_key(&s.older.told_by));
	return e;
}

enum err rpc_TX_FIND_handler(struct rpc_call *call)
{
	return find(call, call->server->backend->each_tx, "txs", "tx");
}

enum err rpc_VOTER_FIND_handler(struct rpc_call *call)
{
	return find(call, call->server->backend->each_account, "voters",
		    "account");
}
