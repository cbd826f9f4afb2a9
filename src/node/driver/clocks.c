/* Clock comparison: measures the validators' clocks, derives consensus time,
 * and reports wrong clocks in the log and in `health`. */
#include "node/state.h"

#include "node/driver/clocks.h"
#include "base/clock.h"
#include "base/log.h"
#include "base/network_time.h"
#include "base/protocol.h"
#include "base/span.h"
#include "consensus/clocks.h"
#include "net/address.h"
#include "node/commit/commit.h"
#include "node/driver/drive.h"

#include <string.h>

#define NAMED_MAX 3u
/* If block time is ahead by less, a checkpoint waits for the clocks. */
#define AHEAD_MIN_MS 2000u
/* The most blocks that one checkpoint may cost in older protocol versions. */
#define FILLER_BLOCKS_MAX 2000u

static uint64_t drift_ms(const struct node *n)
{
	return ledger_params(n->ledger)->value[NETWORK_CONSENSUS_DRIFT_MS];
}

/* The local wall clock minus the monotonic clock. */
static int64_t own_ms(void)
{
	return (int64_t)clock_wall_ms() - (int64_t)clock_mono_ms();
}

static void read_clocks(const struct node *n, struct clock_reading *out)
{
	int64_t own = own_ms();

	for (uint32_t v = 0; v < n->voters.count; v++) {
		struct net_clock is = {own, own};
		bool known =
			v == n->me ||
			net_peer_clock(n->net, &n->voters.voters[v].key, &is);

		out[v] = (struct clock_reading){known, is.low_ms - own,
						is.high_ms - own};
	}
}

/* Discard all measurements if the local clock was set, because the other clocks
 * may have been set too. */
static void heed_setting(struct node *n)
{
	struct clocks_state *c = &n->clocks;
	int64_t own = own_ms();

	if (c->own_ms != 0 && !clocks_agree(own - c->own_ms, drift_ms(n))) {
		c->known = false;
		net_forget_clocks(n->net);
	}
	c->own_ms = own;
}

/* SPEC consensus 15 */
uint64_t clocks_now_ms(struct node *n)
{
	int64_t median = n->clocks.median_ms + (int64_t)clock_mono_ms();
	const uint64_t own = clock_wall_ms();
	uint64_t corrected = own;

	heed_setting(n);
	if (n->clocks.known)
		corrected = clocks_hold(own, (uint64_t)median, drift_ms(n));

	const uint64_t now = clock_hold_check(n, corrected);

	/* A waiting validator distrusts the median, and the operator confirms
	 * the machine's clock. */
	network_time_correct(
		corrected == own || n->clock_hold.is_active ? 0 : corrected);
	return now;
}

/* SPEC consensus 15 */
bool clocks_need_block(struct node *n)
{
	const struct ledger_block *last = ledger_last_block(n->ledger);
	const uint64_t due_ms = ledger_checkpoint_deadline_ms(n->ledger);

	if (due_ms == 0 || last->time_ms <= clocks_now_ms(n) + AHEAD_MIN_MS)
		return false;
	return due_ms <= last->time_ms + FILLER_BLOCKS_MAX ||
	       governance_protocol(ledger_governance(n->ledger),
				   last->height + 1) >=
		       PROTOCOL_UNTIMED_CHECKPOINTS;
}

bool clocks_ahead_ms(const struct node *n, int64_t *ahead_ms)
{
	*ahead_ms = own_ms() - n->clocks.median_ms;
	return n->clocks.known;
}

bool clocks_are_within(const struct node *n, uint32_t trip_ms)
{
	for (uint32_t v = 0; n->net && v < n->voters.count; v++) {
		struct net_clock is;

		/* The bounds span one round trip, plus 1 ms of rounding at each
		 * end. */
		if (net_peer_clock(n->net, &n->voters.voters[v].key, &is) &&
		    is.high_ms - is.low_ms > (int64_t)trip_ms + 2)
			return false;
	}
	return true;
}

