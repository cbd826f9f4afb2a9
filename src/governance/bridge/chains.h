/* What the files about EVM chains share; inside this folder. */
#ifndef BCAI_GOVERNANCE_CHAINS_H
#define BCAI_GOVERNANCE_CHAINS_H

#include "governance/bridge/mainchain.h"
#include "governance/records/retired.h"
#include "governance/payload.h"
#include "governance/proposals/deadlines.h"

struct entry;
struct action_close_chain;
struct action_reconcile;

#define LIMIT_CHAINS	    4u /* open ones; and not open ones of a validator */
#define LIMIT_DEPOSITS_OPEN 64u			/* reported ahead of the next */
#define CANCEL_AFTER_MS	    (15u * 60u * 1000u) /* behind a deadline */

/* A bit for each seat. */
struct seats {
	uint64_t bits[LIMIT_VALIDATORS / 64];
};
bool seats_have(const struct seats *s, uint32_t seat);
void seats_put(struct seats *s, uint32_t seat, bool in);
bool seats_are_none(const struct seats *s);

struct seat {
	uint32_t account;
	uint64_t weight;
	struct evm_address address; /* by which gateways know it; see `named` */
};

/* One version of what happened, and who says so. */
struct said {
	uint8_t *bytes; /* Owned; the layout of a report. */
	size_t size;
	struct seats by;
};
struct reports {
	struct said
		*list; /* Owned; in the order in which they were first said. */
	uint32_t count;
};

struct chain_batch_entry {
	struct chain_batch b;
	struct reports reports;
	struct seats delay_reports;	     /* the senders of SEEN_DELAYED */
	uint32_t withdrawals[LIMIT_ACTIONS]; /* numbers, ascending */
	uint32_t withdrawal_count;
	/* What it called, as its digest has it: kept of what is settled from
	 * PROTOCOL_VALIDATOR_CHANGES on. */
	bool calls_kept;
	struct hash calls;
	/* The proposal's previous chain batch, or NULL. It is not stored. */
	struct chain_batch_entry *earlier;
	uint32_t pending;
};

struct anchor_entry {
	struct chain_anchor a;
	uint32_t leaves;
	struct reports reports;
	uint32_t pending;
};

/* What remains to be done if a lost deposit is mined again. The numbers are the
 * first byte of its record. */
enum deposit_loss {
	LOSS_CREDITED = 3,   /* restore the claim */
	LOSS_UNREFUNDED = 4, /* also refund it; the first refund was dropped */
	LOSS_REPAIRED = 5,   /* nothing; it has been mined again */
};

struct deposit_entry {
	struct chain_deposit d;
	enum deposit_loss loss; /* only if it is lost */
	struct reports reports;
	uint32_t pending;
};

/* Contracts that a chain had until it was closed. */
struct former_contracts {
	struct chain_contracts contracts;
	bool salted;
	uint64_t end_nonce; /* the first nonce that they did not get */
	uint64_t height;    /* of the block that closed the chain */
};

/* The step to a gateway epoch: a rotation, or the closing of the chain. A
 * closing has no `after` and no signatures. */
struct rotation_entry {
	struct chain_rotation r;
	bool closes;
	struct former_contracts former; /* only if it closes */
	/* Owned; by place in the set that signs, and in the next one. */
	struct evm_address *before;
	struct evm_address *after;
	uint32_t pending;
};

struct chain_entry {
	struct chain_state s;
	uint32_t place;	 /* from 1, in the order in which they were named */
	uint32_t opened; /* from 1, in the order of opening; 0: not open */
	struct seats said;
	struct seats taken; /* who says that `next_nonce` is used already */
	struct reports treasury_reports; /* until `s.treasury_calls` is set */
	/* While closing: the withdrawal that pays out the vault; 0: none yet.
	 */
	uint32_t last_release;
	struct payload_chain_word *words;   /* Owned; by seat. */
	struct chain_batch_entry **batches; /* Owned; by nonce. */
	uint32_t room;
	struct rotation_entry **rotations; /* Owned; to epoch 2 and on. */
	uint32_t rotation_count;
	uint32_t pending;
};

