libgovernance_a_SOURCES += \
	src/governance/power/form.c src/governance/power/form.h \
	src/governance/power/holders.c \
	src/governance/power/key_index.c src/governance/power/key_index.h \
	src/governance/power/outage.c \
	src/governance/power/pages.c \
	src/governance/power/parameters.h \
	src/governance/power/power.h \
	src/governance/power/power_records.c \
	src/governance/power/power_rules.c \
	src/governance/power/power_store.c \
	src/governance/power/readings.c \
	src/governance/power/state.h \
	src/governance/power/thresholds.c src/governance/power/thresholds.h \
	src/governance/power/token.c src/governance/power/token.h
