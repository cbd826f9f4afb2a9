noinst_LIBRARIES += libmonitor.a
libmonitor_a_SOURCES = \
	src/monitor/alerting.c src/monitor/alerting.h \
	src/monitor/condition.h \
	src/monitor/evaluator.c src/monitor/evaluator.h \
	src/monitor/exposition.c src/monitor/exposition.h \
	src/monitor/metrics_page.c src/monitor/metrics_page.h \
	src/monitor/readings.c src/monitor/readings.h \
	src/monitor/rules.c src/monitor/rules.h \
	src/monitor/runbook.c src/monitor/runbook.h \
	src/monitor/table.c src/monitor/table.h

EXTRA_DIST += src/monitor/README.md
