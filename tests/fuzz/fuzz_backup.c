/* Fuzz target for backups. A valid hash is appended to the input. If the backup
 * is accepted, a lookup must find every record that a restore would write. The
 * input is also parsed as a configuration, as decrypted secrets and as LevelDB
 * records. */
#include "backup/pages.h"
#include "backup/redact.h"
#include "backup/secrets.h"
#include "base/arena.h"
#include "base/assert.h"
#include "base/files.h"
#include "storage/store_gaps.h"

#include <stdlib.h>
#include <string.h>
#include <sys/mman.h>
#include <unistd.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static enum err look_up(void *store, const struct backup_piece *piece,
			struct err_text *text)
{
	struct bytes key, value;
	struct reader r;

	reader_init(&r, piece->data.data, piece->data.size);
	while (piece->kind == BACKUP_PAGE &&
	       backup_record_read(&r, &key, &value)) {
		uint8_t *found;
		size_t size;
		enum err e = store_get(store, &found, &size, key.data, key.size,
				       text);

		assert(!e && size == value.size &&
		       memcmp(found, value.data, size) == 0);
		free(found);
	}
	return ERR_OK;
}

static void as_backup(struct bytes in)
{
	int fd = memfd_create("backup", MFD_CLOEXEC);
	struct backup_file *f;
	struct hash sum;

	hash_bytes(&sum, BACKUP_DOMAIN, in.data, in.size);
	if (!file_write_all(fd, in.data, in.size) ||
	    !file_write_all(fd, sum.b, HASH_BYTES))
		abort();
	if (backup_file_open(&f, fd, 2, NULL, NULL, NULL) == ERR_OK) {
		struct store *store = backup_pages(f);
		enum err e = backup_file_each(f, look_up, store, NULL);

		assert(!e);
		store_close(&store);
		backup_file_close(&f);
	}
	close(fd);
}

static void as_config(struct bytes in)
{
	char *config = memcpy(mem_alloc(in.size + 1), in.data, in.size);
	struct writer w;

	writer_init(&w, mem_alloc(4 * in.size), 4 * in.size);
	if (backup_redact(&w, config) == 0)
		assert(w.size == strlen(config) &&
		       memcmp(w.data, config, w.size) == 0);
	assert(!w.bad);
	free(w.data);
	free(config);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	struct store_gaps gaps = {.folder = "."};
	const struct public_key nobody = {{0}};
	const struct bytes in = {data, size};
	enum err e;

	if (size == 0)
		return 0;
	as_backup(in);
	as_config(in);
	(void)backup_secrets_hold(in, &nobody);
	store_gaps_note_edit(&gaps, in);
	e = store_gaps_check_write(&gaps, gaps.first_log, in, NULL);
	assert(!e || e == ERR_DATA_DAMAGED);
	store_gaps_fini(&gaps);
	return 0;
}
