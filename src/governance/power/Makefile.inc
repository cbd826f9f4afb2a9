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

if HAVE_CMOCKA
check_PROGRAMS += test_token_power test_token_forms
TESTS += test_token_power test_token_forms
POWER_FIXTURE = tests/unit/governance/power/fixture.c \
	tests/unit/governance/power/fixture.h \
	tests/generator/walk/records.c tests/generator/walk/twins.c
test_token_power_SOURCES = tests/unit/governance/power/test_token_power.c \
	$(POWER_FIXTURE)
test_token_power_LDADD = $(PROTO_LIBS) $(CMOCKA_LIBS)
test_token_forms_SOURCES = tests/unit/governance/power/test_token_forms.c \
	$(POWER_FIXTURE)
test_token_forms_LDADD = libproto.a libpb.a $(GENESIS_LIBS) $(PROTOBUF_C_LIBS) \
	$(CMOCKA_LIBS)
endif
