/* The stored part of recovery/state.h: the files `recovery`, `earlier-gap`,
 * `returned-epochs` and `abandoned-peers` of the data directory. The caller
 * must have the directory's lock. */
#ifndef BCAI_DB_RECOVERY_FILE_H
#define BCAI_DB_RECOVERY_FILE_H

#include "recovery/step.h"
#include "storage/signlog.h"

/* Also reads `history-gap` and `sole-validator` of earlier releases, which the
 * next RECOVERY_SAVE removes. */
MUST_USE enum err recovery_file_load(struct recovery_state *out,
				     const char *dir, struct err_text *text);
/* Carry out one of the four effects that write these files. */
MUST_USE enum err recovery_file_save(const struct recovery_state *s,
				     enum recovery_effect effect,
				     const char *dir, struct err_text *text);
/* Deliver an event to a node that is not running. */
MUST_USE enum err recovery_file_deliver(const char *dir,
					const struct recovery_event *event,
					struct err_text *text);
/* Begin a new sign log with `record`. An existing log is kept as
 * keys/sign.log.abandoned, with a number if that name is taken. Can be repeated
 * after a crash. */
MUST_USE enum err recovery_file_replace_log(const char *dir,
					    const struct signlog_identity *id,
					    struct bytes record,
					    struct err_text *text);

#endif
