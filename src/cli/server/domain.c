#include "cli/server/domain.h"

#include "admin/json/json.h"

#include <ctype.h>
#include <curl/curl.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

#define LABEL_BYTES_MAX 63
#define HTTPS_PORT	443
#define INPUT_BYTES	1024

static enum err refuse(struct err_text *text, const char *cause)
{
	return err_set(text, ERR_USAGE,
		       "invalid DOMAIN: %s; give a name such as "
		       "vote.example.org, or localhost for a trial",
		       cause);
}

/* Reduce a URL to HOST[:PORT], in place. */
static enum err cut_url(char **at, struct err_text *text)
{
	char *start = *at + strspn(*at, " \t\r\n");
	char *end = start + strlen(start);

	while (end > start && strchr(" \t\r\n", end[-1]))
		*--end = '\0';
	if (strncasecmp(start, "https://", strlen("https://")) == 0 ||
	    strncasecmp(start, "http://", strlen("http://")) == 0)
		start = strstr(start, "://") + strlen("://");
	else if (strstr(start, "://"))
		return refuse(text, "the site is served over HTTPS");
	end = start + strcspn(start, "/?#");
	if (end[strspn(end, "/#")] != '\0')
		return refuse(text, "it has a path, but the site needs a host "
				    "name of its own");
	*end = '\0';
	*at = start;
	return strchr(start, '@') ? refuse(text, "it contains \"@\"") : ERR_OK;
}

/* libcurl applies IDNA and normalises the unusual forms of IPv4 addresses. */
static bool to_ascii(char out[DOMAIN_BYTES], const char *host)
{
	char address[INPUT_BYTES + sizeof("https://")];
	CURLU *url = curl_url();
	char *ascii = NULL;
	size_t size = 0;

	snprintf(address, sizeof(address), "https://%s", host);
	if (!curl_url_set(url, CURLUPART_URL, address, 0) &&
	    !curl_url_get(url, CURLUPART_HOST, &ascii, CURLU_PUNYCODE))
		size = strlen(ascii);
	if (size > 0 && ascii[size - 1] == '.')
		size--;
	if (size >= DOMAIN_BYTES)
		size = 0;
	for (size_t i = 0; i < size; i++)
		out[i] = (char)tolower((unsigned char)ascii[i]);
	out[size] = '\0';
	curl_free(ascii);
	curl_url_cleanup(url);
	return size > 0;
}

static bool has_valid_labels(const char *name)
{
	for (;; name++) {
		const size_t size =
			strspn(name, "abcdefghijklmnopqrstuvwxyz0123456789-");

		if (size == 0 || size > LABEL_BYTES_MAX || name[0] == '-' ||
		    name[size - 1] == '-')
			return false;
		name += size;
		if (*name != '.')
			return *name == '\0';
	}
}

static enum err refuse_address(struct err_text *text)
{
	return refuse(text, "it is an IP address, but certificates and "
			    "passkeys need a name");
}

static enum err take_host(struct domain *out, const char *host,
			  struct err_text *text)
{
	const char *last;

	if (!to_ascii(out->name, host) || !has_valid_labels(out->name))
		return refuse(text, "a host name has at most 253 letters, "
				    "digits and dashes, with single dots "
				    "between its parts");
	out->is_trial = strcmp(out->name, "localhost") == 0;
	last = strrchr(out->name, '.');
	if (!last)
		return out->is_trial ? ERR_OK
				     : refuse(text, "it is not a full name");
	return isdigit((unsigned char)last[1]) ? refuse_address(text) : ERR_OK;
}

enum err domain_parse(struct domain *out, const char *given,
		      struct err_text *text)
{
	char copy[INPUT_BYTES], *host = copy, *colon;
	uint64_t port = 0;
	enum err e;

	*out = (struct domain){0};
	if (snprintf(copy, sizeof(copy), "%s", given) >= (int)sizeof(copy))
		return refuse(text, "it is too long");
	e = cut_url(&host, text);
	if (e)
		return e;
	colon = strchr(host, ':');
	if (colon != strrchr(host, ':'))
		return refuse_address(text);
	if (colon) {
		*colon = '\0';
		if (!parse_u64(colon + 1, &port) || !port || port > UINT16_MAX)
			return refuse(text, "its port is not a number from 1 "
					    "to 65535");
	}
	e = take_host(out, host, text);
	if (!e && out->is_trial)
		out->port = (uint16_t)port;
	else if (!e && port && port != HTTPS_PORT)
		e = refuse(text, "it has a port, but the site is served on "
				 "port 443");
	return e;
}
