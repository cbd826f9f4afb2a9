/* The encrypted form of a backup: a readable front, and the contents in
 * encrypted segments. SPEC backup 8. */
#ifndef BCAI_BACKUP_ENCRYPTED_H
#define BCAI_BACKUP_ENCRYPTED_H

#include "backup/format.h"
#include "base/limits.h"
#include "crypto/secret_stream.h"

#define BACKUP_SEGMENT_BYTES ((size_t)8192)
#define BACKUP_STORED_SEGMENT_BYTES                                            \
	(BACKUP_SEGMENT_BYTES + STREAM_SEGMENT_EXTRA_BYTES)
#define BACKUP_SLOTS (1 + LIMIT_REGISTRARS + LIMIT_VALIDATORS)

/* The end of the front, as it is stored. */
struct backup_slots {
	struct stream_sealed_key keys[BACKUP_SLOTS]; /* unused: zeros */
	struct hash checksum;
};

struct backup_front {
	/* Only `genesis`, `node`, `made_ms` and `height` are set. */
	struct backup_about label;
	struct backup_span envelope; /* size 0: made without a passphrase */
	struct hash hash;	     /* of everything before the slots */
	struct backup_slots slots;
};

/* A front with the key of its segments. Wipe it after use. */
struct backup_cipher {
	struct backup_front front;
	struct stream_key key;
};

/* Whether the file is an encrypted backup. If so, reads only `label` and
 * `envelope`, without any check. */
bool backup_front_peek(struct backup_front *out, int fd);
/* Complete and check a front after backup_front_peek(). Errors:
 * ERR_CHECK_FAILED, ERR_IO. */
enum err backup_front_read(struct backup_front *front, int fd,
			   struct err_text *text) MUST_USE;
/* Fill `out` with empty slots, and pass its stored form to `sink`. `words` is
 * the text header. */
enum err backup_front_write(struct backup_front *out, const char *words,
			    const struct backup_about *about,
			    struct bytes envelope, backup_sink *sink,
			    void *context, struct err_text *text) MUST_USE;
/* Whether the envelope contains secrets in addition to the ledger key. */
bool backup_front_has_keys(const struct backup_front *front);
uint64_t backup_front_slots_start(const struct backup_front *front);

/* Seal the key into the first free slot. Returns false if there is none, or if
 * `recipient` is not a valid key. */
bool backup_cipher_add(struct backup_cipher *c,
		       const struct public_key *recipient);
/* Set the key, if a slot was sealed to `recipient`. */
bool backup_cipher_open(struct backup_cipher *c,
			const struct secret_key *recipient) MUST_USE;
/* The size of the contents of a file with this size. */
uint64_t backup_cipher_contents_size(const struct backup_cipher *c,
				     uint64_t file_size);
/* Decrypt a range within the contents. Thread-safe. Errors: ERR_CHECK_FAILED,
 * ERR_IO. */
enum err backup_cipher_read(const struct backup_cipher *c, int fd,
			    uint64_t file_size, uint8_t *out,
			    struct backup_span range,
			    struct err_text *text) MUST_USE;

/* Read bytes as they are stored. Errors: ERR_IO. */
enum err backup_read_stored(int fd, void *out, struct backup_span range,
			    struct err_text *text) MUST_USE;

#endif
