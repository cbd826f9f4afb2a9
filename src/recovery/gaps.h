/* The transitions of the gap, in which finalised blocks may be lost. SPEC
 * authority 4.1. Private to this directory.
 *
 * Every proposed block whose parent is older than the saved end of the gap gets
 * a mark, so a crash can neither skip nor repeat the mark. If the first new
 * block has no mark, the node reports the gap itself. */
#ifndef BCAI_RECOVERY_GAPS_H
#define BCAI_RECOVERY_GAPS_H

#include "recovery/step.h"

/* Save a gap that ends now, and covers any branch. */
void gaps_open(struct recovery_state *s, const struct recovery_observation *v);
void gaps_on_doubting(struct recovery_step *out,
		      const struct recovery_event *e);
void gaps_on_peer_gap(struct recovery_state *s, const struct recovery_event *e);
void gaps_on_block(struct recovery_step *out, const struct recovery_event *e);

#endif
