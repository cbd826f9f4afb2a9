/* From a genesis to a store at a recent height: who validated in each epoch,
 * the newest certified checkpoint, its snapshot. For `bcai-gov join`, and for a
 * daemon that has no store; the caller holds the data directory's lock. All
 * calls block. SPEC snapshots 4. */
#ifndef BCAI_STATESYNC_JOIN_H
#define BCAI_STATESYNC_JOIN_H

#include "config/config.h"
#include "db/join_stage.h"
#include "ledger/checkpoint.h"
#include "ledger/genesis.h"
#include "net/net.h"

#define JOIN_PEERS_MAX	   80u
#define JOIN_WITNESSES_MAX 2u

/* What somebody other than the peers says of a height. */
struct join_witness {
	uint64_t height;
	/* A checkpoint's digest; by hand also a block's. */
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
	const char *const *peers;     /* PUBKEY@HOST:PORT; they tell of more */
	size_t peer_count;
	const char *book_path; /* may be NULL */
	struct join_witness witnesses[JOIN_WITNESSES_MAX];
	size_t witness_count;
	bool compare_only;     /* with the witnesses; nothing is fetched */
	bool may_replay;       /* uncompared, when no peer has a snapshot */
	bool no_strangers;     /* only validators and `peers` are dialled */
	struct join_base base; /* of a store that is replaced; or zeros */
	uint64_t patience_ms;  /* with a peer that says nothing */
	struct join_teller teller;
};

struct join_peer {
	struct public_key key;
	uint32_t chunks;       /* good ones that it gave */
	struct err_text fault; /* "" for none */
};

struct join_result {
	struct checkpoint checkpoint; /* of height 0: no peer has a snapshot */
	bool compared;		      /* with all witnesses */
	uint64_t bytes;
	uint32_t chunks;
	uint32_t resumed; /* of them were here from a run before */
	struct join_peer peers[JOIN_PEERS_MAX];
	size_t peer_count;
};

/* The snapshot takes the place of whatever store is there, once all of it is
 * verified. What was fetched stays for the next run, until join_end().
 *
 * ERR_CHECK_FAILED  peers contradict a witness or each other, or cannot be
 *                   compared with it; `text` says whom not to believe
 * ERR_NO_SOURCE     no peer is left that gives the rest
 * ERR_PEER_ADDRESS, ERR_DISK_FULL, ERR_IO */
enum err join_run(struct join_result *out, const struct join_order *order,
		  struct err_text *text) MUST_USE;

/* The newest anchor of that chain's gateway. ERR_NOT_FOUND: it has none yet;
 * those of chain_rpc_done. */
enum err join_ask_anchor(struct join_witness *out,
			 const struct config_chain *chain,
			 struct err_text *text) MUST_USE;

#endif
