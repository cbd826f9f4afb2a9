noinst_LIBRARIES += libcounting.a
libcounting_a_SOURCES = \
	src/counting/ballot.c \
	src/counting/budget.c src/counting/budget.h \
	src/counting/contest.c src/counting/contest.h \
	src/counting/count.c src/counting/count.h \
	src/counting/encoding.c src/counting/encoding.h \
	src/counting/equal_shares.c \
	src/counting/fraction.c src/counting/fraction.h \
	src/counting/greedy.c \
	src/counting/meek.c \
	src/counting/method.c src/counting/method.h \
	src/counting/names.c \
	src/counting/rules.c \
	src/counting/schulze.c \
	src/counting/store.c src/counting/store.h \
	src/counting/stv.c \
	src/counting/totals.c src/counting/totals.h
COUNTING_LIBS = libcounting.a libbase.a
EXTRA_DIST += src/counting/README.md

check_PROGRAMS += tests/bench/counting
tests_bench_counting_SOURCES = tests/bench/counting.c
tests_bench_counting_LDADD = $(COUNTING_LIBS)
