/* Checks of the `alerts:` settings that need the local file system or the
 * tables of rules and detectors. A failure does not prevent the node from
 * starting. */
#ifndef BCAI_CONFIG_ALERT_CHECK_H
#define BCAI_CONFIG_ALERT_CHECK_H

#include "base/error.h"
#include "config/alert_settings.h"

#include <stdbool.h>

/* Fails with ERR_CONFIG if the current user cannot run the command, or if
 * `omit` names an unknown alert. */
enum err alert_check(const struct alert_settings *s,
		     struct err_text *text) MUST_USE;
/* Whether `omit` contains `name`, ignoring case. */
bool alert_settings_omit(const struct alert_settings *s, const char *name);

#endif
