noinst_LIBRARIES += libgovernance.a
libgovernance_a_SOURCES = \
	src/governance/apply.c \
	src/governance/check.c \
	src/governance/governance.c src/governance/governance.h \
	src/governance/internal.h \
	src/governance/names.c \
	src/governance/network_params.c src/governance/network_params.h \
	src/governance/node_label.c src/governance/node_label.h \
	src/governance/params.c src/governance/params.h \
	src/governance/params_later.h \
	src/governance/payload.c src/governance/payload.h \
	src/governance/prose.c src/governance/prose.h \
	src/governance/statute_parameters.h \
	src/governance/association_parameters.h \
	src/governance/token_text.c src/governance/token_text.h \
	src/governance/settings.c src/governance/settings.h \
	src/governance/types.h \
	src/governance/accounts/accounts.c src/governance/accounts/accounts.h \
	src/governance/accounts/budget.c src/governance/accounts/budget.h \
	src/governance/accounts/largest.c src/governance/accounts/largest.h \
	src/governance/accounts/snapshot.h \
	src/governance/accounts/stake.c src/governance/accounts/stake.h \
	src/governance/accounts/transfer.c \
	src/governance/elections/allowance.c src/governance/elections/allowance.h \
	src/governance/elections/consent.c src/governance/elections/consent.h \
	src/governance/elections/current_rules.h \
	src/governance/elections/parameters.h \
	src/governance/elections/definition.c src/governance/elections/definition.h \
	src/governance/elections/enact.c src/governance/elections/enact.h \
	src/governance/elections/layout.c \
	src/governance/elections/summary.c src/governance/elections/summary.h \
	src/governance/elections/support.c src/governance/elections/support.h \
	src/governance/elections/validity.c \
	src/governance/bridge/anchor_pages.c \
	src/governance/bridge/chain_actions.c \
	src/governance/bridge/chain_anchors.c \
	src/governance/bridge/chain_batches.c \
	src/governance/bridge/chain_calls.c \
	src/governance/bridge/chain_payouts.c src/governance/bridge/chain_payouts.h \
	src/governance/bridge/chain_postponing.c src/governance/bridge/chain_postponing.h \
	src/governance/bridge/withdrawal_rounds.c src/governance/bridge/withdrawal_rounds.h \
	src/governance/bridge/chain_claims.c \
	src/governance/bridge/chain_closing.c \
	src/governance/bridge/chain_digest.c \
	src/governance/bridge/chain_links.c \
	src/governance/bridge/chain_load.c \
	src/governance/bridge/chain_members.c \
	src/governance/bridge/chain_outcomes.c \
	src/governance/bridge/chain_records.c \
	src/governance/bridge/chain_reports.c \
	src/governance/bridge/chain_rollback.c \
	src/governance/bridge/chain_rotations.c \
	src/governance/bridge/chain_signatures.c \
	src/governance/bridge/chain_stake.c \
	src/governance/bridge/chains.h \
	src/governance/bridge/mainchain.c src/governance/bridge/mainchain.h \
	src/governance/delegation/carry.c src/governance/delegation/carry.h \
	src/governance/delegation/delegate.c src/governance/delegation/delegate.h \
	src/governance/delegation/delegations.c \
	src/governance/delegation/edges.c src/governance/delegation/edges.h \
	src/governance/delegation/proxy_cap.c \
	src/governance/delegation/ranking.c src/governance/delegation/ranking.h \
	src/governance/detectors/detect.c src/governance/detectors/detect.h \
	src/governance/detectors/detect_history.c \
	src/governance/detectors/detect_late.c \
	src/governance/detectors/detect_payload.c src/governance/detectors/detect_payload.h \
	src/governance/detectors/detect_sybil.c \
	src/governance/detectors/funnels.c src/governance/detectors/funnels.h \
	src/governance/detectors/growth.c \
	src/governance/detectors/late.c \
	src/governance/detectors/replays.c src/governance/detectors/replays.h \
	src/governance/detectors/submissions.c src/governance/detectors/submissions.h \
	src/governance/detectors/watch.c src/governance/detectors/watch.h \
	src/governance/detectors/watch_records.c \
	src/governance/elections/count_job.c src/governance/elections/count_job.h \
	src/governance/elections/counter.c src/governance/elections/counter.h \
	src/governance/elections/counter_load.c \
	src/governance/elections/progress.c src/governance/elections/progress.h \
	src/governance/hidden/ballot.c src/governance/hidden/ballot.h \
	src/governance/hidden/duty.c \
	src/governance/hidden/form.c src/governance/hidden/form.h \
	src/governance/hidden/hidden.h src/governance/hidden/internal.h \
	src/governance/hidden/mixing.c src/governance/hidden/parts.c \
	src/governance/hidden/secret.c src/governance/hidden/secret.h \
	src/governance/hidden/steps.c \
	src/governance/hidden/turn.c src/governance/hidden/turn.h \
	src/governance/hidden/keygen.c \
	src/governance/hidden/load.c \
	src/governance/hidden/named_trustees.c \
	src/governance/hidden/named_trustees.h \
	src/governance/hidden/proxy_ballots.c \
	src/governance/hidden/proxy_ballots.h \
	src/governance/hidden/opening.c \
	src/governance/hidden/parameters.h \
	src/governance/hidden/privacy.c src/governance/hidden/privacy.h \
	src/governance/hidden/record.c \
	src/governance/hidden/schedule.c src/governance/hidden/schedule.h \
	src/governance/hidden/trustees.c \
	src/governance/offices/calls.c src/governance/offices/departures.c \
	src/governance/offices/nominations.c src/governance/offices/seats.c \
	src/governance/offices/shortlist.c \
	src/governance/offices/office.c src/governance/offices/office.h \
	src/governance/offices/offices.c src/governance/offices/offices.h \
	src/governance/offices/rules.c src/governance/offices/rules.h \
	src/governance/proposals/actions.c src/governance/proposals/actions.h \
	src/governance/proposals/contents.c src/governance/proposals/contents.h \
	src/governance/proposals/council.c src/governance/proposals/council.h \
	src/governance/proposals/dates.c src/governance/proposals/dates.h \
	src/governance/proposals/deadlines.c src/governance/proposals/deadlines.h \
	src/governance/proposals/deposit.c \
	src/governance/proposals/execute.c src/governance/proposals/execute.h \
	src/governance/proposals/halt.c \
	src/governance/proposals/slots.c src/governance/proposals/slots.h \
	src/governance/proposals/life.c \
	src/governance/proposals/minutes.c src/governance/proposals/minutes.h \
	src/governance/proposals/prolong.c \
	src/governance/proposals/proposal.c src/governance/proposals/proposal.h \
	src/governance/query/index.c src/governance/query/index.h \
	src/governance/query/overview.c \
	src/governance/query/voter_power.c src/governance/query/voter_power.h \
	src/governance/records/account_record.c src/governance/records/account_record.h \
	src/governance/records/closed_records.c \
	src/governance/records/retired.c src/governance/records/retired.h \
	src/governance/records/retiring.c src/governance/records/retiring.h \
	src/governance/records/flush.c \
	src/governance/records/load.c \
	src/governance/records/records.c src/governance/records/records.h \
	src/governance/records/runs.c src/governance/records/runs.h \
	src/governance/validators/candidates.c src/governance/validators/candidates.h \
	src/governance/validators/change_preview.c src/governance/validators/change_preview.h \
	src/governance/validators/offences.c src/governance/validators/offences.h \
	src/governance/validators/sponsor.c src/governance/validators/sponsor.h \
	src/governance/validators/validators.c src/governance/validators/validators.h \
	src/governance/voting/ballots.c src/governance/voting/ballots.h \
	src/governance/voting/cast.c src/governance/voting/cast.h \
	src/governance/voting/closed.h \
	src/governance/voting/closing.c src/governance/voting/closing.h \
	src/governance/voting/ids_hash.c src/governance/voting/ids_hash.h \
	src/governance/voting/mark_store.c src/governance/voting/mark_store.h \
	src/governance/voting/marked.c src/governance/voting/marked.h \
	src/governance/voting/marks.c src/governance/voting/marks.h \
	src/governance/voting/tally.c src/governance/voting/tally.h \
	src/governance/voting/voters.c src/governance/voting/voters.h
