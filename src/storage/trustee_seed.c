/* The layout of a seed file, with big-endian integers:
 *
 *    8  "bcaiseed"
 *    1  version: 1
 *   32  genesis hash
 *    4  proposal number
 *   32  key id
 *    1  attempt
 *    1  privacy mode
 *   32  secret
 *    8  block time at its creation
 *   32  hash of the commits for which it has dealt, or zeros
 *    1  1 if it has confirmed its share, otherwise 0
 *   32  hash of the decrypted list, or zeros
 *   32  H("bcai-gov/trustee-seed/1", all before) */
#include "storage/trustee_seed.h"

#include "base/arena.h"
#include "base/files.h"
#include "base/owner.h"

#include <dirent.h>
#include <errno.h>
#include <fcntl.h>
#include <fnmatch.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#define VERSION	    1U
#define DOMAIN	    "bcai-gov/trustee-seed/1"
#define MAGIC_BYTES (sizeof(TRUSTEE_SEED_MAGIC) - 1)
#define BODY_BYTES  (TRUSTEE_SEED_BYTES - HASH_BYTES)
#define NAME_BYTES  32

void trustee_seed_write(struct writer *w, const struct trustee_seed *seed)
{
	const size_t start = w->size;
	struct hash sum;

	write_bytes(w, TRUSTEE_SEED_MAGIC, MAGIC_BYTES);
	write_u8(w, VERSION);
	write_bytes(w, seed->genesis.b, HASH_BYTES);
	write_u32(w, seed->proposal);
	write_bytes(w, seed->key_id.b, HASH_BYTES);
	write_u8(w, seed->attempt);
	write_u8(w, seed->privacy);
	write_bytes(w, seed->secret.b, sizeof(seed->secret.b));
	write_u64(w, seed->time_ms);
	write_bytes(w, seed->commits.b, HASH_BYTES);
	write_u8(w, seed->has_confirmed);
	write_bytes(w, seed->list.b, HASH_BYTES);
	hash_bytes(&sum, DOMAIN, w->data + start, w->size - start);
	write_bytes(w, sum.b, HASH_BYTES);
}

bool trustee_seed_read(struct reader *r, struct trustee_seed *out)
{
	const uint8_t *data = read_lend(r, TRUSTEE_SEED_BYTES);
	struct reader body;
	struct hash sum;

	if (r->bad)
		return false;
	hash_bytes(&sum, DOMAIN, data, BODY_BYTES);
	if (memcmp(sum.b, data + BODY_BYTES, HASH_BYTES) != 0)
		return false;
	reader_init(&body, data + MAGIC_BYTES, BODY_BYTES - MAGIC_BYTES);

	const uint8_t version = read_u8(&body);

	read_copy(&body, out->genesis.b, HASH_BYTES);
	out->proposal = read_u32(&body);
	read_copy(&body, out->key_id.b, HASH_BYTES);
	out->attempt = read_u8(&body);
	out->privacy = read_u8(&body);
	read_copy(&body, out->secret.b, sizeof(out->secret.b));
	out->time_ms = read_u64(&body);
	read_copy(&body, out->commits.b, HASH_BYTES);
	out->has_confirmed = read_u8(&body) != 0;
	read_copy(&body, out->list.b, HASH_BYTES);
	return version == VERSION && reader_done(&body);
}

static enum err path_of(char out[FILE_PATH_BYTES], const char *keys,
			uint32_t proposal, struct err_text *text)
{
	char name[NAME_BYTES];

	snprintf(name, sizeof(name), TRUSTEE_SEED_NAME, proposal);
	return file_path(out, keys, name)
		       ? err_set(text, ERR_IO, "the path of %s is too long",
				 name)
		       : ERR_OK;
}

static int open_to_overwrite(const char *path)
{
	return open(path, O_WRONLY | O_CLOEXEC | O_NOFOLLOW | O_NONBLOCK);
}

/* Best effort, because a full disk must not prevent a deletion. Closes `fd`. */
static void overwrite(int fd)
{
	static const uint8_t ZEROS[TRUSTEE_SEED_BYTES];

	if (fd < 0)
		return;
	if (file_write_all(fd, ZEROS, sizeof(ZEROS)))
		(void)fsync(fd);
	close(fd);
}

