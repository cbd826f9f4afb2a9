/* Candidates for a reading: this validator's own, and its check of those of
 * others. SPEC token-power 3. */
#ifndef BCAI_BRIDGE_POWER_READINGS_H
#define BCAI_BRIDGE_POWER_READINGS_H

#include "governance/power/power.h"

struct power_work;

struct power_readings {
	bool is_busy;	/* one candidate is read at a time */
	uint64_t page;	/* the page that is being checked; 0: our own */
	uint64_t block; /* of that candidate */
	struct reading_point claimed; /* by that page */
	struct reading_point point;
	uint64_t start_ms; /* of the candidate's epoch */
	bool is_fixed;	   /* the block is the last one before start_ms */
	bool is_idle;	   /* the chain has no recent block */
	uint64_t final_s;  /* the timestamp of the finalised block */
	/* The search for that block. `after` is not before start_ms. `before`
	 * is, and is known once `step` is 0. */
	uint64_t before, after, step;

	uint64_t due_ms;   /* since when a reading is due; 0: it is not */
	uint64_t again_ms; /* no own candidate before then */
	struct payload_power_page own;
	uint8_t own_data[CANDIDATE_BYTES_MAX];
	struct err_text problem; /* of the own candidate; empty: none */
};

/* Propose a candidate if one is due. */
void power_readings_poll(struct power_work *w);
/* Start to check a page of PAGE_READING, unless `is_busy` is set. The result
 * goes to power_confirm_candidate(). */
void power_readings_check(struct power_work *w, const struct power_page *page);

#endif
