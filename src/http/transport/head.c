#include "http/transport/head.h"

#include "admin/json/json.h"
#include "http/access/ip.h"

#include <string.h>

#define DIGITS	"0123456789"
#define LETTERS "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"

static bool is_made_of(const char *text, const char *allowed)
{
	return text[0] && !text[strspn(text, allowed)];
}

void head_add(struct head *head, const char *name, const char *value)
{
	if (!is_made_of(name, LETTERS DIGITS "!#$%&'*+-.^_`|~") ||
	    strchr(value, '\r')) {
		head->fault = "a header contains an invalid character";
	} else if (strcasecmp(name, "Host") == 0) {
		if (head->host)
			head->fault = "duplicate Host header";
		head->host = value;
	} else if (strcasecmp(name, "Content-Length") == 0) {
		if (head->has_length)
			head->fault = "duplicate Content-Length header";
		else if (!parse_u64(value, &head->length))
			head->fault = "Content-Length is not a number";
		head->has_length = true;
	} else if (strcasecmp(name, "Transfer-Encoding") == 0) {
		if (head->is_chunked || strcasecmp(value, "chunked") != 0)
			head->fault = "Transfer-Encoding must be chunked and "
				      "given only once";
		head->is_chunked = true;
	}
}

enum err head_check(const struct head *head, bool may_have_body,
		    struct err_text *text)
{
	if (head->fault)
		return err_set(text, ERR_HTTP_REQUEST, "%s", head->fault);
	if (head->has_length && head->is_chunked)
		return err_set(text, ERR_HTTP_REQUEST,
			       "the request has both Content-Length and "
			       "Transfer-Encoding");
	if (!may_have_body && (head->length > 0 || head->is_chunked))
		return err_set(text, ERR_HTTP_REQUEST, HEAD_UNWANTED_BODY);
	if (!head->host)
		return err_set(text, ERR_HTTP_HOST,
			       "the Host header is missing");
	return head->length > HTTP_BODY_BYTES ? ERR_RPC_TOO_LARGE : ERR_OK;
}

const char *target_path(const char *target, const char **host, size_t *size)
{
	if (strncasecmp(target, "http://", 7) != 0 &&
	    strncasecmp(target, "https://", 8) != 0)
		return target;
	*host = strchr(target, '/') + 2;
	*size = strcspn(*host, "/");
	return (*host)[*size] ? *host + *size : "/";
}

bool is_path_prefix(const char *prefix)
{
	return prefix[0] == '/' && strlen(prefix) < HTTP_PREFIX_BYTES &&
	       is_made_of(prefix, LETTERS DIGITS "/-._~%");
}

bool host_name(char out[HTTP_HOST_BYTES], const char *host, size_t size)
{
	char *colon;

	if (size >= HTTP_HOST_BYTES)
		return false;
	memcpy(out, host, size);
	out[size] = '\0';
	colon = strrchr(out, ':');
	if (colon && is_made_of(colon + 1, DIGITS))
		*colon = '\0';
	size = strlen(out);
	if (size > 0 && out[0] != '[' && out[size - 1] == '.')
		out[size - 1] = '\0';
	if (out[0] != '[')
		return is_made_of(out, LETTERS DIGITS ".-_");
	return strcmp(out + 1 + strspn(out + 1, DIGITS "abcdefABCDEF:."),
		      "]") == 0;
}

/* DNS rebinding needs a host name that the attacker controls, so IP addresses
 * are always accepted. */
bool host_is_listed(const char *name, const char *list)
{
	char listed[HTTP_HOST_BYTES];
	struct ip ip;

	for (size_t size; (size = list_word(&list)); list += size) {
		if (host_name(listed, list, size) &&
		    strcasecmp(listed, name) == 0)
			return true;
	}
	return strcasecmp(name, "localhost") == 0 ||
	       ip_parse(&ip, name, strlen(name));
}
