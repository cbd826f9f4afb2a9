libcli_a_SOURCES += \
	src/cli/report/member_list.c src/cli/report/member_list.h \
	src/cli/report/report_command.c \
	src/cli/report/report_page.c src/cli/report/report_page.h \
	src/cli/report/report_rows.c src/cli/report/report_rows.h \
	src/cli/report/report_text.c src/cli/report/report_text.h \
	src/cli/report/ties.c src/cli/report/ties.h
