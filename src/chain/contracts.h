/* What our contracts are called with, and what their events say.
 *
 * Encodes calls of doc/spec/main-chain.md 3 and decodes its events. Selectors,
 * topics and creation code come from contracts/artefacts.json, which the build
 * turns into artefacts.c. Pure: no I/O. */
#ifndef BCAI_CHAIN_CONTRACTS_H
#define BCAI_CHAIN_CONTRACTS_H

#include "base/arena.h"
#include "chain/follower.h"
#include "chain/terms.h"
#include "governance/bridge/mainchain.h"

/* The certificate of these signatures by seats with these addresses. */
struct chain_certificate {
	const struct chain_member *members;    /* ascending */
	const struct evm_signature *signature; /* by member; zeros: none */
	uint32_t count;			       /* at most LIMIT_VALIDATORS */
};

/* Call data, in the arena; data NULL when it does not fit. */
struct bytes chain_encode_execute(struct arena *a,
				  const struct chain_batch_data *b,
				  const struct chain_certificate *c);
/* The size of that call data when all `members` of the gateway have signed. */
size_t chain_execute_size_max(const struct chain_batch_data *b,
			      uint32_t members);
/* Call data that queues a chain batch, and call data that executes a queued
 * one. The latter needs no certificate. */
struct bytes chain_encode_queue(struct arena *a,
				const struct chain_batch_data *b,
				const struct chain_certificate *c);
struct bytes chain_encode_execute_queued(struct arena *a,
					 const struct chain_batch_data *b);
/* What the gateway calls itself with to do the actions, all or none: to see
 * what would come of them, with eth_call from the gateway's address. */
struct bytes chain_encode_run(struct arena *a,
			      const struct chain_batch_data *b);
struct bytes chain_encode_cancel(struct arena *a, uint64_t nonce,
				 const struct chain_certificate *c);
struct bytes chain_encode_anchor(struct arena *a,
				 const struct chain_anchor_data *d,
				 const struct chain_certificate *c);

/* That members have their keys: what more than two thirds of them have signed
 * for a gateway. */
struct chain_key_proof {
	uint64_t chain;
	struct evm_address gateway;
	struct hash struct_hash;
	struct chain_certificate certificate;
};
/* To that epoch, with its members; `c` is of those of the epoch before. `proof`
 * is of the new ones; NULL: the gateway is of the first release, and wants
 * none.
 */
struct bytes chain_encode_rotate(struct arena *a,
				 const struct chain_member *members,
				 uint32_t count, uint64_t epoch,
				 const struct chain_certificate *c,
				 const struct chain_key_proof *proof);
/* By one of the recovery set; and by anybody, when its notice is over. */
struct bytes chain_encode_recover(struct arena *a,
				  const struct chain_member *members,
				  uint32_t count, uint64_t epoch);
struct bytes chain_encode_complete_recovery(struct arena *a,
					    const struct chain_member *members,
					    uint32_t count);
struct bytes chain_encode_set_terms(struct arena *a,
				    const struct chain_terms *t);
/* Change only the parts of the policy that `fields` (CHAIN_TERMS_…) selects. */
struct bytes chain_encode_amend_terms(struct arena *a, uint8_t fields,
				      const struct chain_terms *t);
/* A call whose only argument is a signer set, such as
 * "completeRotation(bytes)". */
struct bytes chain_encode_with_members(struct arena *a, const char *signature,
				       const struct chain_member *members,
				       uint32_t count);
/* A call whose arguments are a group, such as
 * "replaceGuards(address[],uint8)". */
struct bytes chain_encode_with_group(struct arena *a, const char *signature,
				     const struct chain_group *group);

/* New control of a gateway, by a recovery or a handover. */
struct chain_takeover {
	const struct chain_member *members; /* Borrowed. */
	uint32_t member_count;
	uint64_t epoch;
	struct hash network;	   /* zeros: unchanged */
	uint64_t nonce;		   /* the first nonce of `network` */
	struct chain_group guards; /* empty: unchanged */
};
struct bytes chain_encode_recover_with(struct arena *a,
				       const struct chain_takeover *t);
/* Ignores t->guards. */
struct bytes chain_encode_hand_over(struct arena *a,
				    const struct chain_takeover *t);
/* Of a proxy, by which it takes other code and calls that with `then`, unless
 * it is empty. */
struct bytes chain_encode_upgrade(struct arena *a,
				  const struct evm_address *code,
				  struct bytes then);
/* A call with fixed words as arguments: "nextNonce()",
 * "release(address,uint64)". */
struct bytes chain_encode_call(struct arena *a, const char *signature,
			       const struct hash *words, uint32_t count);

/* The code that a transaction to nobody makes the contract with; NULL for one
 * that none of its own makes. Not in the arena. */
struct bytes chain_creation_code(const char *contract);
/* Creation code followed by fixed words as arguments; data NULL, too, for what
 * chain_creation_code does not have. */
struct bytes chain_encode_creation(struct arena *a, const char *contract,
				   const struct hash *words, uint32_t count);

/* The network to which a gateway belongs. */
struct chain_binding {
	struct hash network; /* genesis hash; zeros: unbound */
	bool salted;	     /* the EIP-712 domain contains `network` */
	uint64_t nonce;	     /* of the network's first chain batch */
	/* The vault's nextSequence() and total() at the last handover. */
	uint64_t first_sequence, first_total;
};

/* Assets of an initial limit whose addresses are unknown before deployment.
 * The number is the last byte of an address that is otherwise zero. */
enum { CHAIN_ASSET_STAKE = 1, CHAIN_ASSET_TOKEN = 2 };
struct asset_limit {
	struct evm_address asset; /* zeros: the native coin */
	struct u256 most;
};

/* The arguments of `Deployment`. All pointers are borrowed. */
struct chain_deployment {
	struct evm_address implementation; /* of the gateway */
	const struct chain_member *members;
	uint32_t member_count;
	uint64_t epoch;
	struct evm_address token;
	const struct chain_terms *terms;
	bool is_main;
	struct chain_binding binding;
	const struct asset_limit *limits;
	uint32_t limit_count;
	struct evm_address safe; /* zeros: an ordinary treasury */
};
/* The creation code of `Deployment`, which creates the gateway, treasury, vault
 * and parameters. contracts/README.md gives their addresses. */
struct bytes chain_encode_deployment(struct arena *a,
				     const struct chain_deployment *d);

enum chain_event_kind {
	CHAIN_EVENT_NONE = 0, /* not one of ours */
	CHAIN_EVENT_SETTLED,
	CHAIN_EVENT_ANCHORED,
	CHAIN_EVENT_DEPOSITED,
	CHAIN_EVENT_HELD,
	CHAIN_EVENT_ANCHOR_DROPPED,
};
struct chain_event {
	enum chain_event_kind kind;
	uint64_t number; /* nonce, height, sequence */
	uint8_t outcome;
	struct bytes reason; /* Lent by the log. */
	struct hash checkpoint;
	struct hash state_root;
	struct hash outcome_root;
	struct public_key account; /* zeros: nobody's */
	struct evm_address from;
	uint64_t amount;    /* micro-tokens */
	struct hash digest; /* zeros: the event names none */
	uint64_t until_s;
};
/* The first topic of such an event, to ask for its logs. */
void chain_event_topic(struct hash *out, enum chain_event_kind kind);
/* CHAIN_EVENT_NONE for what does not have the form. */
void chain_event_decode(struct chain_event *out, const struct chain_log *log);

#endif
