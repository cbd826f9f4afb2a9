/* The parts of forecasts that other handlers use. */
#ifndef BCAI_ADMIN_METHODS_FORECAST_METHODS_H
#define BCAI_ADMIN_METHODS_FORECAST_METHODS_H

#include "admin/methods/values.h"

/* The expected time of the next block. */
uint64_t call_now_ms(const struct rpc_call *call);
/* Add `forecast` and `cannot_pass` to the result, where they apply. */
void put_forecast(struct rpc_call *call, const struct proposal *p);

#endif
