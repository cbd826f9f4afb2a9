/* What the network has agreed on about EVM chains: contracts, chain batches,
 * anchors, deposits, and who has signed or seen what. Rules:
 * doc/spec/main-chain.md.
 *
 * Part of the replicated state. Nothing here talks to a chain: the node signs,
 * relays and watches (src/node), and says so in transactions; this module
 * counts them. */
#ifndef BCAI_GOVERNANCE_MAINCHAIN_H
#define BCAI_GOVERNANCE_MAINCHAIN_H

#include "base/limits.h"
#include "governance/governance.h"
#include "governance/payload.h"

/* ---- Shapes that the contracts share; more of them in payload.h ---- */

struct chain_call { /* `Action` of the typed data */
	struct evm_address target;
	struct u256 value;
	struct bytes data; /* Borrowed. */
	uint64_t gas;
	struct hash code_hash; /* zeros: any */
	/* What the target's ERC-1967 slot must hold; zeros: anything. No
	 * contract can read another's slot, so it is in no digest: validators
	 * compare it. */
	struct evm_address implementation;
	bool require_true;
	/* It wraps a treasury-call. `implementation` and `signature` then refer
	 * to the inner call. */
	bool by_treasury;
	struct bytes signature; /* Borrowed; in no digest. */
};

/* The treasury's functions for a treasury-call. Only a constitutional proposal
 * uses the second. */
#define TREASURY_PERFORM "perform(address,uint256,bytes,bytes32)"
#define TREASURY_PERFORM_RESERVED                                              \
	"performReserved(address,uint256,bytes,bytes32)"

/* The field `gas` as it is signed and sent to the gateway. Its highest bit
 * requires a true result. */
static inline uint64_t chain_call_gas_field(const struct chain_call *call)
{
	return call->gas | (call->require_true ? UINT64_C(1) << 63 : 0);
}

struct chain_member {
	struct evm_address address;
	uint64_t weight;
};

/* SPEC main-chain 2: the digests that validators sign. With `domain` NULL these
 * give the hash of the struct alone. */
void chain_domain(struct hash *out, uint64_t chain,
		  const struct evm_address *gateway);
/* The same with the field `salt`, unless `salt` is NULL. For a chain of the
 * state, use governance_chain_domain. */
void chain_domain_salted(struct hash *out, uint64_t chain,
			 const struct evm_address *gateway,
			 const struct hash *salt);
struct chain_batch_data {
	uint64_t epoch;
	uint64_t nonce;
	uint64_t deadline_s;
	bool emergency;
	const struct chain_call *calls; /* Borrowed. */
	uint32_t call_count;
};
void chain_batch_digest(struct hash *out, const struct hash *domain,
			const struct chain_batch_data *b);
void chain_cancel_digest(struct hash *out, const struct hash *domain,
			 uint64_t epoch, uint64_t nonce);
struct chain_anchor_data {
	uint64_t epoch;
	uint64_t height;
	struct hash checkpoint;
	struct hash state_root;
	struct hash outcome_root;
};
void chain_anchor_digest(struct hash *out, const struct hash *domain,
			 const struct chain_anchor_data *a);
/* Members, ascending, as a certificate has them, and what the gateway keeps of
 * them. */
void chain_members_write(struct writer *w, const struct chain_member *members,
			 uint32_t count);
void chain_members_hash(struct hash *out, const struct chain_member *members,
			uint32_t count);
/* Of the turn to that epoch of the gateway, from the one before, with the hash
 * of the new members. */
void chain_rotate_digest(struct hash *out, const struct hash *domain,
			 uint64_t epoch, const struct hash *members);

/* Do the fields of a report go with its kind? The codec asks, too. */
bool chain_report_is_formed(const struct payload_chain_report *r);

/* ---- The state ---- */

/* What an account signs to link an address (EIP-191), without a NUL; returns
 * its size. */
#define CHAIN_LINK_TEXT_BYTES 176
size_t chain_link_text(char out[CHAIN_LINK_TEXT_BYTES],
		       const struct hash *genesis,
		       const struct public_key *account);
/* By the address. A part of what makes a transaction signed (ledger/tx.h):
 * governance_check does not look at it. */
bool chain_link_is_signed(const struct payload_link *l,
			  const struct hash *genesis,
			  const struct public_key *account);

