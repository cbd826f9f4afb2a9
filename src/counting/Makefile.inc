noinst_LIBRARIES += libcounting.a
libcounting_a_SOURCES = \
	src/counting/count.h \
	src/counting/method.h \
	src/counting/names.c \
	src/counting/store.c src/counting/store.h
COUNTING_LIBS = libcounting.a libbase.a
