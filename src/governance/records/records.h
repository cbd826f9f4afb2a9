/* The keys and record layouts of governance state.
 *
 * Fixed layouts written with base/bytes, for this folder, and for those who
 * read one record by itself: a query that wants texts, a proof that wants a
 * ballot. doc/spec/governance.md, "Records", states the bytes. */
#ifndef BCAI_GOVERNANCE_RECORDS_H
#define BCAI_GOVERNANCE_RECORDS_H

#include "crypto/sign.h"
#include "governance/delegation/edges.h"
#include "governance/proposals/actions.h"
#include "governance/proposals/proposal.h"

#define GOVERNANCE_KEY_BYTES_MAX 33
/* An account with a version for each of the most votes that may be open, or a
 * proposal's texts or actions. */
#define GOVERNANCE_RECORD_BYTES_MAX                                            \
	(8u + LIMIT_TITLE_BYTES + LIMIT_DESCRIPTION_BYTES)
_Static_assert(ACTIONS_BYTES_MAX <= GOVERNANCE_RECORD_BYTES_MAX,
	       "texts are the longest");

enum governance_record {
	RECORD_SUPPLEMENT = '0',    /* -: parameters that F omits; before F */
	RECORD_THRESHOLDS = '1',    /* number(4): further sets of a vote */
	RECORD_REVIEW = '2',	    /* number(4): of a list vote */
	RECORD_ROLL = '3',	    /* - */
	RECORD_RECENT = '4',	    /* number(4) page(4): its recent voters */
	RECORD_MEETING = '5',	    /* number(4) */
	RECORD_ITEM_TERMS = '6',    /* number(4): of a meeting's items */
	RECORD_GAP = '7',	    /* - */
	RECORD_ACCOUNT = 'A',	    /* index(4) */
	RECORD_BALLOT = 'B',	    /* number(4) index(4) */
	RECORD_CARRIED = 'C',	    /* number(4) index(4) */
	RECORD_EDGES = 'D',	    /* index(4): delegations of that account */
	RECORD_CHAIN_BATCH = 'E',   /* chain(8) nonce(8) */
	RECORD_PARAMS = 'F',	    /* -: before all that depends on them */
	RECORD_GLOBALS = 'G',	    /* - */
	RECORD_CHAIN = 'H',	    /* chain(8); 0: the validators that sign */
	RECORD_OUTCOME = 'I',	    /* index(4) */
	RECORD_WITHDRAWAL = 'J',    /* number(4) */
	RECORD_PUBLIC_KEY = 'K',    /* public key(32) */
	RECORD_LINK = 'M',	    /* index(4): that account's address */
	RECORD_ANCHOR = 'O',	    /* height(8) */
	RECORD_PROPOSAL = 'P',	    /* number(4) */
	RECORD_ACT = 'Q',	    /* act(4) */
	RECORD_REASON = 'R',	    /* number(4): why cancelled */
	RECORD_SETTINGS = 'S',	    /* - */
	RECORD_CHAIN_DEPOSIT = 'T', /* chain(8) sequence(8) */
	RECORD_REPLAYS = 'U',	    /* -: used nonces that came again */
	RECORD_VETO = 'V',	    /* number(4) index(4) */
	RECORD_WATCH = 'W',   /* number(4): what detectors keep of a vote */
	RECORD_TEXTS = 'X',   /* number(4) */
	RECORD_ACTIONS = 'Y', /* number(4): when it has any */
	RECORD_ALERT = 'Z',   /* alert(4) */
	RECORD_REGISTER_ACT = 'a', /* act(4) */
	RECORD_CLOSED = 'b',	   /* number(4): in place of its ballots */
	RECORD_CLAIM = 'c', /* index(4): that account's claim on the vault */
	RECORD_CANDIDATE = 'd', /* index(4): what that node said of itself */
	RECORD_TERM = 'e',   /* epoch(4): its validators; of 0: the genesis */
	RECORD_HOLDER = 'f', /* index(4): of a token's holder */
	RECORD_REGISTRARS = 'g',   /* - */
	RECORD_VOTERS = 'h',	   /* number(4) page(4): of a closed vote */
	RECORD_READING = 'i',	   /* epoch(4): of the token */
	RECORD_NAMED = 'j',	   /* -: the named trustees */
	RECORD_TRUSTEES = 'k',	   /* number(4): of a hidden vote */
	RECORD_PROGRESS = 'l',	   /* number(4): of an election */
	RECORD_COUNT_TERMS = 'm',  /* number(4): of an election */
	RECORD_PART_HASHES = 'n',  /* number(4): replaces its parts */
	RECORD_OFFENCE = 'o',	   /* index(4): the evidence against it */
	RECORD_PRESENCE = 'p',	   /* -: which validators were seen, and when */
	RECORD_OFFICE = 'q',	   /* slot(4) */
	RECORD_ROTATION = 'r',	   /* chain(8) epoch(8): its next members */
	RECORD_POWER_PAGE = 's',   /* number(8) */
	RECORD_PART = 't',	   /* number(4) index(4): of a secret vote */
	RECORD_POWER_STATUS = 'u', /* - */
	RECORD_MINUTES = 'v',	   /* number(4) */
	RECORD_ANCHORS_SUMMARY = 'w', /* page(4): replaces its anchors */
	RECORD_TEXTS_SUMMARY = 'x',   /* number(4): replaces its texts */
	RECORD_ANCHOR_PAGE = 'y',     /* page(4): stored, never in the state */
	RECORD_COUNT_RESULT = 'z',    /* number(4): likewise */
};

