/* The parts of a debug bundle, gathered and packed. */
#ifndef BCAI_CLI_BUNDLE_BUNDLE_H
#define BCAI_CLI_BUNDLE_BUNDLE_H

#include "base/bytes.h"

#include <jansson.h>

struct bundle_order {
	const char *data_dir;
	const char *socket;
	const char *config; /* NULL: that of the data directory */
	const char *log;    /* NULL: wherever it is found */
	uint64_t timeout_s; /* for each answer of the node */
};

/* The archive, whose data is the caller's. Returns what is in it:
 * {node, parts: [{name, ok, text}]}, where `node` is running, hung, stopped or
 * unreachable and `text` says what a part is or why it is missing. */
json_t *bundle_make(struct bytes *archive, const struct bundle_order *order);

#endif
