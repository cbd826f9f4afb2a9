/* struct node: the state of all modules of the daemon. Private to src/node.
 *
 * Any module may read a member. Only its owner writes it, and the owner's
 * header has the functions that change it. scripts/check-layers enforces this
 * for the members that have no interface of their own. */
#ifndef BCAI_NODE_STATE_H
#define BCAI_NODE_STATE_H

#include "admin/admin.h"
#include "base/files.h"
#include "base/lasting.h"
#include "consensus/consensus.h"
#include "db/blockstore.h"
#include "db/stake_maturity.h"
#include "ledger/ledger.h"
#include "net/net.h"
#include "node/api/events.h"
#include "node/commit/checkpoints.h"
#include "node/commit/commit.h"
#include "node/commit/local_anchors.h"
#include "node/commit/pending_reads.h"
#include "node/driver/blockpool.h"
#include "node/driver/clock_hold.h"
#include "node/driver/clocks.h"
#include "node/driver/drive.h"
#include "node/driver/evidence.h"
#include "node/driver/late_votes.h"
#include "node/driver/pacing.h"
#include "node/driver/payload.h"
#include "node/driver/sign_recovery.h"
#include "node/driver/writeahead.h"
#include "node/epoch/epoch.h"
#include "node/epoch/seating.h"
#include "node/epoch/transition.h"
#include "node/epoch/urgency.h"
#include "node/mempool/batchpool.h"
#include "node/mempool/forward.h"
#include "node/mempool/own_txs.h"
#include "node/mempool/tx_relay.h"
#include "node/mempool/seal.h"
#include "node/mempool/txpool.h"
#include "node/names.h"
#include "node/node.h"
#include "node/open.h"
#include "node/peers/history.h"
#include "node/peers/link_health.h"
#include "node/peers/peer_health.h"
#include "node/peers/quarantine.h"
#include "node/recovery/lost_history.h"
#include "node/recovery/recovery.h"
#include "node/signer.h"
#include "node/sync/claims.h"
#include "node/sync/serve.h"
#include "node/sync/stranded.h"
#include "node/sync/sync.h"
#include "node/workers.h"
#include "storage/auditlog.h"
#include "storage/datadir.h"
#include "storage/lastword.h"
#include "storage/linelog.h"
#include "storage/signlog.h"
#include "storage/store.h"
#include "storage/writer.h"

#include <ev.h>

struct node {
	struct ev_loop *loop;
	const struct config *config;
	struct config
		rehearsal; /* `config` in a rehearsal; borrows its texts */
	char path[FILE_PATH_BYTES]; /* scratch for paths */

	struct genesis *genesis;
	struct bytes genesis_file; /* owned; served to those who join */
	struct hash genesis_hash;
	struct secret_key *key;
	struct signer *signer;	  /* makes every signature of `key` */
	struct electorate voters; /* of the running epoch */
	struct epoch_state epoch;
	struct later_epoch *later;
	struct transition_state transition;
	struct seating seating;
	struct lasting owner_log; /* of a conflict with the setting `owner` */
	struct link_reports *links;
	struct link_health link_health;
	uint32_t me;	  /* index, or CONSENSUS_OBSERVER */
	const char *note; /* why it does not sign; NULL */

	struct data_lock *lock;
	struct store *store;
	struct signlog *signlog;
	struct sign_records signed_before;
	struct store_writer *writer;
	struct auditlog *audit;
	struct ledger *ledger;
	struct closed_ballots *closed_ballots;
	struct ballot_packing *packing;
	struct workers *workers;
	struct txpool *txpool;
	struct batchpool *batches;
	struct blockpool *blocks;
	struct consensus *consensus;
	struct net *net;
	struct admin_server *admin;

	struct drive_state drive;
	struct pacing pacing;
	struct payload_state payload;
	struct writeahead ahead;
	struct commit_state commit;
	struct stake_maturity maturity;
	struct pending_reads pending_reads;
	struct events_state events;
	struct seal_state seal;
	struct late_votes late_votes;
	struct urgency_told upgrade;
	struct sync_state sync;
	struct stranded_state stranded;
	struct serve_state serve;
	struct forward_state forward;
	struct tx_relay_state tx_relay;
	struct history_state history;
	struct quarantine quarantine;
	struct peer_health_state peer_health;
	struct sign_recovery_state recall;
	struct recovery_state recovery;
	struct backup_check backup_check;
	struct evidence_state evidence;
	struct anchors_state anchors;
	struct clocks_state clocks;
	struct clock_hold clock_hold;
	struct checkpoints_state *checkpoints;
	struct certified_state *certified;
	struct pruning *keep;
	struct notify *notify; /* NULL: `alerts:` names nobody */
	struct snapshots *snapshots;
	struct backend_state *backend;
	struct tx_reads *tx_reads; /* NULL until a transaction is read */
	struct archive *archive;
	struct backup *backup; /* NULL: none is being made */
	struct {
		uint64_t sent_ms; /* wall; whole, and not verified; 0: none */
		uint64_t verified_ms; /* wall; 0: never */
	} backed_up;
	struct monitor *monitor;
	struct alerts *alerts;
	const struct listeners *listeners; /* borrowed; NULL: not attached */
	struct own_txs *own_txs;
	struct trustee_duties *trustee;
	struct mainchain *mainchain; /* the bridge */
	struct ev_timer bridge_timer;

	uint64_t woke_us;	  /* when this turn of the loop began */
	uint64_t longest_turn_us; /* since a snapshot was last begun */
	struct ev_prepare prepare;
	struct ev_idle awake;	 /* active while `prepare` has work left */
	struct ev_async written; /* from the writer's thread */
	struct ev_timer deadline;
	struct ev_timer retry; /* of what was asked for */
	struct ev_timer second;
	struct ev_timer stop_soon; /* when its caller has been answered */
	struct arena arena;	   /* for encoding one message */
	struct arena arena_in;	   /* for decoding one */
	enum node_phase phase;
	bool stopping;
	bool starts_over;
	uint64_t join_again_ms; /* monotonic; not before */
	enum err stopped_by;
};

/* What to do about a store that is of no use any more. */
#define NODE_RENEW_STORE                                                       \
	"if peers have its blocks, run \"bcai-gov db wipe\" (or move db "      \
	"away) "                                                               \
	"and restart; keys and sign log are kept; else restore a backup"

/* A failed read does not prove that the data is corrupt. */
#define NODE_CHECK_DISK                                                        \
	"either the system failed the read, or db is corrupt; keep db, check " \
	"the disk and the limit of open files, and run \"bcai-gov db check\""

/* Why a process stops when there is a second one. */
#define NODE_KEY_ELSEWHERE                                                     \
	"two processes with one key would double-sign; start this node only "  \
	"after the other process has been stopped permanently"

#endif
