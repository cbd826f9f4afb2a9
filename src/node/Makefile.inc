noinst_LIBRARIES += libnode.a
libnode_a_SOURCES = \
	src/node/accuse.c \
	src/node/apply.c src/node/apply.h \
	src/node/backend.c \
	src/node/batchcheck.c src/node/batchcheck.h \
	src/node/batchpool.c src/node/batchpool.h \
	src/node/blockpool.c src/node/blockpool.h \
	src/node/cadence.c src/node/cadence.h \
	src/node/candidate.c \
	src/node/certified.c src/node/certified.h \
	src/node/checkpoints.c src/node/checkpoints.h \
	src/node/chore.c src/node/chore.h \
	src/node/claims.c src/node/claims.h \
	src/node/clocks.c \
	src/node/commit.c \
	src/node/drive.c \
	src/node/early.c src/node/early.h \
	src/node/epoch.c src/node/epoch.h \
	src/node/events.c \
	src/node/evidence.c \
	src/node/forward.c \
	src/node/health.c \
	src/node/listener.c src/node/listener.h \
	src/node/local_anchors.c \
	src/node/node.c src/node/node.h \
	src/node/open.c \
	src/node/own_txs.c src/node/own_txs.h \
	src/node/payload.c \
	src/node/payload_record.c src/node/payload_record.h \
	src/node/quota.c src/node/quota.h \
	src/node/readers.c src/node/readers.h \
	src/node/recall.c \
	src/node/receipts.c \
	src/node/receive.c \
	src/node/seal.c \
	src/node/serve.c \
	src/node/state.h \
	src/node/strain.c src/node/strain.h \
	src/node/surplus.c src/node/surplus.h \
	src/node/sync.c \
	src/node/timing.c src/node/timing.h \
	src/node/turn.c \
	src/node/txpool.c src/node/txpool.h \
	src/node/upgrade.c src/node/upgrade.h \
	src/node/urgency.c src/node/urgency.h \
	src/node/vouching.c src/node/vouching.h \
	src/node/workers.c src/node/workers.h \
	src/node/writeahead.c src/node/writeahead.h \
	src/node/backup/backup.c src/node/backup/backup.h \
	src/node/ballots/ballots.c src/node/ballots/ballots.h \
	src/node/ballots/fetch.c src/node/ballots/fetch.h \
	src/node/ballots/piece.c src/node/ballots/piece.h \
	src/node/bridge/balances.c \
	src/node/bridge/bridge.h \
	src/node/bridge/chain_answers.c \
	src/node/bridge/chain_tasks.c \
	src/node/bridge/contract_check.c \
	src/node/bridge/dry_run.c \
	src/node/bridge/effect_check.c \
	src/node/bridge/effects.c src/node/bridge/effects.h \
	src/node/bridge/event_check.c \
	src/node/bridge/foreign.c \
	src/node/bridge/gateway_head.c \
	src/node/bridge/hold.c \
	src/node/bridge/inquiries.c src/node/bridge/inquiries.h \
	src/node/bridge/key_proof.c \
	src/node/bridge/lost_batch.c \
	src/node/bridge/mainchain.c src/node/bridge/mainchain.h \
	src/node/bridge/proxy_check.c \
	src/node/bridge/questions.c \
	src/node/bridge/reading.c \
	src/node/bridge/relay.c \
	src/node/bridge/reports.c \
	src/node/bridge/rotations.c \
	src/node/bridge/simulate.c \
	src/node/bridge/size_check.c \
	src/node/bridge/turns.c src/node/bridge/turns.h \
	src/node/bridge/vault_check.c \
	src/node/join/daemon.c \
	src/node/keep/delay.c \
	src/node/keep/forecast.c src/node/keep/forecast.h \
	src/node/keep/keep.c src/node/keep/keep.h \
	src/node/keep/parts.h \
	src/node/keep/reclaim.c \
	src/node/keep/usage.c \
	src/node/snapshot/answer.c \
	src/node/snapshot/snapshots.c src/node/snapshot/snapshots.h
