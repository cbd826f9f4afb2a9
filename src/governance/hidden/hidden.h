/* The trustees of a hidden vote and their progress: the record, its queries,
 * and the message that a trustee owes. The mode and the key are in the
 * proposal's own record. SPEC hidden-votes 4 and 6. */
#ifndef BCAI_GOVERNANCE_HIDDEN_HIDDEN_H
#define BCAI_GOVERNANCE_HIDDEN_HIDDEN_H

#include "base/error.h"
#include "crypto/decryption.h"
#include "crypto/dkg.h"
#include "crypto/shuffle.h"
#include "governance/payload.h"

struct governance;

/* Stored. */
enum hidden_phase {
	HIDDEN_WAITING = 1, /* for the start of key generation */
	HIDDEN_COMMIT = 2,
	HIDDEN_DEAL = 3,
	HIDDEN_CONFIRM = 4,
	HIDDEN_KEYED = 5, /* until voting ends */
	HIDDEN_SHARES = 6,
	HIDDEN_OPENING = 7,
	HIDDEN_ENDED = 8, /* trustees can erase their seeds */
	/* A secret vote has these in place of HIDDEN_SHARES. */
	HIDDEN_QUEUED = 9,
	HIDDEN_TURN = 10, /* the step is free, or its rows are arriving */
	HIDDEN_VERIFYING = 11,
};

/* Stored. */
enum trustee_fault {
	TRUSTEE_SOUND = 0,
	TRUSTEE_ABSENT = 1, /* it missed a deadline, or lost its seed */
	TRUSTEE_BARRED = 2, /* it sent a false message */
};

/* The last accepted message of a trustee in this attempt. Stored. */
enum trustee_sent {
	SENT_NOTHING = 0,
	SENT_COMMIT = 1,
	SENT_DEAL = 2,
	SENT_CONFIRMATION = 3,
	SENT_SHARE = 4,
};

/* The field `from` of an EVENT_TRUSTEE. */
enum trustee_event {
	TRUSTEE_EVENT_ATTEMPT = 1, /* key generation began, or began again */
	TRUSTEE_EVENT_KEY = 2,
	TRUSTEE_EVENT_ABSENT = 3,
	TRUSTEE_EVENT_BARRED = 4,
	TRUSTEE_EVENT_OPENING = 5, /* enough shares are public */
	TRUSTEE_EVENT_SHUFFLED = 6,
	TRUSTEE_EVENT_DECRYPTED = 7,
	TRUSTEE_EVENT_ABANDONED = 8, /* a turn */
	TRUSTEE_EVENT_LOST = 9,	     /* a seed */
};

/* Stable names; NULL for other numbers, and for TRUSTEE_SOUND. */
const char *hidden_phase_name(uint32_t phase);
const char *trustee_fault_name(uint32_t fault);
const char *trustee_event_name(uint32_t event);

struct trustee {
	uint32_t account;
	struct public_key key;
	uint8_t number; /* in this attempt, from 1; 0 if it was removed */
	enum trustee_fault fault;
	enum trustee_sent sent;
	struct schnorr_proof confirmation;
	struct group_scalar share;
	uint8_t abandoned; /* turns of a secret vote */
};

/* The most steps of a secret vote, and one more for its plaintexts. */
#define SECRET_ROW_LISTS (2 * DKG_THRESHOLD_MAX + 1)

union turn_head {
	struct shuffle_head shuffle;
	struct decryption_row decryption; /* of decryption_tie_base() */
};

/* The shuffles and decryptions of a secret vote; see secret.h. All zeros until
 * it enters the state `decrypting`, and in a sealed vote. */
struct mix {
	uint32_t ballots;
	uint8_t step; /* the current step; all earlier steps are verified */
	uint64_t received; /* a bit for each part of the current turn */
	uint32_t verified; /* rows of the current turn */
	struct {
		uint8_t trustee; /* its number; 0 if the step is free */
		union turn_head head;
	} steps[SECRET_ROW_LISTS];
	struct shuffle_cursor cursor; /* of a shuffle with verified rows */
};

/* As stored under RECORD_TRUSTEES. */
struct hidden_vote {
	enum hidden_phase phase;
	uint64_t deadline_ms; /* 0 unless it waits for its time or for trustees
			       */
	uint32_t opened;      /* ballots, and so the position of the next one */
	uint32_t spoiled;     /* of those */
	uint8_t credit;	      /* granted work that was too little for a row */
	uint8_t count;	      /* of the trustees chosen; 0 before that */
	struct trustee trustees[DKG_TRUSTEES_MAX];
	/* The current attempt. The dealt shares are zeros after the end, and so
	 * are all messages if no key was made. */
	struct dkg dkg;
	struct mix mix;

	struct group_scalar secret; /* not stored; derived for HIDDEN_OPENING */
};

#define HIDDEN_RECORD_BYTES_MAX sizeof(struct hidden_vote)

void hidden_record_write(struct writer *w, const struct hidden_vote *v);
/* Checks the structure, and verifies no proof. Fails with ERR_DATA_DAMAGED. */
MUST_USE enum err hidden_record_read(struct hidden_vote *out,
				     struct bytes value);

/* NULL unless the proposal is a hidden vote that has been submitted. Valid for
 * the lifetime of the state. */
const struct hidden_vote *governance_hidden_vote(const struct governance *g,
						 uint32_t number);

/* The trustee with that key, also if it was removed; or NULL. */
const struct trustee *hidden_trustee(const struct hidden_vote *v,
				     const struct public_key *key);
/* The step that the vote awaits from the trustee, or 0. A complaint can take
 * the place of TRUSTEE_CONFIRM. TRUSTEE_HEAD means that the trustee may begin a
 * turn, and TRUSTEE_ROWS that it has begun one; see turn.h. */
enum trustee_step hidden_awaited_step(const struct hidden_vote *v,
				      const struct trustee *t);
/* Whether the trustee has committed to a seed that the vote may still need. */
bool hidden_can_report_loss(const struct hidden_vote *v,
			    const struct trustee *t);
/* The trustees without a fault. The vote needs dkg.threshold of them. */
uint32_t hidden_sound_trustees(const struct hidden_vote *v);
/* Combine the published shares. Returns false if there are too few. */
bool hidden_secret_key(struct group_scalar *out, const struct hidden_vote *v);

#define TRUSTEE_MESSAGE_BYTES sizeof(struct dkg_deal)

/* Make the message that proposal `number` awaits from the trustee, from its
 * seed for this attempt. The payload borrows `room`. A share opens the ballots,
 * so `v` must come from finalised state.
 *
 * ERR_WRONG_STATE  no message is awaited, or only a turn
 * ERR_KEY_DAMAGED  the trustee has committed to another seed */
MUST_USE enum err hidden_make_message(struct payload_trustee *out,
				      uint8_t room[TRUSTEE_MESSAGE_BYTES],
				      const struct hidden_vote *v,
				      uint32_t number, const struct trustee *t,
				      const struct group_seed *seed,
				      struct err_text *text);

/* The part of a hidden ballot that a public ballot does not have. */
struct hidden_ballot {
	struct encrypted_ballot encrypted;
	/* The voter's own power, because the snapshot is gone at opening. */
	uint64_t tokens, reputation;
	uint32_t signer;
	bool spoiled;
};

/* For the ballot that governance_ballot_at returns; NULL in a public vote. */
const struct hidden_ballot *governance_hidden_ballot(const struct governance *g,
						     uint32_t number,
						     uint32_t position);

#endif