GOVERNANCE_LIBS = libgovernance.a libcounting.a $(CRYPTO_LIBS)
EXTRA_DIST += src/governance/README.md src/governance/detectors/README.md

check_PROGRAMS += tests/bench/bench_governance
tests_bench_bench_governance_SOURCES = tests/bench/bench_governance.c \
	tests/unit/support/governance_recount.c tests/unit/support/governance_recount.h
tests_bench_bench_governance_LDADD = $(GOVERNANCE_LIBS)

if HAVE_CMOCKA
check_PROGRAMS += test_election_count
TESTS += test_election_count
test_election_count_SOURCES = tests/unit/governance/elections/test_election_count.c $(MEMBERS_FIXTURE)
test_election_count_LDADD = $(test_ledger_LDADD)
# Shared test code is compiled once; each test lists the headers that it uses.
GOVERNANCE_FIXTURE = tests/unit/support/governance_fixture.h
GOVERNANCE_RECOUNT = tests/unit/support/governance_recount.h
GOVERNANCE_WORLD = tests/unit/support/governance_world.h tests/unit/support/mainchain_world.h
GOVERNANCE_VALIDATORS = tests/unit/support/validators_fixture.h
MAINCHAIN_FIXTURE = tests/unit/support/mainchain_fixture.h
ACTION_SAMPLES = tests/unit/support/action_samples.h
check_LIBRARIES += tests/unit/libgovernance_fixtures.a
tests_unit_libgovernance_fixtures_a_SOURCES = \
	tests/unit/support/governance_fixture.c \
	tests/unit/support/governance_recount.c \
	tests/unit/support/governance_world.c \
	tests/unit/support/mainchain_world.c \
	tests/unit/support/validators_fixture.c \
	tests/unit/support/mainchain_fixture.c \
	tests/unit/support/action_samples.c
