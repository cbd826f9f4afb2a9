/* Every bound of the network in one place, with the arithmetic they promise.
 *
 * A bound that two nodes must agree on (sizes of what is signed, hashed or
 * put in a block) is part of the protocol: changing one needs a new version
 * of the network. The others are local. */
#ifndef BCAI_BASE_LIMITS_H
#define BCAI_BASE_LIMITS_H

#include <stdint.h>

/* Protocol. */
#define LIMIT_VALIDATORS	 128u
#define LIMIT_ACCOUNTS		 (1u << 24)
#define LIMIT_STAKE_TOTAL	 (UINT64_C(1) << 56) /* micro-tokens */
#define LIMIT_REPUTATION_TOTAL	 (UINT64_C(1) << 40) /* milli-points */
#define LIMIT_VALIDATOR_WEIGHT	 (UINT64_C(1) << 32) /* of one validator */
#define LIMIT_PROPOSALS_OPEN	 1024u
#define LIMIT_RESERVED_VOTES	 128u /* constitutional; as many appeals */
#define LIMIT_DRAFTS_PER_ACCOUNT 3u
#define LIMIT_DRAFTS_MAX	 64u /* with a larger proposal.max_open */
#define LIMIT_TITLE_BYTES	 200u
#define LIMIT_DESCRIPTION_BYTES	 (256u * 1024u)
#define LIMIT_REASON_BYTES	 1024u
#define LIMIT_ACTIONS		 16u
#define LIMIT_CALL_BYTES	 (8u * 1024u)
#define LIMIT_ACTION_TEXT_BYTES	 1024u
#define LIMIT_COUNCIL		 32u
#define LIMIT_REGISTRARS	 32u
#define LIMIT_SPONSORED_NODES	 16u /* per member, permanently */
#define LIMIT_GUARDIANS		 8u
#define LIMIT_NAME_BYTES	 96u
#define LIMIT_INVITATIONS	 1000u /* in one act */
#define LIMIT_FORMER_KEYS	 32u   /* and as many that appeals took back */
#define LIMIT_ACTS_OF_MEMBER	 2u    /* not over, or not ratified yet */
#define LIMIT_ACTS_OPEN		 (LIMIT_ACTS_OF_MEMBER * LIMIT_COUNCIL)
#define LIMIT_VOTES_OPEN                                                       \
	(LIMIT_PROPOSALS_OPEN + 2 * LIMIT_RESERVED_VOTES + LIMIT_ACTS_OPEN)
#define LIMIT_TX_BYTES	       (320u * 1024u)
#define LIMIT_TX_BALLOTS       128u
#define LIMIT_BALLOT_CHANGES   16u
#define LIMIT_DELEGATIONS      16u   /* of one account at a time */
#define LIMIT_DELEGATION_DEPTH 16u   /* hops */
#define LIMIT_STAKE_LOTS       1024u /* of one account */
#define LIMIT_BATCH_BYTES      (512u * 1024u)
#define LIMIT_BATCH_TXS	       4096u
#define LIMIT_BLOCK_BATCHES    512u
#define LIMIT_NONCE_WINDOW     64u
#define LIMIT_CHAIN_ID_BYTES   64u
#define LIMIT_HOST_BYTES       253u
#define LIMIT_EVIDENCE_BYTES   4096u /* in a transaction */
#define LIMIT_VALIDITY_MS      (UINT64_C(24) * 3600 * 1000)

/* The size of an election's definition, and the actions of its winners. */
#define LIMIT_ELECTION_BYTES   131072u
#define LIMIT_EXECUTED_ACTIONS 64u

/* Only a transaction with a longer description or election may be larger. */
#define LIMIT_SHORT_ELECTION_BYTES    (32u * 1024u)
#define LIMIT_SHORT_DESCRIPTION_BYTES (16u * 1024u)
#define LIMIT_SHORT_TX_BYTES	      (64u * 1024u)
/* A larger transaction is not evidence of a false vouch (ledger/vouch.h). */
#define LIMIT_VOUCHED_TX_BYTES 3328u

/* Local. */
#define LIMIT_MESSAGE_BYTES  (1024u * 1024u) /* one frame between nodes */
#define LIMIT_RPC_LINE_BYTES (1024u * 1024u)
#define LIMIT_DECODE_BYTES   (256u * 1024u) /* or 4 x the message */
/* The data of all calls of a proposal that a node admits. With the certificate
 * of 128 validators, its EVM transaction stays below 108 KiB. */
#define LIMIT_CALLS_BYTES (64u * 1024u)

/* How far governance counts (doc/spec/governance.md). Each line below is one
 * kind of its products: at their limits they fit, so no sum or comparison in it
 * wraps. */
#define LIMIT_U128	      (~(unsigned __int128)0)
#define LIMIT_QUADRATIC	      (UINT64_C(1) << 48) /* root of T * 2^40 */
#define LIMIT_QUADRATIC_TOTAL (UINT64_C(1) << 60) /* of all accounts */
#define LIMIT_BP	      10000u
#define LIMIT_HYBRID_WEIGHT   100u

_Static_assert((unsigned __int128)LIMIT_QUADRATIC *LIMIT_QUADRATIC ==
		       (unsigned __int128)LIMIT_STAKE_TOTAL << 40,
	       "the root of all stake in one account");
/* The sum of n roots is largest when all are alike: sqrt(n * T * 2^40). */
_Static_assert(
	(unsigned __int128)LIMIT_QUADRATIC_TOTAL *LIMIT_QUADRATIC_TOTAL >=
		((unsigned __int128)LIMIT_STAKE_TOTAL << 40) * LIMIT_ACCOUNTS,
	"the roots of all stake in as many accounts as there may be");
/* (wT*sum(T)*R_tot + wR*sum(R)*T_tot), times 10^4 basis points, or the 10^6
 * millionths of a turnout. */
_Static_assert(LIMIT_U128 / LIMIT_STAKE_TOTAL / LIMIT_REPUTATION_TOTAL /
			       (2 * LIMIT_HYBRID_WEIGHT) >=
		       1000000u,
	       "a hybrid tally");
_Static_assert(LIMIT_U128 / LIMIT_QUADRATIC >= LIMIT_STAKE_TOTAL,
	       "a parcel pro rata: Q * t / T, and R * t / T");
_Static_assert(LIMIT_QUADRATIC >= LIMIT_REPUTATION_TOTAL,
	       "reputation pro rata is the smaller product");
_Static_assert(LIMIT_U128 / LIMIT_STAKE_TOTAL / LIMIT_VOTES_OPEN >= LIMIT_BP,
	       "a deposit that grows with what is open");
_Static_assert(UINT64_MAX / LIMIT_REPUTATION_TOTAL >= LIMIT_BP,
	       "the decay of reputation, in 64 bits");
_Static_assert(LIMIT_BLOCK_BATCHES * 64u <= LIMIT_MESSAGE_BYTES,
	       "a proposal with its batch references fits in one message");
_Static_assert(LIMIT_BATCH_BYTES < LIMIT_MESSAGE_BYTES,
	       "a batch fits in one message");

#endif
