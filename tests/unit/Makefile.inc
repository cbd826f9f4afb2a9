# Each directory has one program, "suites", that contains its test files. For a
# file NAME.c, the link NAME to that program runs only the cases of the file
# (see support/suite.h). A test that replaces a symbol is a program of its own.

UNIT_SUITES =
UNIT_STANDALONE =
UNIT_MAIN = tests/unit/support/suite.c tests/unit/support/suite.h
UNIT_LIBS = tests/unit/libsupport.a $(CMOCKA_LIBS)

check_LIBRARIES += tests/unit/libsupport.a
tests_unit_libsupport_a_SOURCES = \
	tests/unit/support/action_samples.c tests/unit/support/action_samples.h \
	tests/unit/support/admin_fixture.c tests/unit/support/admin_fixture.h \
	tests/unit/support/codec_fixture.c tests/unit/support/codec_fixture.h \
	tests/unit/support/definition_fixture.c tests/unit/support/definition_fixture.h \
	tests/unit/support/epochs_fixture.c tests/unit/support/epochs_fixture.h \
	tests/unit/support/governance_fixture.c tests/unit/support/governance_fixture.h \
	tests/unit/support/governance_naive.c tests/unit/support/governance_naive.h \
	tests/unit/support/governance_recount.c tests/unit/support/governance_recount.h \
	tests/unit/support/governance_world.c tests/unit/support/governance_world.h \
	tests/unit/support/hidden_fixture.c tests/unit/support/hidden_fixture.h \
	tests/unit/support/ledger_fixture.c tests/unit/support/ledger_fixture.h \
	tests/unit/support/mainchain_fixture.c tests/unit/support/mainchain_fixture.h \
	tests/unit/support/mainchain_world.c tests/unit/support/mainchain_world.h \
	tests/unit/support/members_fixture.c tests/unit/support/members_fixture.h \
	tests/unit/support/net_fixture.c tests/unit/support/net_fixture.h \
	tests/unit/support/node_fixture.c tests/unit/support/node_fixture.h \
	tests/unit/support/secret_sample.c tests/unit/support/secret_sample.h \
	tests/unit/support/talkative_fixture.c tests/unit/support/talkative_fixture.h \
	tests/unit/support/validators_fixture.c tests/unit/support/validators_fixture.h \
	tests/unit/support/vectors.c tests/unit/support/vectors.h \
	tests/unit/support/vouch_fixture.c tests/unit/support/vouch_fixture.h

# ---- admin

ADMIN_TEST_LIBS = libadmin.a libmonitor.a $(GENESIS_LIBS) $(PROTO_LIBS) $(JANSSON_LIBS) $(EV_LIBS)
UNIT_ADMIN = \
	tests/unit/admin/test_admin.c \
	tests/unit/admin/test_admin_chains.c \
	tests/unit/admin/test_admin_events.c \
	tests/unit/admin/test_admin_lists.c \
	tests/unit/admin/test_bulletin.c \
	tests/unit/admin/test_json.c \
	tests/unit/admin/test_overview.c \
	tests/unit/admin/test_sealed_record.c \
	tests/unit/admin/test_spec_rpc.c
UNIT_SUITES += $(UNIT_ADMIN:.c=)
$(UNIT_ADMIN:.c=): tests/unit/admin/suites$(EXEEXT)
check_PROGRAMS += tests/unit/admin/suites
tests_unit_admin_suites_SOURCES = $(UNIT_ADMIN) $(UNIT_MAIN)
tests_unit_admin_suites_LDADD = $(UNIT_LIBS) $(ADMIN_TEST_LIBS) -lz

UNIT_STANDALONE += tests/unit/admin/test_readers
tests_unit_admin_test_readers_LDFLAGS = $(AM_LDFLAGS) \
	-Wl,--wrap=ledger_governance,--wrap=governance_find_account \
	-Wl,--wrap=governance_key_may_read,--wrap=rpc_notify
tests_unit_admin_test_readers_LDADD = $(tests_unit_admin_suites_LDADD)

# ---- backup

UNIT_BACKUP = \
	tests/unit/backup/test_backup.c \
	tests/unit/backup/test_backup_faults.c
UNIT_SUITES += $(UNIT_BACKUP:.c=)
$(UNIT_BACKUP:.c=): tests/unit/backup/suites$(EXEEXT)
check_PROGRAMS += tests/unit/backup/suites
tests_unit_backup_suites_SOURCES = $(UNIT_BACKUP) $(UNIT_MAIN)
tests_unit_backup_suites_LDADD = $(UNIT_LIBS) $(bcai_govd_LDADD)

