#include "net/address.h"

#include "base/hex.h"

#include <arpa/inet.h>
#include <netinet/in.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>
#include <sys/socket.h>
#include <unistd.h>
#include <zmq.h>

#define SIGNED_BYTES_MAX                                                       \
	(1 + HASH_BYTES + PUBLIC_KEY_BYTES + 4 + ADDRESS_HOST_BYTES + 2 + 8)

bool address_can_listen_on_name(void)
{
	return ZMQ_VERSION >= ZMQ_MAKE_VERSION(4, 3, 5);
}

bool address_has_ipv6(void)
{
	const struct sockaddr_in6 any = {.sin6_family = AF_INET6};
	const int fd = socket(AF_INET6, SOCK_STREAM | SOCK_CLOEXEC, 0);
	bool is_bound;

	if (fd < 0)
		return false;
	is_bound = bind(fd, (const struct sockaddr *)&any, sizeof(any)) == 0;
	close(fd);
	return is_bound;
}

bool address_host_is_valid(const char *host, size_t size)
{
	static const char ALLOWED[] =
		"abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ"
		"0123456789.-_:";

	if (size == 0 || size >= ADDRESS_HOST_BYTES)
		return false;
	for (size_t i = 0; i < size; i++) {
		if (!memchr(ALLOWED, host[i], sizeof(ALLOWED) - 1))
			return false;
	}
	return true;
}

static bool is_v4_of_one(const uint8_t b[4])
{
	return b[0] != 0 && b[0] < 224 && !(b[0] == 169 && b[1] == 254);
}

bool address_number(char out[ADDRESS_NUMBER_BYTES], struct bytes text)
{
	char copy[ADDRESS_NUMBER_BYTES] = "";
	struct in6_addr six;
	uint8_t four[4];

	out[0] = '\0';
	if (text.size == 0 || text.size >= sizeof(copy))
		return false;
	memcpy(copy, text.data, text.size);
	if (inet_pton(AF_INET6, copy, &six) == 1) {
		if (!IN6_IS_ADDR_V4MAPPED(&six))
			return !IN6_IS_ADDR_UNSPECIFIED(&six) &&
			       !IN6_IS_ADDR_MULTICAST(&six) &&
			       !IN6_IS_ADDR_LINKLOCAL(&six) &&
			       inet_ntop(AF_INET6, &six, out,
					 ADDRESS_NUMBER_BYTES);
		memcpy(four, &six.s6_addr[12], sizeof(four));
	} else if (inet_pton(AF_INET, copy, four) != 1) {
		return false;
	}
	return is_v4_of_one(four) &&
	       inet_ntop(AF_INET, four, out, ADDRESS_NUMBER_BYTES);
}

bool address_number_of(char out[ADDRESS_NUMBER_BYTES], const char *text)
{
	if (text[0] == '[')
		text++;
	return address_number(
		out, (struct bytes){(const uint8_t *)text, strcspn(text, "]")});
}

bool address_is_loopback(const char *host)
{
	char number[ADDRESS_NUMBER_BYTES];

	if (!address_number_of(number, host))
		return strcasecmp(host, "localhost") == 0;
	return strncmp(number, "127.", 4) == 0 || strcmp(number, "::1") == 0;
}

bool address_is_dialable(const char *host)
{
	char number[ADDRESS_NUMBER_BYTES];
	const bool is_name =
		!strchr(host, ':') && host[strspn(host, "0123456789.")];

	return is_name || address_number_of(number, host);
}

static bool parse_port(uint16_t *port, const char *text)
{
	uint32_t value = 0;
	size_t size = strlen(text);

	if (size == 0 || size > 5)
		return false;
	for (size_t i = 0; i < size; i++) {
		if (text[i] < '0' || text[i] > '9')
			return false;
		value = value * 10 + (uint32_t)(text[i] - '0');
	}
	*port = (uint16_t)value;
	return value <= UINT16_MAX;
}

