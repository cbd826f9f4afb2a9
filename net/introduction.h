/* Introductions: the one message of a probe, which anybody may send. SPEC wire
 * 1.9.
 *
 * It contains the signed statements that the receiver may lack to admit the
 * sender: an epoch proof, sentry lists, and the certificate in an address
 * record. The receiver sends nothing in response. */
#ifndef BCAI_NET_INTRODUCTION_H
#define BCAI_NET_INTRODUCTION_H

#include "net/address.h"

/* Everything before the proof. */
#define INTRODUCTION_HEAD_BYTES 4096U
#define INTRODUCTIONS_PER_S	16U
/* More than the probes that can be open at one time. */
#define INTRODUCTION_SERIALS 256U

struct refused_peer {
	struct address_record record;
	uint64_t until_ms; /* monotonic */
};

struct introductions {
	uint64_t used[INTRODUCTION_SERIALS]; /* see zap_probe_serial() */
	struct refused_peer refused[NET_REFUSED_MAX];
};

/* Begin to admit probes. */
void introductions_start(struct net *n);
void introductions_tick(struct net *n);
/* Write the frame, including its kind. `proof` may be empty. */
void introduction_write(struct writer *w, const struct net *n,
			struct bytes proof);
/* Process a frame, unless the probe with this serial number has sent one. */
void introduction_receive(struct net *n, uint64_t serial, struct bytes frame);
/* Explain to the operator that this node does not admit the key. */
void introduction_explain_refusal(char out[ERR_TEXT_BYTES],
				  const struct public_key *key);

#endif