struct chain_state {
	uint64_t id;
	bool open;			  /* also while it is closing */
	struct chain_contracts contracts; /* when open; the last, when closed */
	uint64_t epoch;
	uint64_t next_nonce;   /* of the next chain batch */
	uint64_t settled;      /* chain batches below are settled */
	uint64_t next_deposit; /* deposits below are settled */
	uint64_t vault;	       /* micro-tokens that it holds */
	uint64_t leaving;      /* of these, withdrawn and not released */

	bool salted; /* the gateway's domain has the genesis hash as its salt */
	/* close-chain was executed. The open chain takes no new proposals,
	 * withdrawals or anchors, and closes when its chain batches have ended.
	 */
	bool closing;
	/* While closing: who will receive the vault's tokens. Zeros if nobody
	 * will, or once that release has been created. */
	struct evm_address stake_to;
	/* It was open before. New contracts must start with the signers of
	 * `epoch` and with `next_nonce`. A closed main chain remains the main
	 * chain. */
	bool closed;
	/* Gateway epochs, nonces and deposit numbers below these belong to
	 * earlier contracts. They are 1, 0 and 0 if it was never closed. */
	uint64_t first_epoch;
	uint64_t first_nonce;
	uint64_t first_deposit;
	uint64_t deposit_shift; /* see chain_deposit_number */
	int64_t correction;	/* by reconcile; it is included in `vault` */
	/* The validators have reported that the treasury can make calls. */
	bool treasury_calls;
	struct evm_address safe; /* from that report; zeros: none */
};

/* Deposit numbers in the state and in reports only grow, but a vault's sequence
 * restarts after a rollback and with new contracts. These functions convert
 * between the two for the deposits from `next_deposit` on. A settled deposit
 * has its own `vault_sequence`. */
static inline uint64_t chain_deposit_number(const struct chain_state *c,
					    uint64_t vault_sequence)
{
	return vault_sequence + c->deposit_shift; /* modulo 2^64 */
}

static inline uint64_t chain_deposit_sequence(const struct chain_state *c,
					      uint64_t number)
{
	return number - c->deposit_shift;
}

/* In the order in which they were first named; the main chain is the first
 * that opened. Lent until the next change; NULL: none. */
uint32_t governance_chain_count(const struct governance *g);
const struct chain_state *governance_chain_at(const struct governance *g,
					      uint32_t place);
const struct chain_state *governance_chain(const struct governance *g,
					   uint64_t id);
const struct chain_state *governance_main_chain(const struct governance *g);
/* The contracts and the EIP-712 domain that belong to a gateway epoch, such as
 * that of a chain batch or an anchor. The chain must be open or closed. */
const struct chain_contracts *
governance_chain_contracts(const struct governance *g, uint64_t chain,
			   uint64_t epoch);
void governance_chain_domain(const struct governance *g, struct hash *out,
			     uint64_t chain, uint64_t epoch);
/* Has this validator a report on the thing that stands, unsettled? */
bool governance_chain_reported(const struct governance *g, uint64_t chain,
			       enum chain_seen kind, uint64_t number,
			       uint32_t validator);
/* Whether some validator's current report on an unsettled subject is exactly
 * `r`. */
bool governance_chain_report_exists(const struct governance *g,
				    const struct payload_chain_report *r);
/* What this validator (by place) said of the chain's contracts; NULL: nothing.
 */
const struct chain_contracts *governance_chain_word(const struct governance *g,
						    uint64_t id,
						    uint32_t validator);

/* The same with the attestation's other fields. */
const struct payload_chain_word *
governance_chain_attestation(const struct governance *g, uint64_t id,
			     uint32_t validator);

/* The validators that sign: those of the running epoch of consensus. */
uint32_t governance_seat_count(const struct governance *g);
const struct public_key *governance_seat_key(const struct governance *g,
					     uint32_t validator,
					     uint64_t *weight);
/* The address that an account has linked; NULL: none. */
const struct evm_address *governance_address(const struct governance *g,
					     uint32_t account);
/* The account to which the address is linked, or NO_ACCOUNT. */
uint32_t governance_linked_account(const struct governance *g,
				   const struct evm_address *address);
/* SPEC main-chain 1: may gateways be made with the members? Until then *at_ms
 * (may be NULL) says when that will be at the latest; 0: nobody knows. */
bool governance_members_fixed(const struct governance *g, uint64_t *at_ms);
/* By which gateways know a validator: that which it has linked, or, once
 * members are fixed, one that is nobody's. False when it has none yet. */
