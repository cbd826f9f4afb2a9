/* Writer of a backup file. The file gets its name last, and never replaces
 * another file. Until then it has no name if the file system supports that, so
 * that a killed process leaves nothing behind. Otherwise it is
 * PATH.unfinished-XXXXXX. */
#ifndef BCAI_BACKUP_OUTPUT_H
#define BCAI_BACKUP_OUTPUT_H

#include "backup/encrypted.h"
#include "base/files.h"

struct backup_output {
	struct hasher hasher;
	const char *path; /* Borrowed. */
	char temporary[FILE_PATH_BYTES];
	int fd; /* for reading, too */
	bool shares_disk;
	uint64_t size, flushed;
	struct backup_segments *segments; /* Owned. NULL: not encrypted */
};

/* `spared` is a path on the node's disk, or NULL. If the backup goes to that
 * disk, free space is reserved for the node. Call backup_output_fini even after
 * an error. Errors: ERR_FILE_EXISTS, ERR_NOT_FOUND, ERR_DISK_FULL, ERR_IO. */
enum err backup_output_init(struct backup_output *o, const char *path,
			    const char *spared, struct err_text *text) MUST_USE;
/* Discards the file unless it was published. */
void backup_output_fini(struct backup_output *o);

/* Write the front, and encrypt all that follows with cipher->key. Call this
 * first. `cipher` must outlive the output; its front is filled as by
 * backup_front_write(). */
enum err backup_output_encrypt(struct backup_output *o,
			       struct backup_cipher *cipher, const char *words,
			       const struct backup_about *about,
			       struct bytes envelope,
			       struct err_text *text) MUST_USE;
enum err backup_output_put(struct backup_output *o, struct bytes data,
			   struct err_text *text) MUST_USE;
/* Append the hash and sync. Later reads come from the disk, not from the
 * cache. */
enum err backup_output_end(struct backup_output *o,
			   struct err_text *text) MUST_USE;
/* Store the cipher's slots, and read them back. They come last, because only
 * the verified backup shows who the validators and registrars are. */
enum err backup_output_put_slots(struct backup_output *o,
				 struct err_text *text) MUST_USE;
enum err backup_output_publish(struct backup_output *o,
			       struct err_text *text) MUST_USE;

#endif