/* The freed blocks of the old file must not keep the secret. */
static enum err replace(const char *path, struct bytes content,
			struct err_text *text)
{
	const int old = open_to_overwrite(path);
	const enum err e =
		file_replace(path, content.data, content.size, 0600, text);

	if (!e)
		overwrite(old);
	else if (old >= 0)
		close(old);
	return e;
}

enum err trustee_seed_save(const char *keys, const struct trustee_seed *seed,
			   struct err_text *text)
{
	uint8_t data[TRUSTEE_SEED_BYTES];
	char path[FILE_PATH_BYTES];
	enum err e = path_of(path, keys, seed->proposal, text);
	struct writer w;

	writer_init(&w, data, sizeof(data));
	trustee_seed_write(&w, seed);
	if (!e)
		e = replace(path, (struct bytes){data, w.size}, text);
	group_wipe(data, sizeof(data));
	return e;
}

enum err trustee_seed_sync(const char *keys, uint32_t proposal,
			   struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	const enum err e = path_of(path, keys, proposal, text);

	return e ? e : file_sync_folder(path, text);
}

enum err trustee_seed_load(struct trustee_seed *out, const char *keys,
			   uint32_t proposal, struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	enum err e = path_of(path, keys, proposal, text);
	uint8_t *data = NULL;
	size_t size = 0;
	struct reader r;

	if (!e)
		e = file_read_private(&data, &size, path, TRUSTEE_SEED_BYTES,
				      text);
	if (!e) {
		reader_init(&r, data, size);
		if (!trustee_seed_read(&r, out) || out->proposal != proposal)
			e = ERR_KEY_DAMAGED;
		group_wipe(data, size);
		free(data);
	}
	if (e == ERR_KEY_DAMAGED || e == ERR_TOO_LARGE)
		return err_set(text, ERR_KEY_DAMAGED, "%s is corrupt", path);
	return e;
}

static enum err erase(const char *path, struct err_text *text)
{
	overwrite(open_to_overwrite(path));
	if (owner_unlink(path) == 0)
		return file_sync_folder(path, text);
	return errno == ENOENT ? ERR_OK
			       : file_fail(text, errno, "delete", path);
}

/* A crash in trustee_seed_save leaves a temporary file with the secret. */
static enum err erase_temporaries(const char *keys, uint32_t proposal,
				  struct err_text *text)
{
	struct dirent **files = NULL;
	const int count = scandir(keys, &files, NULL, NULL);
	char pattern[NAME_BYTES];
	char path[FILE_PATH_BYTES];
	enum err e = ERR_OK;

	snprintf(pattern, sizeof(pattern), TRUSTEE_SEED_NAME ".??????",
		 proposal);
	for (int i = 0; i < count; i++) {
		if (!e && fnmatch(pattern, files[i]->d_name, 0) == 0 &&
		    !file_path(path, keys, files[i]->d_name))
			e = erase(path, text);
		free(files[i]);
	}
	free((void *)files);
	return e;
}

enum err trustee_seed_erase(const char *keys, uint32_t proposal,
			    struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	enum err e = path_of(path, keys, proposal, text);

	if (!e)
		e = erase_temporaries(keys, proposal, text);
	return e ? e : erase(path, text);
}

/* Returns 0 unless it is the name of a seed file. */
static uint32_t proposal_of(const char *name)
{
	const uint32_t proposal =
		(uint32_t)strtoul(name + strcspn(name, "0123456789"), NULL, 10);
	char again[NAME_BYTES];

	snprintf(again, sizeof(again), TRUSTEE_SEED_NAME, proposal);
	return strcmp(name, again) == 0 ? proposal : 0;
}

enum err trustee_seed_list(struct trustee_seed_list *out, const char *keys,
			   struct err_text *text)
{
	struct dirent **files = NULL;
	const int count = scandir(keys, &files, NULL, versionsort);

	*out = (struct trustee_seed_list){NULL, 0};
	if (count < 0)
		return errno == ENOENT ? ERR_OK
				       : file_fail(text, errno, "list", keys);
	out->proposals = mem_alloc(((size_t)count + 1) * sizeof(uint32_t));
	for (int i = 0; i < count; i++) {
		const uint32_t proposal = proposal_of(files[i]->d_name);

		if (proposal > 0)
			out->proposals[out->count++] = proposal;
		free(files[i]);
	}
	free((void *)files);
	return ERR_OK;
}
