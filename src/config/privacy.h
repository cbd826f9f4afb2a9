/* The defaults of a members-only site. They follow from the data directory, so
 * that a lost or replaced configuration cannot publish the ledger. */
#ifndef BCAI_CONFIG_PRIVACY_H
#define BCAI_CONFIG_PRIVACY_H

#include "config/config.h"

/* If `data_dir` has a private site, make members the default of http.access,
 * and refuse the default of strangers. An explicit `http.access: public` keeps
 * the usual defaults. Call this after all settings are loaded. */
enum err privacy_apply(struct config_set *set, const char *data_dir,
		       struct err_text *text) MUST_USE;
/* Record that `data_dir` has a private site, if `config` makes it private. */
enum err privacy_record(const struct config *config, const char *data_dir,
			struct err_text *text) MUST_USE;

#endif