bool governance_member_address(const struct governance *g, uint32_t validator,
			       struct evm_address *out);
/* All seats with these addresses, ascending; 0 until they are fixed. */
uint32_t governance_chain_members(const struct governance *g,
				  struct chain_member out[LIMIT_VALIDATORS]);

/* Does a gateway know the validator by this address? What another key signs is
 * of no use there. */
bool governance_seat_signs_as(const struct governance *g, uint32_t validator,
			      const struct evm_address *address);

/* Signatures of one digest, by seat. */
struct chain_signatures {
	struct hash digest;
	uint32_t count;
	uint64_t weight;
	struct evm_signature *by_seat; /* Owned; zeros: not signed. */
};
bool chain_has_signed(const struct chain_signatures *s, uint32_t validator);

/* What came of it on the chain, as more than two thirds reported. */
struct chain_settled {
	enum chain_outcome outcome;
	uint64_t block;
	struct hash tx;
	struct evm_address relayer;
	struct u256 fee; /* wei */
	uint32_t reason_size;
	uint8_t reason[CHAIN_REASON_BYTES]; /* revert data */
};

struct chain_batch {
	uint64_t chain;
	uint64_t nonce;
	uint32_t proposal; /* 0: withdrawals, or foreign */
	/* The only winner of an election that it pays, from 1; otherwise 0. */
	uint32_t option;
	/* Somebody else has used its nonce at the gateway. It has no calls, and
	 * only its cancellation is ever signed. */
	bool foreign;
	uint64_t epoch;
	uint64_t deadline_s;
	bool emergency;
	uint64_t made_ms;
	uint64_t made_height;
	bool certified; /* enough have signed */
	bool closed;	/* an earlier set of members had: too late for a veto */
	bool cancelling; /* only its cancellation is signed from now on */
	bool cancel_certified;
	/* While it is pending: it is cancelled in order to be replaced. Once it
	 * is settled: its work has been scheduled again, because it did not
	 * run. A correction of the outcome leaves this set. */
	bool postponed;
	uint64_t pay_gas; /* of each payment or release, as it was made */
	struct chain_signatures signatures;
	struct chain_signatures cancel;
	struct chain_settled settled;
};
const struct chain_batch *governance_batch(const struct governance *g,
					   uint64_t chain, uint64_t nonce);
/* The chain batch of a proposal, or NULL. Among separate payments, it is the
 * first that is pending, or else the first that was not executed. */
const struct chain_batch *governance_batch_of(const struct governance *g,
					      uint32_t proposal);
/* The separate payments of an election, the newest first, without those that
 * were replaced. Returns 0 for any other proposal. */
uint32_t
governance_payouts(const struct governance *g, uint32_t proposal,
		   const struct chain_batch *out[LIMIT_EXECUTED_ACTIONS]);
/* Whether the only call of a pending chain batch replaces the gateway's guards,
 * which is the only decision that has an effect during a freeze. */
bool governance_batch_requests_guards(const struct governance *g,
				      const struct chain_batch *b);
/* Whether the state records that a proposal's chain batch did not run. A chain
 * that loses this result can still execute it until the deadline. */
bool governance_batch_is_unpaid(const struct governance *g,
				const struct chain_batch *b);
/* Whether a proposal's chain batch repeats an earlier chain batch's work. */
bool governance_batch_is_replacement(const struct governance *g,
				     const struct chain_batch *b);
/* Whether such an earlier chain batch was executed after all. */
bool governance_batch_is_duplicate(const struct governance *g,
				   const struct chain_batch *b);
/* Whether a replacement of a waiting proposal's chain batch could overwrite a
 * later decision that has been executed. */
bool governance_batch_is_overtaken(const struct governance *g,
				   const struct chain_batch *b);
/* A chain that has lost a settled chain batch takes it from members of now
 * alone. True when they have not signed it (or its cancellation, if that
 * settled it or it is foreign): what is to be signed. */
bool governance_batch_again(const struct governance *g, uint64_t chain,
			    uint64_t nonce, enum chain_kind *kind,
			    struct hash *digest);
/* Whether a settled chain batch ran, but could not run again on a chain that
 * has lost it. The state then accepts only signatures of its cancellation that
 * have `lost` set, and a quorum of them changes the outcome to CHAIN_LOST.
 * Always false before PROTOCOL_LOST_BATCHES. */
