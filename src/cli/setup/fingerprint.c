#include "cli/setup/fingerprint.h"

#include "base/hex.h"
#include "chain/url.h"
#include "cli/remote/transport.h"
#include "crypto/base64url.h"

#include <ctype.h>
#include <pwd.h>
#include <stdio.h>
#include <string.h>
#include <unistd.h>

#define VERSION		  1U
#define REFUSES_STRANGERS 1U
#define HAS_CERTIFICATE	  2U
#define CHECK_BYTES	  4U
#define RAW_BYTES_MAX	  640U
#define SERVICE_USER	  "bcai-gov"

enum err site_url_parse(struct site_url *out, const char *given,
			struct err_text *text)
{
	struct transport *t = NULL;
	struct url parts;
	const char *host = parts.host;
	size_t size;

	if (transport_new(&t, given, NULL, text) ||
	    !url_parse(&parts, transport_url(t)) ||
	    strlen(transport_url(t)) >= sizeof(out->text)) {
		transport_free(&t);
		return err_set(text, ERR_USAGE,
			       "invalid URL %.160s: expected https://HOST",
			       given);
	}
	snprintf(out->text, sizeof(out->text), "%s", transport_url(t));
	transport_free(&t);
	host += *host == '[';
	size = strcspn(host, "]");
	if (size > 0 && host[size - 1] == '.')
		size--;
	/* The URL is printed in a shell command. */
	if (!address_host_is_valid(host, size) || strchr(out->text, '\''))
		return err_set(text, ERR_USAGE,
			       "invalid URL %.160s: expected an ASCII host "
			       "name or an IP address, and no quotes",
			       given);
	memset(out->host, 0, sizeof(out->host));
	for (size_t i = 0; i < size; i++)
		out->host[i] = (char)tolower((unsigned char)host[i]);
	return ERR_OK;
}

/* The checksum detects mistakes, not attacks. */
static struct hash checksum_of(const uint8_t *raw, size_t size,
			       const struct site_url *url)
{
	uint8_t data[RAW_BYTES_MAX + ADDRESS_HOST_BYTES];
	struct hash sum;
	struct writer w;

	writer_init(&w, data, sizeof(data));
	write_bytes(&w, raw, size);
	write_bytes(&w, url->host, strlen(url->host));
	hash_bytes(&sum, "bcai-gov/fingerprint/1", data, w.size);
	return sum;
}

enum err fingerprint_format(char out[FINGERPRINT_TEXT_BYTES],
			    const struct fingerprint *f,
			    const struct site_url *url, struct err_text *text)
{
	char host[ADDRESS_HOST_BYTES];
	const char *at = strchr(f->peer, '@');
	uint8_t raw[RAW_BYTES_MAX];
	struct transport_cert cert;
	struct public_key key;
	struct writer w;
	struct hash sum;
	uint16_t port;

	if (!at || !peer_key_parse(&key, &cert, f->peer) ||
	    address_split(host, &port, at + 1))
		return err_set(text, ERR_PEER_ADDRESS, "%.200s", f->peer);
	writer_init(&w, raw, sizeof(raw));
	write_u8(&w, VERSION);
	write_u8(&w,
		 (f->refuses_strangers ? REFUSES_STRANGERS : 0) |
			 (transport_cert_is_set(&cert) ? HAS_CERTIFICATE : 0));
	write_bytes(&w, f->genesis.b, HASH_BYTES);
	write_u64(&w, f->checkpoint.height);
	write_bytes(&w, f->checkpoint.hash.b, HASH_BYTES);
	write_bytes(&w, key.b, PUBLIC_KEY_BYTES);
	if (transport_cert_is_set(&cert))
		write_bytes(&w, &cert, sizeof(cert));
	write_u16(&w, port);
	if (strcmp(host, url->host) != 0)
		write_bytes(&w, host, strlen(host));
	sum = checksum_of(raw, w.size, url);
	write_bytes(&w, sum.b, CHECK_BYTES);
	base64url_encode(out, FINGERPRINT_TEXT_BYTES, raw, w.size);
	return ERR_OK;
}

static bool read_fields(struct fingerprint *out, struct reader *r,
			const struct site_url *url)
{
	char host[ADDRESS_HOST_BYTES] = "";
	char address[NET_ADDRESS_BYTES];
	char peer_key[PEER_KEY_BYTES];
	struct transport_cert cert = {0};
	struct public_key key;
	const uint8_t version = read_u8(r);
	const uint8_t flags = read_u8(r);
	uint16_t port;
	size_t size;

	memset(out, 0, sizeof(*out));
	out->refuses_strangers = flags & REFUSES_STRANGERS;
	read_copy(r, out->genesis.b, HASH_BYTES);
	out->checkpoint.height = read_u64(r);
	read_copy(r, out->checkpoint.hash.b, HASH_BYTES);
	read_copy(r, key.b, PUBLIC_KEY_BYTES);
	if (flags & HAS_CERTIFICATE)
		read_copy(r, &cert, sizeof(cert));
	port = read_u16(r);
	size = reader_left(r);
	if (r->bad || version != VERSION || size >= sizeof(host))
		return false;
	read_copy(r, host, size);
	if (size > 0 && !address_host_is_valid(host, size))
		return false;
	peer_key_format(peer_key, &key, &cert);
	address_join(address, size > 0 ? host : url->host, port);
	snprintf(out->peer, sizeof(out->peer), "%s@%s", peer_key, address);
	return true;
}

enum err fingerprint_parse(struct fingerprint *out, const char *given,
			   const struct site_url *url, struct err_text *text)
{
	uint8_t raw[RAW_BYTES_MAX];
	struct reader r;
	struct hash sum;
	size_t size = 0;

	if (!base64url_decode(raw, sizeof(raw), &size, given) ||
	    size <= CHECK_BYTES)
		return err_set(text, ERR_USAGE,
			       "the fingerprint is incomplete or invalid; copy "
			       "the whole line that \"bcai-gov peer admit\" "
			       "printed");
	size -= CHECK_BYTES;
	sum = checksum_of(raw, size, url);
	if (memcmp(sum.b, raw + size, CHECK_BYTES) != 0)
		return err_set(text, ERR_CHECK_FAILED,
			       "the fingerprint is mistyped, or does not "
			       "belong to %.100s; copy the whole line that "
			       "\"bcai-gov peer admit\" printed",
			       url->host);
	reader_init(&r, raw, size);
	return read_fields(out, &r, url)
		       ? ERR_OK
		       : err_set(text, ERR_USAGE,
				 "the fingerprint has an unknown format; "
				 "upgrade bcai-gov");
}

const char *fingerprint_program(void)
{
	const struct passwd *user = getpwuid(geteuid());

	return user && strcmp(user->pw_name, SERVICE_USER) == 0
		       ? "runuser -u " SERVICE_USER " -- bcai-gov"
		       : "bcai-gov";
}
