/* Names to numbers without holding up anybody: libzmq would resolve a name in
 * the thread that moves all messages. Each lookup runs in a thread of its
 * own; one that is dropped finishes by itself. */
#ifndef BCAI_NET_RESOLVE_H
#define BCAI_NET_RESOLVE_H

#include <stdbool.h>
#include <stddef.h>

#define RESOLVE_NUMBER_BYTES 64 /* "[ipv6%scope]" with the NUL */

#define RESOLVE_NUMBERS_MAX 16U

/* The addresses of a host in the order to try them, v6 with brackets. The
 * families alternate, so that a broken family delays only one attempt. */
struct resolved {
	unsigned count;
	char numbers[RESOLVE_NUMBERS_MAX][RESOLVE_NUMBER_BYTES];
};

struct lookup;

enum lookup_state { LOOKUP_PENDING, LOOKUP_FOUND, LOOKUP_FAILED };

/* A number already, v4 or v6 with or without brackets: written to `out`, v6
 * with brackets. */
bool resolve_number(char out[RESOLVE_NUMBER_BYTES], const char *host);
/* NULL when no thread can be started. */
struct lookup *lookup_start(const char *host);
/* `out` is set when it is found. */
enum lookup_state lookup_poll(const struct lookup *l, struct resolved *out);
/* Forget and null. */
void lookup_drop(struct lookup **l);

#define RESOLVE_PLACE_BYTES 160
/* "HOST:PORT" for a message. A name is followed by the address of the latest of
 * `attempts` attempts, and by the others that were tried:
 * "example.org:7946 (192.0.2.1, also tried [2001:db8::1])". Returns `out`. */
const char *resolve_place(char out[RESOLVE_PLACE_BYTES], const char *host,
			  unsigned port, const struct resolved *addresses,
			  unsigned attempts);

#endif
