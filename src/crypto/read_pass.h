/* Read passes: the signed, expiring proof of a key that a private site asks of
 * its visitors (SPEC http 11). It does no I/O and reads no clock. */
#ifndef BCAI_CRYPTO_READ_PASS_H
#define BCAI_CRYPTO_READ_PASS_H

#include "crypto/hash.h"
#include "crypto/sign.h"

#define READ_PASS_HEADER "Bcai-Pass"
/* The length of the text form, without its NUL. */
#define READ_PASS_CHARS		  142U
#define READ_PASS_AUTHORITY_BYTES 264U

enum read_pass_scope {
	READ_PASS_SITE = 0,
	READ_PASS_FEEDS = 1, /* only the news feed and the calendar */
};

struct read_pass {
	enum read_pass_scope scope;
	struct public_key key;
	uint64_t expires_ms;
	struct signature signature;
};

/* The site for which a pass is valid. */
struct read_pass_site {
	struct hash genesis;
	char authority[READ_PASS_AUTHORITY_BYTES];
};

/* The longest time for which a pass of this scope may be valid. */
uint64_t read_pass_lifetime_ms(enum read_pass_scope scope);

/* Set site->authority from "HOST" or "HOST:PORT", which need not be terminated.
 * For example, "Vote.Example.org.:443" gives "vote.example.org". Returns false
 * if the host is empty or too long, or the port is above 65535. */
bool read_pass_set_authority(struct read_pass_site *site, const char *host,
			     size_t size);

/* Sign a pass and write its text form. Only a key in a token can fail. */
enum err read_pass_make(char out[READ_PASS_CHARS + 1],
			const struct secret_key *key,
			const struct read_pass_site *site,
			enum read_pass_scope scope, uint64_t expires_ms,
			struct err_text *text) MUST_USE;

/* Decode the text form, which need not be terminated. Returns false unless it
 * is the only encoding of a pass with a known version and scope. */
bool read_pass_parse(struct read_pass *out, const char *chars, size_t size);
/* Returns ERR_PASS_EXPIRED, or ERR_PASS_INVALID if the expiry is too far ahead.
 */
enum err read_pass_check_time(const struct read_pass *pass, uint64_t now_ms,
			      struct err_text *text) MUST_USE;
/* Verify the signature. This is the only expensive step. */
bool read_pass_is_signed(const struct read_pass *pass,
			 const struct read_pass_site *site);

/* Extract the genesis hash from a WWW-Authenticate header. Returns false if the
 * header does not request a pass. */
bool read_pass_parse_challenge(struct hash *genesis, const char *header);

#endif