struct link {
	uint32_t account;
	struct evm_address address;
	bool recovery; /* the address can replace the account's key */
	uint32_t pending;
};
struct links {
	struct link *list; /* Owned; in no order that means anything. */
	uint32_t count;
	uint32_t room;
	uint32_t *places; /* Owned; by account: 1 + its place; 0: none */
	uint32_t account_room;
	uint32_t *slots; /* Owned; 1 + place, by address; see chain_links.c */
	uint32_t slot_count;
	uint32_t used;
};

struct outcome {
	uint32_t proposal;
	uint8_t state;
	uint8_t reason;
	uint64_t ended_ms;
	uint32_t before; /* 1 + the proposal's earlier one; 0: none */
};
struct outcomes {
	struct outcome *list; /* Owned. */
	uint32_t count;
	uint32_t room;
	/* Owned; hashes of the complete subtrees of 2^level leaves. */
	struct hash *levels[OUTCOME_PROOF_MAX];
	uint32_t level_room[OUTCOME_PROOF_MAX];
};

struct withdrawal_entry {
	struct chain_withdrawal w;
	uint32_t pending;
};

/* An account's deposits that it has not withdrawn, in micro-tokens. */
struct claim {
	uint64_t backed; /* tokens in the vault are reserved for this part */
	uint64_t owed;	 /* the vault has lost the tokens of this part */
	bool stored;	 /* the account has a record */
	uint32_t pending;
};
struct vault_claims {
	struct claim *list; /* Owned; by account. */
	uint32_t room;
	uint32_t records;
	uint32_t records_expected; /* while loading */
	uint64_t backed, owed;	   /* of all accounts */
	bool begun; /* they have been derived from the earlier history */
};

struct chains {
	struct seat seats[LIMIT_VALIDATORS];
	uint32_t seat_count;
	uint64_t weight; /* of all seats */
	uint32_t seats_pending;
	bool fixed; /* gateways may be made with these members */
	bool named; /* seats have their address; else it is the linked one */
	uint64_t fix_ms; /* when they are at the latest; 0: not known yet */

	struct chain_entry **list; /* Owned, as what it points to; by place. */
	uint32_t count;
	uint32_t opened;
	struct chain_entry *main; /* NULL: none is open */
	uint32_t batches;	  /* of all chains */

	struct anchor_entry **anchors; /* Owned, as what it points to. */
	uint32_t anchor_count;
	uint32_t anchor_room;
	/* Owned; of the retired anchors, which precede `anchors`. */
	struct anchors_summary *pages;
	uint32_t page_count;
	uint32_t page_room;
	uint32_t checkpoints;	 /* since the last anchor */
	struct {		 /* the latest checkpoint */
		uint64_t height; /* 0: none since a chain is open */
		struct hash checkpoint;
		struct hash state_root;
		uint32_t leaves; /* of the outcome tree, as it was then */
	} noted;

	struct links links;
	struct outcomes outcomes;

	struct deposit_entry **deposits; /* Owned, as what it points to. */
	uint32_t deposit_count;
	uint32_t deposit_room;
	/* Reports on lost deposits. Their `amount` is the first lost number. */
	struct reports losses;
	/* Owned; the numbers of lost deposits that may be mined again. */
	uint32_t *lost;
	uint32_t lost_count;
	struct vault_claims claims;

	struct withdrawal_entry *withdrawals; /* Owned; number n at [n - 1]. */
	uint32_t withdrawal_count;
	uint32_t withdrawal_room;
	struct deadlines due; /* of those that wait */
	uint64_t leaving;     /* of open ones that may come back as stake */
	/* Owned; by account: its open withdrawals. It is not stored. */
	uint32_t *open_withdrawals;
	uint32_t open_room;
};

void chains_fini(struct chains *c);

/* ---- Seats and chains: mainchain.c ---- */

