#include "crypto/token_uri.h"

#include "base/arena.h"

#include <stdlib.h>
#include <string.h>

#define SCHEME "pkcs11:"

static const char *uri_problem(P11KitUri *uri, const char *source)
{
	for (const char *c = source; *c; c++)
		if (*c <= ' ' || *c > '~')
			return "must percent-encode spaces and non-ASCII "
			       "characters";
	if (p11_kit_uri_parse(source, P11_KIT_URI_FOR_ANY, uri) !=
		    P11_KIT_URI_OK ||
	    p11_kit_uri_any_unrecognized(uri))
		return "is invalid";
	if (p11_kit_uri_get_pin_value(uri) || p11_kit_uri_get_pin_source(uri))
		return "must not contain pin-value or pin-source";
	if (p11_kit_uri_get_module_path(uri) ||
	    !p11_kit_uri_get_module_name(uri))
		return "needs module-name, and must not contain module-path";
	/* Otherwise the PIN would go to whichever token is plugged in. */
	if (!p11_kit_uri_get_token_info(uri)->label[0] &&
	    !p11_kit_uri_get_token_info(uri)->serialNumber[0])
		return "needs token or serial";
	return NULL;
}

enum err token_uri_parse(P11KitUri **out, const char *source,
			 struct err_text *text)
{
	const char *problem;

	*out = p11_kit_uri_new();
	if (!*out)
		return ERR_NO_MEMORY;
	problem = uri_problem(*out, source);
	return problem ? err_set(text, ERR_USAGE,
				 "the PKCS#11 URI %s; use the form "
				 "pkcs11:token=LABEL;object=LABEL?module-name="
				 "NAME",
				 problem)
		       : ERR_OK;
}

/* The first path attribute that starts with `prefix`, or NULL. */
static char *find_attribute(char *uri, const char *prefix)
{
	for (char *at = uri + strlen(SCHEME);; at++) {
		if (strncmp(at, prefix, strlen(prefix)) == 0)
			return at;
		at += strcspn(at, ";?");
		if (*at != ';')
			return NULL;
	}
}

static void remove_if_too_long(char *uri, const char *prefix)
{
	char *start;

	while (strlen(uri) >= KEY_URI_BYTES &&
	       (start = find_attribute(uri, prefix))) {
		const char *end = start + strcspn(start, ";?");

		if (*end == ';')
			end++;
		else if (start[-1] == ';')
			start--;
		memmove(start, end, strlen(end) + 1);
	}
}

enum err token_uri_shorten(char out[KEY_URI_BYTES], const char *source,
			   struct err_text *text)
{
	static const char *const REDUNDANT[] = {
		"library-", "slot-", "type=", "manufacturer=", "model="};
	size_t size = strlen(source);
	char *uri = memcpy(mem_alloc(size + 1), source, size + 1);
	const char *id;

	for (size_t i = 0; i < sizeof(REDUNDANT) / sizeof(REDUNDANT[0]); i++)
		remove_if_too_long(uri, REDUNDANT[i]);
	id = find_attribute(uri, "id=");
	if (id && strcspn(id, ";?") > strlen("id="))
		remove_if_too_long(uri, "object=");
	size = strlen(uri);
	if (size < KEY_URI_BYTES)
		memcpy(out, uri, size + 1);
	free(uri);
	return size < KEY_URI_BYTES
		       ? ERR_OK
		       : err_set(text, ERR_USAGE,
				 "the PKCS#11 URI is too long: its essential "
				 "attributes have %zu characters, and the "
				 "limit is %d; keep only one of token and "
				 "serial, and the shorter of id and object",
				 size, KEY_URI_BYTES - 1);
}
