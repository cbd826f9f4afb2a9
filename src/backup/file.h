/* Reading a backup: that its bytes are those that were written, and where its
 * parts are. Whether they tell the truth is the question of cli/data/history.h.
 */
#ifndef BCAI_BACKUP_FILE_H
#define BCAI_BACKUP_FILE_H

#include "backup/format.h"

/* 8 MiB; up to 64 GiB of records every page has one. */
#define BACKUP_MARKS ((size_t)1 << 20)

struct backup_span {
	uint64_t start, size;
};

struct backup_file {
	int fd; /* Borrowed. */
	uint64_t size;
	struct hash hash;
	struct backup_about about;
	uint8_t *about_raw;
	/* The bodies; of size 0 where there is none. */
	struct backup_span parts[BACKUP_PAGE];
	uint64_t pages, pages_end;
	/* Where the frame of every `stride`th page begins. */
	uint64_t *marks;
	size_t mark_count;
	uint64_t stride;
};

/* A page whole, with its records in order; other bodies in pieces. */
struct backup_piece {
	enum backup_kind kind;
	uint64_t start; /* in the file */
	struct bytes data;
	bool is_last; /* of its frame */
};

typedef enum err backup_visit(void *context, const struct backup_piece *piece,
			      struct err_text *text);

/* Reads all of it; `visit`, unless NULL, sees what is not yet known to be good.
 * `marks` is even. ERR_CHECK_FAILED, ERR_DATA_NEWER, ERR_IO. */
enum err backup_file_open(struct backup_file **out, int fd, size_t marks,
			  backup_visit *visit, void *context,
			  struct err_text *text) MUST_USE;
void backup_file_close(struct backup_file **f);

/* Reads all of it again; with ERR_OK the bytes were the same. */
enum err backup_file_each(const struct backup_file *f, backup_visit *visit,
			  void *context, struct err_text *text) MUST_USE;

enum err backup_file_read(const struct backup_file *f, void *out,
			  uint64_t start, size_t size,
			  struct err_text *text) MUST_USE;
/* A body; *out is the caller's to free, whatever the outcome. */
enum err backup_file_part(const struct backup_file *f, uint8_t **out,
			  enum backup_kind kind,
			  struct err_text *text) MUST_USE;
/* The frame that begins there; its body is within the file. */
enum err backup_file_frame(const struct backup_file *f,
			   struct backup_frame *out, uint64_t at,
			   struct err_text *text) MUST_USE;

#endif
