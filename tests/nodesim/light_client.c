#include "tests/nodesim/light_client.h"

#include "admin/proven/proof.h"
#include "governance/records/records.h"
#include "governance/voting/closed.h"
#include "ledger/treestream.h"
#include "tests/nodesim/world.h"

#include <stdlib.h>

#define ARENA_BYTES (4U << 20)

/* The proofs of the validator sets up to the consensus epoch `last`. */
static struct epoch_proofs fetch_epochs(struct arena *arena, struct host *h,
					uint32_t last)
{
	if (last == 0)
		return (struct epoch_proofs){0};

	struct bytes *list = arena_alloc(arena, last * sizeof(*list));
	json_t *rows = rpc_client_list(
		h, "validator.history",
		json_pack("{sisb}", "epoch", last, "proofs", true), "epochs");

	for (uint32_t i = 0; i < last; i++)
		list[last - 1 - i] =
			proof_bytes(arena, json_array_get(rows, i), "proof");
	json_decref(rows);
	return (struct epoch_proofs){list, last};
}

struct receipt_facts light_client_verify_receipt(struct host *h,
						 const json_t *response)
{
	struct err_text text = {""};
	struct receipt_facts facts;
	struct receipt receipt;
	struct arena arena;

	arena_init(&arena, ARENA_BYTES);
	REQUIRE(!receipt_read(&receipt, &arena,
			      proof_bytes(&arena, response, "receipt"), &text),
		"proof: %s sent a malformed receipt: %s", h->name, text.text);

	const struct epoch_proofs epochs =
		fetch_epochs(&arena, h, receipt_epoch(&receipt));

	REQUIRE(!receipt_verify(&facts, &receipt, &epochs, &world.genesis_hash,
				&text),
		"proof: %s sent an invalid receipt: %s", h->name, text.text);
	arena_fini(&arena);
	return facts;
}

static void verify_certificate(struct host *h,
			       const struct checkpoint_certificate *c)
{
	struct err_text text = {""};
	struct electorate validators;
	struct arena arena;

	arena_init(&arena, ARENA_BYTES);

	const struct epoch_proofs epochs =
		fetch_epochs(&arena, h, c->checkpoint.epoch);

	MUST(epochs_first(&validators, &world.genesis));
	REQUIRE(!epochs_advance(&validators, c->checkpoint.epoch, &epochs,
				&world.genesis_hash, &text),
		"proof: %s sent an invalid validator set: %s", h->name,
		text.text);
	REQUIRE(!checkpoint_certificate_verify(c, &validators,
					       &world.genesis_hash,
					       epochs_check_signature, NULL),
		"proof: %s sent an invalid checkpoint certificate", h->name);
	arena_fini(&arena);
}

/* Returns a record set (admin/proven/proven.h). */
static json_t *prove_records(struct host *h, json_t *keys, uint64_t min_height)
{
	json_t *proof =
		rpc_client_get(h, "state.proof",
			       json_pack("{sOso}", "keys", keys, "min_height",
					 json_u64(min_height)));
	json_t *records = json_object();
	struct err_text text = {""};
	struct proof_head head;

	REQUIRE(!proof_read_head(&head, proof, &text) &&
			!proof_take_records(
				records, proof,
				&head.certificate.checkpoint.state_root, &text),
		"proof: %s sent an invalid state proof: %s", h->name,
		text.text);
	verify_certificate(h, &head.certificate);
	json_decref(proof);
	return records;
}

/* The state has only the root of a closed vote's records. */
static void add_closed_records(json_t *records, struct host *h,
			       uint32_t proposal, struct bytes summary)
{
	json_t *rows = rpc_client_list(h, "state.closed",
				       json_pack("{si}", "proposal", proposal),
				       "records");
	struct treestream *tree = mem_alloc(sizeof(*tree));
	const bool is_well_formed = proof_take_closed(records, tree, rows);
	struct closed_vote vote;
	struct hash root;

	MUST(closed_record_read(&vote, summary));
	treestream_root(tree, &root);
	REQUIRE(is_well_formed && hash_equal(&root, &vote.root),
		"proof: the ballots of vote %u on %s do not match their root",
		proposal, h->name);
	free(tree);
	json_decref(rows);
}

struct bytes light_client_bytes(const json_t *record)
{
	return (struct bytes){(const uint8_t *)json_string_value(record),
			      json_string_length(record)};
}

json_t *light_client_prove_ballot(struct host *h, uint32_t proposal,
				  uint32_t account, uint64_t min_height)
{
	json_t *closed_key = json_format("%02x%08x", RECORD_CLOSED, proposal);
	json_t *ballot_key =
		json_format("%02x%08x%08x", RECORD_BALLOT, proposal, account);
	json_t *keys = json_pack("[oo]", closed_key, ballot_key);
	json_t *records = prove_records(h, keys, min_height);
	const struct bytes summary = light_client_bytes(
		json_object_get(records, json_string_value(closed_key)));

	if (summary.data)
		add_closed_records(records, h, proposal, summary);

	json_t *record = json_incref(
		json_object_get(records, json_string_value(ballot_key)));

	REQUIRE(json_is_string(record),
		"proof: %s proves no ballot of account %u in vote %u", h->name,
		account, proposal);
	json_decref(records);
	json_decref(keys);
	return record;
}
