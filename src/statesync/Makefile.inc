noinst_LIBRARIES += libstatesync.a
libstatesync_a_SOURCES = \
	src/statesync/chain_anchor.c \
	src/statesync/download.c \
	src/statesync/epoch_proofs.c src/statesync/epoch_proofs.h \
	src/statesync/install.c \
	src/statesync/join.c src/statesync/join.h \
	src/statesync/message.h \
	src/statesync/offers.c \
	src/statesync/peers.c src/statesync/peers.h \
	src/statesync/steps.h \
	src/statesync/trust_anchor.c
libstatesync_a_CFLAGS = $(AM_CFLAGS) $(JANSSON_CFLAGS)
EXTRA_DIST += src/statesync/README.md

if HAVE_CMOCKA
check_PROGRAMS += test_lineage
TESTS += test_lineage
test_lineage_SOURCES = tests/unit/test_lineage.c $(EPOCHS_FIXTURE)
test_lineage_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_lineage_LDADD = libstatesync.a $(LEDGER_LIBS) $(CMOCKA_LIBS)
endif
