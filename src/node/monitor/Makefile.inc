libnode_a_SOURCES += \
	src/node/monitor/alerts.c src/node/monitor/alerts.h \
	src/node/monitor/assessment.c src/node/monitor/assessment.h \
	src/node/monitor/availability.c src/node/monitor/availability.h \
	src/node/monitor/concerned.c src/node/monitor/concerned.h \
	src/node/monitor/control_watch.c src/node/monitor/control_watch.h \
	src/node/monitor/coverage.c src/node/monitor/coverage.h \
	src/node/monitor/delays.c src/node/monitor/delays.h \
	src/node/monitor/facts.c src/node/monitor/facts.h \
	src/node/monitor/failed_decisions.c \
	src/node/monitor/failed_decisions.h \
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
