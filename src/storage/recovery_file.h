/* The durable state of node/recovery/recovery.h, as the file `recovery` in the
 * data directory. The caller must have the directory's lock. */
#ifndef BCAI_STORAGE_RECOVERY_FILE_H
#define BCAI_STORAGE_RECOVERY_FILE_H

#include "storage/signlog.h"

struct recovery_file {
	/* The last period whose blocks may be lost. */
	uint64_t gap_from_ms, gap_until_ms;
	bool is_gap_local; /* the ledger does not record it */
	/* Evidence from peers; 0: none. */
	uint64_t peer_height, conflict_height;
	uint64_t common_height; /* before the branch, or 0 if unknown */
	bool is_outdated; /* a peer has served blocks beyond the sign log */
	/* The operator's statements, which serve one recovery. */
	bool is_sole;	      /* no other validator exists */
	bool is_confirmed;    /* the silent peers are lost */
	bool is_rolling_back; /* the votes for lost blocks are abandoned */
	/* Work for the next start. */
	bool replaces_log, abandons_epochs;
};

/* Also reads `history-gap` and `sole-validator` of earlier releases, which the
 * next save removes. */
MUST_USE enum err recovery_file_load(struct recovery_file *out, const char *dir,
				     struct err_text *text);
MUST_USE enum err recovery_file_save(const struct recovery_file *f,
				     const char *dir, struct err_text *text);
/* Begin a new sign log with `record`. An existing log is kept as
 * keys/sign.log.abandoned, with a number if that name is taken. Can be repeated
 * after a crash. */
MUST_USE enum err recovery_file_replace_log(const char *dir,
					    const struct signlog_identity *id,
					    struct bytes record,
					    struct err_text *text);

#endif
