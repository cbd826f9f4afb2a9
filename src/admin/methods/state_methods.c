/* Handlers that let a light client verify responses without trusting this node:
 * network.get, the state.* methods and attached proofs. */
#include "admin/methods/state_methods.h"

#include "admin/methods/power_methods.h"
#include "admin/methods/retired_lookup.h"
#include "admin/json/action_json.h"
#include "admin/methods/values.h"
#include "admin/proven/proven.h"
#include "base/hex.h"
#include "base/network_time.h"
#include "crypto/table_hash.h"
#include "ledger/ledger.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

/* SPEC proofs 2.3. */
#define PROOF_US	    2000u
#define PROOF_BYTES	    (256u << 10)
#define BESIDE_RECORD_BYTES 8192u /* SPEC proofs 3.1 */
#define RETRY_MS	    200u
#define FILE_PIECE_BYTES    (128u << 10)
#define CLOSED_ROWS	    512u

static void put_file(json_t *o, struct bytes file, uint64_t from)
{
	size_t left = from < file.size ? file.size - from : 0;

	json_put(o, "file",
		 json_hex(file.data + file.size - left,
			  left < FILE_PIECE_BYTES ? left : FILE_PIECE_BYTES));
	json_put(o, "file_size", json_u64(file.size));
}

enum err rpc_NETWORK_GET_handler(struct rpc_call *call)
{
	const struct admin_server *s = call->server;
	const struct admin_genesis *genesis = s->backend->genesis(s->ctx);
	const struct named_trustees *named =
		&governance_settings(call_governance(call))->trustees;
	const struct ledger_block *last = ledger_last_block(call_ledger(call));
	const uint64_t now_ms = network_time_ms();
	json_t *o = json_object();

	json_put(o, "genesis_hash",
		 json_hash(ledger_genesis_hash(call_ledger(call))));
	json_put(o, "head", json_hex(genesis->head.data, genesis->head.size));
	json_put(o, "accounts_hash", json_hash(&genesis->accounts_hash));
	json_put(o, "chain_id", json_string(genesis->chain_id));
	json_put(o, "protocol",
		 json_count(governance_protocol(call_governance(call),
						last->height)));
	json_put(o, "now_ms",
		 json_u64(now_ms > last->time_ms ? now_ms : last->time_ms));
	if (named->count > 0)
		json_put(o, "trustees", keys_value(named_trustees_keys(named)));
	if (governance_token(call_governance(call)))
		json_put(o, "token",
			 voting_token_value(
				 governance_token(call_governance(call))));
	if (json_object_get(call->params, "file_from"))
		put_file(o, genesis->file, call_number(call, "file_from", 0));
	call->result = o;
	return ERR_OK;
}

/* --- Proofs --- */

struct proving {
	const struct admin_server *server;
	uint64_t height; /* of the checkpoint */
	json_t *rows;	 /* Borrowed. */
	struct arena arena;
	size_t bytes;
	size_t record_bytes_max; /* longer records are omitted */
	const struct work_timer *work;
};

/* Return a proof object that has no records yet. */
static json_t *proving_init(struct proving *p, const struct rpc_call *call,
			    const struct admin_certified *c)
{
	json_t *o = json_object();

	*p = (struct proving){.server = call->server,
			      .height = c->height,
			      .rows = json_array(),
			      .record_bytes_max = SIZE_MAX,
			      .work = &call->work};
	arena_init(&p->arena, 2 * STATETREE_PROOF_BYTES_MAX);
	json_put(o, "height", json_u64(c->height));
	json_put(o, "certificate",
		 c->height ? json_hex(c->certificate.data, c->certificate.size)
			   : json_null());
	json_put(o, "node_height", json_u64(c->node_height));
	json_put(o, "current", json_boolean(c->current));
	json_put(o, "records", p->rows);
	return o;
}

static bool has_room(const struct proving *p)
{
	return p->bytes == 0 || (p->bytes < PROOF_BYTES &&
				 !work_timer_exceeds(p->work, PROOF_US));
}

