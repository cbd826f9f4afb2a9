noinst_LIBRARIES += libgovernance.a
libgovernance_a_SOURCES = \
	src/governance/actions/chain_kinds.c \
	src/governance/actions/decision_kinds.c \
	src/governance/actions/descriptor.c \
	src/governance/actions/descriptor.h \
	src/governance/actions/setting_kinds.c \
	src/governance/apply.c \
	src/governance/check.c \
	src/governance/governance.c src/governance/governance.h \
	src/governance/internal.h \
	src/governance/names.c \
	src/governance/network_params.c src/governance/network_params.h \
	src/governance/node_label.c src/governance/node_label.h \
	src/governance/param_info.h \
	src/governance/param_value.c src/governance/param_value.h \
	src/governance/params.c src/governance/params.h \
	src/governance/params_later.h \
	src/governance/payload.c src/governance/payload.h \
	src/governance/prose.c src/governance/prose.h \
	src/governance/statute_parameters.h \
	src/governance/association_parameters.h \
	src/governance/authority/conditions.c \
	src/governance/authority/conditions.h \
	src/governance/authority/control.c src/governance/authority/control.h \
	src/governance/authority/eligibility.c \
	src/governance/authority/eligibility.h \
	src/governance/authority/forecast.c \
	src/governance/authority/forecast.h \
	src/governance/authority/exposure.c src/governance/authority/exposure.h \
	src/governance/authority/floors.c src/governance/authority/floors.h \
	src/governance/authority/parameters.h \
	src/governance/authority/resolutions.c \
	src/governance/authority/resolutions.h \
	src/governance/authority/thresholds.c \
	src/governance/authority/thresholds.h \
	src/governance/authority/gap.c src/governance/authority/gap.h \
	src/governance/authority/protection.c \
	src/governance/authority/protection.h \
	src/governance/authority/recent_ballots.c \
	src/governance/authority/recent_ballots.h \
	src/governance/authority/review.c src/governance/authority/review.h \
	src/governance/authority/review_store.c \
	src/governance/authority/review_store.h \
	src/governance/members/result_appeal.c \
	src/governance/members/result_appeal.h \
	src/governance/authority/roll.c \
	src/governance/authority/roll.h \
	src/governance/authority/roll_state.c \
	src/governance/authority/roll_state.h \
	src/governance/authority/second_call.c \
	src/governance/authority/second_call.h \
	src/governance/authority/short_vote.c \
	src/governance/authority/short_vote.h \
	src/governance/authority/upgrade_effects.c \
	src/governance/authority/upgrade_effects.h \
	src/governance/authority/veto.c \
	src/governance/authority/veto.h \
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
	src/governance/bridge/chain_names.c src/governance/bridge/chain_names.h \
	src/governance/bridge/chain_payouts.c src/governance/bridge/chain_payouts.h \
	src/governance/bridge/chain_postponing.c src/governance/bridge/chain_postponing.h \
	src/governance/bridge/lost_nonces.c src/governance/bridge/lost_nonces.h \
	src/governance/bridge/lost_releases.c src/governance/bridge/lost_releases.h \
	src/governance/bridge/planned_calls.c src/governance/bridge/planned_calls.h \
	src/governance/bridge/stake_release.c src/governance/bridge/stake_release.h \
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
	src/governance/bridge/treasury_calls.c \
	src/governance/bridge/treasury_calls.h \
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
	src/governance/hidden/lost_seed.c \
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
	src/governance/meetings/amendments.c \
	src/governance/meetings/conveners.c \
	src/governance/meetings/countdown.c \
	src/governance/meetings/demands.c \
	src/governance/meetings/ending.c \
	src/governance/meetings/form.c \
	src/governance/meetings/items.c \
	src/governance/meetings/meeting.h \
	src/governance/meetings/meetings.c \
	src/governance/meetings/meetings.h \
	src/governance/meetings/notice.c \
	src/governance/meetings/outlook.c \
	src/governance/meetings/outlook.h \
	src/governance/meetings/record.c \
	src/governance/meetings/state.h \
	src/governance/meetings/steps.c \
	src/governance/meetings/terms.c \
	src/governance/offices/calls.c src/governance/offices/departures.c \
	src/governance/offices/nominations.c src/governance/offices/seats.c \
	src/governance/offices/shortlist.c \
	src/governance/offices/scope.c \
	src/governance/offices/overlaps.c src/governance/offices/overlaps.h \
	src/governance/offices/dismissals.c src/governance/offices/founding.c \
	src/governance/offices/handover.c src/governance/offices/replacement.c \
	src/governance/offices/founding.h src/governance/offices/run_off.c \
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
	src/governance/proposals/early_end.c \
	src/governance/proposals/early_end.h \
	src/governance/proposals/parameters.h \
	src/governance/proposals/halt.c \
	src/governance/proposals/halt.h \
	src/governance/proposals/slots.c src/governance/proposals/slots.h \
	src/governance/proposals/life.c \
	src/governance/proposals/minutes.c src/governance/proposals/minutes.h \
	src/governance/proposals/prolong.c \
	src/governance/proposals/proposal.c src/governance/proposals/proposal.h \
	src/governance/query/deciding_ballot.c \
	src/governance/query/deciding_ballot.h \
	src/governance/query/index.c src/governance/query/index.h \
	src/governance/query/overview.c \
	src/governance/query/offers.c src/governance/query/offers.h \
	src/governance/query/old_key.c src/governance/query/old_key.h \
	src/governance/query/voter_power.c src/governance/query/voter_power.h \
	src/governance/records/account_record.c src/governance/records/account_record.h \
	src/governance/records/closed_records.c \
	src/governance/records/retired.c src/governance/records/retired.h \
	src/governance/records/retiring.c src/governance/records/retiring.h \
	src/governance/records/flush.c \
	src/governance/records/inheritance.h \
	src/governance/records/inheritance_export.c \
	src/governance/records/inheritance_import.c \
	src/governance/records/load.c \
	src/governance/records/records.c src/governance/records/records.h \
	src/governance/records/runs.c src/governance/records/runs.h \
	src/governance/validators/candidates.c src/governance/validators/candidates.h \
	src/governance/validators/change_preview.c src/governance/validators/change_preview.h \
	src/governance/validators/concentration.c src/governance/validators/concentration.h \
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
	src/governance/voting/threshold_sets.c \
	src/governance/voting/voters.c src/governance/voting/voters.h
GOVERNANCE_LIBS = libgovernance.a libcounting.a $(CRYPTO_LIBS)
EXTRA_DIST += src/governance/README.md src/governance/detectors/README.md

check_PROGRAMS += tests/bench/bench_governance
tests_bench_bench_governance_SOURCES = tests/bench/bench_governance.c \
	tests/unit/support/governance_recount.c tests/unit/support/governance_recount.h
tests_bench_bench_governance_LDADD = $(GOVERNANCE_LIBS)
