/* Verification of responses about transactions, validator sets and checkpoints,
 * using receipts and certificates. */
#include "cli/remote/internal.h"

#include "admin/schema/results.h"
#include "base/clock.h"
#include "base/hex.h"
#include "cli/core/epochs.h"
#include "cli/core/input.h"
#include "ledger/receipt.h"
#include "proto/codec_tx.h"

#include <stdlib.h>
#include <string.h>

#define AGAIN_MS 200u

/* --- Transactions --- */

struct final {
	struct arena arena;
	struct hash id;
	struct receipt receipt;
	struct receipt_facts facts;
};

static struct final *final_new(const json_t *id)
{
	struct final *f = mem_alloc(sizeof(*f));

	arena_init(&f->arena, INPUT_ARENA_MAX);
	json_get_hash(id, &f->id);
	return f;
}

static void final_free(struct final *f)
{
	arena_fini(&f->arena);
	free(f);
}

static enum err verify_receipt(struct remote *r, struct final *f,
			       const json_t *answer)
{
	struct err_text text = {"it is missing"};
	struct epoch_proofs epochs;
	struct bytes raw;
	enum err e;

	arena_reset(&f->arena);
	raw = proof_bytes(&f->arena, answer, "receipt");
	if (!raw.data || receipt_read(&f->receipt, &f->arena, raw, &text))
		return remote_refute(r, "invalid receipt: %s", text.text);
	e = trust_epoch(r, receipt_epoch(&f->receipt));
	if (e)
		return e;
	if (epochs_read(&epochs, r->trust.epochs, &text) ||
	    receipt_verify(&f->facts, &f->receipt, &epochs, &r->trust.hash,
			   &text))
		e = remote_refute(r, "invalid receipt: %s", text.text);
	else if (!hash_equal(&f->facts.tx, &f->id))
		e = remote_refute(r,
				  "the receipt is for a different transaction");
	else if (f->facts.has_outcome)
		e = trust_note(r, &f->receipt.checkpoint.checkpoint);
	epochs_free(&epochs);
	return e;
}

/* Retry until the receipt proves the outcome. That needs the next checkpoint,
 * and another node behind the same load balancer may not have the block yet. */
static enum err await_receipt(struct remote *r, struct final *f)
{
	json_t *params = json_pack("{so}", "tx", json_hash(&f->id)), *answer;
	char what[160];
	enum err e;

	r->until_ms = clock_mono_ms() + r->cli->timeout_ms;
	do {
		e = remote_call(r, "receipt.get", params, &answer);
		if (!e)
			e = verify_receipt(r, f, answer);
		if (!e && !f->facts.has_outcome)
			e = admin_error_set(
				&r->error, ERR_NOT_READY,
				"the transaction is finalised, but no "
				"checkpoint covers its outcome yet");
		json_decref(answer);
	} while ((e == ERR_NOT_READY || e == ERR_NOT_FOUND ||
		  e == ERR_UNREACHABLE) &&
		 remote_pause(r, AGAIN_MS));
	snprintf(what, sizeof(what),
		 "the receipt of %.64s, which it reports as final; check with "
		 "tx show before you retry",
		 json_get_text(params, "tx"));
	json_decref(params);
	if (e == ERR_UNREACHABLE)
		r->error.code =
			ERR_TIMEOUT; /* The transaction was already sent. */
	return e ? remote_lacks(r, what) : ERR_OK;
}

/* The proven index of the account that has or had `key`. */
static enum err prove_index(struct remote *r, const struct public_key *key,
			    uint64_t *index)
{
	json_t *params = json_pack("{so}", "account", json_key(key)),
	       *voter = NULL;
	const enum err e = state_ask(r, RPC_VOTER_GET, params, &voter);

	*index = json_get_number(voter, "index");
	json_decref(params);
	json_decref(voter);
	return e;
}

/* The appeal of a replaced key has the account's current key as its proposer.
 */
static bool is_same_account(struct remote *r, const struct public_key *a,
			    const struct public_key *b)
{
	uint64_t first, second;

	return public_key_equal(a, b) ||
	       (!prove_index(r, a, &first) && !prove_index(r, b, &second) &&
		first == second);
}

/* Verify the proposal number reported for a submission: that proposal must have
 * the transaction's account and nonce. */
static enum err check_number(struct remote *r, const struct tx *tx,
			     uint64_t number)
{
	json_t *params = cli_params_number("proposal", number), *proposal;
	struct public_key key;
	enum err e = state_ask(r, RPC_PROPOSAL_GET, params, &proposal);

	if (e)
		e = remote_lacks(
			r, "the proposal that it reports for this transaction");
	else if (!json_get_key(json_object_get(proposal, "proposer_key"),
			       &key) ||
		 !is_same_account(r, &key, &tx->account) ||
		 json_get_number(proposal, "nonce") != tx->nonce)
		e = remote_refute(
			r, "proposal %llu was not created by this transaction",
			(unsigned long long)number);
	remote_forget_lookups(r);
	json_decref(params);
	json_decref(proposal);
	return e;
}

