libnode_a_SOURCES += \
	src/node/notify/channel.c src/node/notify/channel.h \
	src/node/notify/courier.c src/node/notify/courier.h \
	src/node/notify/diary.c src/node/notify/diary.h \
	src/node/notify/doubt.c src/node/notify/doubt.h \
	src/node/notify/news.c src/node/notify/news.h \
	src/node/notify/notice.c src/node/notify/notice.h \
	src/node/notify/notify.c src/node/notify/notify.h
EXTRA_DIST += src/node/notify/README.md

if HAVE_CMOCKA
check_PROGRAMS += test_notify
TESTS += test_notify
test_notify_SOURCES = tests/unit/test_notify.c
test_notify_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS) $(JANSSON_CFLAGS)
test_notify_LDADD = $(bcai_govd_LDADD) $(CMOCKA_LIBS)
endif