/* At genesis, or as read back. The account must be there. */
void seat_add(struct governance *g, uint32_t account, uint64_t weight);
/* Of an account; LIMIT_VALIDATORS when it has none. */
uint32_t seat_of(const struct governance *g, uint32_t account);
uint64_t seats_weight(const struct chains *c, const struct seats *s);
/* More than two thirds of all; of an emergency: more than four fifths. */
bool is_quorum(const struct chains *c, uint64_t weight, bool emergency);
/* ERR_NOT_VALIDATOR. */
enum err seat_check(const struct governance *g, uint32_t account,
		    uint32_t *seat, struct err_text *text);

struct chain_entry *chain_of(const struct governance *g, uint64_t id);
/* A new one behind the last; zeros but for its id. */
struct chain_entry *chain_add(struct governance *g, uint64_t id);
/* It is the next that opens. */
void chain_open(struct governance *g, struct chain_entry *c);
enum err chain_word_check(const struct governance *g,
			  const struct governance_context *ctx,
			  const struct payload_chain_word *w,
			  struct err_text *text);
void chain_word_apply(struct governance *g,
		      const struct governance_context *ctx,
		      const struct payload_chain_word *w);

/* ERR_NO_MAIN_CHAIN or ERR_CHAIN_CLOSED unless the chain takes new work. */
enum err chain_check_usable(const struct governance *g, uint64_t id,
			    struct err_text *text);
/* Write the chain's record at the next flush. */
void chain_changed(struct governance *g, struct chain_entry *c);

/* ---- Closing: chain_closing.c ---- */

enum err close_chain_check(const struct governance *g,
			   const struct action_close_chain *a,
			   struct err_text *text);
void close_chain_apply(struct governance *g,
		       const struct action_close_chain *a);
/* Take one step towards closing a chain. Returns false if none is due. */
bool closing_chains_do_next_due(struct governance *g);
/* When the next step is due; UINT64_MAX: never. */
uint64_t closing_chains_next_ms(const struct governance *g);

/* ---- Claims on the vault: chain_claims.c ---- */

/* The vault balance minus the pending withdrawals, or 0. */
uint64_t vault_free(const struct chain_state *main);
/* Derive the claims when they first apply. Returns false if that is not due. */
bool claims_begin(struct governance *g);
/* Tokens for the account have become free in the vault. */
void claim_add(struct governance *g, uint32_t account, uint64_t amount);
/* The same for a deposit, unless it is too late for the last release of a
 * closing chain. */
void claim_add_deposit(struct governance *g, uint32_t account, uint64_t amount);
/* Reduce the claim by up to `amount`. Returns the reduction. */
uint64_t claim_take(struct governance *g, uint32_t account, uint64_t amount);
/* Call when stake has left the account. The part of its claim that exceeds its
 * stake passes to `heir`, or lapses if that is NO_ACCOUNT. */
void claim_trim(struct governance *g, uint32_t account, uint32_t heir);
/* Call when the vault has lost tokens, to share the loss among the claims. */
void claims_share_loss(struct governance *g);
/* The most that the vault allows the account to withdraw. */
uint64_t claim_limit(const struct governance *g, uint32_t account);
void claim_record_write(struct writer *w, struct claim *claim);
bool claim_record_load(struct governance *g, uint32_t account,
		       struct reader *r);
/* Call after all records are loaded. */
bool claims_are_consistent(const struct governance *g);

/* ---- Lost deposits: chain_rollback.c ---- */

/* The validator reports that the deposits from `number` on are lost. */
void deposits_report_loss(struct governance *g, uint32_t seat,
			  struct bytes report);
/* Remember a lost deposit that may be mined again. */
void lost_deposit_add(struct chains *c, uint32_t number);
/* Returns false unless the newly settled deposit is a lost deposit that was
 * mined again. If it is, it has taken that deposit's place. */
bool deposit_repeats(struct governance *g, const struct governance_context *ctx,
		     struct chain_deposit *d);

/* ---- Signatures: chain_signatures.c ---- */

void signatures_add(struct chain_signatures *s, uint32_t seat, uint64_t weight,
		    const struct evm_signature *signature);
