#include "node/driver/clock_hold.h"

#include "base/clock.h"
#include "base/clock_sync.h"
#include "base/log.h"
#include "base/span.h"
#include "node/state.h"

#include <string.h>

#define UNVERIFIED_MAX_MS (7 * MS_DAY)
/* Enough for a time service to correct the clock after a boot. */
#define BRIEF_WAIT_MS (UINT64_C(60) * 1000)
#define LOST_TEXT                                                              \
	"this machine's clock is no longer synchronised, so a validator "      \
	"would not resume after an outage; repair NTP%s; see "                 \
	"doc/operations/clock.md"
#define WITHOUT_NTP_TEXT                                                       \
	", or if the machine is to run without it, delete the "                \
	"file " CLOCK_MARK_FILE " in the data directory"
#define ACCEPTED_TEXT                                                          \
	"block time jumped by %s, and this machine's clock is not known to "   \
	"be synchronised; check the date; with the setting \"clock_jumps: "    \
	"wait\" the node would have waited; see doc/operations/clock.md"

static bool has_mode(const struct node *n, const char *mode)
{
	return strcmp(n->config->clock_jumps, mode) == 0;
}

bool clock_hold_is_enabled(const struct node *n)
{
	return !has_mode(n, "warn");
}

/* Without a time service, every outage would need the operator. So only a long
 * jump waits without a limit there, and only if no other validator can reject
 * it. */
static bool needs_verification(const struct node *n, enum clock_sync sync)
{
	const struct clock_hold *h = &n->clock_hold;

	return has_mode(n, "wait") ||
	       (h->has_seen_sync && sync != CLOCK_SYNC_UNKNOWN) ||
	       (h->jump_ms > UNVERIFIED_MAX_MS &&
		epoch_is_own_quorum(n, &n->voters));
}

/* Decide whether to wait for an unverified jump. A further jump gets its own
 * minute. */
static void on_jump(struct node *n, uint64_t jump_ms, enum clock_sync sync)
{
	struct clock_hold *h = &n->clock_hold;
	const uint64_t mono_ms = clock_mono_ms();

	if (jump_ms > h->jump_ms + CLOCK_JUMP_MS)
		h->jumped_at_ms = mono_ms;
	h->jump_ms = jump_ms;
	h->is_brief = !needs_verification(n, sync);
	h->is_active =
		node_is_validator(n) && clock_hold_is_enabled(n) &&
		(!h->is_brief || mono_ms - h->jumped_at_ms < BRIEF_WAIT_MS);
	h->needs_wake |= h->is_active;
}

/* The marker keeps the protection at a boot whose time service fails. The
 * operator deletes it if the machine no longer has a time service. */
static void watch_sync(struct node *n)
{
	struct clock_hold *h = &n->clock_hold;
	struct err_text text = {""};

	if (h->is_marked &&
	    !file_is_there(n->config->data_dir, CLOCK_MARK_FILE))
		h->has_seen_sync = h->is_marked = false;
	if (clock_sync_query() != CLOCK_SYNC_YES)
		return;
	h->accepted_ms = 0;
	if (h->has_seen_sync || !clock_hold_is_enabled(n))
		return;
	h->has_seen_sync = true;
	h->is_marked = !file_replace(node_path(n, CLOCK_MARK_FILE), "", 0, 0640,
				     &text);
	if (!h->is_marked)
		log_warn(NODE, "%s", text.text);
}

void clock_hold_open(struct node *n)
{
	struct clock_hold *h = &n->clock_hold;

	h->is_marked = file_is_there(n->config->data_dir, CLOCK_MARK_FILE);
	h->has_seen_sync = h->is_marked;
	watch_sync(n);
}

/* The trusted time never decreases, so that the correction of a clock that was
 * set back is not a jump. Returns the trusted time. */
static uint64_t trust(struct clock_hold *h, uint64_t time_ms)
{
	const int64_t mono_ms = (int64_t)clock_mono_ms();

	if ((int64_t)time_ms - mono_ms > h->trusted_ms)
		h->trusted_ms = (int64_t)time_ms - mono_ms;
	return (uint64_t)(h->trusted_ms + mono_ms);
}

static uint64_t limit_ms(const struct node *n)
{
	return CLOCK_JUMP_MS +
	       ledger_params(n->ledger)->value[NETWORK_CONSENSUS_HEARTBEAT_MS];
}

static bool is_own_time(uint64_t time_ms)
{
	const uint64_t own_ms = clock_wall_ms();

	return clock_span_ms(own_ms, time_ms) <= CLOCK_JUMP_MS &&
	       clock_span_ms(time_ms, own_ms) <= CLOCK_JUMP_MS;
}

