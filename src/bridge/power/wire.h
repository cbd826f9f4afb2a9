/* The layouts of the messages POWER_REQUEST and POWER_RESULT. SPEC wire 5.10.
 */
#ifndef BCAI_BRIDGE_POWER_WIRE_H
#define BCAI_BRIDGE_POWER_WIRE_H

#include "admin/power_request.h"

#define POWER_HOPS_MAX 4U
#define POWER_REQUEST_BYTES_MAX                                                \
	(1 + 4 + PUBLIC_KEY_BYTES + SIGNATURE_BYTES + POWER_ENTRY_BYTES_MAX)
#define POWER_RESULT_BYTES (HASH_BYTES + 2 + 8)

struct power_result {
	struct hash id;
	enum err code;
	uint64_t power;
};

/* The first byte of a request is its number of hops. The grant in `out` points
 * into `message`. */
bool power_request_read(struct power_request *out, struct bytes message);
/* Writes 0 hops. */
void power_request_write(struct writer *w, const struct power_request *request);
bool power_result_read(struct power_result *out, struct bytes message);
void power_result_write(struct writer *w, const struct power_result *result);

#endif
