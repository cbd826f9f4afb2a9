#include "http/access/refused_hosts.h"

#include <inttypes.h>
#include <stdio.h>
#include <strings.h>

static uint64_t recent_count(const struct refused_host *h, uint64_t now_ms)
{
	return now_ms < h->last_ms + REFUSED_HOST_MEMORY_MS ? h->count : 0;
}

/* The entry of `name`, or else the rarest entry, so that a scanner's many names
 * do not displace the name that members use. */
static struct refused_host *entry_for(struct refused_hosts *r, const char *name,
				      uint64_t now_ms)
{
	struct refused_host *rarest = &r->list[0];

	for (unsigned i = 0; i < REFUSED_HOSTS_MAX; i++) {
		struct refused_host *h = &r->list[i];

		if (recent_count(h, now_ms) > 0 &&
		    strncasecmp(h->name, name, REFUSED_HOST_BYTES - 1) == 0)
			return h;
		if (recent_count(h, now_ms) < recent_count(rarest, now_ms))
			rarest = h;
	}
	*rarest = (struct refused_host){0};
	snprintf(rarest->name, sizeof(rarest->name), "%.*s",
		 (int)REFUSED_HOST_BYTES - 1, name);
	return rarest;
}

void refused_hosts_add(struct refused_hosts *r, const char *name,
		       bool is_suspect, uint64_t now_ms)
{
	struct refused_host *h = entry_for(r, name, now_ms);

	h->count++;
	h->last_ms = now_ms;
	h->is_suspect = h->is_suspect || is_suspect;
}

enum site_state refused_hosts_state(const struct refused_hosts *r,
				    uint64_t now_ms, struct err_text *text)
{
	const struct refused_host *most = &r->list[0];
	bool is_repeated;

	for (unsigned i = 1; i < REFUSED_HOSTS_MAX; i++) {
		if (recent_count(&r->list[i], now_ms) >
		    recent_count(most, now_ms))
			most = &r->list[i];
	}
	if (recent_count(most, now_ms) == 0)
		return SITE_OK;
	err_set(text, ERR_HTTP_HOST,
		"refused %" PRIu64
		" request%s for the host \"%s\"%s; if members "
		"use that name, add it to http.hosts and restart the node",
		most->count, most->count == 1 ? "" : "s", most->name,
		r->has_served ? "" : ", and served no visitor since the start");
	is_repeated = most->count >= REFUSED_HOST_REPEATS;
	if (r->has_served || !most->is_suspect)
		return is_repeated ? SITE_WARNING : SITE_OK;
	return is_repeated ? SITE_BROKEN : SITE_WARNING;
}
