/* The notifications ControlProposed and ControlPassed, one for each proposal.
 *
 * They replace the alerts of the rules with these names, which fire only once
 * for each kind of change. Each rule and kind has its own quota, so that a
 * flood of proposals neither floods a receiver nor delays another kind. */
#ifndef BCAI_NODE_NOTIFY_CONTROL_H
#define BCAI_NODE_NOTIFY_CONTROL_H

#include "monitor/rules.h"
#include "node/notify/delivery_state.h"

struct node;

/* Queue the new notices of one of the two rules, and resolve those that no
 * longer apply. */
void control_notices_enter(struct node *n, enum rule_id id,
			   struct delivery_state *delivery);

#endif
