/* Comparison of an executed chain batch's effects with its calls. */
#ifndef BCAI_BRIDGE_PREVIEW_EFFECT_CHECK_H
#define BCAI_BRIDGE_PREVIEW_EFFECT_CHECK_H

struct bridge_chain;
struct payload_chain_report;

/* Start the check for the report of an executed chain batch. */
void effect_check_begin(struct bridge_chain *c,
			const struct payload_chain_report *r);

#endif
