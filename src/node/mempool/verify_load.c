#include "node/mempool/verify_load.h"

/* Verification may use a third of the threads' time, because blocks must be
 * applied too. */
#define PART 3u
/* A longer backlog counts as overload. */
#define BURST_US 20000u
/* Cap on the backlog, and thus on how long an overload is remembered. */
#define MEMORY_US 500000u

#define CHECKS_REMEMBERED 8192u
/* Initial estimate, weighted so that a single stall changes it little. */
#define FIRST_CHECKS   256u
#define FIRST_CHECK_US UINT64_C(60)

void verify_load_init(struct verify_load *s, uint32_t threads)
{
	*s = (struct verify_load){.threads = threads,
				  .checks = FIRST_CHECKS,
				  .checks_us = FIRST_CHECKS * FIRST_CHECK_US};
}

void verify_load_measure(struct verify_load *s, uint32_t signatures,
			 uint64_t took_us, uint64_t waited_us)
{
	s->slowest_us -= s->slowest_us / 16;
	if (s->slowest_us < waited_us + took_us)
		s->slowest_us = waited_us + took_us;
	s->checks += signatures;
	s->checks_us += took_us;
	while (s->checks > CHECKS_REMEMBERED) {
		s->checks /= 2;
		s->checks_us /= 2;
	}
}

uint64_t verify_load_cost_us(const struct verify_load *s, uint32_t signatures)
{
	return signatures * s->checks_us / s->checks;
}

bool verify_load_add(struct verify_load *s, uint32_t signatures,
		     uint64_t now_us)
{
	const uint64_t passed_us = now_us - s->at_us;
	bool is_loaded;

	s->at_us = now_us;
	s->backlog_us -= passed_us < s->backlog_us ? passed_us : s->backlog_us;
	is_loaded = s->backlog_us > BURST_US;
	s->backlog_us += verify_load_cost_us(s, signatures) * PART / s->threads;
	if (s->backlog_us > MEMORY_US)
		s->backlog_us = MEMORY_US;
	return is_loaded;
}
