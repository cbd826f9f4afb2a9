noinst_LIBRARIES += libbackup.a
libbackup_a_SOURCES = \
	src/backup/check_file.c src/backup/check_file.h \
	src/backup/encrypted.c src/backup/encrypted.h \
	src/backup/file.c src/backup/file.h \
	src/backup/format.c src/backup/format.h \
	src/backup/later.c src/backup/later.h \
	src/backup/name.c src/backup/name.h \
	src/backup/output.c src/backup/output.h \
	src/backup/pages.c src/backup/pages.h \
	src/backup/redact.c src/backup/redact.h \
	src/backup/rotated.c src/backup/rotated.h \
	src/backup/secrets.c src/backup/secrets.h \
	src/backup/shell.c src/backup/shell.h \
	src/backup/site_files.c src/backup/site_files.h \
	src/backup/source.c src/backup/source.h \
	src/backup/unpack.c src/backup/unpack.h
libbackup_a_CFLAGS = $(AM_CFLAGS) $(JANSSON_CFLAGS)
EXTRA_DIST += src/backup/README.md
