#include "cli/validator/seeds.h"

#include "base/arena.h"
#include "storage/trustee_seed.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define NAMED_MAX 5U

static enum err list_seeds(struct trustee_seed_list *out,
			   char keys[FILE_PATH_BYTES], const char *data_dir,
			   struct err_text *text)
{
	*out = (struct trustee_seed_list){NULL, 0};
	return file_path(keys, data_dir, "keys")
		       ? err_set(text, ERR_IO, "path too long")
		       : trustee_seed_list(out, keys, text);
}

void seeds_warn(struct cli *cli, const char *advice)
{
	char numbers[NAMED_MAX * sizeof(", 4294967295")] = "";
	char keys[FILE_PATH_BYTES];
	struct trustee_seed_list list;

	if (list_seeds(&list, keys, cli->data_dir, NULL))
		return;
	for (size_t i = 0; i < list.count && i < NAMED_MAX; i++) {
		const size_t used = strlen(numbers);

		snprintf(numbers + used, sizeof(numbers) - used, "%s%u",
			 i > 0 ? ", " : "", list.proposals[i]);
	}
	if (list.count > 0)
		cli_note(cli,
			 "warning: this node is a trustee of proposal%s %s%s; "
			 "%s",
			 list.count > 1 ? "s" : "", numbers,
			 list.count > NAMED_MAX ? " and others" : "", advice);
	free(list.proposals);
}

enum err seeds_collect(struct bytes *out, const char *data_dir,
		       struct err_text *text)
{
	char keys[FILE_PATH_BYTES];
	struct trustee_seed_list list;
	struct trustee_seed seed;
	enum err e = list_seeds(&list, keys, data_dir, text);
	const size_t size = list.count * TRUSTEE_SEED_BYTES;
	struct writer w;

	writer_init(&w, mem_alloc(size + 1), size);
	for (size_t i = 0; !e && i < list.count; i++) {
		e = trustee_seed_load(&seed, keys, list.proposals[i], text);
		if (!e)
			trustee_seed_write(&w, &seed);
		/* The usual hint, to restore a backup, cannot help. */
		if (e == ERR_KEY_DAMAGED)
			e = err_set(text, ERR_CHECK_FAILED,
				    "keys/" TRUSTEE_SEED_NAME " is corrupt; "
				    "delete it to export the node without it",
				    list.proposals[i]);
	}
	group_wipe(&seed, sizeof(seed));
	free(list.proposals);
	*out = (struct bytes){w.data, w.size};
	return e;
}

void seeds_forget(struct bytes *seeds)
{
	if (seeds->data)
		group_wipe((void *)seeds->data, seeds->size);
	free((void *)seeds->data);
	*seeds = (struct bytes){NULL, 0};
}

/* A seed only gains restrictions: by its deal, its confirmation and its
 * decryption. */
static int restrictions_of(const struct trustee_seed *seed)
{
	return !hash_is_zero(&seed->commits) + seed->has_confirmed +
	       !hash_is_zero(&seed->list);
}

static enum err install(const char *keys, const struct trustee_seed *seed,
			struct err_text *text)
{
	struct trustee_seed present = {0};
	enum err e = trustee_seed_load(&present, keys, seed->proposal, text);

	if (!e && memcmp(present.secret.b, seed->secret.b,
			 sizeof(seed->secret.b)) != 0)
		e = err_set(text, ERR_FILE_EXISTS,
			    "keys/" TRUSTEE_SEED_NAME " already exists and "
			    "does not belong to the imported validator; move "
			    "it elsewhere",
			    seed->proposal);
	if (e == ERR_NOT_FOUND ||
	    (!e && restrictions_of(&present) < restrictions_of(seed)))
		e = trustee_seed_save(keys, seed, text);
	group_wipe(&present, sizeof(present));
	return e;
}

enum err seeds_install(const char *keys, struct bytes seeds,
		       struct err_text *text)
{
	struct trustee_seed seed;
	enum err e = ERR_OK;
	struct reader r;

	reader_init(&r, seeds.data, seeds.size);
	while (!e && reader_left(&r) > 0)
		e = trustee_seed_read(&r, &seed)
			    ? install(keys, &seed, text)
			    : err_set(text, ERR_CHECK_FAILED,
				      "the trustee seeds in the file are "
				      "malformed");
	group_wipe(&seed, sizeof(seed));
	return e;
}

enum err seeds_erase(const char *data_dir, struct err_text *text)
{
	char keys[FILE_PATH_BYTES];
	struct trustee_seed_list list;
	enum err e = list_seeds(&list, keys, data_dir, text);

	for (size_t i = 0; !e && i < list.count; i++)
		e = trustee_seed_erase(keys, list.proposals[i], text);
	free(list.proposals);
	return e;
}