/* Drop fields that tx.get does not define, because they would be displayed as
 * the transaction's contents. */
static void drop_strange_members(json_t *answer)
{
	json_t *kept = json_object();

	for (const struct rpc_field *f = rpc_method(RPC_TX_GET)->result;
	     f->name; f++)
		json_object_set(kept, f->name,
				json_object_get(answer, f->name));
	json_object_clear(answer);
	json_object_update_new(answer, kept);
}

static enum err check_final(struct remote *r, const char *method,
			    struct final *f, json_t **answer)
{
	json_t *number = json_object_get(*answer, "proposal"), *expected;
	struct tx tx;
	uint32_t kind = 0;
	enum err e = await_receipt(r, f);

	if (e)
		return e;
	if (!f->facts.code && !codec_tx_decode(&tx, &f->arena, &r->trust.hash,
					       f->receipt.tx, NULL))
		kind = tx.payload.kind;
	/* A call or a motion creates proposals, as a submission does. */
	if (kind == PAYLOAD_MEETING && tx.payload.meeting.item_count > 0)
		kind = PAYLOAD_SUBMIT;
	if (kind == PAYLOAD_SUBMIT)
		e = check_number(r, &tx, json_get_number(*answer, "proposal"));
	if (e)
		return e;
	expected = json_object();
	json_put(expected, "tx", json_hash(&f->id));
	json_put(expected, "height", json_u64(f->facts.height));
	json_put(expected, "index", json_count(f->receipt.in_results.index));
	json_put(expected, "result", json_outcome((uint32_t)f->facts.code));
	if (kind == PAYLOAD_SUBMIT)
		json_object_set(expected, "proposal", number);
	else if (number && (kind == PAYLOAD_VOTE || f->facts.code))
		json_put(expected, "proposal", json_null());
	if (strcmp(method, "tx.get") == 0)
		json_put(expected, "raw",
			 json_hex(f->receipt.tx.data, f->receipt.tx.size));
	r->has_receipt = true;
	drop_strange_members(*answer);
	return remote_expect(r, method, answer, expected);
}

/* Keep only the transaction id, because other fields would look like a proven
 * outcome. */
static void take_accepted(struct remote *r, const struct hash *id,
			  json_t **answer)
{
	json_decref(*answer);
	*answer = json_pack("{so}", "tx", json_hash(id));
	remote_unproven(r, "tx.submit", "that it was accepted");
}

static enum err decode_submitted(const struct remote *r, struct final *f,
				 const json_t *params, struct err_text *text)
{
	struct tx tx;
	const enum err e =
		codec_tx_decode(&tx, &f->arena, &r->trust.hash,
				proof_bytes(&f->arena, params, "tx"), text);

	if (!e)
		f->id = tx.id;
	return e;
}

bool history_find_submitted(struct remote *r, const json_t *params,
			    json_t **answer)
{
	struct final *f = final_new(NULL);
	enum err e = decode_submitted(r, f, params, NULL);
	json_t *query = json_pack("{so}", "tx", json_hash(&f->id));

	if (!e)
		e = remote_call(r, "tx.get", query, answer);
	json_decref(query);
	final_free(f);
	if (e)
		return false;
	json_object_del(*answer, "raw");
	if (json_is_null(json_object_get(*answer, "proposal")))
		json_object_del(*answer, "proposal");
	return true;
}

enum err history_submitted(struct remote *r, const json_t *params,
			   json_t **answer)
{
	struct final *f = final_new(NULL);
	struct err_text text = {""};
	enum err e = decode_submitted(r, f, params, &text);

	if (e) {
		e = remote_refute(
			r, "the node accepted an invalid transaction: %s",
			text.text);
	} else if (strcmp(json_get_text(params, "wait"), "accepted") == 0) {
		take_accepted(r, &f->id, answer);
	} else {
		e = check_final(r, "tx.submit", f, answer);
	}
	/* The error of a request for a proof is no refusal of the transaction.
	 */
	if (e && !error_leaves_outcome_unknown(e))
		e = remote_lacks(r, "the proof of the transaction's result");
	final_free(f);
	return e;
}

enum err history_tx(struct remote *r, const json_t *params, json_t **answer)
{
	struct final *f = final_new(json_object_get(params, "tx"));
	enum err e = check_final(r, "tx.get", f, answer);

	final_free(f);
	return e;
}

enum err history_receipt(struct remote *r, const json_t *params,
			 json_t **answer)
{
	struct final *f = final_new(json_object_get(params, "tx"));
	enum err e = verify_receipt(r, f, *answer);

	r->has_receipt = !e;
	if (!e)
		e = remote_expect(
			r, "receipt.get", answer,
			json_pack("{sosO}", "tx", json_hash(&f->id), "receipt",
				  json_object_get(*answer, "receipt")));
	final_free(f);
	return e;
}

/* --- Validators and checkpoints --- */

static json_t *validator_value(const struct electorate *e, uint32_t index)
{
	return json_pack("{soso}", "node_id", json_key(&e->voters[index].key),
			 "weight", json_u64(e->voters[index].weight));
}

