#include "http/access/ip.h"

#include <arpa/inet.h>
#include <stdlib.h>
#include <string.h>

#define V4_AT	12u
#define V4_BITS (8 * V4_AT)

static const struct ip MAPPED = {.b = {[10] = 0xff, [11] = 0xff}};

size_t list_word(const char **list)
{
	*list += strspn(*list, ", \t");
	return strcspn(*list, ", \t");
}

static bool is_v4(struct ip ip)
{
	return memcmp(ip.b, MAPPED.b, V4_AT) == 0;
}

bool ip_parse(struct ip *out, const char *text, size_t size)
{
	char copy[64];

	if (size >= sizeof(copy))
		return false;
	memcpy(copy, text, size);
	copy[size] = '\0';
	if (copy[0] == '[' && strchr(copy, ']')) {
		copy[strcspn(copy, "]")] = '\0';
		return inet_pton(AF_INET6, copy + 1, out->b) == 1;
	}
	if (inet_pton(AF_INET6, copy, out->b) == 1)
		return true;
	copy[strcspn(copy, ":")] = '\0';
	*out = MAPPED;
	return inet_pton(AF_INET, copy, out->b + V4_AT) == 1;
}

struct ip ip_of_socket(const struct sockaddr_storage *address)
{
	const struct sockaddr_in6 *v6 = (const void *)address;
	const struct sockaddr_in *v4 = (const void *)address;
	struct ip ip = MAPPED;

	if (address->ss_family == AF_INET6)
		memcpy(ip.b, &v6->sin6_addr, sizeof(ip.b));
	else
		memcpy(ip.b + V4_AT, &v4->sin_addr, sizeof(v4->sin_addr));
	return ip;
}

static struct ip masked(struct ip ip, unsigned bits)
{
	for (unsigned i = bits / 8; i < sizeof(ip.b); i++)
		ip.b[i] &= (uint8_t)(i == bits / 8 ? 0xff00u >> bits % 8 : 0);
	return ip;
}

struct ip ip_prefix(struct ip ip, unsigned v4_bits, unsigned v6_bits)
{
	return masked(ip, is_v4(ip) ? V4_BITS + v4_bits : v6_bits);
}

static bool add_range(struct ip_ranges *r, const char *word, size_t size)
{
	const char *slash = memchr(word, '/', size);
	unsigned bits = 128;
	struct ip ip;

	if (!ip_parse(&ip, word, slash ? (size_t)(slash - word) : size))
		return false;
	if (slash) {
		size_t digits = strspn(slash + 1, "0123456789");

		if (digits < 1 || digits > 3 ||
		    slash + 1 + digits != word + size)
			return false;
		bits = (unsigned)strtoul(slash + 1, NULL, 10) +
		       (is_v4(ip) ? V4_BITS : 0);
	}
	r->first[r->count] = masked(ip, bits);
	r->bits[r->count++] = bits;
	return bits <= 128;
}

enum err ip_ranges_parse(struct ip_ranges *out, const char *list,
			 const char *key, struct err_text *text)
{
	out->count = 0;
	for (size_t size; (size = list_word(&list)); list += size) {
		if (out->count == IP_RANGES_MAX)
			return err_set(text, ERR_CONFIG,
				       "%s: more than %u entries", key,
				       IP_RANGES_MAX);
		if (!add_range(out, list, size))
			return err_set(text, ERR_CONFIG,
				       "%s: \"%.*s\" is not an IP address or a "
				       "range such as 10.0.0.0/8",
				       key, (int)size, list);
	}
	return ERR_OK;
}

bool ip_ranges_have(const struct ip_ranges *ranges, struct ip ip)
{
	for (unsigned i = 0; i < ranges->count; i++) {
		const struct ip first = masked(ip, ranges->bits[i]);

		if (memcmp(&first, &ranges->first[i], sizeof(first)) == 0)
			return true;
	}
	return false;
}

/* SPEC http 6: the client is the last entry that is not a trusted proxy.
 * Earlier entries may have been forged by the client. */
void ip_forwarded(struct ip *client, struct ip proxy,
		  const struct ip_ranges *trusted, const char *line)
{
	struct ip ip;

	for (size_t size; (size = list_word(&line)); line += size) {
		if (!ip_parse(&ip, line, size))
			*client = proxy;
		else if (!ip_ranges_have(trusted, ip))
			*client = ip;
	}
}
