noinst_LIBRARIES += libhttp.a
libhttp_a_SOURCES = \
	src/http/accept.c \
	src/http/alpn.c \
	src/http/api.c \
	src/http/assets.c src/http/assets.h \
	src/http/atom.c src/http/atom.h \
	src/http/audience.c src/http/audience.h \
	src/http/authority.c \
	src/http/batch.c \
	src/http/buffer.c src/http/buffer.h \
	src/http/calendar.c \
	src/http/calls.c src/http/calls.h \
	src/http/clients.c src/http/clients.h \
	src/http/connection.c \
	src/http/console.c src/http/console.h \
	src/http/dashboard.c src/http/dashboard.h \
	src/http/digest.c src/http/digest.h \
	src/http/encoding.c src/http/encoding.h \
	src/http/event.c src/http/event.h \
	src/http/feed.c src/http/feed.h \
	src/http/fields.c src/http/fields.h \
	src/http/gate.c src/http/gate.h \
	src/http/handshake.c \
	src/http/head.c src/http/head.h \
	src/http/hosts.c \
	src/http/refused_hosts.c src/http/refused_hosts.h \
	src/http/http.c src/http/http.h \
	src/http/http1.c \
	src/http/http2.c src/http/http2.h \
	src/http/http2_budget.c src/http/http2_budget.h \
	src/http/http2_head.c src/http/http2_head.h \
	src/http/http2_socket.c \
	src/http/ical.c src/http/ical.h \
	src/http/ip.c src/http/ip.h \
	src/http/joined_body.c src/http/joined_body.h \
	src/http/link.c src/http/link.h \
	src/http/metrics.c \
	src/http/mhd.c src/http/mhd.h \
	src/http/news.c src/http/news.h \
	src/http/openapi.c \
	src/http/packets.c \
	src/http/params.c src/http/params.h \
	src/http/power_limit.c src/http/power_limit.h \
	src/http/passes.c src/http/passes.h \
	src/http/probes.c \
	src/http/reminders.c src/http/reminders.h \
	src/http/relay.c src/http/relay.h \
	src/http/relay_routes.c \
	src/http/reply.c \
	src/http/request.c \
	src/http/roster.c src/http/roster.h src/http/roster_route.c \
	src/http/routes.c \
	src/http/schema.c src/http/schema.h \
	src/http/server.h \
	src/http/settings.h \
	src/http/shards.c \
	src/http/site.c src/http/site.h \
	src/http/status.c src/http/status.h \
	src/http/streams.c src/http/streams.h \
	src/http/tallies.c src/http/tallies.h \
	src/http/tls.c src/http/tls.h \
	src/http/transfer.c \
	src/http/words.c src/http/words.h
nodist_libhttp_a_SOURCES = web_assets.c
libhttp_a_CFLAGS = $(AM_CFLAGS) $(JANSSON_CFLAGS) $(MICROHTTPD_CFLAGS) \
	$(NGHTTP2_CFLAGS)
HTTP_LIBS = libhttp.a $(MICROHTTPD_LIBS) $(NGHTTP2_LIBS)
EXTRA_DIST += src/http/README.md src/http/embed.sh src/web/bundle.sh

CLEANFILES += web_assets.c
web_assets.c: $(WEB_FILES) src/web/bundle.sh src/http/embed.sh Makefile
	$(AM_V_GEN)ESBUILD='$(ESBUILD)' BROTLI='$(BROTLI)' \
		$(SHELL) $(srcdir)/src/web/bundle.sh $(srcdir) $@.files $(WEB_FILES) && \
		$(SHELL) $(srcdir)/src/http/embed.sh $@.files >$@.tmp && \
		rm -r $@.files && mv $@.tmp $@

HTTP_TEST_LIBS = libhttp.a libadmin.a libmonitor.a $(GENESIS_LIBS) $(PROTO_LIBS) \
	$(JANSSON_LIBS) $(EV_LIBS)

check_PROGRAMS += tests/fuzz/replay_http
tests_fuzz_replay_http_SOURCES = tests/fuzz/fuzz_http.c tests/fuzz/replay.c
tests_fuzz_replay_http_LDADD = $(HTTP_TEST_LIBS)

HTTP2_FUZZ_LIBS = $(bcai_govd_LDADD)
check_PROGRAMS += tests/fuzz/replay_http2
tests_fuzz_replay_http2_SOURCES = tests/fuzz/fuzz_http2.c tests/fuzz/replay.c
tests_fuzz_replay_http2_LDADD = $(HTTP2_FUZZ_LIBS)

if LIBFUZZER
noinst_PROGRAMS += tests/fuzz/fuzz_http2
tests_fuzz_fuzz_http2_SOURCES = tests/fuzz/fuzz_http2.c
tests_fuzz_fuzz_http2_LDADD = $(HTTP2_FUZZ_LIBS)
tests_fuzz_fuzz_http2_LDFLAGS = $(LIBFUZZER_LINK)
noinst_PROGRAMS += tests/fuzz/fuzz_http
tests_fuzz_fuzz_http_SOURCES = tests/fuzz/fuzz_http.c
tests_fuzz_fuzz_http_LDADD = $(HTTP_TEST_LIBS)
tests_fuzz_fuzz_http_LDFLAGS = $(LIBFUZZER_LINK)
endif
