/* Append-only lines of text, each with the hash of the one before.
 *
 *   TITLE GENESIS
 *   NUMBER WORDS HASH
 *
 * HASH = H(domain, hash before || the line up to the space before HASH); the
 * hash before the first is that of the first line. So a changed, removed or
 * swapped line breaks the chain from there on. (Cutting whole lines off the
 * end does not; compare the newest hash with one kept elsewhere.) A last line
 * without its end, left by a crash, is cut off on opening. Used from one
 * thread. What the words say is the caller's: auditlog.h, anchorlog.h. */
#ifndef BCAI_STORAGE_LINELOG_H
#define BCAI_STORAGE_LINELOG_H

#include "base/error.h"
#include "crypto/hash.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

/* Most that the words of a line may take, with a NUL. */
#define LINELOG_WORDS_BYTES 320u

struct linelog_kind {
	const char *title;  /* "bcai-gov audit 1 " */
	const char *domain; /* of the hashes */
	/* Are these words what the log writes? They end in a NUL. */
	bool (*is_record)(const char *words);
};

struct linelog_line {
	uint64_t number; /* 1, 2, 3, ... */
	const char *words;
	struct hash hash;
};

struct linelog;

/* Open or make the log; checks the last line, not the chain.
 *
 * ERR_AUDIT_DAMAGED       the first or last line is not one of ours
 * ERR_DATA_OTHER_NETWORK  another genesis
 * ERR_DISK_FULL, ERR_IO */
enum err linelog_open(struct linelog **out, const char *path,
		      const struct linelog_kind *kind,
		      const struct hash *genesis,
		      struct err_text *text) MUST_USE;
/* The checks of linelog_open, without a write. Also ERR_NOT_FOUND. */
enum err linelog_check(const char *path, const struct linelog_kind *kind,
		       const struct hash *genesis,
		       struct err_text *text) MUST_USE;
/* Close and null. */
void linelog_close(struct linelog **log);
uint64_t linelog_count(const struct linelog *log);

/* Append; sets the line's number and hash. It is in the file when this returns,
 * and on the disk after linelog_sync. An error leaves the log as it was.
 * ERR_DISK_FULL, ERR_IO. */
enum err linelog_append(struct linelog *log, struct linelog_line *line,
			struct err_text *text) MUST_USE;
enum err linelog_sync(struct linelog *log, struct err_text *text) MUST_USE;

/* Visit the last `count` lines, oldest first. ERR_AUDIT_DAMAGED, ERR_IO. */
enum err linelog_tail(struct linelog *log, size_t count,
		      void (*visit)(void *context,
				    const struct linelog_line *line),
		      void *context, struct err_text *text) MUST_USE;

/* Visit up to `count` lines, starting with the line that has the number
 * `first`. The cost does not depend on its position. ERR_AUDIT_DAMAGED,
 * ERR_IO. */
enum err linelog_range(struct linelog *log, uint64_t first, size_t count,
		       void (*visit)(void *context,
				     const struct linelog_line *line),
		       void *context, struct err_text *text) MUST_USE;

/* Visit the whole lines of a file, also of one in use, from *offset on, which
 * is 0 at first and moves behind them. The chain is not checked.
 * ERR_NOT_FOUND, ERR_AUDIT_DAMAGED, ERR_IO. */
enum err linelog_follow(const char *path, const struct linelog_kind *kind,
			uint64_t *offset,
			void (*visit)(void *context,
				      const struct linelog_line *line),
			void *context, struct err_text *text) MUST_USE;

struct linelog_summary {
	uint64_t entries; /* Good ones. */
	uint64_t broken;  /* Number of the first that is not; 0: none. */
	struct hash last; /* The newest hash of the good part. */
	bool is_cut;	  /* An incomplete line follows the good part. */
};

/* Check the whole chain of a file, also one in use. `genesis` may be NULL.
 *
 * ERR_AUDIT_DAMAGED  the text and `broken` name the first bad record
 * ERR_NOT_FOUND, ERR_DATA_OTHER_NETWORK, ERR_IO */
enum err linelog_verify(struct linelog_summary *out, const char *path,
			const struct linelog_kind *kind,
			const struct hash *genesis,
			struct err_text *text) MUST_USE;

#endif
