/* Encodes what it is told, for comparison with others' programs.
 *
 * Lines in, as JSON objects; numbers are quantities ("0x1a"):
 *
 *   {"secret", "chain", "nonce", "tip", "cap", "gas", "to" (or none), "value",
 *    "data"}                            a transaction; legacy without "tip"
 *   {"holder", "supply"}                creation of our token
 *   {"members": [{"secret", "weight"}], "token", "implementation"}
 *                                       deployment of our contracts
 *   {"members", "gateway", "chain", "epoch", "nonce", "deadline", "emergency",
 *    "calls": [{"target", "value", "data", "gas", "code"}]}
 *                                       a batch that all have signed
 *   {"topics", "data"}                  an event
 *
 * Each is answered with one line. What is missing or malformed is a mistake of
 * the test: it aborts. */
#include "base/arena.h"
#include "base/assert.h"
#include "chain/contracts.h"
#include "chain/describe.h"
#include "chain/evm_tx.h"
#include "chain/values.h"
#include "crypto/sign.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define ARENA_BYTES ((size_t)256 * 1024)

/* ---- What a line says ---- */

static uint64_t number(const json_t *o, const char *name)
{
	uint64_t v;
	bool done = json_read_quantity(&v, json_object_get(o, name));

	assert(done);
	return v;
}

static struct u256 amount(const json_t *o, const char *name)
{
	struct u256 v;
	bool done = json_read_u256(&v, json_object_get(o, name));

	assert(done);
	return v;
}

static void fixed(void *out, size_t size, const json_t *o, const char *name)
{
	bool done = json_read_data(out, size, json_object_get(o, name));

	assert(done);
}

static struct evm_address address(const json_t *o, const char *name)
{
	struct evm_address a;

	fixed(a.b, sizeof(a.b), o, name);
	return a;
}

/* Lives in the arena. */
static struct bytes bytes(struct arena *a, const json_t *o, const char *name)
{
	struct bytes read;
	uint8_t *copy;
	bool done = json_read_bytes(&read, json_object_get(o, name));

	assert(done);
	copy = arena_alloc(a, read.size + 1);
	assert(copy);
	memcpy(copy, read.data, read.size);
	free((void *)read.data);
	return (struct bytes){copy, read.size};
}

static struct evm_key *key(const json_t *o)
{
	uint8_t secret[EVM_SECRET_BYTES];
	struct evm_key *k;

	fixed(secret, sizeof(secret), o, "secret");
	k = evm_key_from_secret(secret);
	assert(k);
	return k;
}

static json_t *data_value(struct bytes data)
{
	assert(data.data);
	return json_data(data.data, data.size);
}

/* ---- Transactions ---- */

static json_t *transaction(struct arena *a, const json_t *o)
{
	struct evm_address to = {{0}}, created;
	struct evm_key *payer = key(o);
	struct evm_tx tx = {
		.chain = number(o, "chain"),
		.nonce = number(o, "nonce"),
		.legacy = !json_object_get(o, "tip"),
		.tip_wei = json_object_get(o, "tip") ? number(o, "tip") : 0,
		.fee_cap_wei = number(o, "cap"),
		.gas = number(o, "gas"),
		.value = amount(o, "value"),
		.data = bytes(a, o, "data"),
	};
	size_t room = tx.data.size + EVM_TX_OVERHEAD;
	struct hash hash;
	struct writer w;

	if (json_object_get(o, "to")) {
		to = address(o, "to");
		tx.to = &to;
	}
	writer_init(&w, arena_alloc(a, room), room);
	assert(w.data);
	evm_tx_sign(&w, &hash, &tx, payer);
	assert(!w.bad);
	evm_created_address(&created, evm_key_address(payer), tx.nonce);
	evm_key_free(&payer);
	return json_pack("{sososo}", "raw", json_data(w.data, w.size), "hash",
			 json_data(hash.b, sizeof(hash.b)), "creates",
			 json_data(created.b, sizeof(created.b)));
}

/* ---- Members ---- */

struct signers {
	uint32_t count;
	struct chain_member members[LIMIT_VALIDATORS];
	struct evm_key *keys[LIMIT_VALIDATORS];
};

static void take_signers(struct signers *s, const json_t *o)
{
	size_t i;
	json_t *row;

	s->count = 0;
	json_array_foreach (json_object_get(o, "members"), i, row) {
		uint32_t at = s->count++;
		struct evm_key *k = key(row);

		for (; at > 0 &&
		       evm_address_compare(evm_key_address(k),
					   &s->members[at - 1].address) < 0;
		     at--) {
			s->members[at] = s->members[at - 1];
			s->keys[at] = s->keys[at - 1];
		}
		s->members[at].address = *evm_key_address(k);
		s->members[at].weight = number(row, "weight");
		s->keys[at] = k;
	}
}

static void free_signers(struct signers *s)
{
	for (uint32_t i = 0; i < s->count; i++)
		evm_key_free(&s->keys[i]);
}