/* The caller must free `record`. Returns ERR_TOO_LARGE if the record was
 * omitted. */
static enum err prove(struct proving *p, struct admin_bytes *record,
		      struct bytes key)
{
	uint8_t raw[STATETREE_PROOF_BYTES_MAX];
	struct statetree_proof path;
	struct writer w;
	json_t *row;
	enum err e;

	arena_reset(&p->arena);
	e = p->server->backend->prove(p->server->ctx, p->height, record, &path,
				      &p->arena, key);
	if (e)
		return e;
	if (record->size > p->record_bytes_max)
		return ERR_TOO_LARGE;
	writer_init(&w, raw, sizeof(raw));
	statetree_proof_write(&w, &path);
	row = json_object();
	json_put(row, "key", json_hex(key.data, key.size));
	json_put(row, "value",
		 record->data ? json_hex(record->data, record->size)
			      : json_null());
	json_put(row, "proof", json_hex(raw, w.size));
	json_push(p->rows, row);
	p->bytes += 2 * (record->size + w.size);
	return ERR_OK;
}

/* Returns an empty key if `hex` is not a valid key. */
static struct bytes take_key(uint8_t room[STATETREE_KEY_BYTES],
			     const json_t *hex)
{
	const size_t digits = json_string_length(hex);
	bool good =
		digits <= 2 * STATETREE_KEY_BYTES &&
		hex_decode(room, digits / 2, json_string_value(hex), digits);

	return (struct bytes){room, good ? digits / 2 : 0};
}

static enum err check_keys(struct rpc_call *call, const json_t *keys)
{
	uint8_t room[STATETREE_KEY_BYTES];
	const json_t *key;
	size_t i;

	if (json_array_size(keys) > PROOF_KEYS_MAX)
		return err_set(&call->text, ERR_RPC_PARAMS,
			       "\"keys\" must have at most %u entries",
			       PROOF_KEYS_MAX);
	json_array_foreach (keys, i, key) {
		if (take_key(room, key).size == 0)
			return err_set(&call->text, ERR_RPC_PARAMS,
				       "key %zu must be 1 to %u bytes in hex",
				       i + 1, STATETREE_KEY_BYTES);
	}
	return ERR_OK;
}

/* SPEC proofs 2.4. */
static enum err find_checkpoint(struct rpc_call *call,
				struct admin_certified *c)
{
	const struct admin_server *s = call->server;
	const uint64_t least = call_number(call, "min_height", 0);
	enum err e = s->backend->certified(s->ctx, c, &call->text);

	if (!e && (c->current ? c->node_height : c->height) < least)
		e = err_set(&call->text, ERR_NOT_READY,
			    "the node's latest certified checkpoint, at height "
			    "%" PRIu64 ", does not cover block %" PRIu64,
			    c->height, least);
	if (e && !c->stalled)
		call->retry_after_ms = RETRY_MS;
	return e;
}

/* Identifies the list of the keys from index `first` on. */
static uint32_t token_of(const json_t *keys, size_t first)
{
	uint32_t token = 0;

	for (size_t i = first; i < json_array_size(keys); i++) {
		uint8_t room[STATETREE_KEY_BYTES];
		const struct bytes key =
			take_key(room, json_array_get(keys, i));

		token = table_hash_u32(token) ^ table_hash(key.data, key.size);
	}
	return token;
}

/* Whether the request continues a partial response. SPEC proofs 2.3. */
static bool resume(struct rpc_call *call, struct admin_certified *c,
		   const json_t *keys)
{
	const struct admin_server *s = call->server;
	const uint64_t height = call_number(call, "min_height", 0);

	return height > 0 && s->backend->resume_proof &&
	       s->backend->resume_proof(s->ctx, c, height, token_of(keys, 0));
}

enum err rpc_STATE_PROOF_handler(struct rpc_call *call)
{
	const json_t *keys = json_object_get(call->params, "keys");
	struct admin_certified c = {.stalled = false};
	const struct admin_server *s = call->server;
	struct proving p;
	size_t i = 0;
	enum err e = check_keys(call, keys);