/* They are no longer needed; how many they were stays. */
void signatures_drop(struct chain_signatures *s);
/* Others are to sign, and another digest. */
void signatures_restart(struct chain_signatures *s);
enum err chain_sign_check(const struct governance *g,
			  const struct governance_context *ctx,
			  const struct payload_chain_sign *s,
			  struct err_text *text);
void chain_sign_apply(struct governance *g,
		      const struct governance_context *ctx,
		      const struct payload_chain_sign *s);

/* ---- Links: chain_links.c ---- */

void links_fini(struct links *l);
/* The account's address from now on. */
struct link *links_put(struct links *l, uint32_t account,
		       const struct evm_address *address);
struct link *link_of(const struct links *l, uint32_t account);
/* Who has it; NO_ACCOUNT: nobody. */
uint32_t links_find(const struct links *l, const struct evm_address *address);
enum err link_check(const struct governance *g,
		    const struct governance_context *ctx,
		    const struct payload_link *l, struct err_text *text);
void link_apply(struct governance *g, const struct governance_context *ctx,
		const struct payload_link *l);

/* ---- Members: chain_members.c ---- */

/* ERR_NOT_LINKED names a validator that they wait for. */
enum err members_check_fixed(const struct governance *g, struct err_text *text);
/* Somebody has linked an address. */
void members_linked(struct governance *g, uint64_t time_ms);
/* No longer wait for those who have none; false when that is not due. */
bool members_do_next_due(struct governance *g, uint64_t time_ms);
/* When it is; UINT64_MAX: never. */
uint64_t members_next_ms(const struct governance *g);

/* The address that an account of this key has linked, or else nobody's. */
void member_address_now(const struct governance *g, struct evm_address *out,
			const struct public_key *key);
bool is_nobodys(const struct evm_address *address,
		const struct public_key *key);
/* By which gateways know the seat; NULL: it can sign nothing. */
const struct evm_address *seat_address(const struct governance *g,
				       uint32_t seat);
/* What a validator links from now on is for the next members. */
void seats_name(struct governance *g);
void seats_changed(struct governance *g);

/* ---- Other members: chain_rotations.c ---- */

struct validator_set;
/* The period in which one validator can cause only a few rotations. Gateways
 * delay each rotation by up to 7 days, and execute nothing meanwhile. */
#define ROTATION_LIMIT_MS (30 * MS_DAY)
/* The first open chain, or NULL. All open chains rotate together. */
const struct chain_entry *any_open_chain(const struct governance *g);
/* Whether validators' new addresses call for a new validator set now. */
bool seats_want_turn(const struct governance *g);
/* The next set is made: its members, for each open chain. True when the set is
 * to wait until those of now have signed them. */
bool rotations_make(struct governance *g, const struct validator_set *next);
/* Does a gateway have one to the next set? Who signed it cannot take that back.
 */
bool rotations_are_made(const struct governance *g);
/* They have, or it took too long. */
bool rotations_are_due(const struct governance *g);
/* When that is at the latest; UINT64_MAX: nothing waits. */
uint64_t rotations_next_ms(const struct governance *g);
/* The next set validates from this block on. */
void seats_turn(struct governance *g, const struct validator_set *now);
struct rotation_entry *rotation_of(const struct governance *g, uint64_t chain,
				   uint64_t epoch);
/* Record that the chain is closed, which begins its next gateway epoch. */
void rotations_close(struct governance *g, struct chain_entry *c);
/* The closed contracts that a gateway epoch belongs to; NULL: the current. */
const struct former_contracts *former_contracts_of(const struct chain_entry *c,
						   uint64_t epoch);
/* Whether the gateways of open chains must follow the change to this set. */
bool rotations_are_needed(const struct governance *g,
			  const struct validator_set *next);
void rotation_signed(struct governance *g, struct rotation_entry *e);
void rotation_free(struct rotation_entry *e);
/* Its record, and what others must say of it. */
void rotation_record_write(struct writer *w, const struct governance *g,
			   const struct rotation_entry *e);
bool rotation_record_load(struct governance *g, uint64_t chain, uint64_t epoch,
			  struct reader *r);
bool rotations_fit(const struct governance *g, const struct chain_entry *c);

/* ---- Calls: chain_calls.c ---- */