GOVERNANCE_TEST_LDADD = tests/unit/libgovernance_fixtures.a \
	$(GOVERNANCE_LIBS) $(CMOCKA_LIBS)

governance_tests = \
	test_governance_actions \
	test_governance_ballots \
	test_governance_candidates \
	test_governance_carry \
	test_governance_cast \
	test_governance_voter_power \
	test_governance_council \
	test_governance_damage \
	test_governance_demo \
	test_governance_detect \
	test_governance_index \
	test_governance_delegate \
	test_governance_execute \
	test_governance_ends \
	test_governance_halt \
	test_governance_life \
	test_governance_change_preview \
	test_governance_offences \
	test_governance_params \
	test_governance_payload \
	test_governance_queue \
	test_governance_records \
	test_governance_replay \
	test_governance_slots \
	test_governance_stake \
	test_governance_statutes \
	test_governance_submissions \
	test_governance_tally \
	test_governance_timing \
	test_governance_transitions \
	test_governance_validators \
	test_governance_versions \
	test_governance_watch \
	test_mainchain \
	test_mainchain_anchors \
	test_mainchain_cancel \
	test_mainchain_claims \
	test_mainchain_closing \
	test_mainchain_costs \
	test_mainchain_postponing \
	test_mainchain_rotation_limits \
	test_mainchain_safety \
	test_mainchain_walk \
	test_mainchain_members \
	test_mainchain_stake
check_PROGRAMS += $(governance_tests)
TESTS += $(governance_tests)
test_governance_actions_SOURCES = tests/unit/governance/test_governance_actions.c \
	$(GOVERNANCE_FIXTURE) $(ACTION_SAMPLES)
test_governance_actions_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_ballots_SOURCES = tests/unit/governance/test_governance_ballots.c \
	$(GOVERNANCE_FIXTURE)
test_governance_ballots_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_candidates_SOURCES = tests/unit/governance/test_governance_candidates.c \
	$(GOVERNANCE_FIXTURE) $(GOVERNANCE_VALIDATORS)
test_governance_candidates_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_carry_SOURCES = tests/unit/governance/test_governance_carry.c \
	tests/unit/support/governance_naive.c tests/unit/support/governance_naive.h \
	$(GOVERNANCE_FIXTURE) $(GOVERNANCE_RECOUNT)
test_governance_carry_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_cast_SOURCES = tests/unit/governance/test_governance_cast.c \
	$(GOVERNANCE_FIXTURE) $(GOVERNANCE_RECOUNT)
test_governance_cast_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_voter_power_SOURCES = tests/unit/governance/test_governance_voter_power.c \
	$(GOVERNANCE_FIXTURE)
