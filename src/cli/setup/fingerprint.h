/* The fingerprint that `peer admit` prints and `join URL` takes. It contains
 * everything that a new node must trust, so the URL supplies only a host name.
 * The format is in doc/reference/network-file.md. */
#ifndef BCAI_CLI_SETUP_FINGERPRINT_H
#define BCAI_CLI_SETUP_FINGERPRINT_H

#include "net/address.h"
#include "statesync/join.h"

#define FINGERPRINT_TEXT_BYTES 1024u
#define SITE_URL_BYTES	       512u

struct site_url {
	char text[SITE_URL_BYTES];     /* without credentials and query */
	char host[ADDRESS_HOST_BYTES]; /* lower case, without brackets */
};

struct fingerprint {
	struct hash genesis;
	struct join_witness checkpoint;		       /* height 0: none */
	char peer[PEER_KEY_BYTES + NET_ADDRESS_BYTES]; /* PUBKEY@HOST:PORT */
	bool refuses_strangers;
};

/* ERR_USAGE. */
enum err site_url_parse(struct site_url *out, const char *given,
			struct err_text *text) MUST_USE;
/* ERR_PEER_ADDRESS if `peer` is invalid. */
enum err fingerprint_format(char out[FINGERPRINT_TEXT_BYTES],
			    const struct fingerprint *f,
			    const struct site_url *url,
			    struct err_text *text) MUST_USE;
/* ERR_USAGE if the text is no fingerprint, and ERR_CHECK_FAILED if it is
 * damaged or was made for another host. */
enum err fingerprint_parse(struct fingerprint *out, const char *given,
			   const struct site_url *url,
			   struct err_text *text) MUST_USE;
/* The start of a command line for another operator: "bcai-gov", with "runuser"
 * before it if this process runs as the user of the Debian package. */
const char *fingerprint_program(void);

#endif
