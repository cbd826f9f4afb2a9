noinst_LIBRARIES += libnet.a
libnet_a_SOURCES = \
	net/address.c net/address.h \
	net/book.c net/book.h net/book_json.c \
	net/clocks.c \
	net/codec.c net/codec.h \
	net/cut.c \
	net/dial.c \
	net/duplicate.c \
	net/genesis.c \
	net/internal.h \
	net/link.c \
	net/local_socket.c net/local_socket.h \
	net/net.c net/net.h \
	net/peer_check.h net/peers.c \
	net/queue.c net/queue.h \
	net/reach.c \
	net/resolve.c net/resolve.h \
	net/seen.c \
	net/sentry.c net/sentry.h \
	net/socket.c \
	net/certified.c \
	net/trouble.c \
	net/tunnel.c net/tunnel.h \
	net/zap.c net/zap.h
libnet_a_CFLAGS = $(AM_CFLAGS) $(ZMQ_CFLAGS) $(JANSSON_CFLAGS) \
	$(PROTOBUF_C_CFLAGS)
NET_LIBS = libnet.a $(PROTO_LIBS) $(ZMQ_LIBS) $(JANSSON_LIBS) $(EV_LIBS) \
	$(PTHREAD_LIBS)
EXTRA_DIST += net/README.md

NET_FIXTURE = tests/unit/support/net_fixture.c tests/unit/support/net_fixture.h

if HAVE_CMOCKA
check_PROGRAMS += test_net
TESTS += test_net
test_net_SOURCES = tests/unit/net/test_net.c $(NET_FIXTURE)
test_net_LDADD = $(NET_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_net_clocks
TESTS += test_net_clocks
test_net_clocks_SOURCES = tests/unit/net/test_net_clocks.c
test_net_clocks_CFLAGS = $(AM_CFLAGS) $(ZMQ_CFLAGS)
test_net_clocks_LDADD = $(NET_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_net_codec
TESTS += test_net_codec
test_net_codec_SOURCES = tests/unit/net/test_net_codec.c
test_net_codec_LDADD = $(NET_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_net_book
TESTS += test_net_book
test_net_book_SOURCES = tests/unit/net/test_net_book.c
test_net_book_LDADD = $(NET_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_net_hostile
TESTS += test_net_hostile
test_net_hostile_SOURCES = tests/unit/net/test_net_hostile.c $(NET_FIXTURE)
test_net_hostile_CFLAGS = $(AM_CFLAGS) $(ZMQ_CFLAGS)
test_net_hostile_LDADD = $(NET_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_net_abuse
TESTS += test_net_abuse
test_net_abuse_SOURCES = tests/unit/net/test_net_abuse.c $(NET_FIXTURE)
test_net_abuse_CFLAGS = $(AM_CFLAGS) $(ZMQ_CFLAGS)
test_net_abuse_LDADD = $(NET_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_net_time
TESTS += test_net_time
test_net_time_SOURCES = tests/unit/net/test_net_time.c $(NET_FIXTURE)
test_net_time_LDADD = $(NET_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_net_seen
TESTS += test_net_seen
test_net_seen_SOURCES = tests/unit/net/test_net_seen.c $(NET_FIXTURE)
test_net_seen_LDADD = $(NET_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_net_duplicate
TESTS += test_net_duplicate
test_net_duplicate_SOURCES = tests/unit/net/test_net_duplicate.c $(NET_FIXTURE)
test_net_duplicate_LDADD = $(NET_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_net_sentry
TESTS += test_net_sentry
test_net_sentry_SOURCES = tests/unit/net/test_net_sentry.c $(NET_FIXTURE)
test_net_sentry_LDADD = $(NET_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_net_cut
TESTS += test_net_cut
test_net_cut_SOURCES = tests/unit/net/test_net_cut.c $(NET_FIXTURE)
test_net_cut_LDADD = $(NET_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_zap
TESTS += test_zap
test_zap_SOURCES = tests/unit/net/test_zap.c
test_zap_CFLAGS = $(AM_CFLAGS) $(ZMQ_CFLAGS)
test_zap_LDADD = $(NET_LIBS) $(CMOCKA_LIBS)
endif
