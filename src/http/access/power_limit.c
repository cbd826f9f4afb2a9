#include "http/access/power_limit.h"

#include "admin/json/json.h"

#include <string.h>

#define COST  1000U /* submissions, at the rate http.submit_rate */
#define BURST 120U

/* The proof alone does not identify a request, because the wallet's signature
 * can differ, and so can the reading, which `signature` covers. */
static uint32_t fingerprint(const json_t *params)
{
	static const char *const FIELDS[] = {"signature", "proof", "grant"};
	uint32_t parts[sizeof(FIELDS) / sizeof(FIELDS[0])];

	for (size_t i = 0; i < sizeof(parts) / sizeof(parts[0]); i++) {
		const char *text = json_get_text(params, FIELDS[i]);

		parts[i] = (uint32_t)table_hash(text, strlen(text));
	}
	return (uint32_t)table_hash(parts, sizeof(parts));
}

uint32_t power_limit_charge(struct power_limit *limit,
			    const struct clients *all,
			    const struct client *client, const json_t *params,
			    uint64_t now_ms)
{
	const uint64_t rate = all->settings->submit_rate;
	const uint32_t print = fingerprint(params);
	/* Two slots, so that two colliding requests do not evict each other. */
	uint32_t *seen =
		&limit->seen[(size_t)2 * (print % (POWER_REQUESTS_SEEN / 2))];
	const struct ip *ip = &client->prefix->key.ip;
	struct bucket *bucket = &limit->prefixes[table_hash(ip, sizeof(*ip)) %
						 POWER_PREFIX_SLOTS];

	if (rate == 0 || !json_object_get(params, "grant") ||
	    seen[0] == print || seen[1] == print)
		return 0;
	if (!bucket_take(bucket, now_ms, COST, rate, (uint64_t)BURST * COST))
		return (uint32_t)bucket_wait_ms(bucket, COST, rate);
	seen[1] = seen[0];
	seen[0] = print;
	return 0;
}
