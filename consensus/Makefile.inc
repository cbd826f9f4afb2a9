noinst_LIBRARIES += libconsensus.a
CONSENSUS_SOURCES = \
	consensus/block.c consensus/block.h \
	consensus/certificate.c consensus/certificate.h \
	consensus/clocks.c consensus/clocks.h \
	consensus/consensus.c consensus/consensus.h \
	consensus/electorate.c consensus/electorate.h \
	consensus/evidence.c consensus/evidence.h \
	consensus/latency.c \
	consensus/mutant.h \
	consensus/output.c \
	consensus/reasons.c consensus/reasons.h \
	consensus/recall.c \
	consensus/receive.c \
	consensus/recover.c \
	consensus/rules.c \
	consensus/sign.c \
	consensus/state.h \
	consensus/timers.c \
	consensus/views.c consensus/views.h \
	consensus/votes.c consensus/votes.h
libconsensus_a_SOURCES = $(CONSENSUS_SOURCES)
EXTRA_DIST += consensus/README.md

CONSENSUS_TEST_LIBS = tests/unit/libconsensus_bench.a libconsensus.a \
	$(CRYPTO_LIBS) $(CMOCKA_LIBS)
CONSENSUS_BENCH = tests/unit/support/consensus_bench.h

if HAVE_CMOCKA
check_LIBRARIES += tests/unit/libconsensus_bench.a
tests_unit_libconsensus_bench_a_SOURCES = tests/unit/support/consensus_bench.c
CONSENSUS_TESTS = test_consensus test_consensus_clocks \
	test_consensus_edges test_consensus_host \
	test_consensus_messages test_consensus_parts test_consensus_reasons \
	test_consensus_recall test_consensus_large test_consensus_latency \
	test_consensus_scars test_consensus_seal test_consensus_signer
check_PROGRAMS += $(CONSENSUS_TESTS)
TESTS += $(CONSENSUS_TESTS)
test_consensus_SOURCES = tests/unit/consensus/test_consensus.c $(CONSENSUS_BENCH)
test_consensus_LDADD = $(CONSENSUS_TEST_LIBS)
test_consensus_clocks_SOURCES = tests/unit/consensus/test_consensus_clocks.c
test_consensus_clocks_LDADD = $(CONSENSUS_TEST_LIBS)
test_consensus_edges_SOURCES = tests/unit/consensus/test_consensus_edges.c \
	$(CONSENSUS_BENCH)
test_consensus_edges_LDADD = $(CONSENSUS_TEST_LIBS)
test_consensus_host_SOURCES = tests/unit/consensus/test_consensus_host.c \
	$(CONSENSUS_BENCH)
test_consensus_host_LDADD = $(CONSENSUS_TEST_LIBS)
test_consensus_large_SOURCES = tests/unit/consensus/test_consensus_large.c \
	$(CONSENSUS_BENCH)
test_consensus_large_LDADD = $(CONSENSUS_TEST_LIBS)
test_consensus_latency_SOURCES = tests/unit/consensus/test_consensus_latency.c \
	$(CONSENSUS_BENCH)
test_consensus_latency_LDADD = $(CONSENSUS_TEST_LIBS)
test_consensus_signer_SOURCES = tests/unit/consensus/test_consensus_signer.c \
	$(CONSENSUS_BENCH)
test_consensus_signer_LDADD = $(CONSENSUS_TEST_LIBS)
test_consensus_messages_SOURCES = tests/unit/consensus/test_consensus_messages.c \
	$(CONSENSUS_BENCH)
test_consensus_messages_LDADD = $(CONSENSUS_TEST_LIBS)
test_consensus_parts_SOURCES = tests/unit/consensus/test_consensus_parts.c
test_consensus_parts_LDADD = $(CONSENSUS_TEST_LIBS)
test_consensus_reasons_SOURCES = tests/unit/consensus/test_consensus_reasons.c \
	$(CONSENSUS_BENCH)
test_consensus_reasons_LDADD = $(CONSENSUS_TEST_LIBS)
test_consensus_recall_SOURCES = tests/unit/consensus/test_consensus_recall.c \
	$(CONSENSUS_BENCH)
test_consensus_recall_LDADD = $(CONSENSUS_TEST_LIBS)
test_consensus_scars_SOURCES = tests/unit/consensus/test_consensus_scars.c \
	$(CONSENSUS_BENCH)
test_consensus_scars_LDADD = $(CONSENSUS_TEST_LIBS)
test_consensus_seal_SOURCES = tests/unit/consensus/test_consensus_seal.c \
	$(CONSENSUS_BENCH)
test_consensus_seal_LDADD = $(CONSENSUS_TEST_LIBS)
endif
