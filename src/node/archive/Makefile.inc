libnode_a_SOURCES += \
	src/node/archive/archive.c src/node/archive/archive.h \
	src/node/archive/block_range.c src/node/archive/block_range.h \
	src/node/archive/fetch.c \
	src/node/archive/fetch_queue.c \
	src/node/archive/internal.h \
	src/node/archive/message.c src/node/archive/message.h \
	src/node/archive/records.c src/node/archive/records.h \
	src/node/archive/response.c src/node/archive/response.h \
	src/node/archive/search.c \
	src/node/archive/server.c \
	src/node/archive/sources.c \
	src/node/archive/transfer.c \
	src/node/archive/witnesses.c
EXTRA_DIST += src/node/archive/README.md

check_PROGRAMS += tests/daemon/programs/bad-archive
tests_daemon_programs_bad_archive_SOURCES = tests/daemon/programs/bad_archive.c src/node/main.c
tests_daemon_programs_bad_archive_LDFLAGS = $(AM_LDFLAGS) \
	-Wl,--wrap=archive_response_make -Wl,--wrap=store_get
tests_daemon_programs_bad_archive_LDADD = $(bcai_govd_LDADD)

check_PROGRAMS += tests/fuzz/replay_archive
tests_fuzz_replay_archive_SOURCES = \
	tests/fuzz/fuzz_archive.c tests/fuzz/replay.c
tests_fuzz_replay_archive_LDADD = $(bcai_govd_LDADD)

if LIBFUZZER
noinst_PROGRAMS += tests/fuzz/fuzz_archive
tests_fuzz_fuzz_archive_SOURCES = tests/fuzz/fuzz_archive.c
tests_fuzz_fuzz_archive_LDADD = $(bcai_govd_LDADD)
tests_fuzz_fuzz_archive_LDFLAGS = $(LIBFUZZER_LINK)
endif
