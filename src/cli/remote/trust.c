/* The chain of trust from a genesis hash to the validator set of any consensus
 * epoch, and to the checkpoints that it signed. */
#include "cli/remote/internal.h"

#include "admin/json/genesis_json.h"
#include "cli/core/epochs.h"
#include "cli/core/input.h"
#include "cli/core/network_rules.h"
#include "ledger/ledger.h"

#include <inttypes.h>
#include <stdlib.h>
#include <string.h>

#define EPOCHS_A_PAGE 200u
/* Size limit of a genesis file: FILE_HEAD_BYTES, plus this much for each
 * account. */
#define FILE_ACCOUNT_BYTES 2048u
#define FILE_HEAD_BYTES	   (1u << 20)

static struct genesis *new_genesis(void)
{
	struct genesis *g = mem_alloc(sizeof(*g));

	genesis_init(g);
	return g;
}

static void free_genesis(struct genesis **g)
{
	if (*g)
		genesis_fini(*g);
	free(*g);
	*g = NULL;
}

void trust_fini(struct trust *t)
{
	free_genesis(&t->head);
	free_genesis(&t->whole);
	json_decref(t->epochs);
}

/* --- Which network --- */

/* Only a command-line option overrides a pinned network, because a link may
 * come from the node's operator. */
enum err remote_network(struct remote *r, struct hash *genesis,
			struct err_text *text)
{
	struct cli *cli = r->cli;
	enum err e;

	r->trust.source = "the command line";
	if (cli_option(cli, "genesis") || cli_option(cli, "genesis-hash")) {
		e = input_genesis(cli, genesis, text);
		return e == ERR_NOT_FOUND ? ERR_IO : e;
	}
	r->trust.source = "known/nodes.json in the data directory";
	e = known_network(r, genesis, text);
	if (e != ERR_NOT_FOUND)
		return e;
	r->trust.source = "the link";
	*genesis = cli->link_genesis;
	if (!hash_is_zero(genesis))
		return ERR_OK;
	r->trust.source = "genesis.json in the data directory";
	return input_genesis(cli, genesis, text);
}

/* SPEC proofs 1.1. */
static enum err read_head(struct remote *r, struct genesis *head,
			  struct hash *hash)
{
	json_t *params = json_pack("{sb}", "proof", false), *network;
	struct err_text text = {"it is missing"};
	enum err e = remote_call(r, "network.get", params, &network);

	json_decref(params);
	/* A refusal to sign in is not a failed verification. */
	if (e && transport_private_site(r->transport))
		return e;
	if (e)
		return remote_lacks(r, "the genesis head");
	e = rules_check_protocol(network, &r->error);
	if (!e && (!proof_read_network(head, &r->trust.accounts, hash, network,
				       &text) ||
		   epochs_first(&r->trust.voters, head)))
		e = remote_refute(r, "invalid genesis head: %s", text.text);
	json_decref(network);
	return e;
}

static enum err expect_network(struct remote *r, const struct hash *wanted,
			       const char *source)
{
	char theirs[HASH_HEX_BYTES], ours[HASH_HEX_BYTES];

	if (hash_equal(wanted, &r->trust.hash))
		return ERR_OK;
	hash_hex(theirs, &r->trust.hash);
	hash_hex(ours, wanted);
	remote_refute(r,
		      "the node belongs to the network with genesis hash %s, "
		      "but %s specifies %s",
		      theirs, source, ours);
	snprintf(r->error.hint, sizeof(r->error.hint),
		 "get the genesis hash from a source that you trust, and pass "
		 "it with --genesis-hash");
	return ERR_CHECK_FAILED;
}

static void pin(struct remote *r, bool first_use)
{
	char hex[HASH_HEX_BYTES];
	struct hash pinned;
	bool kept = (!known_network(r, &pinned, NULL) &&
		     hash_equal(&pinned, &r->trust.hash)) ||
		    known_keep(r);

	hash_hex(hex, &r->trust.hash);
	if (first_use)
		cli_note(r->cli,
			 "first use of %s: trusting its claim that the network "
			 "is %s with genesis hash %s%s. Compare the hash with "
			 "a source that you trust",
			 transport_url(r->transport), r->trust.head->chain_id,
			 hex, kept ? " (now pinned)" : "");
}

enum err trust_begin(struct remote *r)
{
	struct trust *t = &r->trust;
	struct err_text text = {""};
	struct hash wanted;
	enum err named, e;