#define APART_BYTES (SPAN_BYTES + 10)

/* Format an offset rounded to 0.1 s, because a measurement can be too small by
 * up to one round trip. */
static const char *apart_text(char out[APART_BYTES], int64_t apart_ms)
{
	uint64_t ms = (uint64_t)(apart_ms < 0 ? -apart_ms : apart_ms) + 50;
	char span[SPAN_BYTES];

	snprintf(out, APART_BYTES, "%s %s", span_text(span, ms),
		 apart_ms < 0 ? "behind" : "ahead of");
	return out;
}

static void tell(const struct node *n, struct clock_told *t, const char *whose)
{
	char text[APART_BYTES];

	if (clocks_agree(t->apart_ms, drift_ms(n))) {
		if (lasting_is_over(&t->wrong))
			log_info(NODE,
				 "%s agrees with the validators' median time "
				 "again",
				 whose);
	} else if (clocks_is_wrong(t->apart_ms, drift_ms(n)) &&
		   lasting_is_due(&t->wrong, clock_mono_ms())) {
		log_warn(NODE, "%s is %s the validators' median time", whose,
			 apart_text(text, t->apart_ms));
	}
}

static void compare(struct node *n, const struct clock_reading *readings,
		    int64_t median_ms)
{
	for (uint32_t v = 0; v < n->voters.count; v++) {
		const struct public_key *key = &n->voters.voters[v].key;
		struct clock_told *t = &n->clocks.of[v];
		char whose[32 + NODE_LABEL_BYTES], text[NODE_LABEL_BYTES];

		if (!public_key_equal(&t->key, key))
			*t = (struct clock_told){.key = *key};
		t->apart_ms = 0;
		if (v == n->me || !readings[v].known)
			continue;
		t->apart_ms = clocks_apart(&readings[v], median_ms);
		snprintf(whose, sizeof(whose), "the clock of validator %s",
			 label_of_key(text, n, key));
		tell(n, t, whose);
	}
	n->clocks.own.apart_ms = -median_ms;
	tell(n, &n->clocks.own, "the clock of this machine");
}

/* The median of two equal groups is the time of the earlier group, which is no
 * evidence that this group is right. */
static bool is_split(const struct node *n, const struct clock_reading *readings,
		     int64_t median_ms)
{
	uint64_t near = 0, far = 0;

	for (uint32_t v = 0; v < n->voters.count; v++) {
		if (!readings[v].known)
			continue;
		if (clocks_is_wrong(clocks_apart(&readings[v], median_ms),
				    drift_ms(n)))
			far += n->voters.voters[v].weight;
		else
			near += n->voters.voters[v].weight;
	}
	return far >= near;
}

#define EARLY_BYTES (SPAN_BYTES + 180)

/* True if the last block's time is further ahead of the median than the drift
 * bound can explain. The validators' clocks are behind now, or were ahead when
 * the block was made. `out` receives a message, or "" if false. */
static bool is_block_early(const struct node *n, char out[EARLY_BYTES])
{
	uint64_t median =
		(uint64_t)(n->clocks.median_ms + (int64_t)clock_mono_ms());
	uint64_t block = commit_durable_time_ms(n);
	char span[SPAN_BYTES];

	out[0] = '\0';
	if (!n->clocks.known || block <= median + 2 * drift_ms(n))
		return false;
	snprintf(out, EARLY_BYTES,
		 "block time is %s ahead of the validators' clocks, so "
		 "votes end late; either those clocks are behind, or a block "
		 "has a future date; see doc/operations/clock.md",
		 span_text(span, block - median));
	return true;
}

/* SPEC consensus 15: blocks continue, but deadlines are delayed until the
 * clocks catch up. */
