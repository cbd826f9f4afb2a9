/* Declarations shared by the files in this directory.
 *
 * A record that is not in the set yet reads like a record that does not exist.
 * In that case `want` is called, so the caller knows that the result is
 * invalid. */
#ifndef BCAI_ADMIN_PROVEN_INTERNAL_H
#define BCAI_ADMIN_PROVEN_INTERNAL_H

#include "admin/json/action_json.h"
#include "admin/methods/values.h"
#include "admin/proven/proven.h"
#include "governance/members/records.h"
#include "governance/records/records.h"

/* --- records.c: a missing record yields NULL data or false --- */

struct bytes records_get(const json_t *records, struct bytes key);
/* Returns true if the set has the record, or the fact that it is absent. */
bool records_has(const json_t *records, struct bytes key);
struct bytes record_at(struct proven *s, const struct governance_key *key);
struct bytes record_single(struct proven *s, uint8_t kind);
struct bytes record_numbered(struct proven *s, uint8_t kind, uint64_t number);
/* Note whether an existing record was decoded successfully. Returns `good`. */
bool record_is_read(struct proven *s, bool good);

/* The fields of record `G` that this module uses. */
struct totals {
	uint32_t accounts;
	struct power_sum eligible;
	uint64_t treasury;
	uint32_t epoch;
	uint32_t proposals, council_acts, register_acts;
};
/* Returns all zeros if the record is missing. */
struct totals record_totals(struct proven *s);
/* `settings` may be NULL. Only its parameter changes are set. The parameters
 * of version 10 and later are current only after record_params_supplement(). */
bool record_params(struct proven *s, struct governance_params *out,
		   struct settings *settings);
bool record_params_supplement(struct proven *s, struct governance_params *now,
			      struct settings *settings);
bool record_proposal(struct proven *s, struct proposal *out, uint64_t number);
/* Add the further thresholds, without which `p` can give a wrong outcome. */
void record_thresholds(struct proven *s, struct proposal *p);

/* The fields of record `A` that this module uses. Byte ranges point into the
 * record. */
struct account_view {
	uint32_t index;
	struct public_key key;
	bool excluded;
	enum member_state standing;
	uint64_t stake; /* mature */
	uint64_t reputation, reputation_epoch;
	uint64_t lot_count;
	struct reader lots; /* positioned at the first entry */
	struct bytes name;  /* NULL data: the record has no name */
	uint8_t former_count;
	struct reader former; /* positioned at the first entry */
	struct member_profile profile;
};
bool record_account(struct proven *s, struct account_view *out, uint32_t index);
/* Look up an account by its current key or any former key. */
bool record_account_of(struct proven *s, struct account_view *out,
		       const json_t *key);
/* Return the key that the account had when the network had `proposals`
 * proposals. For 0, return its first key. */
json_t *account_key_then(const struct account_view *a, uint32_t proposals);

/* --- proven.c --- */

/* Expect null for each of the optional fields `names` (NULL-terminated) that
 * the response has and the records do not support, so that an added field is a
 * mismatch. */
void expect_absent(json_t *expected, const json_t *said,
		   const char *const *names);

/* --- accounts.c --- */

/* Returns JSON null if there is no such account. */
json_t *current_key(struct proven *s, uint32_t index);
json_t *current_keys(struct proven *s, const uint32_t *list, uint32_t count);
json_t *account_name(struct proven *s, const struct account_view *a);
json_t *linked_address(struct proven *s, uint32_t account);
bool account_is_eligible(struct proven *s, const struct account_view *a);
bool counts_heads(const struct proven *s);

/* --- members.c --- */

struct registrars record_registrars(struct proven *s);
void put_member_state(json_t *o, struct proven *s, const struct account_view *a,
		      const json_t *said);

/* --- elections.c --- */

struct election_definition;

/* Decode "actions_layout" in `o`. Returns the memory that `out` borrows, which
 * the caller frees, or NULL unless the actions are an election. */
uint8_t *take_definition(struct election_definition *out, const json_t *o);
void expect_summary(json_t *o, const struct proposal *p, const json_t *said);
/* Add the winners' labels to the summary, from "actions_layout" in `o`. */
void expect_labels(json_t *o, const struct proposal *p);

/* Add "actions_layout" (proposals.c). */
void expect_layout(json_t *o, struct proven *s, const struct proposal *p,
		   const json_t *said);

/* --- hidden.c --- */

json_t *expect_plaintexts(struct proven *s, const json_t *params,
			  const json_t *said);
void expect_privacy(json_t *o, const struct proposal *p, const json_t *said);
/* Add "vote_key" and "trustees". */
void expect_trustees(json_t *o, struct proven *s, const struct proposal *p,
		     const json_t *said);

/* --- The rows of the table; see struct proven_method --- */

typedef json_t *expectation(struct proven *s, const json_t *params,
			    const json_t *said);
/* accounts.c */
expectation expect_voter, expect_holder, expect_power, expect_delegation;
/* proposals.c */
expectation expect_proposal, expect_proposal_row, expect_tally, expect_ballot,
	expect_vote_row, expect_cast_row;
/* elections.c */
expectation expect_election;
/* minutes.c */
expectation expect_proxy_row;
/* Add "minutes", and the counts to "vetoes" in `o`. */
void expect_minutes(json_t *o, struct proven *s, const struct proposal *p,
		    const json_t *said);
/* token_power.c */
expectation expect_reading, expect_token_holder;
/* The total of a vote that would open now, on any network. */
struct power_sum record_eligible(struct proven *s);
/* The mature stake, or a holder's current power (SPEC token-power 7). Returns
 * false, with 0, for a holder whose power is unknown. */
bool record_stake(struct proven *s, uint64_t *out,
		  const struct account_view *a);
/* The scale of that amount. SPEC token-power 3.1. */
uint8_t record_stake_scale(struct proven *s, const struct account_view *a);
uint64_t record_byte_limit(struct proven *s, const struct account_view *a,
			   const struct governance_params *params);
/* Add "token", from the genesis. */
void expect_token(json_t *o, const struct proven *s, const json_t *said);
/* meetings.c */
expectation expect_meeting, expect_meeting_row;
/* offices.c */
expectation expect_offices;
/* settings.c */
expectation expect_network, expect_param, expect_stats, expect_chain,
	expect_council, expect_council_act, expect_council_row;
/* members.c */
expectation expect_member, expect_member_row, expect_registrars,
	expect_register_act, expect_register_row;

/* Returns true if the fields title, description and actions_layout of `said`
 * have the hashes in the proposal's record. */
bool proposal_has_contents(const struct proposal *p, const json_t *said);
/* Add the title, description and actions, as far as they are proven. */
void expect_contents(json_t *o, struct proven *s, const struct proposal *p,
		     const json_t *said);
/* Return the number, id, type, state, reason, title and actions. */
json_t *expect_heading(struct proven *s, const struct proposal *p,
		       const json_t *said);

static inline struct token_unit proven_token_unit(const struct proven *s)
{
	return s->head ? token_unit_of(&s->head->token) : TOKEN_UNIT_UNKNOWN;
}

#endif
