/* The invitation and key-recovery links that members exchange. The web app uses
 * the same formats:
 *
 *	URL/#/join/SEED/GENESIS_HASH
 *	URL/#/recover/ACCOUNT/NEW_KEY/GENESIS_HASH/PROOF
 *
 * The parts are hexadecimal, and the URL is optional. Spaces, line breaks,
 * quotes and angle brackets added by an email client are ignored. */
#ifndef BCAI_CLI_SIGNING_MEMBER_LINK_H
#define BCAI_CLI_SIGNING_MEMBER_LINK_H

#include "crypto/hash.h"
#include "crypto/sign.h"

#define MEMBER_URL_BYTES  512
#define MEMBER_LINK_BYTES 1024

struct invitation {
	uint8_t seed[SEED_BYTES]; /* secret */
	struct hash genesis;
};

struct key_request {
	struct public_key account, key;
	struct hash genesis;
	struct signature proof; /* SPEC members 1.2 */
};

/* ERR_USAGE unless `url` is a valid base URL for a link. */
enum err member_link_check_url(const char *url, struct err_text *text) MUST_USE;

void invitation_write(char out[MEMBER_LINK_BYTES], const char *url,
		      const struct invitation *invitation);
/* Append "/" and a name in hex, which the web app offers to the new member. A
 * name that is too long or contains an email address is omitted. */
void invitation_suggest_name(char link[MEMBER_LINK_BYTES], const char *name);
/* ERR_USAGE if the link is invalid. The error text never quotes the link,
 * because it is secret. */
enum err invitation_read(struct invitation *out, char url[MEMBER_URL_BYTES],
			 const char *link, struct err_text *text) MUST_USE;
struct public_key invitation_key(const struct invitation *invitation);

void key_request_write(char out[MEMBER_LINK_BYTES], const char *url,
		       const struct key_request *request);
/* ERR_USAGE if the link or its proof is invalid. */
enum err key_request_read(struct key_request *out, const char *link,
			  struct err_text *text) MUST_USE;

#endif