test_governance_voter_power_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_council_SOURCES = tests/unit/governance/test_governance_council.c \
	$(GOVERNANCE_FIXTURE)
test_governance_council_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_damage_SOURCES = tests/unit/governance/test_governance_damage.c \
	$(GOVERNANCE_FIXTURE) $(GOVERNANCE_WORLD)
test_governance_damage_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_index_SOURCES = tests/unit/governance/test_governance_index.c \
	$(GOVERNANCE_FIXTURE) $(GOVERNANCE_WORLD)
test_governance_index_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_delegate_SOURCES = tests/unit/governance/test_governance_delegate.c \
	$(GOVERNANCE_FIXTURE) $(GOVERNANCE_WORLD)
test_governance_delegate_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_demo_SOURCES = tests/unit/governance/test_governance_demo.c \
	$(GOVERNANCE_FIXTURE)
test_governance_demo_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_detect_SOURCES = tests/unit/governance/test_governance_detect.c \
	$(GOVERNANCE_FIXTURE)
test_governance_detect_CFLAGS = $(AM_CFLAGS) \
	-DSHARED_DATA='"$(abs_srcdir)/../shared/data"'
test_governance_detect_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_execute_SOURCES = tests/unit/governance/test_governance_execute.c \
	$(GOVERNANCE_FIXTURE) $(ACTION_SAMPLES)
test_governance_execute_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_ends_SOURCES = tests/unit/governance/test_governance_ends.c \
	$(GOVERNANCE_FIXTURE)
test_governance_ends_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_halt_SOURCES = tests/unit/governance/test_governance_halt.c \
	$(MEMBERS_FIXTURE)
test_governance_halt_LDADD = $(test_ledger_LDADD)
test_governance_life_SOURCES = tests/unit/governance/test_governance_life.c \
	$(GOVERNANCE_FIXTURE)
test_governance_life_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_change_preview_SOURCES = tests/unit/governance/test_governance_change_preview.c \
	$(GOVERNANCE_FIXTURE) $(GOVERNANCE_VALIDATORS)
test_governance_change_preview_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_params_SOURCES = tests/unit/governance/test_governance_params.c \
	$(GOVERNANCE_FIXTURE)
test_governance_params_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_payload_SOURCES = tests/unit/governance/test_governance_payload.c \
	$(GOVERNANCE_FIXTURE)
test_governance_payload_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_queue_SOURCES = tests/unit/governance/test_governance_queue.c \
	$(GOVERNANCE_FIXTURE)
test_governance_queue_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_records_SOURCES = tests/unit/governance/test_governance_records.c \
	$(GOVERNANCE_FIXTURE) $(GOVERNANCE_RECOUNT) $(GOVERNANCE_WORLD)
test_governance_records_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_replay_SOURCES = tests/unit/governance/test_governance_replay.c \
	$(GOVERNANCE_FIXTURE)
test_governance_replay_CFLAGS = $(AM_CFLAGS) \
	-DSHARED_DATA='"$(abs_srcdir)/../shared/data"'
test_governance_replay_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_slots_SOURCES = tests/unit/governance/test_governance_slots.c \
	$(GOVERNANCE_FIXTURE)
test_governance_slots_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_statutes_SOURCES = tests/unit/governance/test_governance_statutes.c \
	$(MEMBERS_FIXTURE)
test_governance_statutes_LDADD = $(test_ledger_LDADD)
test_governance_stake_SOURCES = tests/unit/governance/test_governance_stake.c \
	$(GOVERNANCE_FIXTURE) $(GOVERNANCE_WORLD)
test_governance_stake_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_submissions_SOURCES = \
	tests/unit/governance/test_governance_submissions.c \
	$(GOVERNANCE_FIXTURE) $(GOVERNANCE_WORLD)
test_governance_submissions_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_tally_SOURCES = tests/unit/governance/test_governance_tally.c \
	$(GOVERNANCE_FIXTURE)
test_governance_tally_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_timing_SOURCES = tests/unit/governance/test_governance_timing.c \
	$(GOVERNANCE_FIXTURE) $(MAINCHAIN_FIXTURE)
test_governance_timing_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_transitions_SOURCES = tests/unit/governance/test_governance_transitions.c \
	$(GOVERNANCE_FIXTURE) $(MAINCHAIN_FIXTURE)
