/* The availability of each live reading at this validator's endpoints, and its
 * claims that a reading is lost. SPEC token-power 3.2 and 8.1. */
#ifndef BCAI_BRIDGE_POWER_HISTORY_H
#define BCAI_BRIDGE_POWER_HISTORY_H

#include "chain/token_history.h"

struct availability;
struct power_work;

struct power_history {
	struct availability *readings; /* owned */
	uint64_t newest_read_ms; /* the last success for the newest reading */
	struct payload_power_page loss; /* being submitted */
	uint64_t next_loss_ms;
};

void power_history_fini(struct power_history *history);
/* Append the requests that check the endpoint to a batch for the reading. */
void power_history_request(struct power_work *w, struct history_check *out,
			   uint32_t reading, json_t *requests);
/* Returns ERR_OK if the results of that batch are usable, ERR_BUSY if it must
 * be repeated, and otherwise ERR_CHAIN_ANSWER. */
enum err power_history_verify(struct power_work *w,
			      const struct history_check *check,
			      const json_t *results,
			      struct err_text *text) MUST_USE;
/* Record that the token has returned votes, or has failed a probe. */
void power_history_note_success(struct power_work *w, uint32_t reading);
void power_history_note_failure(struct power_work *w, uint32_t reading,
				const struct err_text *why);
/* Whether calls for the reading pause after a failed check. */
bool power_history_is_paused(const struct power_work *w, uint32_t reading);
/* The reason why the reading of an open vote fails, or NULL. */
const struct err_text *power_history_problem(const struct power_work *w);
/* Whether this validator's own calls show that the reading is lost. */
bool power_history_is_lost(const struct power_work *w, uint32_t reading);
void power_history_poll(struct power_work *w);

#endif