# ---- base

UNIT_BASE = \
	tests/unit/base/test_base.c \
	tests/unit/base/test_decimal.c \
	tests/unit/base/test_files.c \
	tests/unit/base/test_json_bounds.c \
	tests/unit/base/test_log_writer.c \
	tests/unit/base/test_transfer_timer.c \
	tests/unit/base/test_sheet.c \
	tests/unit/base/test_work_timer.c
UNIT_SUITES += $(UNIT_BASE:.c=)
$(UNIT_BASE:.c=): tests/unit/base/suites$(EXEEXT)
check_PROGRAMS += tests/unit/base/suites
tests_unit_base_suites_SOURCES = $(UNIT_BASE) $(UNIT_MAIN)
tests_unit_base_suites_LDADD = $(UNIT_LIBS) $(SHEET_LIBS) $(PTHREAD_LIBS)

UNIT_STANDALONE += tests/unit/base/test_libc
tests_unit_base_test_libc_LDADD = $(tests_unit_base_suites_LDADD)

# Compiled without config.h, so that it tests the fallbacks.
UNIT_STANDALONE += tests/unit/base/test_libc_fallbacks
tests_unit_base_test_libc_fallbacks_SOURCES = tests/unit/base/test_libc.c src/base/libc.c
tests_unit_base_test_libc_fallbacks_CFLAGS = $(AM_CFLAGS) -UHAVE_CONFIG_H
tests_unit_base_test_libc_fallbacks_LDADD = $(CMOCKA_LIBS)

# ---- bridge

UNIT_BRIDGE = \
	tests/unit/bridge/test_effects.c \
	tests/unit/bridge/test_spending.c \
	tests/unit/bridge/test_turns.c
UNIT_SUITES += $(UNIT_BRIDGE:.c=)
$(UNIT_BRIDGE:.c=): tests/unit/bridge/suites$(EXEEXT)
check_PROGRAMS += tests/unit/bridge/suites
tests_unit_bridge_suites_SOURCES = $(UNIT_BRIDGE) $(UNIT_MAIN)
tests_unit_bridge_suites_LDADD = $(UNIT_LIBS) $(BRIDGE_LIBS)

UNIT_STANDALONE += tests/unit/bridge/test_bridge
tests_unit_bridge_test_bridge_SOURCES = tests/unit/bridge/test_bridge.c \
	tests/unit/bridge/recorded_chain.c tests/unit/bridge/recorded_chain.h
tests_unit_bridge_test_bridge_LDFLAGS = $(AM_LDFLAGS) \
	-Wl,--wrap=clock_mono_ms,--wrap=clock_wall_ms
tests_unit_bridge_test_bridge_LDADD = $(tests_unit_bridge_suites_LDADD)

UNIT_STANDALONE += tests/unit/bridge/test_power
tests_unit_bridge_test_power_SOURCES = tests/unit/bridge/test_power.c \
	tests/unit/bridge/power_network.c tests/unit/bridge/power_network.h \
	tests/unit/bridge/token_chain.c tests/unit/bridge/token_chain.h
tests_unit_bridge_test_power_LDFLAGS = $(AM_LDFLAGS) \
	-Wl,--wrap=clock_mono_ms,--wrap=clock_wall_ms
tests_unit_bridge_test_power_LDADD = $(tests_unit_bridge_suites_LDADD)

# ---- chain

UNIT_CHAIN = \
	tests/unit/chain/test_block_set.c \
	tests/unit/chain/test_call_result.c \
	tests/unit/chain/test_chain_answer.c \
	tests/unit/chain/test_chain_budget.c \
	tests/unit/chain/test_chain_codec.c \
	tests/unit/chain/test_anchor_check.c \
	tests/unit/chain/test_chain_contracts.c \
	tests/unit/chain/test_chain_freshness.c \
	tests/unit/chain/test_chain_reader.c \
	tests/unit/chain/test_fees.c \
	tests/unit/chain/test_journal.c \
	tests/unit/chain/test_scan_allowance.c \
	tests/unit/chain/test_url.c
UNIT_SUITES += $(UNIT_CHAIN:.c=)
$(UNIT_CHAIN:.c=): tests/unit/chain/suites$(EXEEXT)
check_PROGRAMS += tests/unit/chain/suites
tests_unit_chain_suites_SOURCES = $(UNIT_CHAIN) $(UNIT_MAIN)
tests_unit_chain_suites_LDADD = $(UNIT_LIBS) $(CHAIN_LIBS)

