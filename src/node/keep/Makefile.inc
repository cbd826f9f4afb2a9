libnode_a_SOURCES += \
	src/node/keep/compaction.c src/node/keep/compaction.h \
	src/node/keep/delay.c \
	src/node/keep/forecast.c src/node/keep/forecast.h \
	src/node/keep/keep.c src/node/keep/keep.h \
	src/node/keep/parts.h \
	src/node/keep/prune.c src/node/keep/prune.h \
	src/node/keep/reclaim.c \
	src/node/keep/usage.c
EXTRA_DIST += src/node/keep/README.md

if HAVE_CMOCKA
check_PROGRAMS += test_forecast test_prune test_compaction
TESTS += test_forecast test_prune test_compaction
test_forecast_SOURCES = tests/unit/test_forecast.c
test_forecast_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_forecast_LDADD = libnode.a $(CRYPTO_LIBS) $(CMOCKA_LIBS)
test_prune_SOURCES = tests/unit/test_prune.c $(NODE_FIXTURE)
test_prune_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_prune_LDADD = $(bcai_govd_LDADD) $(CMOCKA_LIBS)
test_compaction_SOURCES = tests/unit/test_compaction.c
test_compaction_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_compaction_LDADD = $(test_blockstore_LDADD)
endif
