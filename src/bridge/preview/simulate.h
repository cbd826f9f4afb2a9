/* Simulation of a chain batch and its effects, for action.simulate. */
#ifndef BCAI_BRIDGE_PREVIEW_SIMULATE_H
#define BCAI_BRIDGE_PREVIEW_SIMULATE_H

#include "base/error.h"

#include <jansson.h>
#include <stdint.h>

struct chain_batch_data;
struct chain_call;
struct chain_contracts;
struct bridge_chain;

/* Ends in the host's `respond`. */
void simulate_begin(struct bridge_chain *c,
		    const struct chain_batch_data *batch, uint64_t ticket);
/* For the public, as shared_read_get. */
enum err simulate_shared(struct bridge_chain *c, json_t **result,
			 const struct chain_batch_data *batch, bool is_proposed,
			 struct err_text *text) MUST_USE;
/* Whether the call pays coins or tokens from the treasury. */
bool call_is_payment(const struct chain_call *call,
		     const struct chain_contracts *ours);

#endif
