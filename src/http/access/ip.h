/* IP addresses and address ranges of clients and proxies. It does no I/O. */
#ifndef BCAI_HTTP_ACCESS_IP_H
#define BCAI_HTTP_ACCESS_IP_H

#include "base/error.h"

#include <stdbool.h>
#include <stdint.h>
#include <sys/socket.h>

#define IP_RANGES_MAX 64u

struct ip {
	uint8_t b[16]; /* IPv4 as ::ffff:a.b.c.d */
};

struct ip_ranges {
	struct ip first[IP_RANGES_MAX];
	unsigned bits[IP_RANGES_MAX];
	unsigned count;
};

/* Parse an IP address, with or without brackets. A trailing port is ignored. */
bool ip_parse(struct ip *out, const char *text, size_t size);
struct ip ip_of_socket(const struct sockaddr_storage *address);
/* Return the network prefix of `ip`, using the length given for its family. */
struct ip ip_prefix(struct ip ip, unsigned v4_bits, unsigned v6_bits);

/* Parse a list such as "10.0.0.0/8, ::1". Returns ERR_CONFIG with `key` in the
 * text. */
enum err ip_ranges_parse(struct ip_ranges *out, const char *list,
			 const char *key, struct err_text *text) MUST_USE;
bool ip_ranges_have(const struct ip_ranges *ranges, struct ip ip);
/* Update *client from one X-Forwarded-For header of a trusted proxy. Call this
 * for each such header, in order. */
void ip_forwarded(struct ip *client, struct ip proxy,
		  const struct ip_ranges *trusted, const char *line);

/* Skip commas and blanks at *list, and return the length of the next item, or 0
 * at the end of the list. */
size_t list_word(const char **list);

#endif
