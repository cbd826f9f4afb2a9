EXTRA_DIST += tests/daemon/README.md tests/daemon/web/README.md \
	$(srcdir)/tests/daemon/*.py \
	$(srcdir)/tests/daemon/*/*.py $(srcdir)/tests/daemon/web/*/*.py \
	tests/daemon/docs/transcripts \
	tests/daemon/http/listener_transcript.md

check_PROGRAMS += tests/daemon/programs/liar
tests_daemon_programs_liar_SOURCES = tests/daemon/programs/liar.c
tests_daemon_programs_liar_LDADD = $(NET_LIBS) $(CRYPTO_LIBS)

check_PROGRAMS += tests/daemon/programs/ballot-oracle
tests_daemon_programs_ballot_oracle_SOURCES = tests/daemon/programs/ballot_oracle.c
tests_daemon_programs_ballot_oracle_LDADD = $(GOVERNANCE_LIBS)

check_PROGRAMS += tests/daemon/programs/byzantine
tests_daemon_programs_byzantine_SOURCES = tests/daemon/programs/byzantine.c \
	tests/daemon/programs/byzantine.h tests/daemon/programs/byzantine_main.c \
	$(VOUCH_FIXTURE)
tests_daemon_programs_byzantine_LDADD = $(NET_LIBS) $(LEDGER_LIBS) $(PROTO_LIBS) \
	$(CRYPTO_LIBS)

check_PROGRAMS += tests/daemon/programs/later
tests_daemon_programs_later_SOURCES = tests/daemon/programs/later.c src/node/main.c
tests_daemon_programs_later_LDADD = $(bcai_govd_LDADD)

check_PROGRAMS += tests/daemon/programs/bad-source
tests_daemon_programs_bad_source_SOURCES = tests/daemon/programs/bad_source.c src/node/main.c
tests_daemon_programs_bad_source_LDFLAGS = $(AM_LDFLAGS) -Wl,--wrap=net_send
tests_daemon_programs_bad_source_LDADD = $(bcai_govd_LDADD)

check_PROGRAMS += tests/daemon/programs/bad-validator
tests_daemon_programs_bad_validator_SOURCES = tests/daemon/programs/bad_validator.c src/node/main.c
tests_daemon_programs_bad_validator_LDFLAGS = $(AM_LDFLAGS) \
	-Wl,--wrap=net_broadcast_validators -Wl,--wrap=checkpoint_vote_sign \
	-Wl,--wrap=sign_verify -Wl,--wrap=vote_signatures_put \
	-Wl,--wrap=cast_ballot -Wl,--wrap=governance_check
tests_daemon_programs_bad_validator_LDADD = $(bcai_govd_LDADD)

check_PROGRAMS += tests/daemon/programs/later-gov
tests_daemon_programs_later_gov_SOURCES = tests/daemon/programs/later.c src/cli/main.c
tests_daemon_programs_later_gov_LDADD = $(CLI_LIBS)

UNBOUNDED_WRAPS = $(AM_LDFLAGS) -Wl,--wrap=actions_admit \
	-Wl,--wrap=chain_execute_size_max
check_PROGRAMS += tests/daemon/programs/unbounded tests/daemon/programs/unbounded-gov
tests_daemon_programs_unbounded_SOURCES = tests/daemon/programs/unbounded.c src/node/main.c
tests_daemon_programs_unbounded_LDFLAGS = $(UNBOUNDED_WRAPS)
tests_daemon_programs_unbounded_LDADD = $(bcai_govd_LDADD)
tests_daemon_programs_unbounded_gov_SOURCES = tests/daemon/programs/unbounded.c src/cli/main.c
tests_daemon_programs_unbounded_gov_LDFLAGS = $(UNBOUNDED_WRAPS)
tests_daemon_programs_unbounded_gov_LDADD = $(CLI_LIBS)

# For LD_PRELOAD; never with the flags of sanitizers or coverage.
PRELOADED = tests/daemon/programs/clockstep.so tests/daemon/programs/killstep.so \
	tests/daemon/programs/lostmount.so \
	tests/daemon/programs/shortpages.so tests/daemon/programs/slowsync.so \
	tests/daemon/programs/socketsignal.so tests/daemon/programs/tokendevice.so
check_DATA += $(PRELOADED)
CLEANFILES += $(PRELOADED)
EXTRA_DIST += $(PRELOADED:.so=.c)
.c.so:
	$(AM_V_CCLD)$(MKDIR_P) $(@D) && $(CC) $(P11_KIT_CFLAGS) -O2 -shared -fPIC -o $@ $<
