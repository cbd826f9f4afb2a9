/* Statistics of requests that were refused for their host name, from which the
 * node reports a site that its visitors cannot open. SPEC http 5.
 *
 * Anybody can send any name, so the table has a fixed size, and a site that has
 * served a visitor never counts as broken. The module does no I/O and reads no
 * clock: the caller passes monotonic time in milliseconds. */
#ifndef BCAI_HTTP_ACCESS_REFUSED_HOSTS_H
#define BCAI_HTTP_ACCESS_REFUSED_HOSTS_H

#include "base/error.h"

#include <stdbool.h>
#include <stdint.h>

#define REFUSED_HOSTS_MAX 8U
/* Longer names are truncated. */
#define REFUSED_HOST_BYTES 65U
/* This many refusals of one name are no longer an isolated request. */
#define REFUSED_HOST_REPEATS 5U
/* A name is forgotten after this time without a request for it. */
#define REFUSED_HOST_MEMORY_MS 3600000U

struct refused_host {
	char name[REFUSED_HOST_BYTES];
	uint64_t count; /* 0: the entry is free */
	uint64_t last_ms;
	bool is_suspect;
};

struct refused_hosts { /* Starts zeroed. */
	struct refused_host list[REFUSED_HOSTS_MAX];
	bool has_served; /* a visitor, unlike a probe or a local client */
};

enum site_state { SITE_OK, SITE_WARNING, SITE_BROKEN };

/* Count a refusal. `name` must have passed host_name(), which admits only
 * printable ASCII. `is_suspect` means that the configuration is the likely
 * cause: a proxy forwarded the request, or the listener has no name at all. */
void refused_hosts_add(struct refused_hosts *r, const char *name,
		       bool is_suspect, uint64_t now_ms);

/* Evaluate the most often refused name. If there is one, `text` names it and
 * the remedy, also when the result is SITE_OK. */
enum site_state refused_hosts_state(const struct refused_hosts *r,
				    uint64_t now_ms, struct err_text *text);

#endif
