libnode_a_SOURCES += \
	src/node/monitor/alerts.h \
	src/node/monitor/monitor.h
EXTRA_DIST += src/node/monitor/README.md