# ---- cli

UNIT_CLI = \
	tests/unit/cli/test_action_spec.c \
	tests/unit/cli/test_safe_batch.c \
	tests/unit/cli/test_chain_config.c \
	tests/unit/cli/test_cli.c \
	tests/unit/cli/test_domain.c \
	tests/unit/cli/test_founders.c \
	tests/unit/cli/test_history.c \
	tests/unit/cli/test_load_outcomes.c \
	tests/unit/cli/test_mail.c \
	tests/unit/cli/test_member_words.c \
	tests/unit/cli/test_output.c \
	tests/unit/cli/test_postgres_words.c \
	tests/unit/cli/test_retry.c
UNIT_SUITES += $(UNIT_CLI:.c=)
$(UNIT_CLI:.c=): tests/unit/cli/suites$(EXEEXT)
check_PROGRAMS += tests/unit/cli/suites
tests_unit_cli_suites_SOURCES = $(UNIT_CLI) $(UNIT_MAIN)
tests_unit_cli_suites_LDADD = $(UNIT_LIBS) $(CLI_LIBS)

# ---- config

UNIT_CONFIG = \
	tests/unit/config/test_config.c
UNIT_SUITES += $(UNIT_CONFIG:.c=)
$(UNIT_CONFIG:.c=): tests/unit/config/suites$(EXEEXT)
check_PROGRAMS += tests/unit/config/suites
tests_unit_config_suites_SOURCES = $(UNIT_CONFIG) $(UNIT_MAIN)
tests_unit_config_suites_LDADD = $(UNIT_LIBS) libconfig.a $(NET_LIBS) $(CHAIN_LIBS) $(LIBCYAML_LIBS)

# ---- consensus

UNIT_CONSENSUS = \
	tests/unit/consensus/test_consensus.c \
	tests/unit/consensus/test_consensus_clocks.c \
	tests/unit/consensus/test_consensus_edges.c \
	tests/unit/consensus/test_consensus_host.c \
	tests/unit/consensus/test_consensus_large.c \
	tests/unit/consensus/test_consensus_latency.c \
	tests/unit/consensus/test_consensus_messages.c \
	tests/unit/consensus/test_consensus_parts.c \
	tests/unit/consensus/test_consensus_reasons.c \
	tests/unit/consensus/test_consensus_recall.c \
	tests/unit/consensus/test_consensus_scars.c \
	tests/unit/consensus/test_consensus_seal.c \
	tests/unit/consensus/test_consensus_signer.c
UNIT_SUITES += $(UNIT_CONSENSUS:.c=)
$(UNIT_CONSENSUS:.c=): tests/unit/consensus/suites$(EXEEXT)
check_PROGRAMS += tests/unit/consensus/suites
tests_unit_consensus_suites_SOURCES = $(UNIT_CONSENSUS) $(UNIT_MAIN) \
	tests/unit/support/consensus_bench.c tests/unit/support/consensus_bench.h
tests_unit_consensus_suites_LDADD = $(UNIT_LIBS) libconsensus.a $(CRYPTO_LIBS)

# ---- counting

UNIT_RECOVERY = \
	tests/unit/recovery/test_recovery_decision.c \
	tests/unit/recovery/test_recovery_step.c
UNIT_SUITES += $(UNIT_RECOVERY:.c=)
$(UNIT_RECOVERY:.c=): tests/unit/recovery/suites$(EXEEXT)
check_PROGRAMS += tests/unit/recovery/suites
tests_unit_recovery_suites_SOURCES = $(UNIT_RECOVERY) $(UNIT_MAIN)
tests_unit_recovery_suites_LDADD = $(UNIT_LIBS) librecovery.a $(LEDGER_LIBS)

UNIT_COUNTING = \
	tests/unit/counting/test_counting_budgets.c \
	tests/unit/counting/test_counting_engine.c \
	tests/unit/counting/test_counting_properties.c \
	tests/unit/counting/test_counting_ranked.c \
	tests/unit/counting/test_counting_schulze.c \
	tests/unit/counting/test_counting_totals.c
UNIT_SUITES += $(UNIT_COUNTING:.c=)
$(UNIT_COUNTING:.c=): tests/unit/counting/suites$(EXEEXT)
check_PROGRAMS += tests/unit/counting/suites
tests_unit_counting_suites_SOURCES = $(UNIT_COUNTING) $(UNIT_MAIN) \
	tests/unit/counting/trace.c tests/unit/counting/trace.h
