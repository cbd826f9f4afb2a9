EXTRA_DIST += tests/daemon/README.md $(srcdir)/tests/daemon/*.py

check_PROGRAMS += tests/daemon/liar
tests_daemon_liar_SOURCES = tests/daemon/liar.c
tests_daemon_liar_CFLAGS = $(AM_CFLAGS)
tests_daemon_liar_LDADD = $(NET_LIBS) $(CRYPTO_LIBS)

check_PROGRAMS += tests/daemon/byzantine
tests_daemon_byzantine_SOURCES = tests/daemon/byzantine.c
tests_daemon_byzantine_CFLAGS = $(AM_CFLAGS)
tests_daemon_byzantine_LDADD = $(NET_LIBS) $(LEDGER_LIBS) $(PROTO_LIBS) \
	$(CRYPTO_LIBS)

check_PROGRAMS += tests/daemon/later
tests_daemon_later_SOURCES = tests/daemon/later.c src/node/main.c
tests_daemon_later_CFLAGS = $(AM_CFLAGS)
tests_daemon_later_LDADD = $(bcai_govd_LDADD)

check_PROGRAMS += tests/daemon/bad-source
tests_daemon_bad_source_SOURCES = tests/daemon/bad_source.c src/node/main.c
tests_daemon_bad_source_CFLAGS = $(AM_CFLAGS)
tests_daemon_bad_source_LDFLAGS = $(AM_LDFLAGS) -Wl,--wrap=net_send
tests_daemon_bad_source_LDADD = $(bcai_govd_LDADD)

check_PROGRAMS += tests/daemon/bad-validator
tests_daemon_bad_validator_SOURCES = tests/daemon/bad_validator.c src/node/main.c
tests_daemon_bad_validator_CFLAGS = $(AM_CFLAGS)
tests_daemon_bad_validator_LDFLAGS = $(AM_LDFLAGS) \
	-Wl,--wrap=net_broadcast_validators -Wl,--wrap=checkpoint_vote_sign \
	-Wl,--wrap=vouch_sign
tests_daemon_bad_validator_LDADD = $(bcai_govd_LDADD)

check_PROGRAMS += tests/daemon/later-gov
tests_daemon_later_gov_SOURCES = tests/daemon/later.c src/cli/main.c
tests_daemon_later_gov_CFLAGS = $(AM_CFLAGS) $(JANSSON_CFLAGS)
tests_daemon_later_gov_LDADD = $(CLI_LIBS)

UNBOUNDED_WRAPS = $(AM_LDFLAGS) -Wl,--wrap=actions_admit \
	-Wl,--wrap=chain_execute_size_max
check_PROGRAMS += tests/daemon/unbounded tests/daemon/unbounded-gov
tests_daemon_unbounded_SOURCES = tests/daemon/unbounded.c src/node/main.c
tests_daemon_unbounded_CFLAGS = $(AM_CFLAGS)
tests_daemon_unbounded_LDFLAGS = $(UNBOUNDED_WRAPS)
tests_daemon_unbounded_LDADD = $(bcai_govd_LDADD)
tests_daemon_unbounded_gov_SOURCES = tests/daemon/unbounded.c src/cli/main.c
tests_daemon_unbounded_gov_CFLAGS = $(AM_CFLAGS) $(JANSSON_CFLAGS)
tests_daemon_unbounded_gov_LDFLAGS = $(UNBOUNDED_WRAPS)
tests_daemon_unbounded_gov_LDADD = $(CLI_LIBS)

# For LD_PRELOAD; never with the flags of sanitizers or coverage.
check_DATA += tests/daemon/clockstep.so
CLEANFILES += tests/daemon/clockstep.so
EXTRA_DIST += tests/daemon/clockstep.c
tests/daemon/clockstep.so: tests/daemon/clockstep.c
	$(AM_V_CCLD)$(MKDIR_P) tests/daemon && \
		$(CC) -O2 -shared -fPIC -o $@ $(srcdir)/tests/daemon/clockstep.c

check_DATA += tests/daemon/slowsync.so
CLEANFILES += tests/daemon/slowsync.so
EXTRA_DIST += tests/daemon/slowsync.c
tests/daemon/slowsync.so: tests/daemon/slowsync.c
	$(AM_V_CCLD)$(MKDIR_P) tests/daemon && \
		$(CC) -O2 -shared -fPIC -o $@ $(srcdir)/tests/daemon/slowsync.c

check_DATA += tests/daemon/killstep.so
CLEANFILES += tests/daemon/killstep.so
EXTRA_DIST += tests/daemon/killstep.c
tests/daemon/killstep.so: tests/daemon/killstep.c
	$(AM_V_CCLD)$(MKDIR_P) tests/daemon && \
		$(CC) -O2 -shared -fPIC -o $@ $(srcdir)/tests/daemon/killstep.c
