libcli_a_SOURCES += \
	src/cli/server/checks.c src/cli/server/checks.h \
	src/cli/server/command.c \
	src/cli/server/direct.c src/cli/server/direct.h \
	src/cli/server/domain.c src/cli/server/domain.h \
	src/cli/server/files.c \
	src/cli/server/host.c src/cli/server/host.h \
	src/cli/server/proxy.c src/cli/server/proxy.h \
	src/cli/server/public_url.c src/cli/server/public_url.h \
	src/cli/server/review.c src/cli/server/review.h \
	src/cli/server/restore_site.c \
	src/cli/server/site.c src/cli/server/site.h \
	src/cli/server/successor_site.c src/cli/server/successor_site.h \
	src/cli/server/standby.c src/cli/server/standby.h \
	src/cli/server/server.h
EXTRA_DIST += src/cli/server/README.md