bool governance_batch_has_expired(const struct governance *g,
				  const struct chain_batch *b);
/* The message that fills the nonce of a settled chain batch on a chain that has
 * lost it. */
enum chain_kind governance_batch_resend_kind(const struct governance *g,
					     const struct chain_batch *b);
/* Is that its digest, under the gateway's current epoch or any earlier one?
 * False for a foreign one, and for one settled before
 * PROTOCOL_VALIDATOR_CHANGES. */
bool governance_batch_is(const struct governance *g,
			 const struct chain_batch *b,
			 const struct hash *digest);
/* Whether the chain is closing, or a proposal that closes it is queued. */
bool governance_closing_is_decided(const struct governance *g,
				   const struct chain_state *chain);
/* The time from which a closing chain abandons this unsettled chain batch. */
uint64_t batch_abandon_ms(const struct governance *g,
			  const struct chain_batch *b);
/* Check that a validator may sign the chain batch, under any protocol version:
 * its proposal's type permits its calls, and it binds the gateway to no other
 * network. Returns ERR_ACTION_NOT_ALLOWED otherwise. */
enum err governance_batch_check(const struct governance *g,
				const struct chain_batch *b,
				struct err_text *text) MUST_USE;
/* What it does, as the gateway gets it. The caller frees *memory, which the
 * calls point into. Only while it is not settled. */
uint32_t governance_batch_calls(const struct governance *g,
				const struct chain_batch *b,
				struct chain_call out[LIMIT_EXECUTED_ACTIONS],
				uint8_t **memory);

/* The gas of a payment or release, in a chain batch that this version of the
 * protocol makes. */
uint64_t chain_pay_gas(uint32_t protocol);
/* What actions call on a chain with these contracts; those that the network
 * executes itself call nothing. Memory as above. */
uint32_t chain_calls_of(const struct chain_contracts *contracts,
			const struct action_list *actions,
			enum proposal_type type, uint64_t pay_gas,
			struct chain_call out[LIMIT_EXECUTED_ACTIONS],
			uint8_t **memory);
/* Return true and the token if the call pays tokens from the treasury. */
bool chain_call_token(struct evm_address *out, const struct chain_call *call,
		      const struct chain_contracts *contracts);

struct chain_anchor {
	struct chain_anchor_data data;
	uint64_t made_ms;
	uint64_t made_height;
	bool certified;
	struct chain_signatures signatures;
	struct chain_settled settled;
};
/* These functions cover the anchors in the state. For older anchors, see
 * governance/records/retired.h. */
uint32_t governance_anchor_count(const struct governance *g);
/* Oldest first; NULL behind the last. */
const struct chain_anchor *governance_anchor_at(const struct governance *g,
						uint32_t place);
const struct chain_anchor *governance_anchor(const struct governance *g,
					     uint64_t height);

/* ---- Other members: SPEC main-chain 9 ---- */

/* A gateway's step from the members of one epoch of its to those of the next.
 * Kept for ever: the chain may have been away for long. */
struct chain_rotation {
	uint64_t chain;
	uint64_t epoch;	    /* of the gateway, behind it; from 2 on */
	uint32_t signed_by; /* the epoch of consensus whose validators sign */
	bool certified;
	struct chain_signatures signatures; /* by place in that set */
};
/* NULL: there is none, or not yet. No rotation leads to the first epoch of new
 * contracts. */
const struct chain_rotation *
governance_rotation(const struct governance *g, uint64_t chain, uint64_t epoch);

/* The epoch that an open chain's gateway was to have in the block of that
 * height. */
uint64_t governance_chain_epoch_at(const struct governance *g, uint64_t chain,
				   uint64_t height);

/* Whom a gateway counts on in an epoch of its, in the order in which signatures
 * stand in the state; 0: not known. */
struct chain_signer {
	struct public_key key;
	struct chain_member member;
};
uint32_t governance_chain_signers(const struct governance *g, uint64_t chain,
				  uint64_t epoch,
				  struct chain_signer out[LIMIT_VALIDATORS]);

/* ---- Stake: SPEC main-chain 7 ---- */

