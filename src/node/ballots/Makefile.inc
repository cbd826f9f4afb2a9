libnode_a_SOURCES += \
	src/node/ballots/ballots.c src/node/ballots/ballots.h \
	src/node/ballots/check.c \
	src/node/ballots/fetch.c src/node/ballots/fetch.h \
	src/node/ballots/gather.c src/node/ballots/gather.h \
	src/node/ballots/packed.c src/node/ballots/packed.h \
	src/node/ballots/packing.c src/node/ballots/packing.h \
	src/node/ballots/piece.c src/node/ballots/piece.h \
	src/node/ballots/run_counts.c src/node/ballots/run_counts.h \
	src/node/ballots/shelf.c src/node/ballots/shelf.h
EXTRA_DIST += src/node/ballots/README.md

check_PROGRAMS += tests/fuzz/replay_ballots
tests_fuzz_replay_ballots_SOURCES = \
	tests/fuzz/fuzz_ballots.c tests/fuzz/replay.c
tests_fuzz_replay_ballots_LDADD = libnode.a $(STORAGE_LIBS) $(LEDGER_LIBS)

if LIBFUZZER
noinst_PROGRAMS += tests/fuzz/fuzz_ballots
tests_fuzz_fuzz_ballots_SOURCES = tests/fuzz/fuzz_ballots.c
tests_fuzz_fuzz_ballots_LDADD = $(tests_fuzz_replay_ballots_LDADD)
tests_fuzz_fuzz_ballots_LDFLAGS = $(LIBFUZZER_LINK)
endif

check_PROGRAMS += tests/bench/closing
tests_bench_closing_SOURCES = tests/bench/closing.c
tests_bench_closing_LDADD = $(LEDGER_LIBS)

if HAVE_CMOCKA
check_PROGRAMS += test_closed
TESTS += test_closed
test_closed_SOURCES = tests/unit/test_closed.c \
	tests/unit/governance_fixture.c tests/unit/governance_fixture.h
test_closed_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_closed_LDADD = libnode.a $(STORAGE_LIBS) $(LEDGER_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_packing
TESTS += test_packing
test_packing_SOURCES = tests/unit/test_packing.c \
	tests/unit/governance_fixture.c tests/unit/governance_fixture.h
test_packing_CFLAGS = $(test_closed_CFLAGS)
test_packing_LDADD = $(test_closed_LDADD)
endif