	if (t->head)
		return ERR_OK;
	named = remote_network(r, &wanted, &text);
	if (named && named != ERR_NOT_FOUND)
		return cli_error_set(&r->error, named, text.text);
	t->head = new_genesis();
	e = read_head(r, t->head, &t->hash);
	if (!e && !named)
		e = expect_network(r, &wanted, t->source);
	/* A successor honours its predecessors' invitations. The check above
	 * fails unless another source than the link names the successor. */
	if (!e && !hash_is_zero(&r->cli->link_genesis) &&
	    !lineage_has(&t->head->lineage, &r->cli->link_genesis))
		e = expect_network(r, &r->cli->link_genesis, "the link");
	if (e) {
		free_genesis(&t->head);
		return e;
	}
	t->epochs = json_array();
	t->height = known_seen(r, "height");
	t->epoch = known_seen(r, "epoch");
	pin(r, named == ERR_NOT_FOUND);
	return ERR_OK;
}

/* --- The complete genesis --- */

/* Take ownership of `g`, and keep it if it was read successfully and has the
 * expected hash. */
static bool adopt(struct trust *t, struct genesis *g, enum err read)
{
	struct hash hash;

	if (!read)
		genesis_hash(&hash, g);
	if (read || !hash_equal(&hash, &t->hash))
		free_genesis(&g);
	t->whole = g;
	return g != NULL;
}

static bool adopt_file(struct trust *t, const char *path)
{
	struct err_text text = {""};
	struct genesis *g = new_genesis();

	return adopt(t, g, genesis_json_read(g, path, &text));
}

/* SPEC proofs 1.3. *data is the caller's, also after an error. */
static enum err download(struct remote *r, uint8_t **data, size_t *size)
{
	const uint64_t most = FILE_HEAD_BYTES +
			      (uint64_t)r->trust.accounts * FILE_ACCOUNT_BYTES;
	json_t *params = json_pack("{sb}", "proof", false), *answer;
	struct arena arena;
	bool more = true;
	enum err e = ERR_OK;

	arena_init(&arena, INPUT_ARENA_MAX);
	while (more && *size < most && *size < GENESIS_FILE_BYTES_MAX) {
		struct bytes piece;

		json_put(params, "file_from", json_u64(*size));
		e = remote_call(r, "network.get", params, &answer);
		arena_reset(&arena);
		piece = proof_bytes(&arena, answer, "file");
		*data = mem_grow(*data, *size, *size + piece.size);
		if (piece.size > 0)
			memcpy(*data + *size, piece.data, piece.size);
		*size += piece.size;
		more = piece.size > 0 &&
		       *size < json_get_number(answer, "file_size");
		json_decref(answer);
	}
	arena_fini(&arena);
	json_decref(params);
	return e ? remote_lacks(r, "the genesis file") : ERR_OK;
}

enum err trust_whole(struct remote *r)
{
	const char *given = cli_option(r->cli, "genesis");
	struct trust *t = &r->trust;
	struct err_text text = {""};
	char path[FILE_PATH_BYTES] = "";
	struct genesis *g;
	uint8_t *data = NULL;
	size_t size = 0;
	enum err e;

	if (t->whole || (given && adopt_file(t, given)) ||
	    (!file_path(path, r->cli->data_dir, "genesis.json") &&
	     adopt_file(t, path)) ||
	    (!known_genesis_path(r, path) && adopt_file(t, path)))
		return ERR_OK;
	e = download(r, &data, &size);
	g = e ? NULL : new_genesis();
	if (g && !adopt(t, g,
			genesis_json_parse(g, (struct bytes){data, size},
					   "genesis", &text)))
		e = remote_refute(r, "the node's genesis file does not match "
				     "the genesis hash");
	if (!e && (known_genesis_path(r, path) ||
		   file_replace(path, data, size, 0644, &text)))
		cli_note(r->cli,
			 "cannot cache the genesis file for later runs: %s",
			 text.text);
	free(data);
	return e;
}

static void forget_record(void *context, struct bytes key, struct bytes value)
{
	(void)context;
	(void)key;
	(void)value;
}

/* SPEC proofs 2.2. */
static enum err find_first_root(struct remote *r)
{
	const struct ledger_sink sink = {.put = forget_record};
	struct err_text text = {""};
	struct ledger *ledger;
	enum err e = trust_whole(r);

