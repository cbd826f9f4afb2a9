EXTRA_DIST += tests/compat
EXTRA_DIST += tests/daemon/README.md tests/daemon/run \
	tests/daemon/lib/app.py \
	tests/daemon/lib/basics.py \
	tests/daemon/lib/browser.py \
	tests/daemon/lib/closed.py \
	tests/daemon/lib/dashboard.py \
	tests/daemon/lib/decisions.py \
	tests/daemon/lib/electorates.py \
	tests/daemon/lib/evm.py \
	tests/daemon/lib/faultproxy.py \
	tests/daemon/lib/founders.py \
	tests/daemon/lib/gateway.py \
	tests/daemon/lib/genesis.py \
	tests/daemon/lib/invariants.py \
	tests/daemon/lib/joining.py \
	tests/daemon/lib/listener.py \
	tests/daemon/lib/liar.py \
	tests/daemon/lib/load.py \
	tests/daemon/lib/modules.py \
	tests/daemon/lib/network.py \
	tests/daemon/lib/page.py \
	tests/daemon/lib/postgres.py \
	tests/daemon/lib/processes.py \
	tests/daemon/lib/prometheus.py \
	tests/daemon/lib/providers.py \
	tests/daemon/lib/receipts.py \
	tests/daemon/lib/receivers.py \
	tests/daemon/lib/recorded.py \
	tests/daemon/lib/register.py \
	tests/daemon/lib/release.py \
	tests/daemon/lib/states.py \
	tests/daemon/lib/stores.py \
	tests/daemon/lib/usage.py \
	tests/daemon/lib/wallet.py \
	tests/daemon/test_actions.py \
	tests/daemon/test_addresses.py \
	tests/daemon/test_alerts.py \
	tests/daemon/test_backup.py \
	tests/daemon/test_bounds.py \
	tests/daemon/test_bundle.py \
	tests/daemon/test_byzantine.py \
	tests/daemon/test_certified.py \
	tests/daemon/test_chainfaults.py \
	tests/daemon/test_chaos.py \
	tests/daemon/test_checkpoints.py \
	tests/daemon/test_clock.py \
	tests/daemon/test_closed.py \
	tests/daemon/test_commands.py \
	tests/daemon/test_copies.py \
	tests/daemon/test_council.py \
	tests/daemon/test_dashboard.py \
	tests/daemon/test_dashboard_page.py \
	tests/daemon/test_delegation.py \
	tests/daemon/test_disk.py \
	tests/daemon/test_drafts.py \
	tests/daemon/test_epochs.py \
	tests/daemon/test_events.py \
	tests/daemon/test_explain.py \
	tests/daemon/test_faults.py \
	tests/daemon/test_first_words.py \
	tests/daemon/test_founders.py \
	tests/daemon/test_guide.py \
	tests/daemon/test_guide_operator.py \
	tests/daemon/test_input.py \
	tests/daemon/test_join.py \
	tests/daemon/test_keep.py \
	tests/daemon/test_keys.py \
	tests/daemon/test_listener.py \
	tests/daemon/test_listener_events.py \
	tests/daemon/test_listener_guards.py \
	tests/daemon/test_linked_config.py \
	tests/daemon/test_lists.py \
	tests/daemon/test_unstored.py \
	tests/daemon/test_load.py \
	tests/daemon/test_long_texts.py \
	tests/daemon/test_old_names.py \
	tests/daemon/test_lostdb.py \
	tests/daemon/test_mainchain.py \
	tests/daemon/test_members.py \
	tests/daemon/test_metrics.py \
	tests/daemon/test_moving.py \
	tests/daemon/test_notify.py \
	tests/daemon/test_offences.py \
	tests/daemon/test_operator.py \
	tests/daemon/test_outlives.py \
	tests/daemon/test_news.py \
	tests/daemon/test_pages.py \
	tests/daemon/test_pages_members.py \
	tests/daemon/test_pages_share.py \
	tests/daemon/test_pages_passkey.py \
	tests/daemon/test_papers.py \
	tests/daemon/test_partition.py \
	tests/daemon/test_peers.py \
	tests/daemon/test_postgres.py \
	tests/daemon/test_powercut.py \
	tests/daemon/test_proofs.py \
	tests/daemon/test_providers.py \
	tests/daemon/test_providers_cli.py \
	tests/daemon/test_recall.py \
	tests/daemon/test_records.py \
	tests/daemon/test_released.py \
	tests/daemon/test_register.py \
	tests/daemon/test_relay.py \
	tests/daemon/test_remote.py \
	tests/daemon/test_replay.py \
	tests/daemon/test_restore.py \
	tests/daemon/test_rolling.py \
	tests/daemon/test_roots.py \
	tests/daemon/test_rotations.py \
	tests/daemon/test_rounds.py \
	tests/daemon/test_rules.py \
	tests/daemon/test_rules_default.py \
	tests/daemon/test_safeguards.py \
	tests/daemon/test_setup.py \
	tests/daemon/test_files.py \
	tests/daemon/test_spreadsheets.py \
	tests/daemon/test_signlog.py \
	tests/daemon/test_snapshots.py \
	tests/daemon/test_spec.py \
	tests/daemon/test_spec_epochs.py \
	tests/daemon/test_standing.py \
	tests/daemon/test_spec_members.py \
	tests/daemon/test_web_client.py \
	tests/daemon/test_web_protocol.py \
	tests/daemon/test_web_receipts.py \
	tests/daemon/test_strangers.py \
	tests/daemon/test_sync.py \
	tests/daemon/test_testnet.py \
	tests/daemon/test_upgrade.py \
	tests/daemon/test_vote.py \
	tests/daemon/test_vouching.py \
	tests/daemon/test_witnesses.py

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
