/* The keys below `alerts:` in the configuration
 * (doc/operations/notifications.md). */
#ifndef BCAI_CONFIG_ALERT_SETTINGS_H
#define BCAI_CONFIG_ALERT_SETTINGS_H

#include <stdint.h>

/* No text is NULL; an empty one names nobody. */
struct alert_settings {
	char *command;	      /* a program's absolute path */
	char *webhook, *ping; /* secret */
	char *severity;	      /* the least that is told */
	char *omit;	      /* names, separated by commas or spaces */
	char *repeat;	      /* a time like 4h, or never */
	char *ping_every;     /* a time */
	uint64_t timeout_ms;
};

#endif
