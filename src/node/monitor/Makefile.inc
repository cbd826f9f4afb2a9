libnode_a_SOURCES += \
	src/node/monitor/alerts.c src/node/monitor/alerts.h \
	src/node/monitor/assessment.c src/node/monitor/assessment.h \
	src/node/monitor/coverage.c src/node/monitor/coverage.h \
	src/node/monitor/delays.c src/node/monitor/delays.h \
	src/node/monitor/facts.c src/node/monitor/facts.h \
	src/node/monitor/peer_reports.c src/node/monitor/peer_reports.h \
	src/node/monitor/hooks.c src/node/monitor/hooks.h \
	src/node/monitor/rule_changes.c \
	src/node/monitor/internal.h \
	src/node/monitor/liveness.c src/node/monitor/liveness.h \
	src/node/monitor/missed_blocks.c src/node/monitor/missed_blocks.h \
	src/node/monitor/monitor.c src/node/monitor/monitor.h \
	src/node/monitor/overview.c src/node/monitor/overview.h \
	src/node/monitor/process.c \
	src/node/monitor/proposals.c \
	src/node/monitor/validators.c
EXTRA_DIST += src/node/monitor/README.md

if HAVE_CMOCKA
check_PROGRAMS += test_missed_blocks
TESTS += test_missed_blocks
test_missed_blocks_SOURCES = tests/unit/node/test_missed_blocks.c
test_missed_blocks_LDADD = libnode.a libconsensus.a $(CRYPTO_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_assessment
TESTS += test_assessment
test_assessment_SOURCES = tests/unit/node/test_assessment.c
test_assessment_LDADD = libnode.a libconsensus.a $(CRYPTO_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_monitor
TESTS += test_monitor
test_monitor_SOURCES = tests/unit/node/test_monitor.c $(NODE_FIXTURE)
test_monitor_LDADD = $(bcai_govd_LDADD) $(CMOCKA_LIBS)
endif
