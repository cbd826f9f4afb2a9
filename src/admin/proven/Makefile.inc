libadmin_a_SOURCES += \
	src/admin/proven/accounts.c \
	src/admin/proven/compare.c src/admin/proven/compare.h \
	src/admin/proven/ballot_form.c src/admin/proven/ballot_form.h \
	src/admin/proven/ballot_status.c src/admin/proven/ballot_status.h \
	src/admin/proven/elections.c \
	src/admin/proven/hidden.c \
	src/admin/proven/internal.h \
	src/admin/proven/lacking.c \
	src/admin/proven/meetings.c \
	src/admin/proven/members.c \
	src/admin/proven/minutes.c \
	src/admin/proven/name_filter.c src/admin/proven/name_filter.h \
	src/admin/proven/offices.c \
	src/admin/proven/proof.c src/admin/proven/proof.h \
	src/admin/proven/proposals.c \
	src/admin/proven/proven.c src/admin/proven/proven.h \
	src/admin/proven/records.c \
	src/admin/proven/recount.c src/admin/proven/recount.h \
	src/admin/proven/recount_binding.c src/admin/proven/recount_binding.h \
	src/admin/proven/recount_relations.c \
	src/admin/proven/recount_relations.h \
	src/admin/proven/recount_parts.c src/admin/proven/recount_parts.h \
	src/admin/proven/recount_hidden.c src/admin/proven/recount_hidden.h \
	src/admin/proven/recount_influence.c src/admin/proven/recount_influence.h \
	src/admin/proven/recount_members.c src/admin/proven/recount_members.h \
	src/admin/proven/recount_report.c src/admin/proven/recount_report.h \
	src/admin/proven/recount_marks.c src/admin/proven/recount_marks.h \
	src/admin/proven/recount_outcome.c src/admin/proven/recount_outcome.h \
	src/admin/proven/recount_signatures.c src/admin/proven/recount_signatures.h \
	src/admin/proven/settings.c \
	src/admin/proven/signature_workers.c src/admin/proven/signature_workers.h \
	src/admin/proven/token_power.c
EXTRA_DIST += src/admin/proven/README.md