struct governance_key {
	uint8_t data[GOVERNANCE_KEY_BYTES_MAX];
	size_t size;
};

/* Does the key's first byte name a record of this folder? */
bool governance_owns_key(struct bytes key);

void governance_key_account(struct governance_key *out, uint32_t account);
void governance_key_ballot(struct governance_key *out, uint32_t proposal,
			   uint32_t account);
void governance_key_carried(struct governance_key *out, uint32_t proposal,
			    uint32_t account);
/* What the keys of a vote's records of that kind begin with. */
void governance_key_vote(struct governance_key *out,
			 enum governance_record kind, uint32_t proposal);
void governance_key_part(struct governance_key *out, uint32_t proposal,
			 uint32_t index);
void governance_key_closed(struct governance_key *out, uint32_t proposal);
void governance_key_voters(struct governance_key *out, uint32_t proposal,
			   uint32_t page);
/* A page of the accounts whose votes are recent. */
void governance_key_recent(struct governance_key *out, uint32_t proposal,
			   uint32_t page);
void governance_key_edges(struct governance_key *out, uint32_t account);
/* Of a record that there is once: globals, parameters, settings. */
void governance_key_single(struct governance_key *out,
			   enum governance_record kind);
void governance_key_public_key(struct governance_key *out,
			       const struct public_key *key);
void governance_key_proposal(struct governance_key *out, uint32_t proposal);
void governance_key_reason(struct governance_key *out, uint32_t proposal);
void governance_key_act(struct governance_key *out, uint32_t act);
void governance_key_register_act(struct governance_key *out, uint32_t act);
void governance_key_veto(struct governance_key *out, uint32_t proposal,
			 uint32_t account);
void governance_key_texts(struct governance_key *out, uint32_t proposal);
void governance_key_actions(struct governance_key *out, uint32_t proposal);
void governance_key_watch(struct governance_key *out, uint32_t proposal);
void governance_key_alert(struct governance_key *out, uint32_t alert);
void governance_key_term(struct governance_key *out, uint32_t epoch);
void governance_key_candidate(struct governance_key *out, uint32_t account);
void governance_key_offence(struct governance_key *out, uint32_t account);
void governance_key_link(struct governance_key *out, uint32_t account);
void governance_key_chain(struct governance_key *out, uint64_t chain);
void governance_key_chain_batch(struct governance_key *out, uint64_t chain,
				uint64_t nonce);
void governance_key_rotation(struct governance_key *out, uint64_t chain,
			     uint64_t epoch);
void governance_key_anchor(struct governance_key *out, uint64_t height);
void governance_key_chain_deposit(struct governance_key *out, uint64_t chain,
				  uint64_t sequence);
void governance_key_withdrawal(struct governance_key *out, uint32_t number);
void governance_key_outcome(struct governance_key *out, uint32_t index);

/* As stored under RECORD_BALLOT. */
struct ballot_record {
	enum choice choice;
	uint8_t changes;   /* how often it was replaced */
	uint32_t position; /* among the proposal's ballots, from 0 */
	uint64_t nonce;	   /* of the transaction that carried it */
	uint64_t height;   /* of the block that holds that */
	uint64_t tokens;   /* what the account had at the snapshot */
	uint64_t reputation;
	struct bytes reason;
	struct bytes marks; /* in an election; see voting/marks.h */
	/* In a hidden vote, also after opening: a struct encrypted_ballot and
	 * the account that signed it. Otherwise empty and 0. */
	struct bytes encrypted;
	uint32_t signer;
	bool spoiled; /* opened, and counted as an abstention */
};

/* As stored under RECORD_EDGES. */
struct edges_record {
	uint32_t last_serial; /* the youngest edge that ever was */
	uint32_t change_epoch;
	uint32_t changes;
	uint32_t count;
	/* Ascending by serial; principals and links are not set. */
	struct edge edge[EDGES_KEPT_MAX];
};

/* Each: ERR_DATA_DAMAGED when the bytes are not such a record. Lent parts
 * point into `value`. */
enum err ballot_record_read(struct ballot_record *out,
			    struct bytes value) MUST_USE;
/* What a voter carries for others, before any cap. */
enum err carried_record_read(struct power *out, struct bytes value) MUST_USE;
enum err edges_record_read(struct edges_record *out,
			   struct bytes value) MUST_USE;
/* Number and proposer are set; nothing outside the record is checked. */
enum err proposal_record_read(struct proposal *out, uint32_t number,
			      struct bytes value) MUST_USE;
enum err texts_record_read(struct bytes *title, struct bytes *description,
			   struct bytes value) MUST_USE;
enum err reason_record_read(struct bytes *reason, struct bytes value) MUST_USE;
enum err veto_record_read(uint8_t *place, struct bytes *reason,
			  struct bytes value) MUST_USE;

void ballot_record_write(struct writer *w, const struct ballot_record *b);
void carried_record_write(struct writer *w, const struct power *p);
void edges_record_write(struct writer *w, const struct edges_record *e);
/* The part of a record that is a tally; sums beyond the limits are bad. The
 * sum of CHOICE_HIDDEN is not included. */
void power_write(struct writer *w, const struct power *p);
void power_read(struct reader *r, struct power *p);
void tally_write(struct writer *w, const struct tally *t);
void tally_read(struct reader *r, struct tally *t);

void proposal_record_write(struct writer *w, const struct proposal *p);
void texts_record_write(struct writer *w, struct bytes title,
			struct bytes description);
void reason_record_write(struct writer *w, struct bytes reason);
/* `place`: among the proposal's vetoes, from 0. */
void veto_record_write(struct writer *w, uint8_t place, struct bytes reason);

#endif
