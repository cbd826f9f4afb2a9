/* The state of voting power from a token, and the functions that the rest of
 * governance calls. Only governance/internal.h includes this header. */
#ifndef BCAI_GOVERNANCE_POWER_STATE_H
#define BCAI_GOVERNANCE_POWER_STATE_H

#include "governance/governance.h"
#include "governance/power/key_index.h"
#include "governance/power/power.h"
#include "governance/voting/closing.h"

struct entry;

struct reading_entry {
	struct reading reading;
	uint32_t votes; /* open votes that use it */
	bool changed;
};

struct page_entry {
	struct power_page page;
	bool changed;
	bool stored; /* the state has its record */
};

struct token_power {
	struct power_token token;
	struct power_status status; /* has the lengths of the lists below */
	struct power_sum total;	    /* the base of the newest reading */
	uint32_t open_votes;
	bool has_lost_reading; /* that an open period may use */

	struct reading_entry *readings; /* Owned; ascending by epoch. */
	struct page_entry *pages;	/* Owned; ascending by number. */
	struct key_index keys;		/* current and retired voting keys */

	/* Records to write or remove at the end of the block. */
	struct number_queue changed_holders;  /* 1 + account */
	struct number_queue changed_readings; /* 1 + index */
	struct public_key *changed_keys;      /* Owned. */
	uint32_t changed_key_count;
	uint64_t *closed_pages; /* Owned. */
	uint32_t closed_page_count;
	bool status_changed;

	struct power_status loaded; /* the stored status, while loading */
	uint32_t loaded_keys;
	bool has_loaded;
};

/* Make room for one more element in a list that has `count` elements and that
 * grows only through this function. */
void *power_list_grow(void *list, uint32_t count, size_t element_size);

/* ---- readings.c ---- */

void power_fini(struct governance *g);
struct reading_entry *reading_find(const struct governance *g, uint32_t epoch);
/* The token with the unit of that reading. */
struct power_token reading_token(const struct governance *g, uint32_t epoch);
/* Append a reading that is newer than all others. */
struct reading_entry *reading_add(struct governance *g,
				  const struct reading *reading);
void reading_changed(struct governance *g, struct reading_entry *entry);
/* Raise the base of the reading and of its open votes to its attested sum. */
void reading_cover_attested(struct governance *g, uint32_t epoch);
void reading_mark_lost(struct governance *g, uint32_t epoch);
/* The snapshot_epoch of a vote that opens now. */
uint32_t power_snapshot_epoch(const struct governance *g);
/* The number of offices with open nominations whose reading is in the range. */
uint32_t power_count_nominations(const struct governance *g, uint32_t first,
				 uint32_t last);
/* Fix the reading of a period of nominations or of shortlisting. */
void power_nominations_opened(const struct governance *g, struct entry *e);
void power_vote_opened(struct governance *g, struct entry *e);
void power_vote_ended(struct governance *g, const struct entry *e);

/* ---- holders.c ---- */

void entry_settle(struct governance *g, uint32_t reading,
		  const struct power_entry *entry);
/* Whether the key is a holder's voting key or has the form of an address. */
bool power_reserves_key(const struct governance *g,
			const struct public_key *key);

/* ---- pages.c ---- */

enum err power_page_check(const struct governance *g,
			  const struct governance_context *ctx,
			  const struct payload_power_page *p,
			  struct err_text *text);
void power_page_apply(struct governance *g,
		      const struct governance_context *ctx,
		      const struct payload_power_page *p);
enum err power_confirm_check(const struct governance *g,
			     const struct governance_context *ctx,
			     const struct payload_power_confirm *c,
			     struct err_text *text);
void power_confirm_apply(struct governance *g,
			 const struct governance_context *ctx,
			 const struct payload_power_confirm *c);
/* Close the pages that have expired or that belong to former validators. */
void pages_advance(struct governance *g);
/* Whether the account is in the running validator set. `seat` may be NULL. */
bool power_seat_of(const struct governance *g, uint32_t account,
		   uint32_t *seat);
/* Whether a quorum has confirmed this bit. */
bool page_has_quorum(const struct governance *g, const struct power_page *page,
		     uint32_t index);

/* ---- outage.c ---- */

/* Extend open periods during an outage. Call at the start of a block. */
void outage_advance(struct governance *g);
/* Call after a submission, and after a shortlisting period or a vote has begun.
 */
void outage_note_opening(struct governance *g, struct entry *e);
/* The time at which the proposal's deadline `due_ms` takes effect. It is later
 * for a period that still needs a probe from after its end. */
uint64_t outage_deadline_ms(const struct governance *g, const struct entry *e,
			    uint64_t due_ms);
/* Postpone the opening of a vote if the newest reading is too old or lost.
 * Returns whether it did. */
bool outage_postpone(struct governance *g, struct entry *e);
/* Whether a proposal that is due waits for a probe or for a newer reading. */
bool outage_delays_opening(const struct governance *g,
			   const struct proposal *p);
/* Cancel one open period whose reading is lost, or whose outage has reached
 * power.hold_max_ms. Returns whether it did. */
bool outage_cancel_lost(struct governance *g);
/* Record that a probe of that time has settled. */
void outage_note_probe(struct governance *g, uint64_t created_ms);

/* ---- power_rules.c: each check passes on a network without a token ---- */

enum err power_check_sender(const struct governance *g, uint32_t account,
			    const struct payload *p, struct err_text *text);
enum err power_check_action(const struct governance *g, const struct action *a,
			    struct err_text *text);
/* Only with a token: whether the account's current power is at least `least`.
 */
enum err power_check_current(const struct governance *g, uint32_t account,
			     uint64_t least, struct err_text *text);
/* The same for its power in the reading of the nominations of `p`. */
enum err power_check_nominating(const struct governance *g, uint32_t account,
				const struct proposal *p, uint64_t least,
				struct err_text *text);
/* Only with a token: the reason why the account cannot vote on `p`. */
enum err power_refuse_voter(const struct governance *g, uint32_t account,
			    const struct proposal *p, struct err_text *text);
/* The account's byte budget, if the general limit is `limit`. */
uint64_t power_byte_limit(const struct governance *g, uint32_t account,
			  uint64_t limit);

/* ---- power_store.c ---- */

/* Write the changed records. Returns false if the budget ran out first. */
bool power_flush_some(struct governance *g, const struct closing_host *host,
		      uint32_t budget);
/* Load a RECORD_PUBLIC_KEY whose key is not an account key. */
bool power_load_key(struct governance *g, const struct public_key *key,
		    uint32_t account);
enum err power_load(struct governance *g, struct reader *key,
		    struct bytes value, struct err_text *text);
bool power_load_finish(struct governance *g);

#endif
