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
	src/storage/signed_epochs.c src/storage/signed_epochs.h \
	src/storage/signlog.c src/storage/signlog.h \
	src/storage/store.c src/storage/store.h \
	src/storage/store_copy.c src/storage/store_copy.h \
	src/storage/store_files.c src/storage/store_files.h \
	src/storage/store_rescue.c src/storage/store_rescue.h \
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

check_PROGRAMS += tests/bench/bench_storage
tests_bench_bench_storage_SOURCES = tests/bench/bench_storage.c
tests_bench_bench_storage_LDADD = $(STORAGE_LIBS)