tests_unit_counting_suites_LDADD = $(UNIT_LIBS) $(COUNTING_LIBS)

# ---- crypto

UNIT_CRYPTO = \
	tests/unit/crypto/test_chain_keystore.c \
	tests/unit/crypto/test_crypto.c \
	tests/unit/crypto/test_evm.c \
	tests/unit/crypto/test_keystore.c \
	tests/unit/crypto/test_vote_vectors.c
UNIT_SUITES += $(UNIT_CRYPTO:.c=)
$(UNIT_CRYPTO:.c=): tests/unit/crypto/suites$(EXEEXT)
check_PROGRAMS += tests/unit/crypto/suites
tests_unit_crypto_suites_SOURCES = $(UNIT_CRYPTO) $(UNIT_MAIN)
tests_unit_crypto_suites_LDADD = $(UNIT_LIBS) $(CRYPTO_LIBS) $(JANSSON_LIBS) -lz

UNIT_STANDALONE += tests/unit/crypto/test_sign_rule
tests_unit_crypto_test_sign_rule_LDADD = $(tests_unit_crypto_suites_LDADD)

UNIT_STANDALONE += tests/unit/crypto/test_table_hash
tests_unit_crypto_test_table_hash_LDADD = $(UNIT_LIBS) $(GOVERNANCE_LIBS)

UNIT_STANDALONE += tests/unit/crypto/test_token
tests_unit_crypto_test_token_SOURCES = tests/unit/crypto/test_token.c \
	tests/daemon/programs/tokendevice.c tests/daemon/programs/tokendevice.h
tests_unit_crypto_test_token_CFLAGS = $(AM_CFLAGS) $(P11_KIT_CFLAGS)
tests_unit_crypto_test_token_LDFLAGS = $(AM_LDFLAGS) \
	-Wl,--wrap=p11_kit_modules_load,--wrap=p11_kit_module_for_name
tests_unit_crypto_test_token_LDADD = $(tests_unit_crypto_suites_LDADD)

UNIT_STANDALONE += tests/unit/crypto/test_vote_proofs
tests_unit_crypto_test_vote_proofs_LDFLAGS = $(AM_LDFLAGS) \
	-Wl,--wrap=crypto_core_ed25519_is_valid_point,--wrap=crypto_scalarmult_ed25519_noclamp
tests_unit_crypto_test_vote_proofs_LDADD = $(tests_unit_crypto_suites_LDADD)

# ---- db

UNIT_DB = \
	tests/unit/db/test_availability_period.c \
	tests/unit/db/test_ballot_packing.c \
	tests/unit/db/test_ballot_paths.c \
	tests/unit/db/test_block_pack.c \
	tests/unit/db/test_blockstore.c \
	tests/unit/db/test_closed_ballots.c \
	tests/unit/db/test_compaction.c \
	tests/unit/db/test_prune.c \
	tests/unit/db/test_retired_records.c \
	tests/unit/db/test_stake_maturity.c \
	tests/unit/db/test_verify_pool.c
UNIT_SUITES += $(UNIT_DB:.c=)
$(UNIT_DB:.c=): tests/unit/db/suites$(EXEEXT)
check_PROGRAMS += tests/unit/db/suites
tests_unit_db_suites_SOURCES = $(UNIT_DB) $(UNIT_MAIN)
tests_unit_db_suites_LDADD = $(UNIT_LIBS) $(bcai_govd_LDADD)

# ---- governance