test_governance_transitions_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_offences_SOURCES = tests/unit/governance/test_governance_offences.c \
	$(GOVERNANCE_FIXTURE) $(GOVERNANCE_VALIDATORS)
test_governance_offences_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_validators_SOURCES = tests/unit/governance/test_governance_validators.c \
	$(GOVERNANCE_FIXTURE) $(GOVERNANCE_VALIDATORS)
test_governance_validators_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_versions_SOURCES = tests/unit/governance/test_governance_versions.c \
	$(GOVERNANCE_FIXTURE) $(GOVERNANCE_VALIDATORS)
test_governance_versions_LDADD = $(GOVERNANCE_TEST_LDADD)
test_governance_watch_SOURCES = tests/unit/governance/test_governance_watch.c \
	$(GOVERNANCE_FIXTURE) $(GOVERNANCE_WORLD)
test_governance_watch_LDADD = $(GOVERNANCE_TEST_LDADD)
check_PROGRAMS += test_table_hash
TESTS += test_table_hash
test_table_hash_SOURCES = tests/unit/crypto/test_table_hash.c
test_table_hash_LDADD = $(GOVERNANCE_LIBS) $(CMOCKA_LIBS)
test_mainchain_SOURCES = tests/unit/governance/bridge/test_mainchain.c \
	$(GOVERNANCE_FIXTURE) $(MAINCHAIN_FIXTURE)
test_mainchain_LDADD = $(GOVERNANCE_TEST_LDADD)
test_mainchain_anchors_SOURCES = tests/unit/governance/bridge/test_mainchain_anchors.c \
	$(GOVERNANCE_FIXTURE) $(MAINCHAIN_FIXTURE)
test_mainchain_anchors_LDADD = $(GOVERNANCE_TEST_LDADD)
DEFINITION_FIXTURE = tests/unit/support/definition_fixture.c tests/unit/support/definition_fixture.h
check_PROGRAMS += test_election_definition test_election_effects test_election_payments
TESTS += test_election_definition test_election_effects test_election_payments
test_election_definition_SOURCES = tests/unit/governance/elections/test_election_definition.c \
	$(DEFINITION_FIXTURE) tests/unit/support/action_samples.c $(ACTION_SAMPLES)
test_election_definition_LDADD = $(test_admin_LDADD)
test_election_effects_SOURCES = tests/unit/governance/elections/test_election_effects.c \
	$(DEFINITION_FIXTURE) $(MEMBERS_FIXTURE)
test_election_effects_LDADD = $(test_ledger_LDADD)
check_PROGRAMS += test_least_support
TESTS += test_least_support
test_least_support_SOURCES = tests/unit/governance/test_least_support.c \
	$(DEFINITION_FIXTURE) $(MEMBERS_FIXTURE)
test_least_support_LDADD = $(test_ledger_LDADD)
HIDDEN_FIXTURE = $(DEFINITION_FIXTURE) $(MEMBERS_FIXTURE) \
	tests/unit/support/hidden_fixture.c tests/unit/support/hidden_fixture.h
check_PROGRAMS += test_sealed_votes test_secret_votes
TESTS += test_sealed_votes test_secret_votes
test_secret_votes_SOURCES = tests/unit/governance/hidden/test_secret_votes.c \
	$(HIDDEN_FIXTURE)
test_secret_votes_LDADD = $(test_closed_ballots_LDADD)
test_sealed_votes_SOURCES = tests/unit/governance/hidden/test_sealed_votes.c \
	$(HIDDEN_FIXTURE)
test_sealed_votes_LDADD = $(test_ledger_LDADD)
check_PROGRAMS += test_offices
TESTS += test_offices
test_offices_SOURCES = tests/unit/governance/offices/test_offices.c \
	$(DEFINITION_FIXTURE) $(MEMBERS_FIXTURE)
test_offices_LDADD = $(test_ledger_LDADD)
check_PROGRAMS += test_election_rules
TESTS += test_election_rules
test_election_rules_SOURCES = tests/unit/governance/elections/test_election_rules.c \
	$(DEFINITION_FIXTURE) $(MEMBERS_FIXTURE)
