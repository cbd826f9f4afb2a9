noinst_LIBRARIES += libdb.a
libdb_a_SOURCES = \
	src/db/availability_period.c src/db/availability_period.h \
	src/db/availability_scan.c src/db/availability_scan.h \
	src/db/ballot_check.c src/db/ballot_check.h \
	src/db/ballot_index.c src/db/ballot_index.h \
	src/db/ballot_packing.c src/db/ballot_packing.h \
	src/db/ballot_pages.c src/db/ballot_pages.h \
	src/db/ballot_paths.c src/db/ballot_paths.h \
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
	src/db/recovery_file.c src/db/recovery_file.h \
	src/db/replay.c src/db/replay.h \
	src/db/snapshot_file.c src/db/snapshot_file.h \
	src/db/stake_maturity.c src/db/stake_maturity.h \
	src/db/stored_state.c src/db/stored_state.h \
	src/db/vote_signatures.c src/db/vote_signatures.h \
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
