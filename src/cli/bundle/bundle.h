/* Collection of the parts of a debug bundle into a tar archive. */
#ifndef BCAI_CLI_BUNDLE_BUNDLE_H
#define BCAI_CLI_BUNDLE_BUNDLE_H

#include "base/bytes.h"

#include <jansson.h>

struct bundle_order {
	const char *data_dir;
	const char *socket;
	const char *config; /* NULL: config.yaml in the data directory */
	const char *log;    /* NULL: search for the log */
	uint64_t timeout_s; /* for each request to the node */
};

/* Build the archive; the caller frees its data. Returns a summary, {node,
 * parts: [{name, ok, text}]}. `node` is running, hung, stopped or unreachable,
 * and `text` describes a part or gives the reason why it is missing. */
json_t *bundle_make(struct bytes *archive, const struct bundle_order *order);

#endif
