/* Validation of log levels. */
#ifndef BCAI_BASE_LOG_LEVEL_H
#define BCAI_BASE_LOG_LEVEL_H

#include <stdbool.h>

/* Whether log_set_level() accepts `spec`. */
bool log_is_level(const char *spec);

#endif
