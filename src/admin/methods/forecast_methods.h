/* The parts of forecasts that other handlers use. */
#ifndef BCAI_ADMIN_METHODS_FORECAST_METHODS_H
#define BCAI_ADMIN_METHODS_FORECAST_METHODS_H

#include "admin/methods/values.h"

/* The expected time of the next block. */
uint64_t call_now_ms(const struct rpc_call *call);
/* Add `expected_end_ms` to `o` if the vote is in voting, and would outlast its
 * scheduled end without further ballots. Add the fields of an early end. */
void put_end_outlook(json_t *o, const struct governance *g,
		     const struct proposal *p);
/* Add `forecast` and `cannot_pass` to the result, where they apply. */
void put_forecast(struct rpc_call *call, const struct proposal *p);

#endif
