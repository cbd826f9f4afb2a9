noinst_LIBRARIES += libdb.a
libdb_a_SOURCES = \
	src/db/ballot_check.c src/db/ballot_check.h \
	src/db/ballot_index.c src/db/ballot_index.h \
	src/db/ballot_packing.c src/db/ballot_packing.h \
	src/db/ballot_pages.c src/db/ballot_pages.h \
	src/db/ballot_root.c src/db/ballot_root.h \
	src/db/deferred_votes.c src/db/deferred_votes.h \
	src/db/retired_records.c src/db/retired_records.h \
	src/db/ballot_run_counts.c src/db/ballot_run_counts.h \
	src/db/block_pack.c src/db/block_pack.h \
	src/db/blockstore.c src/db/blockstore.h \
	src/db/checkpoint_note.c src/db/checkpoint_note.h \
	src/db/checkpoint_replay.c src/db/checkpoint_replay.h \
	src/db/compaction.c src/db/compaction.h \
	src/db/join_stage.c src/db/join_stage.h \
	src/db/pack_step.c src/db/pack_step.h \
	src/db/prune.c src/db/prune.h \
	src/db/replay.c src/db/replay.h \
	src/db/snapshot_file.c src/db/snapshot_file.h \
	src/db/stake_maturity.c src/db/stake_maturity.h \
	src/db/stored_state.c src/db/stored_state.h \
	src/db/tx_verdict.c src/db/tx_verdict.h \
	src/db/verify_pool.c src/db/verify_pool.h
libdb_a_CFLAGS = $(AM_CFLAGS) $(JANSSON_CFLAGS)
EXTRA_DIST += src/db/README.md

check_PROGRAMS += tests/fuzz/replay_ballots
tests_fuzz_replay_ballots_SOURCES = \
	tests/fuzz/fuzz_ballots.c tests/fuzz/replay.c
tests_fuzz_replay_ballots_LDADD = libnode.a libdb.a $(STORAGE_LIBS) $(LEDGER_LIBS)

check_PROGRAMS += tests/fuzz/replay_block_pack
tests_fuzz_replay_block_pack_SOURCES = \
	tests/fuzz/fuzz_block_pack.c tests/fuzz/replay.c
tests_fuzz_replay_block_pack_LDADD = libdb.a $(LEDGER_LIBS)

if LIBFUZZER
noinst_PROGRAMS += tests/fuzz/fuzz_block_pack
tests_fuzz_fuzz_block_pack_SOURCES = tests/fuzz/fuzz_block_pack.c
tests_fuzz_fuzz_block_pack_LDADD = $(tests_fuzz_replay_block_pack_LDADD)
tests_fuzz_fuzz_block_pack_LDFLAGS = $(LIBFUZZER_LINK)

noinst_PROGRAMS += tests/fuzz/fuzz_ballots
tests_fuzz_fuzz_ballots_SOURCES = tests/fuzz/fuzz_ballots.c
tests_fuzz_fuzz_ballots_LDADD = $(tests_fuzz_replay_ballots_LDADD)
tests_fuzz_fuzz_ballots_LDFLAGS = $(LIBFUZZER_LINK)
endif

check_PROGRAMS += tests/bench/closing
tests_bench_closing_SOURCES = tests/bench/closing.c
tests_bench_closing_LDADD = $(tests_bench_lists_LDADD)

if HAVE_CMOCKA
check_PROGRAMS += test_blockstore
TESTS += test_blockstore
test_blockstore_SOURCES = tests/unit/db/test_blockstore.c
test_blockstore_LDADD = libnode.a libdb.a $(STORAGE_LIBS) $(LEDGER_LIBS) \
	$(CRYPTO_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_block_pack
TESTS += test_block_pack
test_block_pack_SOURCES = tests/unit/db/test_block_pack.c
test_block_pack_LDADD = $(bcai_govd_LDADD) $(CMOCKA_LIBS)

check_PROGRAMS += test_stake_maturity
TESTS += test_stake_maturity
test_stake_maturity_SOURCES = tests/unit/db/test_stake_maturity.c
test_stake_maturity_LDADD = $(test_blockstore_LDADD)

check_PROGRAMS += test_compaction
TESTS += test_compaction
test_compaction_SOURCES = tests/unit/db/test_compaction.c
test_compaction_LDADD = $(test_blockstore_LDADD)

check_PROGRAMS += test_verify_pool
TESTS += test_verify_pool
test_verify_pool_SOURCES = tests/unit/db/test_verify_pool.c
test_verify_pool_LDADD = libdb.a $(PROTO_LIBS) $(LEDGER_LIBS) $(PTHREAD_LIBS) \
	$(CMOCKA_LIBS)

check_PROGRAMS += test_prune
TESTS += test_prune
test_prune_SOURCES = tests/unit/db/test_prune.c $(NODE_FIXTURE)
test_prune_LDADD = $(bcai_govd_LDADD) $(CMOCKA_LIBS)

check_PROGRAMS += test_closed_ballots
TESTS += test_closed_ballots
test_closed_ballots_SOURCES = tests/unit/db/test_closed_ballots.c \
	tests/unit/support/governance_fixture.c tests/unit/support/governance_fixture.h
test_closed_ballots_LDADD = libnode.a libdb.a $(STORAGE_LIBS) $(LEDGER_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_retired_records
TESTS += test_retired_records
test_retired_records_SOURCES = tests/unit/db/test_retired_records.c \
	tests/unit/support/governance_fixture.c tests/unit/support/governance_fixture.h
test_retired_records_LDADD = $(bcai_govd_LDADD) $(CMOCKA_LIBS)

check_PROGRAMS += test_ballot_packing
TESTS += test_ballot_packing
test_ballot_packing_SOURCES = tests/unit/db/test_ballot_packing.c \
	tests/unit/support/governance_fixture.c tests/unit/support/governance_fixture.h
test_ballot_packing_LDADD = $(test_closed_ballots_LDADD)
endif