/* The gas of all calls of a chain batch. Ethereum gives a transaction 2^24
 * (EIP-7825); the rest is for the certificate, the data and the gateway's
 * reserve. */
#define CHAIN_CALLS_GAS_MAX 12000000u

/* A long list can have more payments than fit with `most` gas each. They then
 * share the gas that the calls leave. SPEC main-chain 5. */
uint64_t chain_gas_per_payment(const struct action_list *actions,
			       uint64_t most);
/* As governance_batch_calls(). */
uint32_t chain_batch_calls(const struct governance *g,
			   const struct chain_batch_entry *b,
			   struct chain_call out[LIMIT_EXECUTED_ACTIONS],
			   uint8_t **memory);

/* ---- Validation: chain_actions.c ---- */

/* Does the list do anything on a chain? */
bool actions_need_chain(const struct action_list *actions);
/* SPEC main-chain 5: one open chain, the right one for the type, and nothing
 * that the network does itself, by the rules at `height`. ERR_MIXED_ACTIONS,
 * ERR_NO_MAIN_CHAIN, ERR_ACTION_NOT_ALLOWED, ERR_TOO_LARGE. */
enum err chain_actions_check(const struct governance *g,
			     enum proposal_type type, uint64_t height,
			     const struct action_list *actions,
			     struct err_text *text);
/* Refuse a call that binds a gateway to another network
 * (ERR_ACTION_NOT_ALLOWED). This is a rule for admission and for signing; it
 * does not affect the validity of a block. */
enum err chain_actions_admit(const struct governance *g,
			     const struct action_list *actions,
			     struct err_text *text);
/* Find the chain of the enacted `actions` of `e`, and check them against the
 * rules in force at the end of the timelock. Requires actions_need_chain(). */
enum err chain_actions_recheck(const struct governance *g,
			       struct chain_entry **chain,
			       const struct entry *e,
			       const struct action_list *actions);

/* ---- Batches: chain_batches.c ---- */

struct chain_batch_entry *chain_batch_of(const struct governance *g,
					 uint64_t chain, uint64_t nonce);
/* The next of its chain, as read back or new; zeros but for both numbers. */
struct chain_batch_entry *chain_batch_add(struct governance *g,
					  struct chain_entry *c);
/* The timelock is over: what it does goes to its chain. ERR_ACTION_NOT_ALLOWED,
 * ERR_TOO_LARGE by a version of the protocol that came after it was submitted.
 */
enum err chain_carry(struct governance *g, struct entry *e, uint64_t time_ms);
/* Create a chain batch for the proposal, or for one winner (from 1). */
void chain_batch_for_proposal(struct governance *g, struct chain_entry *c,
			      struct entry *e, uint32_t option);
/* Cancel a pending chain batch in order to replace it. */
void chain_batch_postpone(struct governance *g, struct chain_batch_entry *b);
/* The proposal was vetoed: what waits for its chain is not to happen. */
void chain_recall(struct governance *g, struct entry *e);
/* Withdrawals that are due go together. */
void chain_batch_release(struct governance *g, const uint32_t *numbers,
			 uint32_t count);
/* The seat says that the chain's next nonce is used at the gateway. When enough
 * do, a foreign chain batch takes it. */
void chain_nonce_taken(struct governance *g, struct chain_entry *c,
		       uint32_t seat);
/* Count a validator's report of kind SEEN_DELAYED. */
void chain_batch_note_delay(struct governance *g, struct chain_batch_entry *b,
			    uint32_t seat);
/* What a thief has released, by the settled report of a chain batch, is no
 * longer in the vault. */
void vault_write_off(struct governance *g, const struct said *said);
/* One chain batch whose deadline is long past; false when there is none. */
bool chain_batches_do_next_due(struct governance *g, uint64_t time_ms);
/* When the next one's is; UINT64_MAX: never. */
uint64_t chain_batches_next_ms(const struct governance *g);
void chain_batch_signed(struct governance *g, struct chain_batch_entry *b,
			enum chain_kind kind);
