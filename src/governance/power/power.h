/* Voting power from a token on an EVM chain: queries of the state, and decoders
 * of single records. The rules are in doc/spec/token-power.md.
 *
 * Pointers that a query returns are valid until the state changes. Every query
 * may be called on a network without a token, and then finds nothing. */
#ifndef BCAI_GOVERNANCE_POWER_POWER_H
#define BCAI_GOVERNANCE_POWER_POWER_H

#include "governance/offices/rules.h"
#include "governance/power/form.h"
#include "governance/records/records.h"

struct governance;
struct proposal;

/* Set the token of the genesis, before any record is loaded. */
void governance_set_token(struct governance *g,
			  const struct power_token *token);
/* NULL if voting power does not come from a token. */
const struct power_token *governance_token(const struct governance *g);

/* ---- Readings ---- */

struct reading {
	uint32_t epoch; /* of governance; identifies it, and can be 0 */
	struct reading_point point;
	uint64_t attested; /* sum of the power attested so far */
	uint32_t holders;  /* with attested power, including zero */
	bool is_lost;
};

/* Whether validators should propose a reading at this time. */
bool governance_reading_is_due(const struct governance *g, uint64_t now_ms);
/* Returns NULL if the epoch has no reading. An opened proposal uses the reading
 * of its snapshot_epoch. */
const struct reading *governance_reading(const struct governance *g,
					 uint32_t epoch);
const struct reading *governance_newest_reading(const struct governance *g);
/* Whether the proposal's snapshot_epoch names a reading: that of its vote, or
 * before then that of its nominations. Only for a network with a token. */
bool proposal_has_reading(const struct proposal *p);
/* The start of a governance epoch, assuming the current length of epochs. */
uint64_t governance_epoch_start_ms(const struct governance *g, uint32_t epoch);
/* The governance epoch of a block at this time. */
uint32_t power_epoch_at(const struct governance *g, uint64_t now_ms);
/* Whether an open vote or open nominations use the reading. */
bool governance_reading_is_probed(const struct governance *g, uint32_t epoch);
/* Whether it is one of the two newest readings, or that of an open vote or of
 * open nominations. */
bool governance_reading_is_live(const struct governance *g, uint32_t epoch);
/* The live readings, newest first. Returns NULL after the last one. */
const struct reading *governance_live_reading(const struct governance *g,
					      uint32_t index);

/* ---- Holders ---- */

#define HOLDER_RETIRED_KEYS 8U /* and one more while revoked */
/* A transaction may be valid for this long after the time of its block, and a
 * replaced key stays reserved for as long. */
#define HOLDER_RETIRED_MS (LIMIT_VALIDITY_MS + MS_HOUR)
#define HOLDER_POWERS_MAX (LIMIT_VOTES_OPEN + OFFICES_MAX + 2U)
/* The byte budget of a holder below proposal.min_stake. */
#define HOLDER_BYTES_PER_EPOCH (16U << 10)

struct holder_power {
	uint32_t reading;
	uint64_t power;
};

struct retired_key {
	struct public_key key;
	uint64_t retired_ms;
};

struct holder {
	struct public_key key; /* the voting key */
	uint64_t issued_s;     /* of its grant */
	uint32_t retired_count;
	uint32_t power_count;
	struct retired_key *retired; /* Owned; oldest first. */
	struct holder_power *powers; /* Owned; ascending by reading. */
};

/* A revocation puts the account key, which never signs, in place of the voting
 * key. */
static inline bool holder_is_revoked(const struct holder *holder)
{
	return holder_account_address(NULL, &holder->key);
}

static inline uint64_t holder_expires_ms(const struct holder *holder)
{
	return (holder->issued_s + GRANT_LIFETIME_S) * MS_SECOND;
}

/* Returns false if the holder has no attested power in that reading. Power in a
 * reading that is no longer live can disappear. */
bool holder_power_in(const struct holder *holder, uint32_t reading,
		     uint64_t *out);

/* NULL unless a grant for the account has settled. governance_find_account
 * finds the account by its voting key, a retired key or its account key. */
const struct holder *governance_holder(const struct governance *g,
				       uint32_t account);
/* The same by address. `account` may be NULL. */
const struct holder *governance_find_holder(const struct governance *g,
					    uint32_t *account,
					    const struct evm_address *address);
/* The power that counts for proposing and naming: the account's power in the
 * newest reading, or else in the one before. Returns false if neither is
 * attested. */
bool governance_current_power(const struct governance *g, uint32_t account,
			      uint64_t *out);