UNIT_GOVERNANCE = \
	tests/unit/governance/bridge/test_lost_releases.c \
	tests/unit/governance/bridge/test_mainchain.c \
	tests/unit/governance/bridge/test_mainchain_anchors.c \
	tests/unit/governance/bridge/test_mainchain_cancel.c \
	tests/unit/governance/bridge/test_mainchain_claims.c \
	tests/unit/governance/bridge/test_mainchain_closing.c \
	tests/unit/governance/bridge/test_mainchain_costs.c \
	tests/unit/governance/bridge/test_mainchain_members.c \
	tests/unit/governance/bridge/test_mainchain_postponing.c \
	tests/unit/governance/bridge/test_mainchain_rotation_limits.c \
	tests/unit/governance/bridge/test_mainchain_safety.c \
	tests/unit/governance/bridge/test_mainchain_stake.c \
	tests/unit/governance/bridge/test_treasury_calls.c \
	tests/unit/governance/bridge/test_mainchain_walk.c \
	tests/unit/governance/elections/test_election_count.c \
	tests/unit/governance/elections/test_election_definition.c \
	tests/unit/governance/elections/test_election_effects.c \
	tests/unit/governance/elections/test_election_minority.c \
	tests/unit/governance/elections/test_election_payments.c \
	tests/unit/governance/elections/test_election_rules.c \
	tests/unit/governance/elections/test_election_support.c \
	tests/unit/governance/hidden/test_sealed_votes.c \
	tests/unit/governance/hidden/test_secret_votes.c \
	tests/unit/governance/members/test_list_votes.c \
	tests/unit/governance/members/test_member_names.c \
	tests/unit/governance/members/test_register.c \
	tests/unit/governance/members/test_register_electorate.c \
	tests/unit/governance/members/test_register_properties.c \
	tests/unit/governance/members/test_register_records.c \
	tests/unit/governance/members/test_register_recovery.c \
	tests/unit/governance/members/test_register_remedies.c \
	tests/unit/governance/members/test_register_roles.c \
	tests/unit/governance/members/test_register_roll.c \
	tests/unit/governance/members/test_register_votes.c \
	tests/unit/governance/members/test_waiting_results.c \
	tests/unit/governance/members/test_wallet_recovery.c \
	tests/unit/governance/offices/test_calls.c \
	tests/unit/governance/offices/test_offices.c \
	tests/unit/governance/test_governance_actions.c \
	tests/unit/governance/test_governance_ballots.c \
	tests/unit/governance/test_governance_candidates.c \
	tests/unit/governance/test_governance_carry.c \
	tests/unit/governance/test_governance_cast.c \
	tests/unit/governance/test_governance_change_preview.c \
	tests/unit/governance/test_governance_control.c \
	tests/unit/governance/test_governance_council.c \
	tests/unit/governance/test_governance_damage.c \
	tests/unit/governance/test_governance_delegate.c \
	tests/unit/governance/test_governance_demo.c \
	tests/unit/governance/test_governance_detect.c \
	tests/unit/governance/test_early_end.c \
	tests/unit/governance/test_early_end_property.c \
	tests/unit/governance/test_governance_ends.c \
	tests/unit/governance/test_governance_execute.c \
	tests/unit/governance/test_governance_halt.c \
	tests/unit/governance/test_governance_index.c \
	tests/unit/governance/test_governance_life.c \
	tests/unit/governance/test_governance_offences.c \
	tests/unit/governance/test_governance_params.c \
	tests/unit/governance/test_param_floors.c \
	tests/unit/governance/test_param_value.c \
	tests/unit/governance/test_governance_payload.c \
	tests/unit/governance/test_governance_queue.c \
	tests/unit/governance/test_governance_records.c \
	tests/unit/governance/test_governance_replay.c \
	tests/unit/governance/test_governance_slots.c \
	tests/unit/governance/test_governance_stake.c \
	tests/unit/governance/test_governance_statutes.c \
	tests/unit/governance/test_governance_submissions.c \
	tests/unit/governance/test_governance_tally.c \
	tests/unit/governance/test_governance_timing.c \
	tests/unit/governance/test_required_thresholds.c \
	tests/unit/governance/test_governance_transitions.c \
	tests/unit/governance/test_governance_validators.c \
	tests/unit/governance/test_governance_versions.c \
	tests/unit/governance/test_governance_voter_power.c \
	tests/unit/governance/test_governance_watch.c \
	tests/unit/governance/test_meetings.c \
	tests/unit/governance/test_least_support.c \
	tests/unit/governance/test_marked_ballots.c
UNIT_SUITES += $(UNIT_GOVERNANCE:.c=)
$(UNIT_GOVERNANCE:.c=): tests/unit/governance/suites$(EXEEXT)
check_PROGRAMS += tests/unit/governance/suites
tests_unit_governance_suites_SOURCES = $(UNIT_GOVERNANCE) $(UNIT_MAIN)
tests_unit_governance_suites_LDADD = $(UNIT_LIBS) $(bcai_govd_LDADD)

# ---- governance/power

UNIT_GOVERNANCE_POWER = \
	tests/unit/governance/power/test_token_forms.c \
	tests/unit/governance/power/test_token_power.c
