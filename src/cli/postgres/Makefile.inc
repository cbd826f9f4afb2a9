libcli_a_SOURCES += \
	src/cli/postgres/database.c src/cli/postgres/database.h \
	src/cli/postgres/follow.c src/cli/postgres/follow.h \
	src/cli/postgres/lines.c src/cli/postgres/lines.h \
	src/cli/postgres/refresh.c src/cli/postgres/refresh.h \
	src/cli/postgres/copier.c src/cli/postgres/copier.h \
	src/cli/postgres/schema.c src/cli/postgres/schema.h \
	src/cli/postgres/node_client.c src/cli/postgres/node_client.h \
	src/cli/postgres/steps.c src/cli/postgres/steps.h
libcli_a_CFLAGS += $(LIBPQ_CFLAGS)
CLI_LIBS += $(LIBPQ_LIBS)
EXTRA_DIST += src/cli/postgres/README.md src/cli/postgres/tables.sql \
	src/cli/postgres/elections.sql

# The tables, as C strings.
SQL_STRINGS = cli/postgres/tables.inc cli/postgres/elections.inc
BUILT_SOURCES += $(SQL_STRINGS)
CLEANFILES += $(SQL_STRINGS)
$(SQL_STRINGS): $(srcdir)/src/cli/postgres/tables.sql \
		$(srcdir)/src/cli/postgres/elections.sql
	$(AM_V_GEN)$(MKDIR_P) cli/postgres && \
	sed -e 's/[\\"]/\\&/g' -e 's/.*/"&\\n"/' \
		$(srcdir)/src/$(@:.inc=.sql) > $@.new && mv $@.new $@
