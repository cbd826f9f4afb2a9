noinst_LIBRARIES += libstorage.a
libstorage_a_SOURCES = \
	src/storage/anchorlog.c src/storage/anchorlog.h \
	src/storage/auditlog.c src/storage/auditlog.h \
	src/storage/exportfile.c src/storage/exportfile.h \
	src/storage/linelog.c src/storage/linelog.h \
	src/storage/backupmark.c src/storage/backupmark.h \
	src/storage/datadir.c src/storage/datadir.h \
	src/storage/lastword.c src/storage/lastword.h \
	src/storage/rehearsal.h \
	src/storage/reserve.c src/storage/reserve.h \
	src/storage/signlog.c src/storage/signlog.h \
	src/storage/store.c src/storage/store.h \
	src/storage/store_copy.c src/storage/store_copy.h \
	src/storage/store_impl.h \
	src/storage/store_leveldb.c \
	src/storage/store_memory.c \
	src/storage/store_gaps.c src/storage/store_gaps.h \
	src/storage/store_tail.c src/storage/store_tail.h \
	src/storage/store_wipe.c src/storage/store_wipe.h \
	src/storage/trustee_seed.c src/storage/trustee_seed.h \
	src/storage/writer.c src/storage/writer.h
STORAGE_LIBS = libstorage.a $(CRYPTO_LIBS) $(LEVELDB_LIBS) $(PTHREAD_LIBS)
EXTRA_DIST += src/storage/README.md

if HAVE_CMOCKA
check_PROGRAMS += test_anchorlog test_auditlog test_signlog test_storage test_writer
TESTS += test_anchorlog test_auditlog test_signlog test_storage test_writer
check_PROGRAMS += test_exportfile
TESTS += test_exportfile
test_exportfile_SOURCES = tests/unit/storage/test_exportfile.c
test_exportfile_LDADD = $(STORAGE_LIBS) $(CMOCKA_LIBS)
test_anchorlog_SOURCES = tests/unit/storage/test_anchorlog.c
test_anchorlog_LDADD = $(STORAGE_LIBS) $(CMOCKA_LIBS)
test_auditlog_SOURCES = tests/unit/storage/test_auditlog.c
test_auditlog_LDADD = $(STORAGE_LIBS) $(CMOCKA_LIBS)
test_signlog_SOURCES = tests/unit/storage/test_signlog.c
test_signlog_LDADD = $(STORAGE_LIBS) $(CMOCKA_LIBS)
check_PROGRAMS += test_store_tail
TESTS += test_store_tail
test_store_tail_SOURCES = tests/unit/storage/test_store_tail.c
test_store_tail_LDADD = $(STORAGE_LIBS) $(CMOCKA_LIBS)
check_PROGRAMS += test_signlog_compact
TESTS += test_signlog_compact
test_signlog_compact_SOURCES = tests/unit/storage/test_signlog_compact.c
test_signlog_compact_LDFLAGS = $(AM_LDFLAGS) -Wl,--wrap=write \
	-Wl,--wrap=fsync -Wl,--wrap=fdatasync -Wl,--wrap=rename \
	-Wl,--wrap=unlink
test_signlog_compact_LDADD = $(STORAGE_LIBS) $(CMOCKA_LIBS)
# The journal of src/chain is in it, too.
check_PROGRAMS += test_durable
TESTS += test_durable
test_durable_SOURCES = tests/unit/storage/test_durable.c \
	tests/unit/support/unsynced.c tests/unit/support/unsynced.h
test_durable_LDADD = libstorage.a $(CHAIN_LIBS) $(LEVELDB_LIBS) \
	$(PTHREAD_LIBS) $(CMOCKA_LIBS)
test_storage_SOURCES = tests/unit/storage/test_storage.c
test_storage_LDADD = $(STORAGE_LIBS) $(CMOCKA_LIBS)
test_writer_SOURCES = tests/unit/storage/test_writer.c
test_writer_LDADD = $(STORAGE_LIBS) $(CMOCKA_LIBS)
endif

check_PROGRAMS += tests/bench/bench_storage
tests_bench_bench_storage_SOURCES = tests/bench/bench_storage.c
tests_bench_bench_storage_LDADD = $(STORAGE_LIBS)
