libgovernance_a_SOURCES += \
	src/governance/members/act_record.c \
	src/governance/members/acts.c \
	src/governance/members/appeals.c \
	src/governance/members/directory.c \
	src/governance/members/directory.h \
	src/governance/members/form.c \
	src/governance/members/form.h \
	src/governance/members/invitations.c \
	src/governance/members/keys.c \
	src/governance/members/member_record.c \
	src/governance/members/members.h \
	src/governance/members/membership.c \
	src/governance/members/name.c \
	src/governance/members/name.h \
	src/governance/members/name_table.h \
	src/governance/members/naming.c \
	src/governance/members/parameters.h \
	src/governance/members/records.h \
	src/governance/members/register.h \
	src/governance/members/register_load.c \
	src/governance/members/registrars.c \
	src/governance/members/removals.c \
	src/governance/members/requests.c
EXTRA_DIST += src/governance/members/README.md \
	src/governance/members/name_table.pl doc/spec/members.md
