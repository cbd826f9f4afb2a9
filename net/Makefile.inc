noinst_LIBRARIES += libnet.a
libnet_a_SOURCES = \
	net/address.c net/address.h \
	net/book.c net/book.h net/book_json.c \
	net/clocks.c \
	net/codec.c net/codec.h \
	net/cut.c \
	net/dial.c \
	net/duplicate.c \
	net/genesis.c net/genesis.h \
	net/genesis_fetch.h net/genesis_race.c \
	net/incoming.c net/incoming.h \
	net/inflow.c net/inflow.h net/meter.h \
	net/internal.h \
	net/introduction.c net/introduction.h \
	net/link.c \
	net/local_socket.c net/local_socket.h \
	net/net.c net/net.h \
	net/outflow.c net/outflow.h \
	net/peer_check.h net/peers.c \
	net/probe.c net/probe.h \
	net/queue.c net/queue.h \
	net/link_check.c net/link_check.h \
	net/reach.c \
	net/resolve.c net/resolve.h \
	net/seen.c \
	net/send_window.c net/send_window.h \
	net/sentry.c net/sentry.h \
	net/socket.c \
	net/system_calls.c net/system_calls.h \
	net/certified.c \
	net/trouble.c \
	net/tunnel.c net/tunnel.h \
	net/zap.c net/zap.h
libnet_a_CFLAGS = $(AM_CFLAGS) $(ZMQ_CFLAGS) $(JANSSON_CFLAGS) \
	$(PROTOBUF_C_CFLAGS)
NET_LIBS = libnet.a $(PROTO_LIBS) $(ZMQ_LIBS) $(JANSSON_LIBS) $(EV_LIBS) \
	$(PTHREAD_LIBS)
EXTRA_DIST += net/README.md
