/* What is wrong with `alerts:` that only this machine or the tables of rules
 * and detectors can tell. A node starts in spite of it. */
#ifndef BCAI_CONFIG_ALERT_CHECK_H
#define BCAI_CONFIG_ALERT_CHECK_H

#include "base/error.h"
#include "config/alert_settings.h"

#include <stdbool.h>

/* ERR_CONFIG: this user cannot run the command, or `omit` has a name that is
 * no alert's. */
enum err alert_check(const struct alert_settings *s,
		     struct err_text *text) MUST_USE;
/* In either case of letters. */
bool alert_settings_omit(const struct alert_settings *s, const char *name);

#endif
