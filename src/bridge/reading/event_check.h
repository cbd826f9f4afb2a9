/* Detection of missed contract events.
 *
 * A validator that misses an event reports nothing, and a validator with a
 * dishonest endpoint reports different values. If such validators have a third
 * of the weight, a chain batch never settles. This module compares the
 * contracts' counters with the events seen, and reads the logs again if an
 * event is missing or remains unsettled for long. */
#ifndef BCAI_BRIDGE_READING_EVENT_CHECK_H
#define BCAI_BRIDGE_READING_EVENT_CHECK_H

#include <stdbool.h>

struct bridge_chain;
struct counter_reading;

/* Compare the events with a finalised reading. Returns true if the state has
 * settled exactly what the reading counts. */
bool event_check_compare(struct bridge_chain *c,
			 const struct counter_reading *r);

#endif
