/* Fuzz target for SENTRIES messages and introductions. A node must keep only
 * lists that a validator has signed, and never replace a list with an older
 * list.
 *
 * input = the node's role u8, then any number of
 *         sender u8, signer u8, size u8, body
 *
 * If `signer` is a role, its signature is appended to the body, because a
 * fuzzer cannot sign. If `sender` is the node itself, the body is parsed as an
 * introduction. */
#include "base/assert.h"
#include "tests/fuzz/offline_net.h"

#include <stdlib.h>
#include <string.h>

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);

static void append_signature(uint8_t *body, size_t size, unsigned signer)
{
	uint8_t data[HASH_BYTES + UINT8_MAX] = {0}; /* the genesis hash is 0 */
	struct signature signature;
	struct hash digest;

	memcpy(data + HASH_BYTES, body + 1, size - 1);
	hash_bytes(&digest, "bcai-gov/sentries/1", data, HASH_BYTES + size - 1);
	sign_message(&signature, offline_key(signer), digest.b, HASH_BYTES);
	memcpy(body + size, signature.b, SIGNATURE_BYTES);
}

static void check_lists(const struct net *n, unsigned signer, uint64_t *times)
{
	for (unsigned role = 0; role < ROLES; role++) {
		const struct peer *p = offline_peer(n, role);

		if (!p || p->sentry.list.time_ms == times[role])
			continue;
		assert(role == signer && p->validator);
		assert(p->sentry.list.time_ms > times[role]);
		assert(p->sentry.list.count <= NET_SENTRIES_MAX);
		times[role] = p->sentry.list.time_ms;
	}
}

static void deliver(struct net *n, struct reader *r, uint64_t *times)
{
	static uint64_t serial;
	struct peer *sender = offline_peer(n, read_u8(r) % ROLES);
	const unsigned signer = read_u8(r);
	const size_t size = read_u8(r);
	const bool is_signed = signer < ROLES && size > 0;
	const size_t total = size + (is_signed ? SIGNATURE_BYTES : 0);
	uint8_t *body = mem_alloc(total);

	read_copy(r, body, size);
	if (is_signed)
		append_signature(body, size, signer);
	if (sender)
		sentry_on_message(n, sender, (struct bytes){body, total});
	else
		introduction_receive(n, ++serial, (struct bytes){body, total});
	check_lists(n, signer, times);
	free(body);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
	uint64_t times[ROLES] = {0};
	struct reader r;
	struct net *n;

	reader_init(&r, data, size);
	n = offline_net_new(read_u8(&r) % ROLES);
	while (!r.bad && !reader_done(&r))
		deliver(n, &r, times);
	sentry_tick(n, n->ticked_ms);
	net_free(&n);
	return 0;
}
