#include "db/join_stage.h"

#include "base/files.h"
#include "db/blockstore.h"
#include "db/snapshot_file.h"
#include "storage/datadir.h"
#include "storage/store_wipe.h"

#include <stdlib.h>
#include <string.h>

#define INSTALLING JOIN_FOLDER "/installing"
#define INSTALLED  JOIN_FOLDER "/installed"

static enum err put_mark(const char *data_dir, const char *name,
			 const char *words, struct err_text *text)
{
	char path[FILE_PATH_BYTES];
	enum err e = file_path(path, data_dir, name);

	return e ? e : file_replace(path, words, strlen(words), 0640, text);
}

static enum err remove_store(const char *data_dir, struct err_text *text)
{
	char db[FILE_PATH_BYTES];
	enum err e = file_remove_tree(data_dir, INSTALLED, text);

	if (!e)
		e = file_path(db, data_dir, "db");
	if (!e)
		e = store_wipe_begin(db, text);
	if (!e)
		e = store_wipe_finish(db, text);
	return e ? e : snapshot_remove_all(data_dir, text);
}

enum err stage_begin_store(const char *data_dir, struct err_text *text)
{
	enum err e = put_mark(data_dir, INSTALLING, "", text);

	return e ? e : remove_store(data_dir, text);
}

enum err stage_end_store(const char *data_dir, struct err_text *text)
{
	enum err e = put_mark(data_dir, INSTALLED, "", text);

	return e ? e : file_remove_tree(data_dir, INSTALLING, text);
}

enum err join_undo(const char *data_dir, struct err_text *text)
{
	enum err e = stage_begin_store(data_dir, text);

	return e ? e : file_remove_tree(data_dir, INSTALLING, text);
}

bool join_is_installing(const char *data_dir)
{
	return file_is_there(data_dir, INSTALLING);
}

enum err join_look(enum join_stage *out, const char *data_dir,
		   struct err_text *text)
{
	char db[FILE_PATH_BYTES];
	enum err e = file_path(db, data_dir, "db");

	if (!e && join_is_installing(data_dir))
		e = join_undo(data_dir, text);
	if (!e && store_exists(db))
		*out = file_is_there(data_dir, INSTALLED) ? JOIN_INSTALLED
							  : JOIN_HAS_STORE;
	else
		*out = file_is_there(data_dir, JOIN_FOLDER) ? JOIN_WANTED
							    : JOIN_NO_STORE;
	return e;
}

static enum err read_base(struct join_base *out, struct store *store)
{
	struct block_header header = {.epoch = 0};
	struct loaded_seal *seal;
	enum err e = blockstore_base(store, &out->height);

	if (!e && out->height > 0)
		e = blockstore_header(store, &header, out->height);
	out->epoch = header.epoch;
	if (e || out->epoch == 0)
		return e;
	e = blockstore_load_seal(store, &seal, out->epoch - 1);
	if (!e) {
		out->validators = seal->seal.headers[0].set_change;
		free(seal);
	}
	return e;
}

bool join_store_has_no_block(struct join_base *out, const char *data_dir,
			     const struct hash *genesis)
{
	char db[FILE_PATH_BYTES];
	struct block_header header;
	struct store *store = NULL;
	bool none = !file_path(db, data_dir, "db") &&
		    !store_open(&store, db, NULL) &&
		    !store_claim(store, genesis, NULL) &&
		    !read_base(out, store) &&
		    blockstore_header(store, &header, out->height + 1) ==
			    ERR_NOT_FOUND;

	store_close(&store);
	return none;
}

enum err join_mark_witnessed(const char *data_dir, struct err_text *text)
{
	return put_mark(data_dir, JOIN_WITNESSED, "", text);
}

enum err join_end(const char *data_dir, struct err_text *text)
{
	return file_remove_tree(data_dir, JOIN_FOLDER, text);
}

enum err join_mark_full(const char *data_dir, bool full, struct err_text *text)
{
	if (!full)
		return file_remove_tree(data_dir, JOIN_FULL_MARK, text);
	return put_mark(data_dir, JOIN_FULL_MARK,
			"This node replays all blocks, and takes no snapshot "
			"from peers.\n",
			text);
}
