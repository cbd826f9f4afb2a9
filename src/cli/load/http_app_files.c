#include "cli/load/http_app_files.h"

#include "base/clock.h"

#include <stdio.h>
#include <string.h>

#define TIMEOUT_MS 60000U

struct search {
	const char *prefix;
	char *hash;
	unsigned status;
	bool is_done;
};

static void on_file(struct http_exchange *exchange, unsigned status,
		    const char *body)
{
	struct search *s = exchange->owner;
	const char *at = strstr(body, s->prefix);

	s->is_done = true;
	s->status = status;
	if (status != 200 || !at)
		return;
	at += strlen(s->prefix);
	snprintf(s->hash, APP_HASH_BYTES, "%.*s", (int)strcspn(at, "/.\" \r\n"),
		 at);
}

static enum err find(char hash[APP_HASH_BYTES], struct http_site *site,
		     const char *path, const char *prefix,
		     struct err_text *text)
{
	const uint64_t until_ms = clock_mono_ms() + TIMEOUT_MS;
	struct search s = {.prefix = prefix, .hash = hash};
	struct http_exchange exchange = {.on_response = on_file, .owner = &s};
	struct http_device device = {.site = site};

	hash[0] = '\0';
	http_device_send(&device, &exchange, path, NULL);
	while (!s.is_done && clock_mono_ms() < until_ms)
		ev_run(site->loop, EVRUN_ONCE);
	http_device_fini(&device);
	if (s.status == 0)
		return err_set(text, ERR_UNREACHABLE, "no response from %s%s",
			       site->url, path);
	if (!hash[0])
		return err_set(
			text, ERR_UNREACHABLE,
			"%s%s is not the built-in web app (HTTP status %u)",
			site->url, path, s.status);
	return ERR_OK;
}

enum err app_files_find(struct app_files *out, struct http_site *site,
			struct err_text *text)
{
	return find(out->version, site, "/", "\"v/", text);
}