static json_t *epoch_value(const struct trust *t, const json_t *params)
{
	json_t *list = json_array(), *o;

	for (uint32_t i = 0; i < t->voters.count; i++)
		json_push(list, validator_value(&t->voters, i));
	o = json_pack("{soso}", "epoch", json_u64(t->voters.epoch),
		      "validators", list);
	if (t->voters.epoch > 0 && json_get_flag(params, "proofs"))
		json_object_set(o, "proof",
				json_array_get(t->epochs, t->voters.epoch - 1));
	return o;
}

/* Verify the oldest epoch first, because each proof depends on the previous
 * one. A future epoch has no proof. */
enum err history_epochs(struct remote *r, const json_t *params, json_t **answer)
{
	const json_t *rows = json_object_get(*answer, "epochs");
	json_t *expected = json_array();

	for (size_t i = json_array_size(rows); i-- > 0;) {
		const json_t *row = json_array_get(rows, i);
		bool has_begun = json_get_number(row, "first_height") > 0;

		if (has_begun &&
		    trust_epoch(r, (uint32_t)json_get_number(row, "epoch"))) {
			json_decref(expected);
			return r->error.code;
		}
		json_array_insert_new(expected, 0,
				      has_begun ? epoch_value(&r->trust, params)
						: json_object());
	}
	remote_unproven(r, "validator.history", "that no row is missing");
	return remote_expect(r, "validator.history", answer,
			     json_pack("{so}", "epochs", expected));
}

/* Fill `c` with the signatures in the rows that belong to validators, in
 * validator order. Returns the fields that the response must then have. */
static json_t *take_signers(struct checkpoint_certificate *c,
			    struct signature signatures[VOTERS_MAX],
			    const struct electorate *e, const json_t *rows)
{
	json_t *list = json_array();
	uint64_t weight = 0, total = 0;

	c->signatures = signatures;
	for (uint32_t i = 0; i < e->count; i++) {
		const json_t *row = json_array_get(rows, c->count);
		const char *hex = json_get_text(row, "signature");
		struct public_key key;

		total += e->voters[i].weight;
		if (!json_get_key(json_object_get(row, "node_id"), &key) ||
		    !public_key_equal(&key, &e->voters[i].key) ||
		    !hex_decode(signatures[c->count].b, SIGNATURE_BYTES, hex,
				strlen(hex)))
			continue;
		voter_set_add(&c->voters, i);
		weight += e->voters[i].weight;
		json_push(list, validator_value(e, i));
		json_put(json_array_get(list, c->count++), "signature",
			 json_string(hex));
	}
	return json_pack("{sos{soso}sb}", "signatures", list, "weight",
			 "signed", json_u64(weight), "total", json_u64(total),
			 "certified", true);
}

static void take_checkpoint(struct checkpoint *c, const json_t *o)
{
	c->epoch = (uint32_t)json_get_number(o, "epoch");
	c->height = json_get_number(o, "height");
	c->previous = json_get_number(o, "previous");
	c->time_ms = json_get_number(o, "time_ms");
	json_get_hash(json_object_get(o, "block_hash"), &c->block);
	json_get_hash(json_object_get(o, "state_root"), &c->state_root);
	json_get_hash(json_object_get(o, "outcome_root"), &c->outcome_root);
}

static void put_checkpoint(json_t *o, const struct checkpoint *c)
{
	json_put(o, "epoch", json_u64(c->epoch));
	json_put(o, "height", json_u64(c->height));
	json_put(o, "previous", json_u64(c->previous));
	json_put(o, "time_ms", json_u64(c->time_ms));
	json_put(o, "block_hash", json_hash(&c->block));
	json_put(o, "state_root", json_hash(&c->state_root));
	json_put(o, "outcome_root", json_hash(&c->outcome_root));
}

enum err history_checkpoint(struct remote *r, const json_t *params,
			    json_t **answer)
{
	const uint64_t asked = json_get_number(params, "height");
	struct checkpoint_certificate c = {.count = 0};
	struct signature signatures[VOTERS_MAX];
	struct hash root;
	json_t *expected;

	take_checkpoint(&c.checkpoint, *answer);
	if (c.checkpoint.height == 0 ||
	    (asked > 0 && c.checkpoint.height != asked))
		return remote_refute(r, "checkpoint.get: the checkpoint is not "
					"at the requested height");
	if (trust_epoch(r, c.checkpoint.epoch))
		return r->error.code;
	expected = take_signers(&c, signatures, &r->trust.voters,
				json_object_get(*answer, "signatures"));
	r->trust.certified =
		(struct hash){{0}}; /* Displayed, so verify them again. */
	if (trust_root(r, &root, &c)) {
		json_decref(expected);
		return r->error.code;
	}
	put_checkpoint(expected, &c.checkpoint);
	json_put(expected, "digest", json_hash(&r->trust.certified));
	remote_proven(r, &c.checkpoint);
	return remote_expect(r, "checkpoint.get", answer, expected);
}
