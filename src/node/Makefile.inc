noinst_LIBRARIES += libnode.a
libnode_a_SOURCES = \
	src/node/bridge_host.c src/node/bridge_host.h \
	src/node/signer.c src/node/signer.h \
	src/node/stop_signals.c src/node/stop_signals.h \
	src/node/supervisor.c src/node/supervisor.h \
	src/node/lost_files.c src/node/lost_files.h \
	src/node/names.c src/node/names.h \
	src/node/node.c src/node/node.h \
	src/node/open.c src/node/open.h \
	src/node/socket_link.c src/node/socket_link.h \
	src/node/state.h \
	src/node/workers.c src/node/workers.h \
	src/node/api/backend.c src/node/api/backend.h \
	src/node/api/backup_stream.c src/node/api/backup_stream.h \
	src/node/api/events.c src/node/api/events.h \
	src/node/api/can_stop.c src/node/api/can_stop.h \
	src/node/api/chains.c src/node/api/chains.h \
	src/node/api/diagnosis.c src/node/api/diagnosis.h \
	src/node/api/health.c src/node/api/health.h \
	src/node/api/listener.c src/node/api/listener.h \
	src/node/api/spent_links.c src/node/api/spent_links.h \
	src/node/api/block_cache.c src/node/api/block_cache.h \
	src/node/api/receipts.c src/node/api/receipts.h \
	src/node/api/tx_reads.c src/node/api/tx_reads.h \
	src/node/commit/apply.c src/node/commit/apply.h \
	src/node/commit/certified_state.c src/node/commit/certified_state.h \
	src/node/commit/checkpoints.c src/node/commit/checkpoints.h \
	src/node/commit/commit.c src/node/commit/commit.h \
	src/node/commit/local_anchors.c src/node/commit/local_anchors.h \
	src/node/commit/lost_votes.c src/node/commit/lost_votes.h \
	src/node/commit/pending_reads.c src/node/commit/pending_reads.h \
	src/node/commit/verify.c src/node/commit/verify.h \
	src/node/driver/countdown_pause.c src/node/driver/countdown_pause.h \
	src/node/driver/awaited.c src/node/driver/awaited.h \
	src/node/driver/bandwidth.c src/node/driver/bandwidth.h \
	src/node/driver/blockpool.c src/node/driver/blockpool.h \
	src/node/driver/clock_hold.c src/node/driver/clock_hold.h \
	src/node/driver/clocks.c src/node/driver/clocks.h \
	src/node/driver/drive.c src/node/driver/drive.h \
	src/node/driver/evidence.c src/node/driver/evidence.h \
	src/node/driver/evidence_submit.c src/node/driver/evidence_submit.h \
	src/node/driver/late_votes.c src/node/driver/late_votes.h \
	src/node/driver/pacing.c src/node/driver/pacing.h \
	src/node/driver/payload.c src/node/driver/payload.h \
	src/node/driver/payload_record.c src/node/driver/payload_record.h \
	src/node/driver/receive.c src/node/driver/receive.h \
	src/node/driver/sign_recovery.c src/node/driver/sign_recovery.h \
	src/node/driver/timing.c src/node/driver/timing.h \
	src/node/driver/writeahead.c src/node/driver/writeahead.h \
	src/node/epoch/candidate.c src/node/epoch/candidate.h \
	src/node/epoch/owner.c src/node/epoch/owner.h \
	src/node/epoch/link_graph.c src/node/epoch/link_graph.h \
	src/node/epoch/seating.c src/node/epoch/seating.h \
	src/node/epoch/epoch.c src/node/epoch/epoch.h \
	src/node/epoch/next_epoch_buffer.c src/node/epoch/next_epoch_buffer.h \
	src/node/epoch/transition.c src/node/epoch/transition.h \
	src/node/epoch/upgrade.c src/node/epoch/upgrade.h \
	src/node/epoch/urgency.c src/node/epoch/urgency.h \
	src/node/mempool/admission.c src/node/mempool/admission.h \
	src/node/mempool/allowance.c src/node/mempool/allowance.h \
	src/node/mempool/batchpool.c src/node/mempool/batchpool.h \
	src/node/mempool/forward.c src/node/mempool/forward.h \
	src/node/mempool/own_txs.c src/node/mempool/own_txs.h \
	src/node/mempool/overload.c src/node/mempool/overload.h \
	src/node/mempool/quota.c src/node/mempool/quota.h \
	src/node/mempool/tx_relay.c src/node/mempool/tx_relay.h \
	src/node/mempool/seal.c src/node/mempool/seal.h \
	src/node/mempool/txpool.c src/node/mempool/txpool.h \
	src/node/recovery/backup_check.c src/node/recovery/backup_check.h \
	src/node/recovery/doubt.c src/node/recovery/recovery.h \
	src/node/recovery/driver.c \
	src/node/recovery/lost_history.c src/node/recovery/lost_history.h \
	src/node/recovery/resume.c \
	src/node/recovery/rollback.c src/node/recovery/rollback.h \
	src/node/epoch/later_epoch.c src/node/epoch/later_epoch.h \
	src/node/epoch/proof_exchange.c src/node/epoch/proof_exchange.h \
	src/node/peers/history.c src/node/peers/history.h \
	src/node/peers/quarantine.c src/node/peers/quarantine.h \
	src/node/peers/link_health.c src/node/peers/link_health.h \
	src/node/peers/link_reports.c src/node/peers/link_reports.h \
	src/node/peers/peer_health.c src/node/peers/peer_health.h \
	src/node/pruning/auto_compact.c \
	src/node/pruning/auto_pack.c \
	src/node/pruning/backlog.c \
	src/node/pruning/forecast.c src/node/pruning/forecast.h \
	src/node/pruning/internal.h \
	src/node/pruning/pruning.c src/node/pruning/pruning.h \
	src/node/pruning/usage.c \
	src/node/sync/ballot_fetch.c src/node/sync/ballot_fetch.h \
	src/node/sync/ballot_message.c src/node/sync/ballot_message.h \
	src/node/sync/batchcheck.c src/node/sync/batchcheck.h \
	src/node/sync/claims.c src/node/sync/claims.h \
	src/node/commit/repacker.c src/node/commit/repacker.h \
	src/node/sync/closed_ballots.c src/node/sync/closed_ballots.h \
	src/node/sync/fetch_peer.c src/node/sync/fetch_peer.h \
	src/node/sync/peer_rotation.c src/node/sync/peer_rotation.h \
	src/node/sync/retired_fetch.c src/node/sync/retired_fetch.h \
	src/node/sync/serve.c src/node/sync/serve.h \
	src/node/sync/snapshot_server.c \
	src/node/sync/snapshots.c src/node/sync/snapshots.h \
	src/node/sync/state_sync.c src/node/sync/state_sync.h \
	src/node/sync/stranded.c src/node/sync/stranded.h \
	src/node/sync/sync.c src/node/sync/sync.h \
	src/node/trustee/duties.c \
	src/node/trustee/internal.h \
	src/node/trustee/report.c \
	src/node/trustee/task.c src/node/trustee/task.h \
	src/node/trustee/trustee.h \
	src/node/trustee/turns.c
libnode_a_CFLAGS = $(AM_CFLAGS) $(LIBCYAML_CFLAGS) $(JANSSON_CFLAGS)

bin_PROGRAMS += bcai-govd
bcai_govd_SOURCES = src/node/main.c
bcai_govd_CFLAGS = $(AM_CFLAGS) $(JANSSON_CFLAGS)
bcai_govd_LDADD = libnode.a libbridge.a $(SHARED_LIBS) \
	$(HTTP_LIBS) libadmin.a libmonitor.a $(NET_LIBS) $(GENESIS_LIBS) \
	$(STORAGE_LIBS) $(CHAIN_LIBS) $(LEDGER_LIBS) $(PROTO_LIBS) \
	$(CRYPTO_LIBS) $(LIBCYAML_LIBS) $(JANSSON_LIBS) $(EV_LIBS) $(M_LIBS) $(PTHREAD_LIBS)
EXTRA_DIST += src/node/README.md \
	src/node/pruning/README.md src/node/sync/README.md \
	src/node/trustee/README.md
