libgovernance_a_SOURCES += \
	src/governance/members/act_record.c \
	src/governance/members/acts.c \
	src/governance/members/appeals.c \
	src/governance/members/directory.c \
	src/governance/members/directory.h \
	src/governance/members/electorate.c \
	src/governance/members/form.c \
	src/governance/members/form.h \
	src/governance/members/guardians.c \
	src/governance/members/invitations.c \
	src/governance/members/joins.c \
	src/governance/members/keys.c \
	src/governance/members/member_record.c \
	src/governance/members/members.h \
	src/governance/members/membership.c \
	src/governance/members/name.c \
	src/governance/members/name.h \
	src/governance/members/name_table.h \
	src/governance/members/naming.c \
	src/governance/members/parameters.h \
	src/governance/members/readers.c \
	src/governance/members/readers.h \
	src/governance/members/records.h \
	src/governance/members/register.h \
	src/governance/members/register_load.c \
	src/governance/members/registrars.c \
	src/governance/members/removals.c \
	src/governance/members/replacements.c \
	src/governance/members/reserved_keys.c \
	src/governance/members/requests.c \
	src/governance/members/roles.c \
	src/governance/members/trusted_recovery.c \
	src/governance/members/key_limits.h \
	src/governance/members/wallets.c \
	src/governance/members/wallets.h
EXTRA_DIST += src/governance/members/README.md \
	src/governance/members/name_table.pl

if HAVE_CMOCKA
MEMBERS_FIXTURE = tests/unit/support/members_fixture.c tests/unit/support/members_fixture.h \
	$(LEDGER_FIXTURE)
check_PROGRAMS += test_member_names
TESTS += test_member_names
test_member_names_SOURCES = tests/unit/governance/members/test_member_names.c $(MEMBERS_FIXTURE)
test_member_names_LDADD = $(test_ledger_LDADD)
check_PROGRAMS += test_register
TESTS += test_register
test_register_SOURCES = tests/unit/governance/members/test_register.c $(MEMBERS_FIXTURE)
test_register_LDADD = $(test_ledger_LDADD)
check_PROGRAMS += test_register_records
TESTS += test_register_records
test_register_records_SOURCES = tests/unit/governance/members/test_register_records.c $(MEMBERS_FIXTURE)
test_register_records_LDADD = $(test_ledger_LDADD)
check_PROGRAMS += test_register_roles
TESTS += test_register_roles
test_register_roles_SOURCES = tests/unit/governance/members/test_register_roles.c $(MEMBERS_FIXTURE)
test_register_roles_LDADD = $(test_ledger_LDADD)
check_PROGRAMS += test_register_votes
TESTS += test_register_votes
test_register_votes_SOURCES = tests/unit/governance/members/test_register_votes.c $(MEMBERS_FIXTURE)
test_register_votes_LDADD = $(test_ledger_LDADD)
check_PROGRAMS += test_register_electorate
TESTS += test_register_electorate
test_register_electorate_SOURCES = tests/unit/governance/members/test_register_electorate.c $(MEMBERS_FIXTURE)
test_register_electorate_LDADD = $(test_ledger_LDADD)
check_PROGRAMS += test_register_properties
TESTS += test_register_properties
test_register_properties_SOURCES = tests/unit/governance/members/test_register_properties.c $(MEMBERS_FIXTURE)
test_register_properties_LDADD = $(test_ledger_LDADD)
check_PROGRAMS += test_register_recovery
TESTS += test_register_recovery
test_register_recovery_SOURCES = tests/unit/governance/members/test_register_recovery.c $(MEMBERS_FIXTURE)
test_register_recovery_LDADD = $(test_ledger_LDADD)
check_PROGRAMS += test_wallet_recovery
TESTS += test_wallet_recovery
test_wallet_recovery_SOURCES = tests/unit/governance/members/test_wallet_recovery.c $(MEMBERS_FIXTURE)
test_wallet_recovery_LDADD = $(test_ledger_LDADD)
endif
