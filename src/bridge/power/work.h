/* The state of a validator's work for voting power from a token, and its
 * scheduling and monitoring. SPEC token-power.
 *
 * calls.c reads the token, history.c tracks which readings it can read,
 * readings.c proposes and checks readings, sponsor.c turns requests into pages,
 * screen.c filters a flood of them, and confirm.c confirms the pages of other
 * validators. None of this state has to survive a restart. */
#ifndef BCAI_BRIDGE_POWER_WORK_H
#define BCAI_BRIDGE_POWER_WORK_H

#include "base/lasting.h"
#include "bridge/power/calls.h"
#include "bridge/power/confirm.h"
#include "bridge/power/history.h"
#include "bridge/power/readings.h"
#include "bridge/power/screen.h"
#include "bridge/power/sponsor.h"
#include "governance/validators/validators.h"

struct admin_check;
struct bridge_chain;
struct mainchain;
struct readings;

#define POWER_NO_SEAT UINT32_MAX

struct power_work {
	struct mainchain *main;
	const struct power_token *token;
	struct bridge_chain *chain; /* NULL: the token's chain is not loaded */
	struct power_calls calls;
	struct power_history history;
	struct power_readings readings;
	struct power_sponsor sponsor;
	struct power_screen screen;
	struct power_confirm confirm;
	uint64_t disputes, disputed_ms;
	struct err_text dispute; /* the last */
	struct lasting dispute_log;
};

/* Returns NULL on a network without a token. */
struct power_work *power_work_new(struct mainchain *m);
/* Call before the RPC clients are freed. *work may be NULL. */
void power_work_free(struct power_work **work);
void power_work_poll(struct power_work *w);
void power_work_health(const struct power_work *w, struct admin_check *out);
void power_work_measure(const struct power_work *w, struct readings *out);

const struct governance *power_governance(const struct power_work *w);
const struct validator_set *power_validators(const struct power_work *w);
/* This node's index in that set, or POWER_NO_SEAT. */
uint32_t power_seat(const struct power_work *w);
/* The later of the wall clock and the time of the last block. */
uint64_t power_now_ms(const struct power_work *w);
/* How long this validator leaves a reading or a probe to those before it. */
uint64_t power_turn_ms(const struct power_work *w);
/* Record that this node's endpoint contradicts a page. */
void power_dispute(struct power_work *w, const struct power_page *page,
		   const char *subject);

/* Submit the page if it has a kind, and clear the kind once it is in the ledger
 * or has been rejected. Returns whether it is still pending. */
bool power_submit_page(struct power_work *w, struct payload_power_page *page);

#endif
