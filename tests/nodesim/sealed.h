/* Hidden votes in a run: a voter, trustees that lie, and the invariants. */
#ifndef BCAI_NODESIM_SEALED_H
#define BCAI_NODESIM_SEALED_H

#include "governance/hidden/hidden.h"
#include "ledger/ledger.h"
#include "tests/nodesim/host.h"

/* No run reaches a deadline with this trustee.wait_ms. */
#define SEALED_LONG_WAIT_MS (UINT64_C(30) * 24 * HOUR / MS)

enum trustee_conduct {
	CONDUCT_CORRECT,
	CONDUCT_HANGS, /* until it is killed */
	CONDUCT_LIES,
	CONDUCT_LIES_SOMETIMES,
	CONDUCT_LIES_FIRST, /* and makes all others correct */
};

struct sealed_trustee {
	enum trustee_conduct conduct;
	enum trustee_step step; /* to which the conduct applies; 0: all */
	uint32_t mix_step;	/* of a secret vote, plus 1; 0: all */
	uint32_t slow_step;	/* it sends no head in this step, unless 0 */
	bool is_hanging, has_lied, may_lack_seed;
	unsigned shares, proofs; /* that it has made */
};
extern struct sealed_trustee sealed_trustees[HOSTS];

/* As of the highest block that any node has applied. */
struct sealed_vote {
	struct proposal proposal;
	struct hidden_vote trustees;
	uint64_t phase_heights[HIDDEN_VERIFYING +
			       1]; /* the first of each phase */
	uint64_t step_height;	   /* the first of the current step */
	uint32_t ballots;
	bool had_short_wait;
};
const struct sealed_vote *sealed_vote(uint32_t proposal);

extern const struct payload SEALED_MOTION, SECRET_MOTION;
/* Add the voter's account to the planned genesis, and return its key. */
const struct secret_key *sealed_add_voter(void);
/* Submit the voter's ballot to the node that the caller has entered. */
void sealed_cast(uint32_t proposal);
void sealed_cast_as(const struct secret_key *key, uint32_t proposal,
		    enum choice choice);
/* While `is_on`, the voter submits one motion after another, and votes.
 * Most are secret if each member has one vote. */
void sealed_generate(bool is_on);

void sealed_on_block(const struct governance *g,
		     const struct ledger_block *block);
/* Forget the blocks from `height` on. */
void sealed_on_rollback(uint64_t height);
bool sealed_has_seed(const struct host *h, uint32_t proposal);
bool sealed_is_running(void);
/* Every vote with enough correct, running trustees gets its key and is opened,
 * and those trustees erase their seeds. */
void sealed_check_liveness(void);
unsigned sealed_opened_count(enum privacy privacy);

#endif
