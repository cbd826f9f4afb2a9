/* The seed files of a trustee: `trustee-PROPOSAL.seed` in the directory of its
 * keys. All of a trustee's secrets for one hidden vote follow from the seed and
 * the ledger.
 *
 * A lost seed can make a vote expire, and enough leaked seeds disclose its
 * ballots early. The names therefore do not end in `.key`, which would put the
 * files into backups. The layout is in trustee_seed.c. */
#ifndef BCAI_STORAGE_TRUSTEE_SEED_H
#define BCAI_STORAGE_TRUSTEE_SEED_H

#include "base/bytes.h"
#include "base/error.h"
#include "crypto/group.h"
#include "crypto/hash.h"

#define TRUSTEE_SEED_MAGIC   "bcaiseed"
#define TRUSTEE_SEED_BYTES   216U
#define TRUSTEE_SEED_NAME    "trustee-%u.seed"
#define TRUSTEE_SEED_PATTERN "trustee-*.seed*"

/* Wipe it after use. */
struct trustee_seed {
	struct hash genesis;
	uint32_t proposal;
	struct hash key_id;
	uint8_t attempt;
	uint8_t privacy; /* enum privacy */
	struct group_seed secret;
	uint64_t time_ms; /* of the last block when it was created */
	/* The only commits for which it may deal; zeros until its deal. */
	struct hash commits;
	bool has_confirmed;
	/* The only list that it may decrypt in a secret vote; zeros until its
	 * first decryption. */
	struct hash list;
};

void trustee_seed_write(struct writer *w, const struct trustee_seed *seed);
/* Reads TRUSTEE_SEED_BYTES. Returns false if they are corrupt. */
bool trustee_seed_read(struct reader *r, struct trustee_seed *out);

/* Create or replace the file durably, readable only by its owner. */
MUST_USE enum err trustee_seed_save(const char *keys,
				    const struct trustee_seed *seed,
				    struct err_text *text);
/* Make the name of an existing file durable. */
MUST_USE enum err trustee_seed_sync(const char *keys, uint32_t proposal,
				    struct err_text *text);
/* ERR_NOT_FOUND, ERR_KEY_DAMAGED, ERR_KEY_PERMISSIONS, ERR_IO */
MUST_USE enum err trustee_seed_load(struct trustee_seed *out, const char *keys,
				    uint32_t proposal, struct err_text *text);
/* Overwrite and delete the file and its temporary copies. A missing file is no
 * error. */
MUST_USE enum err trustee_seed_erase(const char *keys, uint32_t proposal,
				     struct err_text *text);

struct trustee_seed_list {
	uint32_t *proposals; /* ascending; the caller frees it */
	size_t count;
};

/* Goes by the files' names. A missing directory has no seeds. */
MUST_USE enum err trustee_seed_list(struct trustee_seed_list *out,
				    const char *keys, struct err_text *text);

#endif
