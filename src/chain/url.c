#include "chain/url.h"

#include "base/arena.h"

#include <curl/curl.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

/* An absent part gives "". Returns false if the part does not fit. */
static bool take_part(char *out, size_t size, CURLU *url, CURLUPart part)
{
	char *value = NULL;
	const bool is_present = curl_url_get(url, part, &value, 0) == CURLUE_OK;
	const int needed = snprintf(out, size, "%s", is_present ? value : "");

	curl_free(value);
	return needed >= 0 && (size_t)needed < size;
}

static bool parse(struct url *out, const char *text, unsigned flags)
{
	CURLU *url = curl_url();
	char *user = NULL;

	if (!url)
		mem_exhausted();

	const bool is_valid =
		curl_url_set(url, CURLUPART_URL, text,
			     flags | CURLU_NON_SUPPORT_SCHEME) == CURLUE_OK &&
		take_part(out->scheme, URL_SCHEME_BYTES, url,
			  CURLUPART_SCHEME) &&
		take_part(out->host, URL_HOST_BYTES, url, CURLUPART_HOST) &&
		take_part(out->port, URL_PORT_BYTES, url, CURLUPART_PORT) &&
		take_part(out->path, URL_PATH_BYTES, url, CURLUPART_PATH) &&
		out->host[0];

	out->has_user =
		curl_url_get(url, CURLUPART_USER, &user, 0) == CURLUE_OK;
	if (!is_valid)
		memset(out, 0, sizeof(*out));
	curl_free(user);
	curl_url_cleanup(url);
	return is_valid;
}

bool url_parse(struct url *out, const char *text)
{
	return parse(out, text, 0);
}

bool url_parse_site(struct url *out, const char *text)
{
	return parse(out, text, CURLU_DEFAULT_SCHEME);
}

void url_origin(char *out, size_t size, const struct url *url)
{
	(void)snprintf(out, size, "%s://%s%s%s", url->scheme, url->host,
		       url->port[0] ? ":" : "", url->port);
}

bool url_has_host(const struct url *url, const char *host)
{
	return url->host[0] && strcasecmp(url->host, host) == 0;
}