	if (!e && !resume(call, &c, keys))
		e = find_checkpoint(call, &c);
	if (e)
		return e;
	call->result = proving_init(&p, call, &c);
	for (; !e && i < json_array_size(keys) && has_room(&p); i++) {
		uint8_t room[STATETREE_KEY_BYTES];
		struct admin_bytes record = {NULL, 0};

		e = prove(&p, &record, take_key(room, json_array_get(keys, i)));
		free(record.data);
	}
	if (!e && i < json_array_size(keys) && s->backend->suspend_proof)
		s->backend->suspend_proof(s->ctx, c.height, token_of(keys, i));
	arena_fini(&p.arena);
	return e;
}

/* --- Proofs attached to responses --- */

struct beside {
	struct proving proving;
	struct proven state;
};

/* An unreadable record is omitted; state.proof reports the error. */
static void prove_wanted(void *context, struct bytes key)
{
	struct admin_bytes record = {NULL, 0};
	struct beside *b = context;
	struct bytes proven = {NULL, 0};

	b->state.enough = !has_room(&b->proving);
	if (b->state.enough)
		return;
	if (!prove(&b->proving, &record, key))
		proven = (struct bytes){record.data, record.size};
	records_put(b->state.records, key, proven);
	free(record.data);
}

static bool is_wanted(const struct rpc_call *call,
		      const struct proven_method *m)
{
	const json_t *asked = json_object_get(call->params, "proof");

	return asked ? json_is_true(asked) : call->conn->is_public && !m->list;
}

void call_put_proof(struct rpc_call *call, enum rpc_method_id method)
{
	const struct proven_method *m = proven_method(method);
	const struct admin_server *s = call->server;
	struct err_text why = {""};
	struct admin_certified c;
	struct beside b;
	json_t *proof = json_null();

	if (!m || !call->result || !is_wanted(call, m))
		return;
	if (!s->backend->certified(s->ctx, &c, &why)) {
		proof = proving_init(&b.proving, call, &c);
		b.proving.record_bytes_max = BESIDE_RECORD_BYTES;
		b.state = (struct proven){.records = json_object(),
					  .context = &b,
					  .want = prove_wanted};
		json_decref(
			proven_answer(&b.state, m, call->params, call->result));
		json_decref(b.state.records);
		arena_fini(&b.proving.arena);
	}
	json_put(call->result, "proof", proof);
}

/* --- Closed votes --- */

static bool add_closed(void *arg, uint64_t place, struct bytes key,
		       struct bytes value)
{
	const struct rpc_call *call = arg;
	json_t *rows = json_object_get(call->result, "records"), *row;
	const size_t count = json_array_size(rows);

	if (count == CLOSED_ROWS || (count > 0 && call_is_late(call))) {
		json_put(call->result, "cursor", json_u64(place));
		return false;
	}
	row = json_object();
	json_put(row, "key", json_hex(key.data, key.size));
	json_put(row, "value", json_hex(value.data, value.size));
	json_push(rows, row);
	return true;
}

/* Succeeds if all records of the closed vote are in the store. */
static enum err await_closed(struct rpc_call *call, const struct proposal *p)
{
	const struct admin_server *s = call->server;
	enum err e;

	call->hint = "vote.list returns the ballots of any proposal";
	if (!governance_closed(call_governance(call), p->number))
		return err_set(&call->text, ERR_NOT_FOUND,
			       "proposal %u has no closed-vote records: no "
			       "ballots have been moved out of the state",
			       p->number);
	e = s->backend->closed_ready(s->ctx, p->number, &call->text);
	if (!e && ledger_is_deferred(call_ledger(call), p->number))
		e = err_set(&call->text, ERR_NOT_READY,
			    "the node is still storing the ballots of proposal "
			    "%u; retry in a few seconds",
			    p->number);
	if (e) {
		call->retry_after_ms = RETRY_MS;
		return e;
	}
	/* The block that closed the vote may not be stored yet. */
	if (governance_ballot_at(call_governance(call), p->number, 0) &&
	    call_await_store(call))
		return ERR_NOT_READY;
	return ERR_OK;
}

