noinst_LIBRARIES += libconfig.a
libconfig_a_SOURCES = \
	src/config/alert_check.c src/config/alert_check.h \
	src/config/alert_settings.h \
	src/config/config.c src/config/config.h \
	src/config/config_chain.c src/config/config_chain.h \
	src/config/config_file.c src/config/config_file.h \
	src/config/config_outline.c src/config/config_outline.h \
	src/config/config_owner.c src/config/config_owner.h \
	src/config/config_peers.c src/config/config_peers.h \
	src/config/listen_check.c src/config/listen_check.h \
	src/config/path_check.c src/config/path_check.h \
	src/config/preflight.c src/config/preflight.h \
	src/config/privacy.c src/config/privacy.h \
	src/config/version.c src/config/version.h
libconfig_a_CFLAGS = $(AM_CFLAGS) $(LIBCYAML_CFLAGS) $(JANSSON_CFLAGS)

# The commit is looked up on every run of make. The file is replaced only when
# it changes, so an unchanged tree rebuilds nothing.
COMMIT_ID = $(SHELL) $(srcdir)/src/config/commit-id.sh $(srcdir)
nodist_libconfig_a_SOURCES = version_commit.c
version_commit.c: FORCE
	@id=$$($(COMMIT_ID)) && \
	text=$$(printf '%s\n' '#include "config/version.h"' \
		"const char VERSION_COMMIT[BUILD_COMMIT_BYTES] = \"$$id\";") && \
	if [ "$$text" != "$$(cat $@ 2>/dev/null)" ]; then \
		echo "$$text" >$@.new && mv -f $@.new $@; \
	fi
.PHONY: FORCE record-commit
FORCE:
dist-hook: record-commit
record-commit:
	$(COMMIT_ID) $(distdir)
CLEANFILES += version_commit.c
EXTRA_DIST += src/config/README.md src/config/commit-id.sh