/* Only `latest`, which has just been stored, can have completed a quorum. */
void chain_batch_settle(struct governance *g,
			const struct governance_context *ctx,
			struct chain_batch_entry *b,
			const struct payload_chain_report *latest);
/* End an unsettled chain batch of a closing chain, with an unknown result. */
void chain_batch_abandon(struct governance *g, struct chain_batch_entry *b);
/* The chain has other members: they sign, and say what they saw, anew. */
void chain_batches_turn(struct governance *g, struct chain_entry *c);
/* May members of now sign what is settled, for a chain that has lost it? Then
 * the digest that is to be signed; SPEC main-chain 9. */
bool chain_batch_again(const struct governance *g,
		       const struct chain_batch_entry *b, enum chain_kind kind,
		       struct hash *digest);
/* The first of them does. */
void chain_batch_renew(struct governance *g, struct chain_batch_entry *b,
		       enum chain_kind kind);
/* The calls of a chain batch, and its digest by that. */
void chain_calls_hash(struct hash *out, const struct chain_batch_data *b);
void chain_batch_digest_of(struct hash *out, const struct hash *domain,
			   const struct chain_batch_data *b,
			   const struct hash *calls);
/* Was that to be signed, by members before those of now? */
bool chain_batch_had_digest(const struct governance *g,
			    const struct chain_batch_entry *b,
			    const struct hash *digest);

/* ---- Retired anchors: anchor_pages.c ---- */

struct closing_host;

/* Returns true if the oldest anchors are to leave the state. */
bool anchor_page_is_due(const struct governance *g);
/* Retire them as the next page. No record may be waiting for a flush. */
void anchor_page_retire(struct governance *g, const struct closing_host *host);
/* Call after all anchors are loaded. Returns false if the record is corrupt or
 * out of order. */
bool anchors_summary_load(struct governance *g, uint32_t page,
			  struct bytes value);

/* ---- Anchors: chain_anchors.c ---- */

struct anchor_entry *anchor_of(const struct governance *g, uint64_t height);
struct anchor_entry *anchor_add(struct governance *g);
void anchor_free(struct anchor_entry *a);
/* A block began: make the anchor that it is to make, if any. */
void anchors_advance(struct governance *g);
/* Mark the latest anchor as skipped, unless it is settled. */
void anchors_skip_last(struct governance *g);
void anchor_signed(struct governance *g, struct anchor_entry *a);
void anchor_settle(struct governance *g, struct anchor_entry *a);
/* As chain_batches_turn. */
void anchors_turn(struct governance *g);
/* As chain_batch_had_digest. */
bool anchor_had_digest(const struct governance *g, const struct anchor_entry *a,
		       const struct hash *digest);

/* ---- Reports: chain_reports.c ---- */

#define REPORT_BYTES_MAX                                                       \
	(1 + VARINT_BYTES_MAX + HASH_BYTES + EVM_ADDRESS_BYTES +               \
	 VARINT_BYTES_MAX + PUBLIC_KEY_BYTES + U256_BYTES + 4 +                \
	 CHAIN_REASON_BYTES)
void reports_fini(struct reports *r);
/* The seat says this, whatever it said before. */
void reports_put(struct reports *r, uint32_t seat, struct bytes what);
bool reports_have(const struct reports *r, uint32_t seat);
/* The version that more than two thirds say; NULL: none yet. */
const struct said *reports_settled(const struct chains *c,
				   const struct reports *r);
/* The layout, into a payload that was read back. False when it is none. */
bool report_read(struct payload_chain_report *out, struct bytes raw);
/* What is kept of a chain batch or an anchor. */
void settled_from(struct chain_settled *out, const struct said *said);
enum err chain_report_check(const struct governance *g,
			    const struct governance_context *ctx,
			    const struct payload_chain_report *r,
			    struct err_text *text);
void chain_report_apply(struct governance *g,
			const struct governance_context *ctx,
			const struct payload_chain_report *r);

/* ---- Stake: chain_stake.c ---- */

