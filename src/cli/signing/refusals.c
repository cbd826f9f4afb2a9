#include "cli/signing/refusals.h"

#include "base/owner.h"
#include "cli/core/journal_path.h"

#include <inttypes.h>
#include <libgen.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

/* A record of this length covers every transaction with its nonce. */
#define LISTED_MAX	 64U
#define RECORD_BYTES_MAX 8192U
#define NAME_BYTES	 96U
#define CONFIRM		 "; to send this request regardless, add --nonce %" PRIu64

/* `nonce` is a decimal number, or "*" for a pattern. */
static void name_record(char out[NAME_BYTES], const struct hash *genesis,
			const struct public_key *key, const char *nonce)
{
	char hex[HASH_HEX_BYTES];
	struct hash digest;
	struct hasher h;

	hasher_init(&h, "bcai-gov/refusals/1");
	hasher_add(&h, genesis->b, HASH_BYTES);
	hasher_add(&h, key->b, PUBLIC_KEY_BYTES);
	hasher_final(&h, &digest);
	hash_hex(hex, &digest);
	(void)snprintf(out, NAME_BYTES, "refused-%.32s-%s.journal", hex, nonce);
}

static uint64_t nonce_in(const char *path)
{
	return strtoull(strrchr(path, '-') + 1, NULL, 10);
}

/* Returns NULL if the file is missing or corrupt. */
static json_t *read_record(const char *path)
{
	uint8_t *data;
	size_t size;

	if (file_read(&data, &size, path, RECORD_BYTES_MAX, NULL))
		return NULL;

	json_t *record = json_loadb((const char *)data, size, 0, NULL);

	free(data);
	return record;
}

static enum err extend_record(const char *path,
			      const struct nonce_choice *choice,
			      const struct hash *id)
{
	char line[RECORD_BYTES_MAX];
	json_auto_t *record = read_record(path);

	if (!record)
		record = json_pack("{s:o,s:o,s:[]}", "account_index",
				   json_u64(choice->account), "height",
				   json_u64(choice->height), "txs");

	json_t *listed = json_object_get(record, "txs");

	if (json_array_size(listed) >= LISTED_MAX)
		return ERR_OK;
	json_array_append_new(listed, json_hash(id));

	const size_t size =
		json_dumpb(record, line, sizeof(line), JSON_COMPACT);

	return size > sizeof(line) ? ERR_TOO_LARGE
				   : file_replace(path, line, size, 0600, NULL);
}

/* The directory is locked, because parallel commands of one key can choose the
 * same nonce, and each replaces the file. */
enum err refusals_add(const struct cli *cli, const struct hash *genesis,
		      const struct nonce_choice *choice, const struct hash *id)
{
	char nonce[sizeof("18446744073709551615")], name[NAME_BYTES];
	char path[FILE_PATH_BYTES], dir[FILE_PATH_BYTES];

	(void)snprintf(nonce, sizeof(nonce), "%" PRIu64, choice->nonce);
	name_record(name, genesis, &choice->key, nonce);
	if (!journal_path_choose(path, cli, name))
		return ERR_IO;
	memcpy(dir, path, sizeof(dir));

	const int lock = file_lock_folder(dirname(dir));

	if (lock < 0)
		return ERR_IO;

	const enum err e = extend_record(path, choice, id);

	(void)close(lock);
	return e;
}

static bool lists(const json_t *record, const char *tx)
{
	const json_t *listed = json_object_get(record, "txs");
	const json_t *each;
	size_t i;

	json_array_foreach (listed, i, each) {
		if (json_is_string(each) &&
		    strcmp(json_string_value(each), tx) == 0)
			return true;
	}
	return json_array_size(listed) >= LISTED_MAX;
}

struct check {
	struct cli *cli;
	const struct hash *genesis;
	const struct nonce_choice *next;
	int *failed;
};

static int fail_unproven(const struct check *c, uint64_t nonce)
{
	char message[ERR_TEXT_BYTES], hint[ERR_TEXT_BYTES];

	(void)snprintf(message, sizeof(message),
		       "a transaction with nonce %" PRIu64
		       " was reported as refused, but that nonce is now used, "
		       "and the node did not prove by which transaction",
		       nonce);
	(void)snprintf(
		hint, sizeof(hint),
		"this request was not sent; check whether the refused "
		"request took effect, for example on the balance" CONFIRM,
		c->next->nonce);
	return cli_fail_with(c->cli, ERR_REPLAY, message, hint);
}

static int fail_executed(const struct check *c, const char *tx, uint64_t height)
{
	char message[ERR_TEXT_BYTES], hint[ERR_TEXT_BYTES];

	(void)snprintf(message, sizeof(message),
		       "transaction %s was reported as refused, but succeeded "
		       "in block %" PRIu64,
		       tx, height);
	(void)snprintf(hint, sizeof(hint),
		       "this request was not sent; check that transaction with "
		       "`bcai-gov tx show`" CONFIRM,
		       c->next->nonce);
	return cli_fail_with(c->cli, ERR_REPLAY, message, hint);
}

static void check_record(const char *path, const void *context)
{
	const struct check *c = context;

	if (*c->failed || nonce_in(path) >= c->next->nonce)
		return;

	json_auto_t *record = read_record(path);
	const struct nonce_choice refused = {
		.key = c->next->key,
		.account = json_get_number(record, "account_index"),
		.nonce = nonce_in(path),
		.height = json_get_number(record, "height"),
	};
	struct nonce_rival rival;
	char tx[HASH_HEX_BYTES];

	if (!record ||
	    !nonce_find_rival(c->cli, &rival, c->genesis, &refused)) {
		*c->failed = fail_unproven(c, refused.nonce);
		return;
	}
	hash_hex(tx, &rival.id);
	if (rival.has_succeeded && lists(record, tx))
		*c->failed = fail_executed(c, tx, rival.height);
	else
		(void)owner_unlink(path);
}

int refusals_check(struct cli *cli, const struct hash *genesis,
		   const struct nonce_choice *next)
{
	char pattern[NAME_BYTES];
	int failed = CLI_EXIT_OK;

	name_record(pattern, genesis, &next->key, "*");
	journal_path_each(cli, pattern, check_record,
			  &(struct check){cli, genesis, next, &failed});
	return failed;
}

static void forget_record(const char *path, const void *context)
{
	const struct nonce_range *range = context;

	if (nonce_in(path) >= range->first && nonce_in(path) < range->end)
		(void)owner_unlink(path);
}

void refusals_forget(const struct cli *cli, const struct hash *genesis,
		     const struct public_key *key, struct nonce_range range)
{
	char pattern[NAME_BYTES];

	name_record(pattern, genesis, key, "*");
	journal_path_each(cli, pattern, forget_record, &range);
}