	if (e || !hash_is_zero(&r->trust.first_root))
		return e;
	if (ledger_new(&ledger, r->trust.whole, &sink, &text))
		return remote_refute(r, "invalid genesis: %s", text.text);
	ledger_root(ledger, &r->trust.first_root);
	ledger_free(&ledger);
	return ERR_OK;
}

/* --- Epochs --- */

/* Fetch the missing epoch proofs up to `last`. The node returns them in
 * descending order. */
static enum err fetch_epochs(struct remote *r, uint32_t last)
{
	const size_t had = json_array_size(r->trust.epochs);
	json_t *found = json_array();
	enum err e = ERR_OK;

	while (!e && last > had) {
		json_t *params = json_pack("{sbsIsI}", "proofs", true, "epoch",
					   (json_int_t)last, "limit",
					   (json_int_t)(last - had));
		json_t *page, *rows;

		e = remote_call(r, "validator.history", params, &page);
		rows = json_object_get(page, "epochs");
		if (!e && json_array_size(rows) == 0)
			e = admin_error_set(&r->error, ERR_NOT_FOUND, NULL);
		for (size_t i = 0; i < json_array_size(rows) && last > had;
		     i++, last--)
			json_array_insert_new(
				found, 0,
				json_string(json_get_text(
					json_array_get(rows, i), "proof")));
		json_decref(params);
		json_decref(page);
	}
	if (!e)
		json_array_extend(r->trust.epochs, found);
	json_decref(found);
	return e ? remote_lacks(r, "the proof of the validator set") : ERR_OK;
}

static enum err advance(struct remote *r, uint32_t epoch)
{
	struct trust *t = &r->trust;
	struct err_text text = {""};
	struct epoch_proofs proofs;
	enum err e = epochs_read(&proofs, t->epochs, &text);

	if (!e)
		e = epochs_advance(&t->voters, epoch, &proofs, &t->hash, &text);
	epochs_free(&proofs);
	return e ? remote_refute(r, "%s", text.text) : ERR_OK;
}

/* Verify one page at a time, so that a false epoch number costs only one page
 * of downloads. */
enum err trust_epoch(struct remote *r, uint32_t epoch)
{
	struct electorate *voters = &r->trust.voters;
	enum err e = voters->epoch > epoch ? epochs_first(voters, r->trust.head)
					   : ERR_OK;

	while (!e && voters->epoch < epoch) {
		uint32_t next = epoch - voters->epoch > EPOCHS_A_PAGE
					? voters->epoch + EPOCHS_A_PAGE
					: epoch;

		e = fetch_epochs(r, next);
		if (!e)
			e = advance(r, next);
	}
	return e;
}

/* --- Checkpoints --- */

static enum err verify(struct remote *r, const struct checkpoint_certificate *c)
{
	struct trust *t = &r->trust;
	struct hash digest;
	enum err e;

	checkpoint_digest(&digest, &t->hash, &c->checkpoint);
	if (hash_equal(&digest, &t->certified))
		return ERR_OK;
	e = trust_epoch(r, c->checkpoint.epoch);
	if (e)
		return e;
	if (checkpoint_certificate_verify(c, &t->voters, &t->hash,
					  epochs_check_signature, NULL))
		return remote_refute(
			r,
			"the certificate of checkpoint %" PRIu64
			" is not signed by a quorum of the validators",
			c->checkpoint.height);
	t->certified = digest;
	return ERR_OK;
}

/* SPEC proofs 4.6. */
enum err trust_note(struct remote *r, const struct checkpoint *c)
{
	struct trust *t = &r->trust;

	if (c->height < t->height)
		return ERR_OK;
	if (c->epoch < t->epoch)
		return remote_refute(
			r,
			"checkpoint %" PRIu64
			" is signed by the validator set of consensus epoch "
			"%u, which had already been replaced",
			c->height, c->epoch);
	t->height = c->height;
	t->epoch = c->epoch;
	return ERR_OK;
}

enum err trust_root(struct remote *r, struct hash *root,
		    const struct checkpoint_certificate *c)
{
	const struct checkpoint *at = &c->checkpoint;
	struct trust *t = &r->trust;
	enum err e = at->height ? verify(r, c) : find_first_root(r);

	*root = at->height ? at->state_root : t->first_root;
	return e ? e : trust_note(r, at);
}
