libgovernance_a_SOURCES += \
	src/governance/power/form.h \
	src/governance/power/parameters.h \
	src/governance/power/power.h \
	src/governance/power/token.h