/* The reading of that power, or NULL. */
const struct reading *governance_current_reading(const struct governance *g,
						 uint32_t account);
/* The least power with which an entry creates an account at this time. */
uint64_t governance_holder_minimum(const struct governance *g, uint64_t now_ms);

/* Whether the key may sign for the holder's account at this time. Returns
 * ERR_KEY_REPLACED or ERR_GRANT_EXPIRED. */
enum err holder_check_key(const struct holder *holder,
			  const struct public_key *key, uint64_t now_ms,
			  struct err_text *text) MUST_USE;

/* Check an entry against the state, as settling it would. Verifies no
 * signature. Returns ERR_NO_READING, ERR_POWER_UNKNOWN (a new address needs a
 * grant), ERR_GRANT_EXPIRED, ERR_GRANT_OUTDATED, ERR_KEY_IN_USE, ERR_KEY_RATE,
 * ERR_BELOW_MINIMUM_STAKE, ERR_TOO_MANY_ACCOUNTS or ERR_ABOVE_SUPPLY. An entry
 * that has already taken effect returns ERR_OK. */
enum err governance_check_entry(const struct governance *g, uint32_t reading,
				const struct power_entry *entry,
				uint64_t now_ms,
				struct err_text *text) MUST_USE;

/* ---- Pages ---- */

struct power_page {
	uint64_t number; /* from 1; never reused, so it identifies the data */
	uint64_t created_ms;
	enum page_kind kind;
	uint32_t reading; /* of PAGE_READING: the epoch that it would get */
	uint32_t sponsor; /* index in the running validator set */
	uint32_t count;	  /* of bits */
	uint32_t seats;
	struct page_bits *confirmed; /* Owned; by validator index. */
	struct page_bits settled;
	uint8_t *data; /* Owned. */
	size_t size;
};

/* The open pages, oldest first. Returns NULL after the last one. */
const struct power_page *governance_page_at(const struct governance *g,
					    uint32_t index);
/* NULL unless the page is open. */
const struct power_page *governance_page(const struct governance *g,
					 uint64_t number);
/* The bits that have not settled and that this validator has not confirmed.
 * Returns false if there are none. */
bool page_unconfirmed(struct page_bits *out, const struct power_page *page,
		      uint32_t seat);

/* ---- Totals and outages ---- */

struct power_status {
	uint64_t last_page; /* the highest number so far */
	uint64_t alive_ms;  /* when the endpoints were last known to work */
	uint64_t held_ms;   /* open votes are extended up to this time */
	uint32_t new_epoch;
	uint32_t new_holders; /* created in new_epoch */
	uint32_t readings;
	uint32_t holders;
	uint32_t pages;
};

/* NULL without a token. */
const struct power_status *governance_power_status(const struct governance *g);
/* The time from which validators should send a probe, or 0 if neither a vote
 * nor nominations are open. */
uint64_t governance_probe_due_ms(const struct governance *g);
/* The latest end of an open vote or of nominations that is not after `time_ms`,
 * or 0. The calls for a probe of that time must not be older. */
uint64_t governance_passed_end_ms(const struct governance *g, uint64_t time_ms);
/* Whether probes are needed, and none has settled for power.outage_ms. */
bool governance_power_is_out(const struct governance *g, uint64_t now_ms);

/* ---- Records ---- */

void governance_key_reading(struct governance_key *out, uint32_t epoch);
void governance_key_holder(struct governance_key *out, uint32_t account);
void governance_key_page(struct governance_key *out, uint64_t number);

/* Each returns ERR_DATA_DAMAGED if the bytes are not such a record, and then
 * leaves nothing to free. */
enum err reading_record_read(struct reading *out, uint32_t epoch,
			     struct bytes value) MUST_USE;
enum err holder_record_read(struct holder *out, struct bytes value) MUST_USE;
enum err page_record_read(struct power_page *out, uint64_t number,
			  struct bytes value) MUST_USE;
enum err power_status_record_read(struct power_status *out,
				  struct bytes value) MUST_USE;
void holder_fini(struct holder *holder);
void page_fini(struct power_page *page);
/* Give a page without data a copy of `data`. */
void page_set_data(struct power_page *page, struct bytes data);

void reading_record_write(struct writer *w, const struct reading *reading);
void holder_record_write(struct writer *w, const struct holder *holder);
void page_record_write(struct writer *w, const struct power_page *page);
void power_status_record_write(struct writer *w,
			       const struct power_status *status);

#endif