enum err rpc_STATE_CLOSED_handler(struct rpc_call *call)
{
	const struct admin_server *s = call->server;
	const struct proposal *p;
	uint32_t limit;
	uint64_t from;
	enum err e = call_proposal(call, &p);

	if (!e)
		e = call_page(call, &limit, &from);
	if (!e)
		e = await_closed(call, p);
	if (e)
		return e;
	call->result = json_object();
	json_put(call->result, "records", json_array());
	json_put(call->result, "cursor", json_null());
	return s->backend->closed_records(s->ctx, p->number, from, add_closed,
					  call);
}

enum err call_voters(struct rpc_call *call, struct voter_list *out)
{
	const json_t *list = json_object_get(call->params, "voters");

	out->count = json_array_size(list);
	if (out->count > PROOF_KEYS_MAX)
		return err_set(&call->text, ERR_RPC_PARAMS,
			       "\"voters\" must have at most %u entries",
			       PROOF_KEYS_MAX);
	for (size_t i = 0; i < out->count; i++) {
		uint64_t index;

		if (!json_get_u64(json_array_get(list, i), &index) ||
		    index > UINT32_MAX)
			return err_set(&call->text, ERR_RPC_PARAMS,
				       "voter %zu must be an account index",
				       i + 1);
		out->list[i] = (uint32_t)index;
	}
	return ERR_OK;
}

static enum err add_path(struct rpc_call *call, json_t *rows, uint32_t number,
			 uint32_t voter)
{
	const struct admin_server *s = call->server;
	uint8_t raw[STATETREE_PROOF_BYTES_MAX];
	struct admin_bytes record;
	struct writer w;
	enum err e;

	writer_init(&w, raw, sizeof(raw));
	e = s->backend->closed_path(s->ctx, &record, &w, number, voter);
	if (e == ERR_NOT_READY) {
		call->retry_after_ms = RETRY_MS;
		return err_set(&call->text, e,
			       "the node is still preparing the proofs of "
			       "proposal %u",
			       number);
	}
	if (e)
		return err_set(&call->text, e,
			       "the ballots of proposal %u cannot be read",
			       number);
	json_push(rows,
		  json_pack("{soso}", "value",
			    record.data ? json_hex(record.data, record.size)
					: json_null(),
			    "proof", json_hex(raw, w.size)));
	free(record.data);
	return ERR_OK;
}

/* SPEC proofs 5.1. */
enum err rpc_STATE_BALLOTS_handler(struct rpc_call *call)
{
	const struct proposal *p;
	struct voter_list voters;
	json_t *rows;
	enum err e = call_proposal(call, &p);

	if (!e)
		e = call_voters(call, &voters);
	if (!e)
		e = await_closed(call, p);
	if (e)
		return e;
	rows = json_array();
	call->result = json_pack("{so}", "records", rows);
	for (size_t i = 0;
	     !e && i < voters.count && (i == 0 || !call_is_late(call)); i++)
		e = add_path(call, rows, p->number, voters.list[i]);
	return e;
}

enum err rpc_STATE_PART_handler(struct rpc_call *call)
{
	const uint64_t index = call_number(call, "index", 0);
	const struct proposal *p;
	struct admin_bytes part;
	enum err e = call_proposal(call, &p);

	if (e)
		return e;
	e = index > UINT32_MAX
		    ? ERR_NOT_FOUND
		    : call_stored_record(call, &part,
					 (struct retired_id){RECORD_PART,
							     p->number,
							     (uint32_t)index});
	if (e == ERR_NOT_FOUND)
		return err_set(&call->text, e,
			       "proposal %u has no part with this index",
			       p->number);
	if (e)
		return e;
	call->result = json_object();
	json_put(call->result, "value", json_hex(part.data, part.size));
	free(part.data);
	return ERR_OK;
}
