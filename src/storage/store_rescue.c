#include "storage/store_rescue.h"

#include "base/files.h"
#include "storage/store_impl.h"

#include <string.h>
#include <sys/statvfs.h>

#define UNFINISHED	"db.rescuing"
#define STORE_BYTES_MAX (UINT64_C(2) << 30)
#define BATCH_BYTES	(4u << 20)

static const struct bytes ALL = {NULL, 0};

struct rescue {
	struct store *to;
	struct store_batch batch;
	enum err error;
	struct err_text *text;
};

static enum err flush(struct rescue *r)
{
	const struct store_batch *list = &r->batch;

	if (!r->error)
		r->error = store_write(r->to, &list, 1, true, r->text);
	store_batch_clear(&r->batch);
	return r->error;
}

static bool copy_record(void *context, struct bytes key, struct bytes value)
{
	struct rescue *r = context;

	store_batch_put(&r->batch, key.data, key.size, value.data, value.size);
	return r->batch.size < BATCH_BYTES || flush(r) == ERR_OK;
}

static enum err copy_all(struct store *s, const char *path,
			 struct err_text *text)
{
	struct rescue r = {.text = text};
	enum err e = store_open(&r.to, path, text);

	store_batch_init(&r.batch);
	if (!e)
		e = store_scan(s, ALL, ALL, 0, copy_record, &r, text);
	if (!e)
		e = flush(&r);
	store_batch_fini(&r.batch);
	store_close(&r.to);
	return e;
}

enum err store_rescue(struct store *s, const char *dir, const char *name,
		      struct err_text *text)
{
	static const uint8_t END[] = {0xff, 0xff};
	const uint64_t size =
		store_range_size(s, ALL, (struct bytes){END, sizeof(END)});
	char unfinished[FILE_PATH_BYTES], path[FILE_PATH_BYTES];
	struct statvfs disk;
	struct err_text loss;
	enum err e;

	if (file_path(unfinished, dir, UNFINISHED) ||
	    file_path(path, dir, name))
		return err_set(text, ERR_IO, "path too long");
	/* Tables are mapped, so reading a truncated table raises SIGBUS. */
	if (store_verify_files(s, true, &loss) &&
	    s->methods->has_overwritten_table(s))
		return err_set(text, ERR_DATA_DAMAGED,
			       "a table was overwritten");
	if (size > STORE_BYTES_MAX)
		return err_set(text, ERR_TOO_LARGE, "it is larger than 2 GiB");
	if (statvfs(dir, &disk) == 0 &&
	    (uint64_t)disk.f_bavail * disk.f_frsize < 2 * size)
		return err_set(text, ERR_DISK_FULL, "too little disk space");
	e = file_remove_tree(dir, UNFINISHED, text);
	if (!e)
		e = copy_all(s, unfinished, text);
	if (!e)
		e = file_move(unfinished, path, text);
	if (e)
		(void)!file_remove_tree(dir, UNFINISHED, NULL);
	return e;
}
