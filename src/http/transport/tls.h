/* The listener's certificate and key. */
#ifndef BCAI_HTTP_TRANSPORT_TLS_H
#define BCAI_HTTP_TRANSPORT_TLS_H

#include "base/error.h"

#include <stdbool.h>
#include <stdint.h>

#define TLS_TICKET_KEY_BYTES 64u
#define TLS_RECORD_BYTES     16384U
#define TLS_PRIORITIES	     "NORMAL:-VERS-ALL:+VERS-TLS1.3:+VERS-TLS1.2:-RSA"

struct tls {
	uint8_t ticket_key[TLS_TICKET_KEY_BYTES]; /* for resuming sessions */
	char *cert, *key;			  /* PEM */
	uint64_t from_ms, until_ms;
	struct gnutls_x509_crt_int *leaf;
	struct gnutls_certificate_credentials_st *credentials;
	struct gnutls_priority_st *priorities;
	uint32_t references; /* not thread-safe */
};

/* Load a certificate and its key. Returns ERR_CONFIG with the setting, the file
 * and the cause in the text. */
enum err tls_load(struct tls **out, const char *cert_path, const char *key_path,
		  struct err_text *text) MUST_USE;
/* Add a reference, which tls_free() releases. */
struct tls *tls_share(struct tls *tls);
void tls_free(struct tls **tls);
/* Returns ERR_CONFIG if the certificate has expired or is not valid yet. */
enum err tls_check_dates(const struct tls *tls, uint64_t now_ms,
			 struct err_text *text) MUST_USE;
/* Returns ERR_CONFIG if clients may be unable to link the certificate to a
 * root. That is no reason to refuse it, because they may trust a private CA. */
enum err tls_check_chain(const struct tls *tls, struct err_text *text) MUST_USE;
bool tls_has_name(const struct tls *tls, const char *name);
/* The same without wildcards, which also cover the sites of other people. */
bool tls_has_exact_name(const struct tls *tls, const char *name);

/* Write a new key and a self-signed certificate for localhost and 127.0.0.1. */
enum err tls_make_local(const char *cert_path, const char *key_path,
			struct err_text *text) MUST_USE;

#endif
