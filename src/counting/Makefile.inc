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

if HAVE_CMOCKA
check_PROGRAMS += test_counting_engine test_counting_properties test_counting_ranked
TESTS += test_counting_engine test_counting_properties test_counting_ranked
test_counting_engine_SOURCES = tests/unit/counting/test_counting_engine.c
test_counting_engine_LDADD = $(COUNTING_LIBS) $(CMOCKA_LIBS)
test_counting_properties_SOURCES = tests/unit/counting/test_counting_properties.c
test_counting_properties_LDADD = $(COUNTING_LIBS) $(CMOCKA_LIBS)
test_counting_ranked_SOURCES = tests/unit/counting/test_counting_ranked.c
test_counting_ranked_LDADD = $(COUNTING_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_counting_budgets test_counting_schulze test_counting_totals
TESTS += test_counting_budgets test_counting_schulze test_counting_totals
COUNTING_TRACE = tests/unit/counting/trace.c tests/unit/counting/trace.h
test_counting_budgets_SOURCES = tests/unit/counting/test_counting_budgets.c $(COUNTING_TRACE)
test_counting_budgets_LDADD = $(COUNTING_LIBS) $(CMOCKA_LIBS)
test_counting_schulze_SOURCES = tests/unit/counting/test_counting_schulze.c $(COUNTING_TRACE)
test_counting_schulze_LDADD = $(COUNTING_LIBS) $(CMOCKA_LIBS)
test_counting_totals_SOURCES = tests/unit/counting/test_counting_totals.c $(COUNTING_TRACE)
test_counting_totals_LDADD = $(COUNTING_LIBS) $(CMOCKA_LIBS)
endif