UNIT_SUITES += $(UNIT_GOVERNANCE_POWER:.c=)
$(UNIT_GOVERNANCE_POWER:.c=): tests/unit/governance/power/suites$(EXEEXT)
check_PROGRAMS += tests/unit/governance/power/suites
tests_unit_governance_power_suites_SOURCES = $(UNIT_GOVERNANCE_POWER) $(UNIT_MAIN) \
	tests/unit/governance/power/fixture.c tests/unit/governance/power/fixture.h \
	tests/generator/walk/records.c tests/generator/walk/twins.c
tests_unit_governance_power_suites_LDADD = $(UNIT_LIBS) \
	libproto.a libpb.a $(GENESIS_LIBS) $(PROTOBUF_C_LIBS)

# ---- http

UNIT_HTTP = \
	tests/unit/http/test_passes.c \
	tests/unit/http/test_refused_hosts.c \
	tests/unit/http/test_relay.c
UNIT_SUITES += $(UNIT_HTTP:.c=)
$(UNIT_HTTP:.c=): tests/unit/http/suites$(EXEEXT)
check_PROGRAMS += tests/unit/http/suites
tests_unit_http_suites_SOURCES = $(UNIT_HTTP) $(UNIT_MAIN)
tests_unit_http_suites_LDADD = $(UNIT_LIBS) $(HTTP_TEST_LIBS)

UNIT_STANDALONE += tests/unit/http/test_http_calls
tests_unit_http_test_http_calls_LDFLAGS = $(AM_LDFLAGS) \
	-Wl,--wrap=clock_mono_ms
tests_unit_http_test_http_calls_LDADD = $(tests_unit_http_suites_LDADD)

# ---- ledger

UNIT_LEDGER = \
	tests/unit/ledger/test_batch_fault.c \
	tests/unit/ledger/test_budget.c \
	tests/unit/ledger/test_checkpoint.c \
	tests/unit/ledger/test_epoch_proofs.c \
	tests/unit/ledger/test_epoch_seal.c \
	tests/unit/ledger/test_genesis.c \
	tests/unit/ledger/test_judge.c \
	tests/unit/ledger/test_ledger.c \
	tests/unit/ledger/test_ledger_epochs.c \
	tests/unit/ledger/test_merkle.c \
	tests/unit/ledger/test_receipt.c \
	tests/unit/ledger/test_snapshot.c \
	tests/unit/ledger/test_spec.c \
	tests/unit/ledger/test_statetree.c \
	tests/unit/ledger/test_statetree_pins.c \
	tests/unit/ledger/test_tx.c \
	tests/unit/ledger/test_vouch.c
UNIT_SUITES += $(UNIT_LEDGER:.c=)
$(UNIT_LEDGER:.c=): tests/unit/ledger/suites$(EXEEXT)
check_PROGRAMS += tests/unit/ledger/suites
tests_unit_ledger_suites_SOURCES = $(UNIT_LEDGER) $(UNIT_MAIN)
tests_unit_ledger_suites_LDADD = $(UNIT_LIBS) $(GENESIS_LIBS)

# One program twice: with the current parameters, and with two more.
check_PROGRAMS += release_now release_later
TESTS += tests/unit/scripts/test_releases.sh
release_now_SOURCES = tests/unit/support/release.c tests/unit/support/ledger_fixture.c
release_now_LDADD = $(GENESIS_LIBS) $(CMOCKA_LIBS)
release_later_SOURCES = tests/unit/support/later/governance/params_later.h
# `make dist` passes all distributed names in one argument, which Linux limits to 128 KiB.
nodist_release_later_SOURCES = $(release_now_SOURCES) $(libgovernance_a_SOURCES) \
	$(libledger_a_SOURCES) $(libgenesis_a_SOURCES)
release_later_CPPFLAGS = -I$(srcdir)/tests/unit/support/later $(AM_CPPFLAGS)
release_later_LDADD = libconsensus.a libcounting.a $(CRYPTO_LIBS) $(CMOCKA_LIBS)

# ---- monitor

UNIT_MONITOR = \
	tests/unit/monitor/test_evaluator.c \
	tests/unit/monitor/test_exposition.c
UNIT_SUITES += $(UNIT_MONITOR:.c=)
$(UNIT_MONITOR:.c=): tests/unit/monitor/suites$(EXEEXT)
check_PROGRAMS += tests/unit/monitor/suites
tests_unit_monitor_suites_SOURCES = $(UNIT_MONITOR) $(UNIT_MAIN)
tests_unit_monitor_suites_LDADD = $(UNIT_LIBS) libmonitor.a $(GOVERNANCE_LIBS)

# ---- net