static void tell_block_time(struct node *n)
{
	struct lasting *early = &n->clocks.early;
	char text[EARLY_BYTES];

	if (!is_block_early(n, text)) {
		if (lasting_is_over(early))
			log_info(NODE, "the validators' clocks have caught up "
				       "with block time");
	} else if (lasting_is_due(early, clock_mono_ms())) {
		log_warn(NODE, "%s", text);
	}
}

void clocks_on_second(struct node *n)
{
	struct clock_reading readings[VOTERS_MAX];
	struct consensus_event ev = {.kind = CONSENSUS_TIMER};
	struct clocks_state *c = &n->clocks;
	int64_t ahead = 0, jumped;

	heed_setting(n);
	read_clocks(n, readings);
	c->known = clocks_median(&ahead, &n->voters, readings);
	c->median_ms = own_ms() + ahead;
	if (c->known) {
		c->is_split = is_split(n, readings, ahead);
		compare(n, readings, ahead);
		tell_block_time(n);
	}
	jumped = (int64_t)(clocks_now_ms(n) - clock_mono_ms()) - c->went_by_ms;
	if (clocks_agree(jumped, drift_ms(n)))
		return;
	/* The clock has jumped. Re-arm the timers that were set before the
	 * jump. */
	c->went_by_ms += jumped;
	drive_event(n, &ev);
	node_update_work(n);
}

/* List wrong clocks as "; validator node2 (d4bb92…bd65) is 3.0 s behind the
 * median". */
static void name_others(const struct node *n, char *out, size_t size)
{
	uint32_t wrong = 0;
	size_t used = 0;

	out[0] = '\0';
	for (uint32_t v = 0; v < n->voters.count && n->clocks.known; v++) {
		const struct clock_told *t = &n->clocks.of[v];
		char key[NODE_LABEL_BYTES], text[APART_BYTES];

		if (!clocks_is_wrong(t->apart_ms, drift_ms(n)) ||
		    wrong++ >= NAMED_MAX || used >= size)
			continue;
		used += (size_t)snprintf(&out[used], size - used,
					 "; validator %s is %s the median",
					 label_of_key(key, n, &t->key),
					 apart_text(text, t->apart_ms));
	}
	if (wrong > NAMED_MAX && used < size)
		snprintf(&out[used], size - used,
			 "; %u more validators have a wrong clock",
			 wrong - NAMED_MAX);
}

#define OWN_CLOCK "; this machine is %s the median"

bool clocks_look(const struct node *n, char *out, size_t size)
{
	char others[ERR_TEXT_BYTES], text[APART_BYTES], early[EARLY_BYTES];
	const char *then;
	int64_t ahead;
	bool wrong;

	if (!clocks_ahead_ms(n, &ahead)) {
		snprintf(out, size,
			 "offset unknown: too few validators have reported "
			 "their time");
		return true;
	}
	wrong = clocks_is_wrong(ahead, drift_ms(n));
	name_others(n, others, sizeof(others));
	if (n->clocks.is_split) {
		char own[APART_BYTES + sizeof(OWN_CLOCK)] = "";

		if (wrong)
			snprintf(own, sizeof(own), OWN_CLOCK,
				 apart_text(text, ahead));
		snprintf(out, size,
			 "the validators' clocks disagree, and either group "
			 "may be wrong; check the date on every validator%s%s",
			 own, others);
		return false;
	}
	then = is_block_early(n, early) ? "; " : "";
	if (clocks_agree(ahead, drift_ms(n)))
		snprintf(out, size,
			 "this machine's clock agrees with the validators' "
			 "median time%s%s%s",
			 then, early, others);
	else
		snprintf(out, size,
			 "this machine's clock is %s the validators' median "
			 "time%s%s%s%s",
			 apart_text(text, ahead),
			 wrong && !early[0]
				 ? "; either it or most of their clocks are "
				   "wrong; check the dates, and use NTP"
				 : "",
			 then, early, others);
	return !wrong && !early[0];
}

void clocks_on_epoch(struct node *n)
{
	memset(n->clocks.of, 0, sizeof(n->clocks.of));
}
