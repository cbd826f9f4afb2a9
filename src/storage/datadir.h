/* The data directory: who uses it, and whether its data is ours to read. */
#ifndef BCAI_STORAGE_DATADIR_H
#define BCAI_STORAGE_DATADIR_H

#include "base/error.h"
#include "base/owner.h"
#include "crypto/hash.h"
#include "storage/store.h"

#include <stdbool.h>

/* The versions of keys and records that this program reads and writes: a store
 * has the first as long as it holds all blocks. */
#define STORE_SCHEMA_WHOLE   3u
#define STORE_SCHEMA_VERSION 4u
/* Reserved key; state keys are behind other prefixes. */
#define STORE_SCHEMA_KEY "!schema"

/* The lock of a data directory, held until released or the process ends. */
struct data_lock;

/* Lock DIR/LOCK; the directory must exist. Until the release, a thread of root
 * writes as the user of data_dir_service_user.
 *
 * ERR_DATA_LOCKED  another process holds it, for a second by now; the text
 *                  names its pid
 * ERR_IO */
enum err data_lock_take(struct data_lock **out, const char *dir,
			struct err_text *text) MUST_USE;
/* Take the lock again if its file was deleted or replaced. Errors as above, or
 * ERR_NOT_FOUND without the directory. */
enum err data_lock_renew(struct data_lock *lock,
			 struct err_text *text) MUST_USE;
/* Unlock, free and null. */
void data_lock_release(struct data_lock **lock);
/* Check for a holder of the lock without writing. *pid is 0 if unknown. */
bool data_lock_is_held(const char *dir, long *pid);

/* Returns true, and the user, if this process is root and the node in the
 * directory belongs to another user. */
bool data_dir_service_user(struct owner_ids *out, const char *dir);

/* Mark an empty store as belonging to this network and version; check one
 * that has data.
 *
 * ERR_DATA_NEWER          a later version wrote it
 * ERR_DATA_OLDER          an earlier one did, whose records are others
 * ERR_DATA_OTHER_NETWORK  another genesis
 * ERR_DATA_DAMAGED        it has data but no mark, or not a mark's bytes
 * ERR_DISK_FULL, ERR_IO */
enum err store_claim(struct store *s, const struct hash *genesis,
		     struct err_text *text) MUST_USE;

/* The mark of that version, to be written together with what needs it. */
void store_put_schema(struct store_batch *to, uint32_t version,
		      const struct hash *genesis);

/* Is there room for what a node writes until somebody has looked? `text` says
 * how much, or what is too little. */
bool data_dir_has_room(const char *dir, struct err_text *text);
/* On the disk of its store, which may be another one; 0 when it does not tell.
 */
uint64_t data_dir_free_bytes(const char *dir);
/* The total size of the files in the subdirectory `name`. */
uint64_t data_dir_bytes(const char *dir, const char *name);
/* Returns ERR_DISK_FULL if the disk has too little space or too few inodes even
 * to open the store. */
enum err data_dir_check_full(const char *dir, struct err_text *text) MUST_USE;
/* Returns ERR_IO if the path contains a link without a target, as when its
 * disk is not mounted. */
enum err store_check_link(const char *path, struct err_text *text) MUST_USE;

#endif
