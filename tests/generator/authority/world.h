/* A network of one honest validator, reduced to its governance state.
 *
 * It has no signatures, nonce windows, byte budgets or records. A block exists
 * only for a transaction or a deadline, and no gap counts as a halt. */
#ifndef BCAI_TESTS_GENERATOR_AUTHORITY_WORLD_H
#define BCAI_TESTS_GENERATOR_AUTHORITY_WORLD_H

#include "governance/elections/definition.h"
#include "tests/generator/authority/sequences.h"
#include "tests/generator/internal.h"

#define WORLD_START_MS	    (20000 * MS_DAY)
#define WORLD_PROPOSALS_MAX 8192U

struct world {
	struct sequence *sequence;
	struct dice dice;
	struct gen_guide guide;
	struct generator *gen;
	struct ledger *ledger; /* owns `g` */
	struct governance *g;
	uint64_t now_ms, block_ms, height, nonce;
	uint32_t epoch;
	bool is_sealed;
	size_t events_seen;
	struct err_text refusal; /* the latest; only in a trace */
	/* Submitted proposals. world_wait drops those that have ended. */
	uint32_t live[WORLD_PROPOSALS_MAX];
	uint32_t live_count;
	bool has_hidden_votes;
	/* Called with guide.context for each event. It must send nothing. */
	void (*observe)(void *context, const struct governance_event *e);
};

static inline uint32_t world_roll(struct world *w, uint32_t sides)
{
	return dice_roll(&w->dice, sides);
}

static inline bool world_one_in(struct world *w, uint32_t n)
{
	return dice_one_in(&w->dice, n);
}

/* Whole seconds below `ms`. */
static inline uint64_t world_span(struct world *w, uint64_t ms)
{
	return world_roll(w, (uint32_t)(ms / MS_SECOND)) * MS_SECOND;
}

static inline uint64_t world_param(const struct world *w, size_t index)
{
	return governance_params(w->g)->value[index];
}

static inline bool world_has_failed(const struct world *w)
{
	return w->sequence->violation[0] != '\0';
}

/* Initialise a cleared world. Returns a genesis with only the validator, which
 * the caller completes, and world_start frees. */
struct genesis *world_init(struct world *w, struct sequence *s);
void world_start(struct world *w, struct genesis *genesis);
void world_fini(struct world *w);

/* The next deadline, or UINT64_MAX. */
uint64_t world_next_ms(const struct world *w);
/* Step the clock through every deadline up to that time. */
void world_wait(struct world *w, uint64_t until_ms);
/* Wait while the proposal is in that state. */
void world_wait_while(struct world *w, uint32_t number,
		      enum proposal_state state);
/* Wait for the end of a proposal. Returns whether it has passed. */
bool world_wait_for_result(struct world *w, uint32_t number);
/* Returns whether the transaction was accepted. Invalidates pointers into the
 * state. */
bool world_send(struct world *w, const struct actor *signer,
		const struct payload *p);
/* Send a generated payload, and note its kinds in the sequence. */
bool world_play(struct world *w, const struct actor *signer,
		const struct payload *p);

/* Let the validator activate an upgrade that has been decided. */
void world_activate_upgrade(struct world *w);
/* Let the validator open a main chain, so that payments can be proposed. */
void world_open_chain(struct world *w);

/* The actions of a proposal that has not ended. */
struct action_list world_actions(const struct world *w, uint32_t number,
				 struct action storage[ACTIONS_MAX]);
bool world_election(const struct world *w, uint32_t number,
		    struct election_definition *out);

/* ---- trace.c ---- */

__attribute__((format(printf, 2, 3))) void trace(const struct world *w,
						 const char *format, ...);
/* Record a violation of the property, unless there is an earlier one. */
__attribute__((format(printf, 2, 3))) void violate(struct world *w,
						   const char *format, ...);
void trace_payload(const struct world *w, uint32_t account,
		   const struct payload *p);
void trace_event(const struct world *w, const struct governance_event *e);

#endif
