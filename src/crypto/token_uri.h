/* PKCS#11 URIs (RFC 7512): their validation, and their form in a key file. */
#ifndef BCAI_CRYPTO_TOKEN_URI_H
#define BCAI_CRYPTO_TOKEN_URI_H

#include "crypto/keystore.h"

#include <p11-kit/uri.h>

/* ERR_USAGE. The caller frees *out, whatever the outcome. */
enum err token_uri_parse(P11KitUri **out, const char *source,
			 struct err_text *text) MUST_USE;

/* Fit a valid URI into a key file. A URI that fits stays unchanged. Otherwise
 * redundant attributes are removed until it fits. ERR_USAGE. */
enum err token_uri_shorten(char out[KEY_URI_BYTES], const char *source,
			   struct err_text *text) MUST_USE;

#endif
