#include "http/pages/dashboard.h"

#include "admin/json/json.h"
#include "http/transport/head.h"
#include "http/access/ip.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

#define ORIGINS_MAX 64u
/* The origins go into a response header, and the response head shares a fixed
 * buffer with the request head. */
#define LIST_BYTES 4096u
/* Characters that need no escaping in a content security policy. */
#define PATH_CHARACTERS                                                        \
	"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789/._~-"

static void cut_suffix(char *text, const char *suffix)
{
	const size_t size = strlen(text), cut = strlen(suffix);

	if (size > cut && strcmp(text + size - cut, suffix) == 0)
		text[size - cut] = '\0';
}

/* A content security policy cannot contain an IPv6 address or a host with
 * "_". */
static bool take_origin(char out[HTTP_HOST_BYTES], const char *word,
			size_t size)
{
	char name[HTTP_HOST_BYTES];
	char *host, *path;

	if (size >= HTTP_HOST_BYTES)
		return false;
	memcpy(out, word, size);
	out[size] = '\0';
	if (strncasecmp(out, "https://", 8) != 0 &&
	    strncasecmp(out, "http://", 7) != 0)
		return false;
	host = strchr(out, '/') + 2;
	cut_suffix(host, "/");
	cut_suffix(host, "/dashboard");
	path = host + strcspn(host, "/");
	for (char *c = out; c < path; c++)
		*c = (char)tolower((unsigned char)*c);
	return host_name(name, host, (size_t)(path - host)) &&
	       !strpbrk(name, "[_") && !path[strspn(path, PATH_CHARACTERS)];
}

static void add_once(json_t *origins, const char *origin)
{
	const json_t *each;
	size_t i;

	json_array_foreach (origins, i, each) {
		if (strcmp(json_string_value(each), origin) == 0)
			return;
	}
	json_push(origins, json_string(origin));
}

enum err dashboard_origins(json_t **out, const char *list,
			   struct err_text *text)
{
	char origin[HTTP_HOST_BYTES];
	enum err e = ERR_OK;

	*out = json_array();
	if (strlen(list) > LIST_BYTES)
		e = err_set(text, ERR_CONFIG,
			    "dashboard.nodes: the list is longer than %u "
			    "characters",
			    LIST_BYTES);
	for (size_t size; !e && (size = list_word(&list)); list += size) {
		if (!take_origin(origin, list, size))
			e = err_set(text, ERR_CONFIG,
				    "dashboard.nodes: invalid entry \"%.*s\"; "
				    "use a URL such as "
				    "https://vote.example.org:8443, with a "
				    "host name or an IPv4 address, and "
				    "optionally a proxy's path prefix",
				    (int)(size < 64 ? size : 64), list);
		else if (json_array_size(*out) == ORIGINS_MAX)
			e = err_set(text, ERR_CONFIG,
				    "dashboard.nodes: more than %u entries",
				    ORIGINS_MAX);
		else
			add_once(*out, origin);
	}
	if (e) {
		json_decref(*out);
		*out = NULL;
	}
	return e;
}
