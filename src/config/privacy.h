/* The defaults of a members-only site. They follow from the data directory, so
 * that a lost or replaced configuration cannot publish the ledger. */
#ifndef BCAI_CONFIG_PRIVACY_H
#define BCAI_CONFIG_PRIVACY_H

#include "base/bytes.h"
#include "config/config.h"

/* If `data_dir` has a private site, make members the default of http.access,
 * and refuse the default of strangers. An explicit `http.access: public` keeps
 * the usual defaults. Call this after all settings are loaded. */
enum err privacy_apply(struct config_set *set, const char *data_dir,
		       struct err_text *text) MUST_USE;
/* Record that `data_dir` has a private site. */
enum err privacy_mark(const char *data_dir, struct err_text *text) MUST_USE;
/* The same, but only if `config` makes it private. */
enum err privacy_record(const struct config *config, const char *data_dir,
			struct err_text *text) MUST_USE;
/* Record whether a flag or the environment has made the starting node private.
 * Other programs see only its configuration file, which may say public. */
enum err privacy_record_override(const struct config_set *set,
				 struct err_text *text) MUST_USE;
/* The answer that the last start has recorded. */
bool privacy_was_overridden(const char *data_dir);
/* Return `yaml` with the private defaults of `data_dir` appended, or NULL if it
 * does not rely on them or cannot be extended. The caller frees the result. */
char *privacy_make_explicit(struct bytes yaml, const char *data_dir);

#endif
