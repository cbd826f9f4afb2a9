/* A planted fault inside consensus, whose private header conflicts with the
 * headers of planted.c. */
#include "consensus/state.h"
#include "tests/nodesim/planted.h"
#include "tests/nodesim/sim.h"

/* A stale sign log needs only as many responses as an intact log. */
WRAP(recall_run);
void wrap_recall_run(struct consensus *c)
{
	c->recall.is_confirmed |= planted == PLANTED_STALE_LOG_NEEDS_NO_QUORUM;
	real_recall_run(c);
}
