noinst_LIBRARIES += libcounting.a
libcounting_a_SOURCES = \
	src/counting/ballot.c \
	src/counting/contest.c src/counting/contest.h \
	src/counting/count.c src/counting/count.h \
	src/counting/meek.c \
	src/counting/method.c src/counting/method.h \
	src/counting/names.c \
	src/counting/rules.c \
	src/counting/store.c src/counting/store.h \
	src/counting/stv.c
COUNTING_LIBS = libcounting.a libbase.a
EXTRA_DIST += src/counting/README.md
