libcli_a_SOURCES += \
	src/cli/elections/ballot_clean.c \
	src/cli/elections/ballot_clean.h \
	src/cli/elections/ballot_file.c \
	src/cli/elections/ballot_file.h \
	src/cli/elections/caveats.c \
	src/cli/elections/caveats.h \
	src/cli/elections/count_command.c \
	src/cli/elections/count_report.c \
	src/cli/elections/count_report.h \
	src/cli/elections/count_setup.c \
	src/cli/elections/count_setup.h \
	src/cli/elections/create_command.c \
	src/cli/elections/decimal.c \
	src/cli/elections/decimal.h \
	src/cli/elections/export_command.c \
	src/cli/elections/fetch.c \
	src/cli/elections/fetch.h \
	src/cli/elections/form.c \
	src/cli/elections/form.h \
	src/cli/elections/marking.c \
	src/cli/elections/marking.h \
	src/cli/elections/show_command.c \
	src/cli/elections/summary.c \
	src/cli/elections/summary.h \
	src/cli/elections/vote_command.c \
	src/cli/elections/write_file.c \
	src/cli/elections/write_file.h \
	src/cli/elections/read_blt.c \
	src/cli/elections/read_csv.c \
	src/cli/elections/read_debian.c \
	src/cli/elections/read_pabulib.c \
	src/cli/elections/parser.c \
	src/cli/elections/parser.h \
	src/cli/elections/plausibility.c \
	src/cli/elections/result.c \
	src/cli/elections/result.h
EXTRA_DIST += src/cli/elections/README.md
