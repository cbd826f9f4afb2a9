noinst_LIBRARIES += libhttp.a
libhttp_a_SOURCES = \
	src/http/accept.c \
	src/http/api.c \
	src/http/assets.c src/http/assets.h \
	src/http/audience.c src/http/audience.h \
	src/http/buffer.c src/http/buffer.h \
	src/http/calendar.c \
	src/http/calls.c src/http/calls.h \
	src/http/clients.c src/http/clients.h \
	src/http/connection.c \
	src/http/event.c src/http/event.h \
	src/http/feed.c src/http/feed.h \
	src/http/head.c src/http/head.h \
	src/http/http.c src/http/http.h \
	src/http/ical.c src/http/ical.h \
	src/http/ip.c src/http/ip.h \
	src/http/link.c src/http/link.h \
	src/http/openapi.c \
	src/http/params.c src/http/params.h \
	src/http/reply.c \
	src/http/request.c \
	src/http/routes.c \
	src/http/schema.c src/http/schema.h \
	src/http/server.h \
	src/http/settings.h \
	src/http/shards.c \
	src/http/streams.c src/http/streams.h \
	src/http/tallies.c src/http/tallies.h \
	src/http/tls.c src/http/tls.h
nodist_libhttp_a_SOURCES = web_assets.c
libhttp_a_CFLAGS = $(AM_CFLAGS) $(JANSSON_CFLAGS) $(MICROHTTPD_CFLAGS)
HTTP_LIBS = libhttp.a $(MICROHTTPD_LIBS)
EXTRA_DIST += src/http/embed.sh

CLEANFILES += web_assets.c
web_assets.c: $(WEB_FILES) src/http/embed.sh Makefile
	$(AM_V_GEN)$(SHELL) $(srcdir)/src/http/embed.sh $(srcdir) \
		$(WEB_FILES) >$@.tmp && mv $@.tmp $@