static json_t *token(struct arena *a, const json_t *o)
{
	struct evm_address holder = address(o, "holder");
	struct u256 supply = amount(o, "supply");
	struct hash words[2] = {{{0}}};

	memcpy(words[0].b + HASH_BYTES - EVM_ADDRESS_BYTES, holder.b,
	       EVM_ADDRESS_BYTES);
	memcpy(words[1].b, supply.b, HASH_BYTES);
	return json_pack("{so}", "data",
			 data_value(chain_encode_creation(a, "GovernanceToken",
							  words, 2)));
}

static json_t *deployment(struct arena *a, const json_t *o)
{
	static const struct chain_terms TERMS;
	struct evm_address token = address(o, "token");
	struct signers s;
	json_t *answer;

	take_signers(&s, o);
	answer = data_value(chain_encode_deployment(
		a, &(struct chain_deployment){
			   .implementation = address(o, "implementation"),
			   .members = s.members,
			   .member_count = s.count,
			   .epoch = 1,
			   .token = token,
			   .terms = &TERMS,
			   .is_main = true}));
	free_signers(&s);
	return json_pack("{so}", "data", answer);
}

/* ---- Batches ---- */

static void take_calls(struct chain_batch_data *b, struct chain_call *calls,
		       struct arena *a, const json_t *list)
{
	size_t i;
	json_t *row;

	json_array_foreach (list, i, row) {
		struct chain_call *c = &calls[b->call_count++];

		c->target = address(row, "target");
		c->value = amount(row, "value");
		c->data = bytes(a, row, "data");
		c->gas = number(row, "gas");
		fixed(c->code_hash.b, HASH_BYTES, row, "code");
	}
	b->calls = calls;
}

static json_t *batch(struct arena *a, const json_t *o)
{
	struct evm_signature signatures[LIMIT_VALIDATORS];
	struct chain_call calls[LIMIT_EXECUTED_ACTIONS];
	struct evm_address gateway = address(o, "gateway");
	struct chain_batch_data b = {
		.epoch = number(o, "epoch"),
		.nonce = number(o, "nonce"),
		.deadline_s = number(o, "deadline"),
		.emergency = json_is_true(json_object_get(o, "emergency")),
	};
	struct chain_certificate c = {.signature = signatures};
	struct hash domain, digest;
	struct signers s;

	take_signers(&s, o);
	take_calls(&b, calls, a, json_object_get(o, "calls"));
	chain_domain(&domain, number(o, "chain"), &gateway);
	chain_batch_digest(&digest, &domain, &b);
	for (uint32_t i = 0; i < s.count; i++)
		evm_sign(&signatures[i], s.keys[i], &digest);
	c.members = s.members;
	c.count = s.count;
	free_signers(&s);
	return json_pack("{sososo}", "digest",
			 json_data(digest.b, sizeof(digest.b)), "signature",
			 json_data(signatures[0].b, EVM_SIGNATURE_BYTES),
			 "data", data_value(chain_encode_execute(a, &b, &c)));
}

/* ---- Events ---- */

static json_t *event(struct arena *a, const json_t *o)
{
	struct chain_log log = {.data = bytes(a, o, "data")};
	struct chain_event e;
	char reason[256];
	json_t *topic;
	size_t i;

	json_array_foreach (json_object_get(o, "topics"), i, topic) {
		bool done = json_read_data(log.topic[log.topic_count++].b,
					   HASH_BYTES, topic);

		assert(done);
	}
	chain_event_decode(&e, &log);
	chain_revert_describe(reason, sizeof(reason), e.reason);
	return json_pack("{sisIsisIssso}", "kind", (int)e.kind, "number",
			 (json_int_t)e.number, "outcome", (int)e.outcome,
			 "amount", (json_int_t)e.amount, "reason", reason,
			 "account",
			 json_data(e.account.b, sizeof(e.account.b)));
}

static json_t *answer(struct arena *a, const json_t *o)
{
	if (json_object_get(o, "topics"))
		return event(a, o);
	if (json_object_get(o, "calls"))
		return batch(a, o);
	if (json_object_get(o, "holder"))
		return token(a, o);
	if (json_object_get(o, "members"))
		return deployment(a, o);
	return transaction(a, o);
}

int main(void)
{
	enum err e = crypto_init();
	size_t capacity = 0;
	char *line = NULL;
	struct arena a;

	assert(e == ERR_OK);
	arena_init(&a, ARENA_BYTES);
	while (getline(&line, &capacity, stdin) > 0) {
		json_t *o = json_loads(line, 0, NULL);
		json_t *out = answer(&a, o);

		json_dumpf(out, stdout, JSON_COMPACT);
		putchar('\n');
		fflush(stdout);
		json_decref(out);
		json_decref(o);
		arena_reset(&a);
	}
	free(line);
	arena_fini(&a);
	return 0;
}
