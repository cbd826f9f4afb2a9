/* Where a peer says it can be reached, signed by itself.
 *
 * Signed is H("bcai-gov/address/1", version u8 1 || genesis hash ||
 * public key || host u32 length and bytes || port u16 || time u64): a fixed
 * layout, never protobuf. Records travel from peer to peer; of two for one
 * key the later one stands. */
#ifndef BCAI_NET_ADDRESS_H
#define BCAI_NET_ADDRESS_H

#include "net/net.h"

#define ADDRESS_HOST_BYTES   NET_HOST_BYTES
#define ADDRESS_AHEAD_MAX_MS (UINT64_C(10) * 60 * 1000)

struct address_record {
	struct public_key key;
	char host[ADDRESS_HOST_BYTES]; /* without brackets; "": none */
	uint16_t port;
	uint64_t time_ms;
	struct signature signature;
	struct transport_cert cert; /* of the key that has signed */
};

/* Letters, digits, '.', '-', '_', ':'; 1 to 253 of them. */
bool address_host_is_valid(const char *host, size_t size);

#define ADDRESS_NUMBER_BYTES 46 /* with the NUL */

/* The one way to write the number of a machine, a v4 one in v6 as v4. False,
 * and "", for what is no number, or of no single machine that others can name
 * (any, several, the link's own). */
bool address_number(char out[ADDRESS_NUMBER_BYTES], struct bytes text);
/* For an IP address or a host name. */
bool address_is_loopback(const char *host);
/* address_number() for a string, which may be in brackets. */
bool address_number_of(char out[ADDRESS_NUMBER_BYTES], const char *text);

/* Whether other nodes could dial this host: a name, or a number that
 * address_number() accepts. */
bool address_is_dialable(const char *host);

/* "host:port" or "[v6]:port". ERR_PEER_ADDRESS. */
enum err address_split(char host[ADDRESS_HOST_BYTES], uint16_t *port,
		       const char *text) MUST_USE;
/* The other way; "" for an empty host. */
void address_join(char out[NET_ADDRESS_BYTES], const char *host, uint16_t port);

/* Fill in key, certificate and signature. */
void address_sign(struct address_record *r, const struct hash *genesis,
		  const struct secret_key *key);
bool address_verify(const struct address_record *r, const struct hash *genesis);

/* Whether this system can listen on [::], which also accepts IPv4. */
bool address_has_ipv6(void);
/* Whether the listen address may be a host name, as from libzmq 4.3.5. */
bool address_can_listen_on_name(void);

/* `out` borrows the host of `r`. */
void address_to_wire(struct wire_address *out, const struct address_record *r);
/* ERR_PEER_MALFORMED for a host or port that cannot be. */
enum err address_from_wire(struct address_record *out,
			   const struct wire_address *w) MUST_USE;

#endif