libnode_a_CFLAGS = $(AM_CFLAGS) $(LIBCYAML_CFLAGS) $(JANSSON_CFLAGS)

bin_PROGRAMS += bcai-govd
bcai_govd_SOURCES = src/node/main.c
bcai_govd_CFLAGS = $(AM_CFLAGS) $(JANSSON_CFLAGS)
bcai_govd_LDADD = libnode.a $(SHARED_LIBS) \
	$(HTTP_LIBS) libadmin.a libmonitor.a $(NET_LIBS) $(GENESIS_LIBS) \
	$(STORAGE_LIBS) $(CHAIN_LIBS) $(LEDGER_LIBS) $(PROTO_LIBS) \
	$(CRYPTO_LIBS) $(LIBCYAML_LIBS) $(JANSSON_LIBS) $(EV_LIBS) $(M_LIBS) $(PTHREAD_LIBS)
EXTRA_DIST += src/node/README.md src/node/bridge/README.md \
	src/node/keep/README.md src/node/snapshot/README.md

if HAVE_CMOCKA
check_PROGRAMS += test_forecast
TESTS += test_forecast
test_forecast_SOURCES = tests/unit/test_forecast.c
test_forecast_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_forecast_LDADD = libnode.a $(CRYPTO_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_claims
TESTS += test_claims
test_claims_SOURCES = tests/unit/test_claims.c
test_claims_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_claims_LDADD = libnode.a libconsensus.a $(CRYPTO_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_timing
TESTS += test_timing
test_timing_SOURCES = tests/unit/test_timing.c
test_timing_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_timing_LDADD = libnode.a $(LEDGER_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_pools
TESTS += test_pools
test_pools_SOURCES = tests/unit/test_pools.c
test_pools_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_pools_LDADD = libnode.a libdb.a $(STORAGE_LIBS) $(LEDGER_LIBS) $(PROTO_LIBS) $(CRYPTO_LIBS) \
	$(EV_LIBS) $(PTHREAD_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_early
TESTS += test_early
test_early_SOURCES = tests/unit/test_early.c
test_early_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_early_LDADD = libnode.a $(CRYPTO_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_urgency
TESTS += test_urgency
test_urgency_SOURCES = tests/unit/test_urgency.c
test_urgency_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_urgency_LDADD = libnode.a $(GOVERNANCE_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_quota
TESTS += test_quota
test_quota_SOURCES = tests/unit/test_quota.c
test_quota_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_quota_LDADD = libnode.a $(CRYPTO_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_txpool
TESTS += test_txpool
test_txpool_SOURCES = tests/unit/test_txpool.c
test_txpool_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_txpool_LDADD = libnode.a $(PROTO_LIBS) $(LEDGER_LIBS) $(EV_LIBS) \
	$(PTHREAD_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_turns
TESTS += test_turns
test_turns_SOURCES = tests/unit/test_turns.c
test_turns_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_turns_LDADD = libnode.a $(CMOCKA_LIBS)

check_PROGRAMS += test_own_txs
TESTS += test_own_txs
test_own_txs_SOURCES = tests/unit/test_own_txs.c
test_own_txs_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_own_txs_LDADD = $(test_txpool_LDADD)

check_PROGRAMS += test_effects
TESTS += test_effects
test_effects_SOURCES = tests/unit/test_effects.c
test_effects_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_effects_LDADD = $(bcai_govd_LDADD) $(CMOCKA_LIBS)

# With a whole node inside.
NODE_FIXTURE = tests/unit/node_fixture.c tests/unit/node_fixture.h \
	$(NET_FIXTURE)

check_PROGRAMS += test_sync
TESTS += test_sync
test_sync_SOURCES = tests/unit/test_sync.c $(NODE_FIXTURE)
test_sync_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_sync_LDADD = $(bcai_govd_LDADD) $(CMOCKA_LIBS)

check_PROGRAMS += test_epoch
TESTS += test_epoch
test_epoch_SOURCES = tests/unit/test_epoch.c $(NODE_FIXTURE)
test_epoch_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_epoch_LDADD = $(bcai_govd_LDADD) $(CMOCKA_LIBS)

check_PROGRAMS += test_epoch_receipts
TESTS += test_epoch_receipts
test_epoch_receipts_SOURCES = tests/unit/test_epoch_receipts.c $(NODE_FIXTURE)
test_epoch_receipts_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_epoch_receipts_LDADD = $(bcai_govd_LDADD) $(CMOCKA_LIBS)

check_PROGRAMS += test_forward
TESTS += test_forward
test_forward_SOURCES = tests/unit/test_forward.c $(NODE_FIXTURE)
test_forward_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS) $(JANSSON_CFLAGS)
test_forward_LDADD = $(bcai_govd_LDADD) $(CMOCKA_LIBS)

check_PROGRAMS += test_recall
TESTS += test_recall
test_recall_SOURCES = tests/unit/test_recall.c $(NODE_FIXTURE)
test_recall_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_recall_LDADD = $(bcai_govd_LDADD) $(CMOCKA_LIBS)
check_PROGRAMS += test_receive
TESTS += test_receive
test_receive_SOURCES = tests/unit/test_receive.c $(NODE_FIXTURE) $(VOUCH_FIXTURE)
test_receive_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_receive_LDADD = $(bcai_govd_LDADD) $(CMOCKA_LIBS)

check_PROGRAMS += test_missing_checkpoints
TESTS += test_missing_checkpoints
test_missing_checkpoints_SOURCES = tests/unit/test_missing_checkpoints.c \
	$(NODE_FIXTURE)
test_missing_checkpoints_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_missing_checkpoints_LDADD = $(bcai_govd_LDADD) $(CMOCKA_LIBS)

check_PROGRAMS += test_cadence
TESTS += test_cadence
test_cadence_SOURCES = tests/unit/test_cadence.c
test_cadence_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_cadence_LDADD = $(bcai_govd_LDADD) $(CMOCKA_LIBS)

check_PROGRAMS += test_surplus
TESTS += test_surplus
test_surplus_SOURCES = tests/unit/test_surplus.c $(NODE_FIXTURE)
test_surplus_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_surplus_LDADD = $(bcai_govd_LDADD) $(CMOCKA_LIBS)

check_PROGRAMS += test_vouching
TESTS += test_vouching
test_vouching_SOURCES = tests/unit/test_vouching.c $(NODE_FIXTURE)
test_vouching_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_vouching_LDADD = $(bcai_govd_LDADD) $(CMOCKA_LIBS)

check_PROGRAMS += test_payload
TESTS += test_payload
test_payload_SOURCES = tests/unit/test_payload.c $(NODE_FIXTURE)
test_payload_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_payload_LDADD = $(bcai_govd_LDADD) $(CMOCKA_LIBS)

check_PROGRAMS += test_health
TESTS += test_health
test_health_SOURCES = tests/unit/test_health.c $(NODE_FIXTURE)
test_health_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_health_LDADD = $(bcai_govd_LDADD) $(CMOCKA_LIBS)

check_PROGRAMS += test_writeahead
TESTS += test_writeahead
test_writeahead_SOURCES = tests/unit/test_writeahead.c $(NODE_FIXTURE)
test_writeahead_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_writeahead_LDADD = $(bcai_govd_LDADD) $(CMOCKA_LIBS)

check_PROGRAMS += test_restart
TESTS += test_restart
test_restart_SOURCES = tests/unit/test_restart.c $(NODE_FIXTURE)
test_restart_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_restart_LDADD = $(bcai_govd_LDADD) $(CMOCKA_LIBS)
endif
