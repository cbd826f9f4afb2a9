libcli_a_SOURCES += \
	src/cli/remote/closed.c \
	src/cli/remote/history.c \
	src/cli/remote/internal.h \
	src/cli/remote/known.c \
	src/cli/remote/reader.c src/cli/remote/reader.h \
	src/cli/remote/remote.c src/cli/remote/remote.h \
	src/cli/remote/retry.c \
	src/cli/remote/sse.c src/cli/remote/sse.h \
	src/cli/remote/state.c \
	src/cli/remote/transport.c src/cli/remote/transport.h \
	src/cli/remote/trust.c
libcli_a_CFLAGS += $(CURL_CFLAGS)
EXTRA_DIST += src/cli/remote/README.md
