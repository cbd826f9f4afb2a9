/* The identity of a build beyond its release number: the commit, and the
 * protocol versions and data schemas that it supports. Plain data, used both
 * for this program (config/version.h) and for the values that a peer reports.
 */
#ifndef BCAI_BASE_BUILD_INFO_H
#define BCAI_BASE_BUILD_INFO_H

#include <stdint.h>

#define BUILD_COMMIT_BYTES 64 /* with the NUL */

/* Both ends are included. {0, 0} means unknown. */
struct version_range {
	uint32_t min;
	uint32_t max;
};

struct build_info {
	char commit[BUILD_COMMIT_BYTES]; /* printable ASCII; "" if unknown */
	struct version_range protocols;
	struct version_range schemas;
};

#endif
