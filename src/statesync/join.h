/* State sync: creation of a store at a recent height, starting from a genesis.
 * It verifies the validator set of each consensus epoch, chooses the newest
 * certified checkpoint and downloads its state snapshot. Used by `bcai-gov
 * join` and by a daemon without a store. The caller holds the data directory's
 * lock. All calls block. SPEC snapshots 4. */
#ifndef BCAI_STATESYNC_JOIN_H
#define BCAI_STATESYNC_JOIN_H

#include "chain/anchor_check.h"
#include "config/config.h"
#include "db/join_stage.h"
#include "ledger/checkpoint.h"
#include "ledger/genesis.h"
#include "net/net.h"

#define JOIN_PEERS_MAX	   80u
#define JOIN_WITNESSES_MAX 2u

/* A trusted checkpoint: a hash at a height, from a source other than the
 * peers. */
struct join_witness {
	uint64_t height;
	/* A checkpoint's digest; with --trust it may also be a block's
	 * digest. */
	struct hash hash;
	bool anchor;
};

struct join_teller {
	void *context;
	void (*note)(void *context, const char *sentence);
	/* Bytes of the snapshot; `had` were there when fetching began. */
	void (*progress)(void *context, uint64_t had, uint64_t have,
			 uint64_t total);
};

/* All borrowed. */
struct join_order {
	const char *data_dir;
	const struct genesis *genesis;
	struct hash genesis_hash;
	const struct secret_key *key; /* shown to peers */
	/* The node's ID, whose batches are kept. */
	const struct public_key *node;
	const char *const *peers; /* PUBKEY@HOST:PORT; more are discovered */
	size_t peer_count;
	const char *book_path; /* may be NULL */
	struct join_witness witnesses[JOIN_WITNESSES_MAX];
	size_t witness_count;
	/* All anchors of the main chain, to compare with the state; or NULL. */
	struct anchor_log *anchors;
	bool needs_all_anchors; /* fail unless all can be compared */
	/* The newest anchor is not among the witnesses, because it may be lost.
	 * Fail unless the history acknowledges a loss. */
	bool expects_loss;
	bool accepts_loss;
	bool compare_only;     /* with the witnesses; nothing is installed */
	bool needs_all_blocks; /* fail unless the peers have them */
	bool may_replay;   /* without comparison, if no peer has a snapshot */
	bool no_strangers; /* only validators and `peers` are dialled */
	bool is_hidden;	   /* only `peers` are dialled */
	bool yields;	   /* to another process with `key`; see net_config */
	struct join_base base; /* of a store that is replaced; or zeros */
	uint64_t patience_ms;  /* timeout for a silent peer */
	struct join_teller teller;
};

/* If the node has sentries, make them the only peers of the order. */
struct config;
void join_use_sentries(struct join_order *order, const struct config *config);

struct join_peer {
	struct public_key key;
	uint32_t chunks;       /* valid chunks that it sent */
	struct err_text fault; /* "" for none */
};

/* The comparison of the state with join_order.anchors. */
struct join_audit {
	bool is_done;
	bool needs_consent; /* the join has failed only for lack of accepts_loss
			     */
	enum anchor_verdict verdict;
	struct err_text text;
};

struct join_result {
	struct join_audit audit;
	struct checkpoint checkpoint; /* of height 0: no peer has a snapshot */
	bool compared;		      /* with all witnesses */
	bool connected;		      /* to any peer; also set after an error */
	/* ERR_CHECK_FAILED is due to missing data, not to a conflict. */
	bool inconclusive;
	uint64_t bytes;
	uint32_t chunks;
	uint32_t resumed; /* chunks kept from an earlier run */
	struct join_peer peers[JOIN_PEERS_MAX];
	size_t peer_count;
};

/* Run state sync. Once the snapshot is fully verified, it replaces any existing
 * store. Downloaded data is kept for the next run, until join_end(), unless the
 * comparison with the anchors refuses it.
 *
 *   ERR_CHECK_FAILED  peers contradict a trusted checkpoint or each other, or
 *                     cannot be compared with it; `text` names the peers
 *   ERR_NOT_PROVEN    with needs_all_anchors or expects_loss only
 *   ERR_NO_SOURCE     no remaining peer can supply the missing data
 *   ERR_PRUNED, ERR_TIMEOUT  with needs_all_blocks only
 *   ERR_PEER_ADDRESS, ERR_DISK_FULL, ERR_IO */
enum err join_run(struct join_result *out, const struct join_order *order,
		  struct err_text *text) MUST_USE;

/* Read the newest anchor from the chain's gateway. Errors: ERR_NOT_FOUND if
 * there is no anchor yet, and those of chain_rpc_done. */
enum err join_ask_anchor(struct join_witness *out,
			 const struct config_chain *chain,
			 struct err_text *text) MUST_USE;

#endif