struct chain_deposit {		   /* on the main chain */
	uint64_t sequence;	   /* its number in the state */
	bool settled;		   /* zeros below when not */
	struct public_key account; /* zeros: by `fund` */
	struct evm_address from;
	uint64_t amount;   /* micro-tokens */
	uint64_t credited; /* of it, to the account */
	uint64_t block;
	struct hash tx;
	uint64_t vault_sequence; /* that of its Deposited event */
	/* The chain has lost it, so it does not count in the vault balance. If
	 * it is mined again, it gets a new number, which takes over `credited`.
	 */
	bool lost;
};
/* NULL for a sequence that nobody has reported. */
const struct chain_deposit *governance_chain_deposit(const struct governance *g,
						     uint64_t sequence);

/* The following amounts are in micro-tokens. */

/* The stake, including pending withdrawals, that the vault balance does not
 * cover. Without a main chain, this is all stake. */
uint64_t governance_unbacked(const struct governance *g);
/* The vault balance beyond all stake and pending withdrawals. */
uint64_t governance_excess_backing(const struct governance *g);
/* The account's deposits that it has not withdrawn or passed on; 0 before
 * PROTOCOL_BACKED_STAKE. */
uint64_t governance_claim(const struct governance *g, uint32_t account);
/* The largest withdrawal that the account's mature, unlocked stake and the
 * vault allow now. 0 unless the main chain is open and not closing. */
uint64_t governance_withdrawable(const struct governance *g, uint32_t account);

enum withdrawal_state {
	WITHDRAWAL_WAITING = 1, /* until due_ms */
	WITHDRAWAL_LEAVING = 2, /* in the chain batch `nonce` */
	WITHDRAWAL_RELEASED = 3,
	WITHDRAWAL_RETURNED = 4, /* that chain batch failed or was cancelled */
};
const char *withdrawal_state_name(uint32_t state);

struct chain_withdrawal {
	uint32_t number;  /* 1, 2, 3, ... */
	uint32_t account; /* NO_ACCOUNT: a refund, or the release of close-chain
			   */
	struct evm_address to;
	uint64_t amount;
	uint64_t due_ms;
	enum withdrawal_state state;
	uint64_t nonce;
	uint64_t claimed; /* the part of `amount` that came from a claim */
	/* It is in no chain batch of the state: it was returned while waiting,
	 * or released under `nonce` in blocks that a restore has lost. */
	bool unsent;
	bool names_owner; /* in its release; since PROTOCOL_HISTORY_GAPS */
};
uint32_t governance_withdrawal_count(const struct governance *g);
const struct chain_withdrawal *governance_withdrawal(const struct governance *g,
						     uint32_t number);

/* ---- The outcome tree: SPEC main-chain 6 ---- */

#define OUTCOME_PAYLOAD_BYTES 160
/* The outcome of a counted election has two more words. */
#define OUTCOME_PAYLOAD_BYTES_MAX (OUTCOME_PAYLOAD_BYTES + 64)
#define OUTCOME_PROOF_MAX	  32
struct chain_outcome_data {
	uint64_t proposal; /* its number */
	struct hash id;
	uint8_t state;
	uint8_t reason;
	uint64_t ended_ms;
};
/* As a contract's abi.encode has it; the leaf is Keccak of Keccak of it. */
void chain_outcome_payload(uint8_t out[OUTCOME_PAYLOAD_BYTES],
			   const struct chain_outcome_data *o);
/* The latest outcome of a proposal among the first `leaves` (0: all) with its
 * proof. Returns the size of the payload, or 0 if it has no outcome there. */
size_t governance_outcome_prove(const struct governance *g, uint32_t proposal,
				uint32_t leaves,
				uint8_t payload[OUTCOME_PAYLOAD_BYTES_MAX],
				struct hash proof[OUTCOME_PROOF_MAX],
				uint32_t *proof_count);
void governance_outcome_root(const struct governance *g, struct hash *out);
/* How many leaves the tree had when the anchor of this height was made. */
uint32_t governance_anchor_leaves(const struct governance *g, uint64_t height);

/* ---- Called by the ledger ---- */

/* Is anything made of checkpoints? */
bool governance_wants_checkpoints(const struct governance *g);
/* The block behind a checkpoint begins. Before governance_advance. */
void governance_note_checkpoint(struct governance *g, uint64_t height,
				const struct hash *checkpoint,
				const struct hash *state_root);
/* The same for an early checkpoint, which neither advances the count towards an
 * anchor nor outdates a declaration. SPEC ledger 6. */
void governance_note_early_checkpoint(struct governance *g, uint64_t height,
				      const struct hash *checkpoint,
				      const struct hash *state_root);

#endif
