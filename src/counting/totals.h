/* Weighted totals of the options, shared by the methods that add up marks. */
#ifndef BCAI_COUNTING_TOTALS_H
#define BCAI_COUNTING_TOTALS_H

#include "counting/count.h"
#include "counting/method.h"
#include "counting/store.h"

#include <stdbool.h>
#include <stdint.h>

/* Allocate the totals of the result. Returns false if memory runs out. */
bool count_totals_alloc(struct count *c);

/* Add a ballot to the totals; a visitor for count_pass(). */
void count_totals_add(struct count *c, const struct stored_ballot *ballot);

/* Find the option with the highest total that is neither withdrawn nor `taken`,
 * mark it as taken and charge the work. Returns COUNT_NO_OPTION if no option is
 * left. */
uint32_t count_totals_take(struct count *c, bool taken[COUNT_OPTIONS_MAX],
			   enum count_tie *tie);

#endif
