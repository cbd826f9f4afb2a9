/* Who may connect: the ZAP handler of a context, in its own thread.
 *
 * libzmq asks it in every handshake, with the CURVE key that the client has
 * proved. Banned keys get 400, after which their side gives up; known keys
 * 200; strangers 200 while the policy and the rate allow it, else 300, which
 * is tried again. The proved key becomes the user id of every message, in
 * hex. Without a handler libzmq would let everybody in: start it before any
 * socket, and test that a stranger stays out. */
#ifndef BCAI_NET_ZAP_H
#define BCAI_NET_ZAP_H

#include "base/error.h"
#include "crypto/sign.h"

#include <stdbool.h>
#include <stdint.h>

#define ZAP_DOMAIN	   "bcai-gov"
#define ZAP_USER_ID_LENGTH 64
#define ZAP_USER_ID_BYTES  (ZAP_USER_ID_LENGTH + 1)

struct zap;

struct zap_counters {
	uint64_t admitted, refused, banned;
};

/* Bind the handler in `context` and start its thread. ERR_IO. */
enum err zap_start(struct zap **out, void *context, bool admit_strangers,
		   uint32_t strangers_per_s) MUST_USE;
/* The context must have been shut down (zmq_ctx_shutdown). Frees and nulls. */
void zap_stop(struct zap **zap);

/* Always admitted, unless banned. */
void zap_know(struct zap *zap, const uint8_t key[CURVE_KEY_BYTES]);
void zap_forget(struct zap *zap, const uint8_t key[CURVE_KEY_BYTES]);
/* Add or remove one listing as a sentry, which admits like zap_know(). */
void zap_list(struct zap *zap, const uint8_t key[CURVE_KEY_BYTES], bool adds);
/* Replace the certified transport keys, which are admitted like known keys.
 * Takes ownership of `keys`, which has CURVE_KEY_BYTES for each. */
void zap_set_certified(struct zap *zap, uint8_t *keys, size_t count);
/* Until that time of the wall clock; 0 lifts it. */
void zap_ban(struct zap *zap, const uint8_t key[CURVE_KEY_BYTES],
	     uint64_t until_ms);
/* Whether the key of this user id is still admitted, other than as a stranger.
 */
bool zap_admits(struct zap *zap, const char *user_id);
/* Whether a handshake with the key was recently refused with 300. Each refusal
 * is reported once. */
bool zap_take_refusal(struct zap *zap, const uint8_t key[CURVE_KEY_BYTES]);

/* Treat handshakes with this key as probes (probe.h), which no counter
 * includes. While a probe may be open, the handler's thread calls `watch` about
 * every 10 ms. */
void zap_set_probe_key(struct zap *zap, const uint8_t key[CURVE_KEY_BYTES],
		       void (*watch)(void *context), void *context);
/* Admit at most `count` probes until the next call. */
void zap_allow_probes(struct zap *zap, uint32_t count);
/* The number of a probe's handshake, or 0 for any other user id. */
uint64_t zap_probe_serial(const char *user_id);

void zap_count(struct zap *zap, struct zap_counters *out);

#endif