UNIT_NET = \
	tests/unit/net/test_net.c \
	tests/unit/net/test_net_book.c \
	tests/unit/net/test_send_window.c \
	tests/unit/net/test_net_clocks.c \
	tests/unit/net/test_net_codec.c \
	tests/unit/net/test_net_cut.c \
	tests/unit/net/test_net_duplicate.c \
	tests/unit/net/test_net_hostile.c \
	tests/unit/net/test_net_incoming.c \
	tests/unit/net/test_net_probe.c \
	tests/unit/net/test_net_seen.c \
	tests/unit/net/test_net_sentry.c
UNIT_SUITES += $(UNIT_NET:.c=)
$(UNIT_NET:.c=): tests/unit/net/suites$(EXEEXT)
check_PROGRAMS += tests/unit/net/suites
tests_unit_net_suites_SOURCES = $(UNIT_NET) $(UNIT_MAIN)
tests_unit_net_suites_CFLAGS = $(AM_CFLAGS) $(ZMQ_CFLAGS)
tests_unit_net_suites_LDADD = $(UNIT_LIBS) $(NET_LIBS)

UNIT_STANDALONE += tests/unit/net/test_net_abuse
tests_unit_net_test_net_abuse_CFLAGS = $(AM_CFLAGS) $(ZMQ_CFLAGS)
tests_unit_net_test_net_abuse_LDADD = $(tests_unit_net_suites_LDADD)

UNIT_STANDALONE += tests/unit/net/test_net_time
tests_unit_net_test_net_time_LDADD = $(tests_unit_net_suites_LDADD)

UNIT_STANDALONE += tests/unit/net/test_zap
tests_unit_net_test_zap_CFLAGS = $(AM_CFLAGS) $(ZMQ_CFLAGS)
tests_unit_net_test_zap_LDADD = $(tests_unit_net_suites_LDADD)

# ---- node

UNIT_NODE = \
	tests/unit/node/test_allowance.c \
	tests/unit/node/test_assessment.c \
	tests/unit/node/test_awaited.c \
	tests/unit/node/test_block_range.c \
	tests/unit/node/test_claims.c \
	tests/unit/node/test_epoch.c \
	tests/unit/node/test_epoch_receipts.c \
	tests/unit/node/test_forecast.c \
	tests/unit/node/test_forward.c \
	tests/unit/node/test_health.c \
	tests/unit/node/test_link_graph.c \
	tests/unit/node/test_late_votes.c \
	tests/unit/node/test_missed_blocks.c \
	tests/unit/node/test_monitor.c \
	tests/unit/node/test_next_epoch_buffer.c \
	tests/unit/node/test_notify.c \
	tests/unit/node/test_pacing.c \
	tests/unit/node/test_payload.c \
	tests/unit/node/test_peer_rotation.c \
	tests/unit/node/test_pools.c \
	tests/unit/node/test_overload.c \
	tests/unit/node/test_seal.c \
	tests/unit/node/test_quota.c \
	tests/unit/node/test_receive.c \
	tests/unit/node/test_sign_recovery.c \
	tests/unit/node/test_signatures.c \
	tests/unit/node/test_sync.c \
	tests/unit/node/test_timing.c \
	tests/unit/node/test_trustee_task.c \
	tests/unit/node/test_urgency.c \
	tests/unit/node/test_writeahead.c
UNIT_SUITES += $(UNIT_NODE:.c=)
$(UNIT_NODE:.c=): tests/unit/node/suites$(EXEEXT)
check_PROGRAMS += tests/unit/node/suites
tests_unit_node_suites_SOURCES = $(UNIT_NODE) $(UNIT_MAIN)
tests_unit_node_suites_LDADD = $(UNIT_LIBS) $(bcai_govd_LDADD)

UNIT_STANDALONE += tests/unit/node/test_missing_checkpoints
tests_unit_node_test_missing_checkpoints_LDFLAGS = $(AM_LDFLAGS) \
	-Wl,--wrap=token_read_pin,--wrap=token_sign_often
tests_unit_node_test_missing_checkpoints_LDADD = $(tests_unit_node_suites_LDADD)

UNIT_STANDALONE += tests/unit/node/test_own_txs
tests_unit_node_test_own_txs_LDADD = $(tests_unit_node_suites_LDADD)

UNIT_STANDALONE += tests/unit/node/test_txpool
tests_unit_node_test_txpool_LDFLAGS = $(AM_LDFLAGS) -Wl,--wrap=clock_mono_ms
tests_unit_node_test_txpool_LDADD = $(tests_unit_node_suites_LDADD)