uint64_t clock_hold_check(struct node *n, uint64_t now_ms)
{
	struct clock_hold *h = &n->clock_hold;
	const uint64_t trusted_ms =
		trust(h, ledger_last_block(n->ledger)->time_ms);

	if (clock_span_ms(trusted_ms, now_ms) > limit_ms(n)) {
		const enum clock_sync sync = clock_sync_query();

		/* `now_ms` may be the median of wrong clocks, or a reading from
		 * just before the synchronisation. */
		if (sync != CLOCK_SYNC_YES || !is_own_time(now_ms)) {
			on_jump(n, now_ms - trusted_ms, sync);
			return h->is_active ? trusted_ms : now_ms;
		}
	}
	h->jump_ms = 0;
	h->is_active = false;
	trust(h, now_ms);
	return now_ms;
}

void clock_hold_on_build(struct node *n, uint64_t gap_ms)
{
	struct clock_hold *h = &n->clock_hold;
	char span[SPAN_BYTES];

	if (h->jump_ms == 0 || h->is_active || gap_ms <= limit_ms(n))
		return;
	if (h->accepted_ms == 0)
		log_warn(NODE, ACCEPTED_TEXT, span_text(span, gap_ms));
	h->accepted_ms = gap_ms;
}

void clock_hold_on_second(struct node *n)
{
	struct consensus_event ev = {.kind = CONSENSUS_TIMER};
	struct clock_hold *h = &n->clock_hold;
	char text[ERR_TEXT_BYTES];

	watch_sync(n);
	if (clock_hold_explain(n, text)) {
		if (lasting_is_due(&h->log, clock_mono_ms()))
			log_warn(NODE, "%s", text);
		return;
	}
	if (lasting_is_over(&h->log))
		log_info(NODE, "no longer waiting for the clock");
	if (!h->needs_wake)
		return;
	h->needs_wake = false;
	drive_event(n, &ev);
	node_update_work(n);
}

enum err clock_hold_confirm(void *node, uint64_t time_ms, struct err_text *text)
{
	struct node *n = node;

	if (!is_own_time(time_ms))
		return err_set(text, ERR_CHECK_FAILED,
			       "the node's clock is more than 10 minutes from "
			       "the confirmed time");
	trust(&n->clock_hold, time_ms);
	n->clock_hold.accepted_ms = 0;
	clocks_now_ms(n);
	return n->clock_hold.is_active
		       ? err_set(text, ERR_CHECK_FAILED,
				 "the other validators' clocks are ahead of "
				 "the confirmed time")
		       : ERR_OK;
}

bool clock_hold_explain(const struct node *n, char out[ERR_TEXT_BYTES])
{
	char span[SPAN_BYTES];
	int64_t ahead_ms;

	if (!n->clock_hold.is_active)
		return false;
	span_text(span, n->clock_hold.jump_ms);
	if (n->clock_hold.is_brief)
		snprintf(out, ERR_TEXT_BYTES,
			 CLOCK_WAIT_TEXT
			 ": block time would move forward by %s; the node "
			 "accepts that within a minute, unless the clocks are "
			 "corrected first",
			 span);
	else if (clocks_ahead_ms(n, &ahead_ms) &&
		 ahead_ms < -(int64_t)CLOCK_JUMP_MS)
		snprintf(out, ERR_TEXT_BYTES,
			 CLOCK_WAIT_TEXT
			 ": the other validators would "
			 "move block time forward by %s, but this machine's "
			 "clock disagrees; synchronise all clocks with NTP",
			 span);
	else
		snprintf(out, ERR_TEXT_BYTES,
			 CLOCK_WAIT_TEXT
			 ": it would move block time "
			 "forward by %s, and is not known to be synchronised; "
			 "correct it or start NTP, or if the date is right, "
			 "run bcai-gov clock confirm",
			 span);
	return true;
}

static bool has_lost_sync(const struct node *n)
{
	return n->clock_hold.has_seen_sync && clock_hold_is_enabled(n) &&
	       clock_sync_query() == CLOCK_SYNC_NO;
}

void clock_hold_health(const struct node *n, struct admin_check *row)
{
	char span[SPAN_BYTES];

	if (clock_hold_explain(n, row->text)) {
		row->ok = false;
	} else if (row->ok && n->clock_hold.accepted_ms > 0) {
		row->is_warning = true;
		snprintf(row->text, sizeof(row->text), ACCEPTED_TEXT,
			 span_text(span, n->clock_hold.accepted_ms));
	} else if (row->ok && has_lost_sync(n)) {
		row->is_warning = true;
		snprintf(row->text, sizeof(row->text), LOST_TEXT,
			 has_mode(n, "auto") ? WITHOUT_NTP_TEXT : "");
	}
}