enum err address_split(char host[ADDRESS_HOST_BYTES], uint16_t *port,
		       const char *text)
{
	const char *colon = strrchr(text, ':');
	const char *first = text;
	size_t size;

	if (!colon || !parse_port(port, colon + 1))
		return ERR_PEER_ADDRESS;
	size = (size_t)(colon - text);
	if (size > 2 && text[0] == '[' && text[size - 1] == ']') {
		first++;
		size -= 2;
	} else if (memchr(text, ':', size)) {
		return ERR_PEER_ADDRESS; /* A bare v6 has no clear port. */
	}
	if (!address_host_is_valid(first, size))
		return ERR_PEER_ADDRESS;
	memcpy(host, first, size);
	host[size] = '\0';
	return ERR_OK;
}

void address_join(char out[NET_ADDRESS_BYTES], const char *host, uint16_t port)
{
	const char *format = strchr(host, ':') ? "[%s]:%u" : "%s:%u";

	out[0] = '\0';
	if (host[0])
		snprintf(out, NET_ADDRESS_BYTES, format, host, (unsigned)port);
}

static void digest_of(struct hash *out, const struct address_record *r,
		      const struct hash *genesis)
{
	uint8_t layout[SIGNED_BYTES_MAX];
	struct writer w;

	writer_init(&w, layout, sizeof(layout));
	write_u8(&w, 1);
	write_bytes(&w, genesis->b, HASH_BYTES);
	write_bytes(&w, r->key.b, PUBLIC_KEY_BYTES);
	write_blob(&w, r->host, strlen(r->host));
	write_u16(&w, r->port);
	write_u64(&w, r->time_ms);
	hash_bytes(out, "bcai-gov/address/1", layout, w.size);
}

void address_sign(struct address_record *r, const struct hash *genesis,
		  const struct secret_key *key)
{
	struct hash digest;

	r->key = *secret_key_public(key);
	digest_of(&digest, r, genesis);
	r->cert = *secret_key_cert(key);
	sign_message(&r->signature, secret_key_transport(key), digest.b,
		     HASH_BYTES);
}

bool address_verify(const struct address_record *r, const struct hash *genesis)
{
	struct hash digest;

	digest_of(&digest, r, genesis);
	return transport_cert_verify_signed(&r->cert, &r->key, &digest,
					    &r->signature);
}

void address_to_wire(struct wire_address *out, const struct address_record *r)
{
	out->key = r->key;
	out->host.data = (const uint8_t *)r->host;
	out->host.size = strlen(r->host);
	out->port = r->port;
	out->time_ms = r->time_ms;
	out->signature = r->signature;
	out->cert = r->cert;
}

enum err address_from_wire(struct address_record *out,
			   const struct wire_address *w)
{
	const char *host = (const char *)w->host.data;

	if (w->host.size > 0 &&
	    (!address_host_is_valid(host, w->host.size) || w->port == 0))
		return ERR_PEER_MALFORMED;
	memset(out, 0, sizeof(*out));
	if (w->host.size > 0)
		memcpy(out->host, host, w->host.size);
	out->key = w->key;
	out->port = w->port;
	out->time_ms = w->time_ms;
	out->signature = w->signature;
	out->cert = w->cert;
	return ERR_OK;
}

enum err net_address_parse(struct public_key *key,
			   char address[NET_ADDRESS_BYTES], const char *text,
			   struct err_text *why)
{
	const char *at = strchr(text, '@');
	struct transport_cert cert;
	uint8_t curve[CURVE_KEY_BYTES];
	char host[ADDRESS_HOST_BYTES];
	uint16_t port;

	if (!at ||
	    !hex_decode(key->b, PUBLIC_KEY_BYTES, text, strcspn(text, "+@")))
		return err_set(why, ERR_PEER_ADDRESS,
			       "invalid peer address %.100s: expected "
			       "KEY@HOST:PORT with a key of 64 hex digits",
			       text);
	if (!peer_key_parse(key, &cert, text))
		return err_set(why, ERR_PEER_ADDRESS,
			       "invalid peer address %.64s+...: the transport "
			       "certificate after the + is incomplete or "
			       "belongs to another key",
			       text);
	if (!curve_public_from_sign(curve, key))
		return err_set(why, ERR_PEER_ADDRESS,
			       "invalid peer address %.100s: the key is not a "
			       "valid Ed25519 public key",
			       text);
	if (address_split(host, &port, at + 1) != ERR_OK || port == 0)
		return err_set(why, ERR_PEER_ADDRESS,
			       "invalid peer address %.180s: expected "
			       "HOST:PORT after the @",
			       at + 1);
	address_join(address, host, port);
	return ERR_OK;
}
