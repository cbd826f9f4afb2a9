noinst_LIBRARIES += libadmin.a
libadmin_a_SOURCES = \
	src/admin/account_methods.c \
	src/admin/action_json.c src/admin/action_json.h \
	src/admin/action_methods.c \
	src/admin/admin.h \
	src/admin/alert_methods.c \
	src/admin/anchor_methods.c \
	src/admin/answer_events.c \
	src/admin/answer_objects.c \
	src/admin/answers.c src/admin/answers.h \
	src/admin/backup_methods.c \
	src/admin/chain_methods.c \
	src/admin/client.c src/admin/client.h \
	src/admin/commands.c src/admin/commands.h \
	src/admin/conn.c \
	src/admin/council_methods.c \
	src/admin/ballot_lookup.c src/admin/ballot_lookup.h \
	src/admin/delegate_methods.c \
	src/admin/effects_json.c src/admin/effects_json.h \
	src/admin/standing_methods.c \
	src/admin/treasury_methods.c \
	src/admin/delegation_methods.c \
	src/admin/epoch_methods.c \
	src/admin/event_pages.c \
	src/admin/events.c \
	src/admin/find_methods.c \
	src/admin/genesis_json.h \
	src/admin/governance_methods.c \
	src/admin/json.c src/admin/json.h \
	src/admin/json_file.c src/admin/json_file.h \
	src/admin/list_methods.c \
	src/admin/member_methods.c \
	src/admin/member_names.c \
	src/admin/metric_methods.c \
	src/admin/rule_methods.c \
	src/admin/names.c src/admin/names.h \
	src/admin/node_methods.c \
	src/admin/older.c src/admin/older.h \
	src/admin/overview.c src/admin/overview.h \
	src/admin/overview_methods.c \
	src/admin/peercred.c src/admin/peercred.h \
	src/admin/proof_methods.c \
	src/admin/public.c src/admin/public.h \
	src/admin/register_methods.c \
	src/admin/rows.c src/admin/rows.h \
	src/admin/rpc.c \
	src/admin/server.c src/admin/server.h \
	src/admin/state_methods.c src/admin/state_methods.h \
	src/admin/submit.c \
	src/admin/titles.c \
	src/admin/validator_methods.c \
	src/admin/values.h
libadmin_a_CFLAGS = $(AM_CFLAGS) $(JANSSON_CFLAGS)
EXTRA_DIST += src/admin/README.md

if HAVE_CMOCKA
ADMIN_FIXTURE = tests/unit/admin_fixture.c tests/unit/admin_fixture.h
check_PROGRAMS += test_admin test_admin_events test_admin_lists test_spec_rpc \
	test_admin_chains
TESTS += test_admin test_admin_events test_admin_lists test_spec_rpc \
	test_admin_chains
test_admin_SOURCES = tests/unit/test_admin.c $(ADMIN_FIXTURE)
test_admin_events_SOURCES = tests/unit/test_admin_events.c $(ADMIN_FIXTURE)
test_admin_events_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS) $(JANSSON_CFLAGS)
test_admin_events_LDADD = $(test_admin_LDADD)
test_admin_lists_SOURCES = tests/unit/test_admin_lists.c $(ADMIN_FIXTURE) \
	tests/unit/ledger_fixture.c tests/unit/ledger_fixture.h
test_admin_lists_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS) $(JANSSON_CFLAGS)
test_admin_lists_LDADD = $(test_admin_LDADD)
check_PROGRAMS += test_json
TESTS += test_json
test_json_SOURCES = tests/unit/test_json.c
test_json_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS) $(JANSSON_CFLAGS)
test_json_LDADD = $(test_admin_LDADD)
check_PROGRAMS += test_overview
TESTS += test_overview
test_overview_SOURCES = tests/unit/test_overview.c
test_overview_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_overview_LDADD = $(test_admin_LDADD)
test_spec_rpc_SOURCES = tests/unit/test_spec_rpc.c $(ADMIN_FIXTURE) \
	tests/unit/talkative_fixture.c tests/unit/talkative_fixture.h \
	tests/unit/action_samples.c tests/unit/action_samples.h \
	tests/unit/ledger_fixture.c tests/unit/ledger_fixture.h
test_admin_chains_SOURCES = tests/unit/test_admin_chains.c $(ADMIN_FIXTURE) \
	tests/unit/talkative_fixture.c tests/unit/talkative_fixture.h \
	tests/unit/ledger_fixture.c tests/unit/ledger_fixture.h
test_admin_chains_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS) $(JANSSON_CFLAGS)
test_admin_chains_LDADD = $(test_admin_LDADD)
test_spec_rpc_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS) $(JANSSON_CFLAGS)
test_spec_rpc_LDADD = $(test_admin_LDADD)
test_admin_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS) $(JANSSON_CFLAGS)
test_admin_LDADD = libadmin.a libmonitor.a $(GENESIS_LIBS) $(PROTO_LIBS) $(JANSSON_LIBS) \
	$(EV_LIBS) $(CMOCKA_LIBS)
endif
