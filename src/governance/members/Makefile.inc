libgovernance_a_SOURCES += \
	src/governance/members/act_record.c \
	src/governance/members/acts.c \
	src/governance/members/appeals.c \
	src/governance/members/departure.c \
	src/governance/members/departure.h \
	src/governance/members/directory.c \
	src/governance/members/directory.h \
	src/governance/members/electorate.c \
	src/governance/members/form.c \
	src/governance/members/form.h \
	src/governance/members/general_appeal.c \
	src/governance/members/general_appeal.h \
	src/governance/members/guardians.c \
	src/governance/members/invitations.c \
	src/governance/members/joins.c \
	src/governance/members/keys.c \
	src/governance/members/links.c \
	src/governance/members/links.h \
	src/governance/members/member_record.c \
	src/governance/members/members.h \
	src/governance/members/membership.c \
	src/governance/members/name.c \
	src/governance/members/name.h \
	src/governance/members/name_table.h \
	src/governance/members/name_removal.c src/governance/members/name_removal.h \
	src/governance/members/naming.c \
	src/governance/members/parameters.h \
	src/governance/members/pending_keys.c \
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
