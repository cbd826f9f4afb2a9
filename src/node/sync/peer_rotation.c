#include "node/sync/peer_rotation.h"

void peer_rotation_init(struct peer_rotation *r, uint64_t fast_ms)
{
	*r = (struct peer_rotation){.timeout_ms = ROTATION_TIMEOUT_MS,
				    .fast_ms = fast_ms};
}

void peer_rotation_begin_item(struct peer_rotation *r)
{
	r->failures = 0;
	r->timed_out = false;
}

void peer_rotation_choose(struct peer_rotation *r,
			  const struct public_key *peers, uint32_t count)
{
	r->peer_count = count;
	r->has_peer = count > 0;
	if (count > 0)
		r->peer = peers[r->turn++ % count];
}

void peer_rotation_succeed(struct peer_rotation *r, uint64_t response_ms)
{
	r->has_peer = response_ms <= r->fast_ms;
	if (r->timeout_ms > ROTATION_TIMEOUT_MS &&
	    response_ms < r->timeout_ms / 32)
		r->timeout_ms /= 2;
}

bool peer_rotation_fail(struct peer_rotation *r, enum rotation_failure why)
{
	r->has_peer = false;
	r->timed_out |= why == ROTATION_TIMED_OUT;
	if (++r->failures < r->peer_count)
		return true;
	if (r->timed_out && r->timeout_ms < ROTATION_TIMEOUT_MS_MAX)
		r->timeout_ms *= 2;
	return false;
}

bool peer_rotation_should_warn(struct peer_rotation *r, uint64_t now_ms)
{
	return lasting_is_due(&r->unserved, now_ms);
}
