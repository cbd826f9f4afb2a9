libnode_a_SOURCES += \
	src/node/backup/backup.c src/node/backup/backup.h \
	src/node/backup/file.c src/node/backup/file.h \
	src/node/backup/format.c src/node/backup/format.h \
	src/node/backup/output.c src/node/backup/output.h \
	src/node/backup/pages.c src/node/backup/pages.h \
	src/node/backup/redact.c src/node/backup/redact.h \
	src/node/backup/secrets.c src/node/backup/secrets.h \
	src/node/backup/source.c src/node/backup/source.h \
	src/node/backup/unpack.c src/node/backup/unpack.h
EXTRA_DIST += src/node/backup/README.md

if HAVE_CMOCKA
check_PROGRAMS += test_backup
TESTS += test_backup
test_backup_SOURCES = tests/unit/test_backup.c
test_backup_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS)
test_backup_LDADD = $(bcai_govd_LDADD) $(CMOCKA_LIBS)
endif
