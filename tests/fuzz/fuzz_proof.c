/* Fuzz target for a light client's parsers of untrusted responses, and for a
 * node's undo list. The first byte selects the input type:
 *
 *   {  JSON with `method`, `params` and an `answer` that has a proof, or
 *      the record of a vote
 *   s  an event stream follows
 *   u  an undo list follows */
#include "admin/json/json.h"
#include "admin/proven/compare.h"
#include "admin/proven/proof.h"
#include "admin/proven/proven.h"
#include "admin/proven/recount.h"
#include "admin/proven/recount_report.h"
#include "base/assert.h"
#include "cli/remote/sse.h"
#include "ledger/statetree_undo.h"

#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static struct genesis genesis;

static void want(void *records, struct bytes key)
{
	records_put(records, key, (struct bytes){NULL, 0});
}

static const struct genesis *whole_genesis(void *records)
{
	(void)records;
	return &genesis;
}

static const json_t *closed_records(void *records, uint32_t number,
				    const struct closed_vote *vote)
{
	(void)vote;
	return number % 2 ? records : NULL;
}

/* Take records with invalid Merkle paths too, because their decoders would
 * otherwise never be reached. */
static void take_records(json_t *records, const json_t *proof)
{
	struct err_text text;
	struct proof_head head;
	struct arena arena;
	const json_t *row;
	size_t i;

	if (!proof_read_head(&head, proof, &text) &&
	    !proof_take_records(records, proof,
				&head.certificate.checkpoint.state_root, &text))
		return;
	arena_init(&arena, 1u << 20);
	json_array_foreach (json_object_get(proof, "records"), i, row) {
		struct bytes key = proof_bytes(&arena, row, "key");

		if (key.size <= STATETREE_KEY_BYTES)
			records_put(records, key,
				    proof_bytes(&arena, row, "value"));
	}
	arena_fini(&arena);
}

static void try_answer(const struct proven_method *m, const json_t *params,
		       json_t *answer)
{
	json_t *records = json_object(), *unproven = json_object(), *expected;
	struct proven s = {.records = records,
			   .context = records,
			   .want = want,
			   .head = &genesis,
			   .whole_genesis = whole_genesis,
			   .closed_records = closed_records};
	struct err_text text;

	genesis_init(&genesis);
	/* Disable decay, which takes one step for each epoch that a record
	 * claims. */
	assert(!genesis_param_set(&genesis, "reputation.kept_bp", 10000,
				  &text));
	take_records(records, json_object_get(answer, "proof"));
	proven_exists(&s, m, params);
	expected = proven_answer(&s, m, params, answer);
	if (answer_defies_earlier(answer, expected, &text))
		assert(answer_differs(answer, expected, &text));
	if (!answer_defies_later(answer, expected, &text)) {
		answer = answer_settle(answer, expected, unproven);
		assert(!answer_differs(answer, expected, &text));
		proven_names(&s, answer);
		answer_lacks(answer, rpc_method(RPC_PROPOSAL_GET)->result,
			     unproven);
		json_decref(answer);
	}
	json_decref(expected);
	json_decref(unproven);
	json_decref(records);
	genesis_fini(&genesis);
}

static void doubt_some(const void *context, json_t *members)
{
	(void)context;
	for (size_t i = 0; i < json_array_size(members); i += 2)
		json_put(json_array_get(members, i), "doubted", json_true());
}

/* Recount against the network that the file itself specifies. */
static void try_recount(const json_t *file)
{
	const struct epoch_proofs epochs = {NULL, 0};
	struct record_report report = {doubt_some};
	struct bulletin bulletin = {0};
	struct err_text text;
	struct hash hash;
	uint32_t accounts;
	json_t *tally;

	genesis_init(&genesis);
	if (proof_read_network(&genesis, &accounts, &hash, file, &text) &&
	    !recount_record(&tally, &bulletin, file, &epochs,
			    &(struct recount_subject){&hash, 1, NULL, &report},
			    &text))
		json_decref(tally);
	report_fini(&report);
	bulletin_fini(&bulletin);
	genesis_fini(&genesis);
}

static void try_call(struct bytes raw)
{
	json_t *call = json_loadb((const char *)raw.data, raw.size, 0, NULL);
	const char *name = json_get_text(call, "method");
	const enum rpc_method_id id = rpc_method_find(name, strlen(name));

	if (id < RPC_METHOD_COUNT && proven_method(id))
		try_answer(proven_method(id), json_object_get(call, "params"),
			   json_object_get(call, "answer"));
	if (id == RPC_CHAIN_STATUS)
		try_answer(&PROVEN_CHAINS, NULL,
			   json_object_get(call, "answer"));
	if (json_object_get(call, "proofs"))
		try_recount(call);
	json_decref(call);
}

/* The events must not depend on how the input is split. */
static void try_events(struct bytes raw)
{
	json_t *at_once = json_array(), *dripped = json_array();
	struct sse one = {0}, other = {0};
	bool good = true;

	for (size_t i = 0; good && i < raw.size; i++)
		good = sse_read(&one, dripped, (struct bytes){raw.data + i, 1});
	assert(sse_read(&other, at_once, raw) == good);
	assert(json_equal(at_once, dripped));
	json_decref(at_once);
	json_decref(dripped);
}

/* An undo list must never change the live state. */
static void try_undo(struct bytes list)
{
	struct statetree *t = statetree_new();
	struct hash before, after;
	uint32_t version;

	for (uint8_t i = 0; i < 24; i++) {
		const uint8_t raw[] = {(uint8_t)('A' + i % 2), i};
		const struct bytes key = {raw, sizeof(raw)};

		assert(!statetree_put(t, key, key));
		assert(undo_find(list, key).size <= list.size);
	}
	statetree_root(t, &before);
	if (undo_pin(t, &version, &after, list))
		statetree_unpin(t, version);
	statetree_sweep_some(t, UINT32_MAX);
	statetree_root(t, &after);
	assert(hash_equal(&before, &after) && statetree_count(t) == 24);
	statetree_free(&t);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	if (size > 0 && data[0] == 's')
		try_events((struct bytes){data + 1, size - 1});
	else if (size > 0 && data[0] == 'u')
		try_undo((struct bytes){data + 1, size - 1});
	else
		try_call((struct bytes){data, size});
	return 0;
}
