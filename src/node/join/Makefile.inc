libnode_a_SOURCES += \
	src/node/join/anchor.c \
	src/node/join/daemon.c \
	src/node/join/download.c \
	src/node/join/install.c \
	src/node/join/join.c src/node/join/join.h \
	src/node/join/lineage.c src/node/join/lineage.h \
	src/node/join/offers.c \
	src/node/join/sources.c src/node/join/sources.h \
	src/node/join/stage.c src/node/join/steps.h \
	src/node/join/witness.c
EXTRA_DIST += src/node/join/README.md

if HAVE_CMOCKA
check_PROGRAMS += test_lineage
TESTS += test_lineage
test_lineage_SOURCES = tests/unit/test_lineage.c $(EPOCHS_FIXTURE)
test_lineage_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_lineage_LDADD = libnode.a $(LEDGER_LIBS) $(CMOCKA_LIBS)
endif
