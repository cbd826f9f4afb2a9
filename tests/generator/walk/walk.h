/* A seeded history of generated transactions, applied to twin ledgers. It takes
 * the place of consensus: it chooses block times, proposers and epoch ends, and
 * delays, repeats and loses transactions. */
#ifndef BCAI_TESTS_GENERATOR_WALK_WALK_H
#define BCAI_TESTS_GENERATOR_WALK_WALK_H

#include "tests/generator/generator.h"

#include <stdio.h>

#define WALK_PROTOCOL_MIN 8U

struct walk_options {
	uint64_t seed; /* also selects the preset and the protocol version */
	uint32_t protocol_max;
	/* Few transactions and no halts, with checks of the generator's
	 * guarantees for real nodes. */
	bool live_nodes;
	bool token;  /* as in struct generator_options; overrides the seed's
			choices */
	FILE *trace; /* may be NULL */
	bool lost_releases; /* as in struct generator_options, with more gaps */
	uint32_t successors; /* networks that follow the first; not with a trace
			      */
};

/* Sets of kinds, in which kind k is WALK_BIT(k). */
#define WALK_BIT(kind) (UINT64_C(1) << (kind))
struct walk_kinds {
	uint64_t payloads, actions, register_acts;
};

/* Totals over any number of walks. Start from {0}. */
struct walk_totals {
	struct walk_kinds effective; /* succeeded, executed or done */
	struct walk_kinds forbidden; /* refused by a rule of the preset */
	uint32_t transactions, successes, executions;
	uint32_t halts, timing_changes, validator_changes, upgrades;
	uint32_t gaps, lost_seeds;
	uint32_t inherited_acts;
	uint32_t inferred_replacements; /* walks; see twins.h */
	/* Releases in lost blocks, and reports with an uncovered rest. */
	uint32_t matched_releases, unmatched_releases, debited_releases;
	uint32_t decryptions, trustee_failures; /* of hidden votes */
	uint32_t secret_decryptions, abandoned_turns;
	uint32_t shortlist_endorsements;
	uint32_t shortlisted_votes; /* opened after a shortlisting period */
	uint32_t early_checkpoints;
	uint32_t protections; /* enabled by a vote */
	/* Votes that opened: on authority, while founding, and with accounts
	 * outside the base. */
	uint32_t authority_votes, founding_votes, reduced_bases;
	uint32_t short_votes, second_calls;
	uint32_t list_elections, pending_ballots, ended_access;
	uint32_t lost_with_reading;			  /* proposals */
	uint32_t run_offs, replacements, general_appeals; /* executed */
	uint32_t final_results, cancelled_results;	  /* that had waited */
	uint32_t founder_definitions, founder_appointments;
	uint64_t meeting_events; /* a set of enum meeting_event */
	uint32_t closed_items;	 /* that a chair closed */
	/* Items that opened. */
	uint32_t amendments, repeated_items, all_seat_elections;
};

static inline enum preset walk_preset(uint64_t seed)
{
	return (enum preset)(seed % PRESET_COUNT);
}

/* A failure prints the seed and aborts. */
void walk_run(struct walk_totals *totals, const struct walk_options *options);

#endif