test_election_rules_LDADD = $(test_ledger_LDADD)
check_PROGRAMS += test_election_support test_election_minority
TESTS += test_election_support test_election_minority
test_election_support_SOURCES = tests/unit/governance/elections/test_election_support.c \
	$(DEFINITION_FIXTURE) $(MEMBERS_FIXTURE)
test_election_support_LDADD = $(test_ledger_LDADD)
test_election_minority_SOURCES = tests/unit/governance/elections/test_election_minority.c \
	$(DEFINITION_FIXTURE) $(MEMBERS_FIXTURE)
test_election_minority_LDADD = $(test_ledger_LDADD)
test_election_payments_SOURCES = tests/unit/governance/elections/test_election_payments.c \
	$(DEFINITION_FIXTURE) $(MAINCHAIN_FIXTURE)
test_election_payments_LDADD = $(GOVERNANCE_TEST_LDADD)
test_mainchain_cancel_SOURCES = tests/unit/governance/bridge/test_mainchain_cancel.c \
	$(GOVERNANCE_FIXTURE) $(MAINCHAIN_FIXTURE)
test_mainchain_cancel_LDADD = $(GOVERNANCE_TEST_LDADD)
test_mainchain_claims_SOURCES = tests/unit/governance/bridge/test_mainchain_claims.c \
	$(GOVERNANCE_FIXTURE) $(MAINCHAIN_FIXTURE)
test_mainchain_claims_CFLAGS = $(GOVERNANCE_TEST_CFLAGS)
test_mainchain_claims_LDADD = $(GOVERNANCE_TEST_LDADD)
test_mainchain_closing_SOURCES = tests/unit/governance/bridge/test_mainchain_closing.c \
	$(GOVERNANCE_FIXTURE) $(MAINCHAIN_FIXTURE)
test_mainchain_closing_CFLAGS = $(GOVERNANCE_TEST_CFLAGS)
test_mainchain_closing_LDADD = $(GOVERNANCE_TEST_LDADD)
test_mainchain_rotation_limits_SOURCES = \
	tests/unit/governance/bridge/test_mainchain_rotation_limits.c \
	$(GOVERNANCE_FIXTURE) $(MAINCHAIN_FIXTURE)
test_mainchain_rotation_limits_CFLAGS = $(GOVERNANCE_TEST_CFLAGS)
test_mainchain_rotation_limits_LDADD = $(GOVERNANCE_TEST_LDADD)
test_mainchain_safety_SOURCES = tests/unit/governance/bridge/test_mainchain_safety.c \
	$(GOVERNANCE_FIXTURE) $(MAINCHAIN_FIXTURE)
test_mainchain_safety_CFLAGS = $(GOVERNANCE_TEST_CFLAGS)
test_mainchain_safety_LDADD = $(GOVERNANCE_TEST_LDADD)
test_mainchain_walk_SOURCES = tests/unit/governance/bridge/test_mainchain_walk.c \
	$(GOVERNANCE_FIXTURE) $(MAINCHAIN_FIXTURE)
test_mainchain_walk_CFLAGS = $(GOVERNANCE_TEST_CFLAGS)
test_mainchain_walk_LDADD = $(GOVERNANCE_TEST_LDADD)
test_mainchain_costs_SOURCES = tests/unit/governance/bridge/test_mainchain_costs.c \
	$(GOVERNANCE_FIXTURE) $(MAINCHAIN_FIXTURE)
test_mainchain_costs_LDADD = $(GOVERNANCE_TEST_LDADD)
test_mainchain_postponing_SOURCES = tests/unit/governance/bridge/test_mainchain_postponing.c \
	$(GOVERNANCE_FIXTURE) $(MAINCHAIN_FIXTURE)
test_mainchain_postponing_LDADD = $(GOVERNANCE_TEST_LDADD)
test_mainchain_members_SOURCES = tests/unit/governance/bridge/test_mainchain_members.c \
	$(GOVERNANCE_FIXTURE) $(MAINCHAIN_FIXTURE)
test_mainchain_members_LDADD = $(GOVERNANCE_TEST_LDADD)
test_mainchain_stake_SOURCES = tests/unit/governance/bridge/test_mainchain_stake.c \
	$(GOVERNANCE_FIXTURE) $(MAINCHAIN_FIXTURE)
test_mainchain_stake_LDADD = $(GOVERNANCE_TEST_LDADD)
endif
