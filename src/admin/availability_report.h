/* The request and the result of validator.availability, as the server and the
 * node exchange them. */
#ifndef BCAI_ADMIN_AVAILABILITY_REPORT_H
#define BCAI_ADMIN_AVAILABILITY_REPORT_H

#include "crypto/sign.h"

#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

#define AVAILABILITY_DAY_MS	UINT64_C(86400000)
#define AVAILABILITY_DEFAULT_MS (30 * AVAILABILITY_DAY_MS)
#define AVAILABILITY_MAX_MS	(366 * AVAILABILITY_DAY_MS)
/* The node stops reading for a request after this time. */
#define AVAILABILITY_WAIT_MS 20000U
#define AVAILABILITY_ROWS    512U

struct admin_server;

struct availability_request {
	uint64_t period_ms;
	uint64_t until_ms; /* 0: the time of the last block */
	bool is_public;
};

struct availability_row {
	struct public_key node_id;
	uint64_t filled_ms, missed_ms;
};

struct availability_report {
	uint64_t from_ms, to_ms;
	uint64_t halts, halted_ms;
	uint64_t missing_ms;
	/* The validators of the period, those of its last epoch first. */
	struct availability_row rows[AVAILABILITY_ROWS];
	size_t count;
};

/* The availability in millionths. Returns false if no time was measured. */
bool availability_row_ppm(const struct availability_row *row, uint64_t *out);

/* Respond to the call with this ticket. */
void admin_answer_availability(struct admin_server *server, uint64_t ticket,
			       const struct availability_report *report);

#endif