/* As chain_batches_turn. */
void deposits_turn(struct governance *g);
/* The next, as read back. */
struct deposit_entry *deposit_add(struct governance *g);
/* The entry of a sequence that may be reported now; made when there is none. */
struct deposit_entry *deposit_at(struct governance *g, uint64_t sequence);
/* Take in what is settled, in sequence. */
void deposits_settle(struct governance *g,
		     const struct governance_context *ctx);
enum err withdraw_check(const struct governance *g,
			const struct governance_context *ctx,
			const struct payload_withdraw *w,
			struct err_text *text);
void withdraw_apply(struct governance *g, const struct governance_context *ctx,
		    const struct payload_withdraw *w);
struct withdrawal_entry *withdrawal_add(struct governance *g);
/* Neither released nor returned? */
bool withdrawal_is_open(const struct chain_withdrawal *x);
/* Those that are due, as many as fit into a chain batch; false when none is. */
bool withdrawals_do_next_due(struct governance *g, uint64_t time_ms);
/* Their chain batch was postponed, so they wait for the next round. */
void withdrawals_wait_again(struct governance *g,
			    const struct chain_batch_entry *b);
/* Their chain batch is settled: they are released, come back, or go alone. */
void withdrawals_settle(struct governance *g,
			const struct governance_context *ctx,
			const struct chain_batch_entry *b);
/* The chain has lost the chain batch that released them. */
void withdrawals_undo(struct governance *g, const struct chain_batch_entry *b);
/* End a waiting withdrawal without a chain batch. Stake returns to its account.
 */
void withdrawal_return(struct governance *g, struct withdrawal_entry *x);
/* Create the chain batch that pays out the vault. Returns the withdrawal's
 * number. */
uint32_t withdrawal_of_vault(struct governance *g,
			     const struct evm_address *to);
/* Refund the part of the deposit that has credited no account. */
void deposit_refund(struct governance *g, const struct governance_context *ctx,
		    const struct chain_deposit *d);
void deposit_changed(struct governance *g, struct deposit_entry *d);
/* The current block, for effects that no transaction causes. */
struct governance_context block_context(const struct governance *g);
/* Reduce the vault balance, but not below 0. */
void vault_lose(struct governance *g, uint64_t amount);
enum err reconcile_check(const struct governance *g,
			 const struct action_reconcile *a,
			 struct err_text *text);
void reconcile_apply(struct governance *g, const struct action_reconcile *a);
/* Whether stake tokens that are sent to this address would be lost. */
bool release_is_lost(const struct chain_contracts *ours,
		     const struct evm_address *to);

/* ---- Outcomes: chain_outcomes.c ---- */

void outcomes_fini(struct outcomes *o);
/* Of the first `leaves`. */
void outcomes_root(const struct outcomes *o, struct hash *out, uint32_t leaves);
/* The proposal has ended, as it stands. */
void outcome_add(struct governance *g, const struct entry *e);
/* Room for the next. */
struct outcome *outcome_make(struct outcomes *o);
/* Its leaf; everything before it must be in the tree. */
void outcome_plant(struct governance *g, uint32_t index);

/* ---- Records: chain_records.c ---- */

struct governance_key;
struct pending;
/* Key and value of what is pending; it is no longer. */
void chain_record_write(struct governance *g, const struct pending *p,
			struct governance_key *key, struct writer *w);
/* By the key's first byte, which is read; the rest is in `key`. */
bool chain_record_load(struct governance *g, uint8_t kind, struct reader *key,
		       struct bytes value);
void contracts_write(struct writer *w, const struct chain_contracts *c);
void contracts_read(struct reader *r, struct chain_contracts *c);
/* For rotations as for all that is signed. */
void signatures_write(struct writer *w, const struct chain_signatures *s);
void signatures_read(struct reader *r, struct chain_signatures *s);
/* The record of an anchor without its reports. The height is in the key. */
void anchor_fields_write(struct writer *w, const struct chain_anchor *a,
			 uint32_t leaves);
void anchor_fields_read(struct reader *r, struct chain_anchor *a,
			uint32_t *leaves);
/* Everything is read: what needs other records. False when it does not fit
 * together. In chain_load.c. */
bool chains_load_finish(struct governance *g);

#endif
