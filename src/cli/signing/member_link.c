#include "cli/signing/member_link.h"

#include "base/assert.h"
#include "base/hex.h"
#include "base/limits.h"
#include "governance/members/members.h"

#include <stdio.h>
#include <string.h>

#define JOIN	"#/join"
#define RECOVER "#/recover"
#define IGNORED " \t\r\n<>\""

enum err member_link_check_url(const char *url, struct err_text *text)
{
	if ((strncmp(url, "https://", 8) == 0 ||
	     strncmp(url, "http://", 7) == 0) &&
	    strlen(url) < MEMBER_URL_BYTES && !strpbrk(url, IGNORED "#?"))
		return ERR_OK;
	return err_set(text, ERR_USAGE,
		       "--url must be the address of the web app, such as "
		       "https://vote.example.org");
}

/* --- Writing --- */

static char *write_route(char *out, const char *url, const char *route)
{
	size_t size = strlen(url);

	assert(size < MEMBER_URL_BYTES);
	return out + snprintf(out, MEMBER_LINK_BYTES, "%s%s%s", url,
			      size && url[size - 1] == '/' ? "" : "/", route);
}

static char *write_part(char *at, const void *part, size_t size)
{
	*at++ = '/';
	hex_encode(at, part, size);
	return at + 2 * size;
}

void invitation_write(char out[MEMBER_LINK_BYTES], const char *url,
		      const struct invitation *invitation)
{
	char *at = write_route(out, url, JOIN);

	at = write_part(at, invitation->seed, SEED_BYTES);
	write_part(at, invitation->genesis.b, HASH_BYTES);
}

void invitation_suggest_name(char link[MEMBER_LINK_BYTES], const char *name)
{
	const size_t used = strlen(link), size = strlen(name);

	if (size > 0 && size <= LIMIT_NAME_BYTES && !strchr(name, '@') &&
	    used + 2 * size + 2 <= MEMBER_LINK_BYTES)
		write_part(link + used, name, size);
}

void key_request_write(char out[MEMBER_LINK_BYTES], const char *url,
		       const struct key_request *request)
{
	char *at = write_route(out, url, RECOVER);

	at = write_part(at, request->account.b, PUBLIC_KEY_BYTES);
	at = write_part(at, request->key.b, PUBLIC_KEY_BYTES);
	at = write_part(at, request->genesis.b, HASH_BYTES);
	write_part(at, request->proof.b, SIGNATURE_BYTES);
}

/* --- Reading: each step returns the rest of the link, or NULL on failure
 * --- */

/* On success, `url` is the base URL as a string, and the result points into the
 * same buffer. */
static const char *read_route(char url[MEMBER_LINK_BYTES], const char *link,
			      const char *route)
{
	size_t size = 0;
	char *at;

	for (; *link && size + 1 < MEMBER_LINK_BYTES; link++) {
		if (!strchr(IGNORED, *link))
			url[size++] = *link;
	}
	url[size] = '\0';
	at = strstr(url, route);
	if (*link || !at)
		return NULL;
	*at = '\0';
	if (at > url && at[-1] == '/')
		at[-1] = '\0';
	return strlen(url) < MEMBER_URL_BYTES ? at + strlen(route) : NULL;
}

static const char *read_part(const char *at, void *part, size_t size)
{
	if (!at || *at++ != '/' || strlen(at) < 2 * size ||
	    !hex_decode(part, size, at, 2 * size))
		return NULL;
	return at + 2 * size;
}

static const char *skip_suggested_name(const char *at)
{
	return at && *at == '/'
		       ? at + 1 + strspn(at + 1, "0123456789abcdefABCDEF")
		       : at;
}

/* Allow trailing punctuation, because the link may have ended a sentence. */
static bool is_end(const char *at)
{
	return at && at[strspn(at, "/.,)")] == '\0';
}

enum err invitation_read(struct invitation *out, char url[MEMBER_URL_BYTES],
			 const char *link, struct err_text *text)
{
	char plain[MEMBER_LINK_BYTES];
	const char *at = read_route(plain, link, JOIN);
	bool is_whole;

	at = read_part(at, out->seed, SEED_BYTES);
	at = read_part(at, out->genesis.b, HASH_BYTES);
	is_whole = is_end(skip_suggested_name(at));
	if (is_whole)
		memcpy(url, plain, strlen(plain) + 1);
	secret_wipe(plain, sizeof(plain));
	return is_whole ? ERR_OK
			: err_set(text, ERR_USAGE,
				  "invalid or incomplete invitation link: it "
				  "must "
				  "end in " JOIN
				  "/ and two groups of 64 hex digits");
}

struct public_key invitation_key(const struct invitation *invitation)
{
	struct secret_key *secret = secret_key_from_seed(invitation->seed);
	struct public_key key = *secret_key_public(secret);

	secret_key_free(&secret);
	return key;
}

enum err key_request_read(struct key_request *out, const char *link,
			  struct err_text *text)
{
	char plain[MEMBER_LINK_BYTES];
	const char *at = read_route(plain, link, RECOVER);
	struct hash digest;

	at = read_part(at, out->account.b, PUBLIC_KEY_BYTES);
	at = read_part(at, out->key.b, PUBLIC_KEY_BYTES);
	at = read_part(at, out->genesis.b, HASH_BYTES);
	if (!is_end(read_part(at, out->proof.b, SIGNATURE_BYTES)))
		return err_set(text, ERR_USAGE,
			       "invalid or incomplete key recovery request; "
			       "the member creates one with members recover "
			       "NAME --new-key KEY");
	member_key_digest(&digest, &out->genesis, &out->account, &out->key);
	if (!sign_verify(&out->key, digest.b, HASH_BYTES, &out->proof))
		return err_set(
			text, ERR_USAGE,
			"the request has an invalid signature and may have "
			"been altered; ask the member to send it again");
	return ERR_OK;
}