UNIT_STANDALONE += tests/unit/node/test_restart
tests_unit_node_test_restart_LDADD = $(tests_unit_node_suites_LDADD)

# ---- proto

UNIT_PROTO = \
	tests/unit/proto/test_codec_hidden.c \
	tests/unit/proto/test_codec_members.c \
	tests/unit/proto/test_codec_payloads.c \
	tests/unit/proto/test_codec_tx.c \
	tests/unit/proto/test_codec_validators.c
UNIT_SUITES += $(UNIT_PROTO:.c=)
$(UNIT_PROTO:.c=): tests/unit/proto/suites$(EXEEXT)
check_PROGRAMS += tests/unit/proto/suites
tests_unit_proto_suites_SOURCES = $(UNIT_PROTO) $(UNIT_MAIN)
tests_unit_proto_suites_LDADD = $(UNIT_LIBS) $(PROTO_LIBS)
$(tests_unit_proto_suites_OBJECTS) $(tests_unit_libsupport_a_OBJECTS): $(PB_INCLUDES)

# ---- statesync

UNIT_STATESYNC = \
	tests/unit/statesync/test_join_epoch_proofs.c
UNIT_SUITES += $(UNIT_STATESYNC:.c=)
$(UNIT_STATESYNC:.c=): tests/unit/statesync/suites$(EXEEXT)
check_PROGRAMS += tests/unit/statesync/suites
tests_unit_statesync_suites_SOURCES = $(UNIT_STATESYNC) $(UNIT_MAIN)
tests_unit_statesync_suites_LDADD = $(UNIT_LIBS) libstatesync.a $(LEDGER_LIBS)

UNIT_STANDALONE += tests/unit/statesync/test_join_faults
tests_unit_statesync_test_join_faults_LDFLAGS = $(AM_LDFLAGS) \
	-Wl,--wrap=clock_mono_ms,--wrap=ev_run,--wrap=chain_ask,--wrap=endpoint_survey \
	-Wl,--wrap=net_new,--wrap=net_free,--wrap=net_send \
	-Wl,--wrap=net_inflow,--wrap=net_peer_first,--wrap=net_set_validators
tests_unit_statesync_test_join_faults_LDADD = $(UNIT_LIBS) $(bcai_govd_LDADD)

# ---- storage

UNIT_STORAGE = \
	tests/unit/storage/test_anchorlog.c \
	tests/unit/storage/test_exportfile.c \
	tests/unit/storage/test_lost_files.c \
	tests/unit/storage/test_signlog.c \
	tests/unit/storage/test_storage.c \
	tests/unit/storage/test_store_tail.c \
	tests/unit/storage/test_writer.c
UNIT_SUITES += $(UNIT_STORAGE:.c=)
$(UNIT_STORAGE:.c=): tests/unit/storage/suites$(EXEEXT)
check_PROGRAMS += tests/unit/storage/suites
tests_unit_storage_suites_SOURCES = $(UNIT_STORAGE) $(UNIT_MAIN)
tests_unit_storage_suites_LDADD = $(UNIT_LIBS) $(STORAGE_LIBS)

UNIT_STANDALONE += tests/unit/storage/test_auditlog
tests_unit_storage_test_auditlog_LDADD = $(tests_unit_storage_suites_LDADD)

UNIT_STANDALONE += tests/unit/storage/test_durable
tests_unit_storage_test_durable_SOURCES = tests/unit/storage/test_durable.c \
	tests/unit/support/unsynced.c tests/unit/support/unsynced.h
tests_unit_storage_test_durable_LDADD = $(UNIT_LIBS) libstorage.a $(CHAIN_LIBS) $(STORAGE_LIBS)

UNIT_STANDALONE += tests/unit/storage/test_signlog_compact
tests_unit_storage_test_signlog_compact_LDFLAGS = $(AM_LDFLAGS) \
	-Wl,--wrap=write,--wrap=fsync,--wrap=fdatasync,--wrap=rename,--wrap=unlink
tests_unit_storage_test_signlog_compact_LDADD = $(tests_unit_storage_suites_LDADD)

# ---- All directories

check_PROGRAMS += $(UNIT_STANDALONE)
check_SCRIPTS = $(UNIT_SUITES)
CLEANFILES += $(UNIT_SUITES)
TESTS += $(UNIT_SUITES) $(UNIT_STANDALONE)

$(UNIT_SUITES):
	$(AM_V_at)ln -sfr $< $@
