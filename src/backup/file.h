/* Reader of backup files. It checks that the bytes are unchanged since they
 * were written, and locates the parts. cli/data/history.h verifies the
 * contents. */
#ifndef BCAI_BACKUP_FILE_H
#define BCAI_BACKUP_FILE_H

#include "backup/encrypted.h"
#include "db/snapshot_file.h"

/* Maximum number of page offsets in memory (8 MiB). Up to 64 GiB of records,
 * every page has an offset. */
#define BACKUP_MARKS ((size_t)1 << 20)

struct backup_file {
	int fd;			      /* Borrowed. */
	struct backup_cipher *cipher; /* Owned. NULL: not encrypted */
	uint64_t stored_size;
	/* Of the contents, to which all other offsets refer. */
	uint64_t size;
	struct hash hash;
	struct backup_about about;
	uint8_t *about_raw;
	/* The frame bodies; size 0 for a missing part. */
	struct backup_span parts[BACKUP_PAGE];
	uint64_t pages, pages_end;
	/* Where the frame of every `stride`th page begins. */
	uint64_t *marks;
	size_t mark_count;
	uint64_t stride;
};

/* A complete page with its records in order, or a piece of another frame
 * body. */
struct backup_piece {
	enum backup_kind kind;
	uint64_t start; /* in the file */
	struct bytes data;
	bool is_last; /* of its frame */
};

typedef enum err backup_visit(void *context, const struct backup_piece *piece,
			      struct err_text *text);

/* Read and check the entire file. `visit` may be NULL; it receives the data
 * before the hash has been checked. `marks` must be even. Errors:
 * ERR_CHECK_FAILED, ERR_DATA_NEWER, ERR_IO. */
enum err backup_file_open(struct backup_file **out, int fd, size_t marks,
			  backup_visit *visit, void *context,
			  struct err_text *text) MUST_USE;
/* The same for an encrypted file. Copies `cipher`. */
enum err backup_file_decrypt(struct backup_file **out, int fd,
			     const struct backup_cipher *cipher, size_t marks,
			     backup_visit *visit, void *context,
			     struct err_text *text) MUST_USE;
void backup_file_close(struct backup_file **f);

bool backup_file_has_keys(const struct backup_file *f);
/* The embedded snapshot, which must exist. It borrows `f`. */
enum err backup_file_snapshot(struct snapshot_file **out,
			      const struct backup_file *f,
			      struct err_text *text) MUST_USE;

/* Read the entire file again. ERR_OK means that it has not changed. */
enum err backup_file_each(const struct backup_file *f, backup_visit *visit,
			  void *context, struct err_text *text) MUST_USE;

enum err backup_file_read(const struct backup_file *f, void *out,
			  uint64_t start, size_t size,
			  struct err_text *text) MUST_USE;
/* Read the body of one part. The caller frees *out, even after an error. */
enum err backup_file_part(const struct backup_file *f, uint8_t **out,
			  enum backup_kind kind,
			  struct err_text *text) MUST_USE;
/* Read the frame header at offset `at`. On success its body is within the
 * file. */
enum err backup_file_frame(const struct backup_file *f,
			   struct backup_frame *out, uint64_t at,
			   struct err_text *text) MUST_USE;

#endif
