noinst_LIBRARIES += libmonitor.a
libmonitor_a_SOURCES = \
	src/monitor/evaluator.c src/monitor/evaluator.h \
	src/monitor/readings.c src/monitor/readings.h \
	src/monitor/rules.c src/monitor/rules.h \
	src/monitor/table.c src/monitor/table.h
EXTRA_DIST += src/monitor/README.md
