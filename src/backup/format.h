/* The backup file format: a human-readable description, followed by frames. See
 * doc/spec/backup.md. Performs no I/O. */
#ifndef BCAI_BACKUP_FORMAT_H
#define BCAI_BACKUP_FORMAT_H

#include "base/bytes.h"
#include "base/error.h"
#include "crypto/hash.h"
#include "crypto/sign.h"

#define BACKUP_TITLE		 "bcai-gov backup "
#define BACKUP_VERSION		 1u
#define BACKUP_ENCRYPTED_VERSION 2u
#define BACKUP_ENCRYPTED_TITLE	 BACKUP_TITLE "2\n"
#define BACKUP_DOMAIN		 "bcai-gov/backup/1"
#define BACKUP_WORDS_BYTES	 4096u /* with the title and the NUL */
#define BACKUP_FRAME_BYTES	 9u
#define BACKUP_CONFIG_BYTES_MAX	 ((size_t)1 << 20)
#define BACKUP_ABOUT_BYTES_MAX	 (BACKUP_CONFIG_BYTES_MAX + 256)
#define BACKUP_SECRETS_BYTES_MAX ((size_t)16 << 20)
/* A page ends with the record that fills it. The largest record is a block. */
#define BACKUP_PAGE_BYTES     ((size_t)64 << 10)
#define BACKUP_PAGE_BYTES_MAX ((size_t)256 << 20)

/* Frame kinds, in file order. */
enum backup_kind {
	BACKUP_ABOUT = 1,
	BACKUP_SECRETS,
	BACKUP_GENESIS,
	BACKUP_PEERS,
	BACKUP_AUDIT,
	BACKUP_ANCHORS,
	BACKUP_SNAPSHOT,
	BACKUP_PAGE,
	BACKUP_END,
};

struct backup_span {
	uint64_t start, size;
};

struct backup_frame {
	enum backup_kind kind;
	uint64_t size; /* of its body */
};

void backup_frame_write(uint8_t out[BACKUP_FRAME_BYTES], enum backup_kind kind,
			uint64_t size);
/* Returns false for an unknown kind, or a size that is invalid for the kind. */
bool backup_frame_read(struct backup_frame *out,
		       const uint8_t raw[BACKUP_FRAME_BYTES]) MUST_USE;
/* The part's file name in a data directory, for BACKUP_GENESIS to
 * BACKUP_ANCHORS. */
const char *backup_file_name(enum backup_kind kind);

/* Find the offset of the first frame, given the first bytes of the contents.
 * Errors: ERR_CHECK_FAILED, ERR_DATA_NEWER. */
enum err backup_words_end(size_t *end, struct bytes front,
			  struct err_text *text) MUST_USE;

struct backup_about {
	struct hash genesis;
	struct public_key node; /* zeros if the directory had no key */
	uint64_t made_ms;
	uint64_t height, base;
	uint64_t snapshot; /* its height; 0: there is none */
	uint32_t urls_cut;
	struct bytes config; /* empty: there is none */
};

void backup_about_write(struct writer *w, const struct backup_about *a);
/* out->config points into `raw`. */
bool backup_about_read(struct backup_about *out, struct bytes raw) MUST_USE;

/* The encoding of the records in a page and of the files in the secrets. */
#define BACKUP_RECORD_EXTRA ((size_t)2 * VARINT_BYTES_MAX)
void backup_record_write(struct writer *w, struct bytes key,
			 struct bytes value);
/* Returns false at the end of the data, or if the reader has failed. */
bool backup_record_read(struct reader *r, struct bytes *key,
			struct bytes *value);
/* Read only the key; the rest of the record may be missing. */
struct bytes backup_record_key(struct reader *r);
/* Could a node have stored a record under this key, which is not empty? */
bool backup_key_is_possible(struct bytes key);

/* Receives the bytes of a backup as they are produced. */
typedef enum err backup_sink(void *context, struct bytes data,
			     struct err_text *text);

#endif
