noinst_LIBRARIES += libbase.a
libbase_a_SOURCES = \
	src/base/arena.c src/base/arena.h \
	src/base/assert.h \
	src/base/background_job.c src/base/background_job.h \
	src/base/bucket.c src/base/bucket.h \
	src/base/build_info.h \
	src/base/bytes.c src/base/bytes.h \
	src/base/clock.c src/base/clock.h \
	src/base/clock_sync.c src/base/clock_sync.h \
	src/base/network_time.c src/base/network_time.h \
	src/base/container.c src/base/container.h \
	src/base/data_files.c src/base/data_files.h \
	src/base/decimal.c src/base/decimal.h \
	src/base/descriptors.c src/base/descriptors.h \
	src/base/error.c src/base/error.h \
	src/base/default_dir.c src/base/default_dir.h \
	src/base/files.c src/base/files.h \
	src/base/open_file.c src/base/open_file.h \
	src/base/fold.c src/base/fold.h \
	src/base/hex.c src/base/hex.h \
	src/base/hidden_list.c src/base/hidden_list.h \
	src/base/histogram.c src/base/histogram.h \
	src/base/installed.c src/base/installed.h \
	src/base/json_bounds.c src/base/json_bounds.h \
	src/base/lasting.c src/base/lasting.h \
	src/base/libc.c src/base/libc.h \
	src/base/limits.h \
	src/base/log.c src/base/log.h src/base/log_level.h \
	src/base/log_writer.c src/base/log_writer.h \
	src/base/nearest.c src/base/nearest.h \
	src/base/numeral.c src/base/numeral.h \
	src/base/owner.c src/base/owner.h \
	src/base/prefetch.h \
	src/base/protocol.h \
	src/base/protocol_version.c \
	src/base/refusal_cause.c src/base/refusal_cause.h \
	src/base/radix.c src/base/radix.h \
	src/base/rows.c src/base/rows.h \
	src/base/cell.c src/base/cell.h \
	src/base/cell_mail.c src/base/cell_mail.h \
	src/base/note_limit.h \
	src/base/people_words.h \
	src/base/sheet.c src/base/sheet.h \
	src/base/sheet_checks.c src/base/sheet_checks.h \
	src/base/sheet_shape.c src/base/sheet_shape.h \
	src/base/span.c src/base/span.h \
	src/base/subprocess.c src/base/subprocess.h \
	src/base/text.c src/base/text.h src/base/text_blanks.c \
	src/base/transfer_timer.c src/base/transfer_timer.h \
	src/base/trust_store.c src/base/trust_store.h \
	src/base/u128.c src/base/u128.h \
	src/base/u256.c src/base/u256.h \
	src/base/user_agent.h \
	src/base/work_timer.c src/base/work_timer.h
SHEET_LIBS = libbase.a $(CSV_LIBS) $(UTF8PROC_LIBS)
EXTRA_DIST += src/base/README.md
