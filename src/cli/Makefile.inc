# The command line without main(), so that tests and gen-reference can link it.
noinst_LIBRARIES += libcli.a
libcli_a_SOURCES = \
	src/cli/chain/anchor.c src/cli/chain/anchor.h \
	src/cli/chain/anchor_history.c src/cli/chain/anchor_history.h \
	src/cli/chain/anchor_verify.c \
	src/cli/chain/chain.c \
	src/cli/chain/chain_adopt.c \
	src/cli/chain/chain_approve.c \
	src/cli/chain/chain_deploy.c \
	src/cli/chain/chain_doctor.c \
	src/cli/chain/chain_freeze.c \
	src/cli/chain/chain_guards.c \
	src/cli/chain/chain_handover.c \
	src/cli/chain/chain_recover.c \
	src/cli/chain/chain_signers.c \
	src/cli/chain/chain_stop.c \
	src/cli/chain/chain_terms.c \
	src/cli/chain/chain_upgrade.c \
	src/cli/chain/execution.c \
	src/cli/chain/open_decisions.c src/cli/chain/open_decisions.h \
	src/cli/chain/chain_prepare.c \
	src/cli/chain/own_node.c src/cli/chain/own_node.h \
	src/cli/chain/stake.c \
	src/cli/chain/wallet.c src/cli/chain/wallet.h \
	src/cli/core/amounts.c src/cli/core/amounts.h \
	src/cli/core/call_text.c src/cli/core/call_text.h \
	src/cli/power/check.c \
	src/cli/power/diagnosis.c src/cli/power/diagnosis.h \
	src/cli/power/founding.c src/cli/power/founding.h \
	src/cli/power/holder.c \
	src/cli/power/interview.c src/cli/power/interview.h \
	src/cli/power/link.c \
	src/cli/power/old_state.c src/cli/power/old_state.h \
	src/cli/power/token_probe.c src/cli/power/token_probe.h \
	src/cli/power/verify.c \
	src/cli/signing/attestation.c src/cli/signing/attestation.h \
	src/cli/signing/grant_file.c src/cli/signing/grant_file.h \
	src/cli/testnet/demo_token.c src/cli/testnet/demo_token.h \
	src/cli/core/advice.c \
	src/cli/core/advice.h \
	src/cli/core/args.c \
	src/cli/core/cli.h \
	src/cli/core/commands.c src/cli/core/commands.h \
	src/cli/core/choices.c src/cli/core/choices.h \
	src/cli/core/columns.c src/cli/core/columns.h \
	src/cli/core/csv.c src/cli/core/csv.h \
	src/cli/core/date.c src/cli/core/date.h \
	src/cli/core/emit.c \
	src/cli/core/protected_files.c src/cli/core/protected_files.h \
	src/cli/core/epochs.c src/cli/core/epochs.h \
	src/cli/core/health_row.c src/cli/core/health_row.h \
	src/cli/core/help.c src/cli/core/help.h \
	src/cli/core/input.c src/cli/core/input.h \
	src/cli/core/names.c src/cli/core/names.h \
	src/cli/core/network_rules.c src/cli/core/network_rules.h \
	src/cli/core/journal_path.c src/cli/core/journal_path.h \
	src/cli/core/local_node.c src/cli/core/local_node.h \
	src/cli/core/interrupt.c src/cli/core/interrupt.h \
	src/cli/core/node.c \
	src/cli/core/option_values.c src/cli/core/option_values.h \
	src/cli/core/options.c src/cli/core/options.h \
	src/cli/core/people.c src/cli/core/people.h \
	src/cli/core/retry.c src/cli/core/retry.h \
	src/cli/core/saved_responses.c src/cli/core/saved_responses.h \
	src/cli/core/verdict.c src/cli/core/verdict.h \
	src/cli/core/process.c src/cli/core/process.h \
	src/cli/core/render.c src/cli/core/render.h \
	src/cli/core/waiting_text.c src/cli/core/waiting_text.h \
	src/cli/core/effects.c src/cli/core/findings.c src/cli/core/progress.c \
	src/cli/core/output.c src/cli/core/output.h src/cli/core/shared_output.c \
	src/cli/core/table.c src/cli/core/terminal.c \
	src/cli/data/backup_access.c src/cli/data/backup_access.h \
	src/cli/data/backup_copy.c src/cli/data/backup_copy.h \
	src/cli/data/backup_create.c src/cli/data/backup_create.h \
	src/cli/data/affected_votes.c src/cli/data/affected_votes.h \
	src/cli/data/backup_recipients.c src/cli/data/backup_recipients.h \
	src/cli/data/backup_probe.c src/cli/data/backup_probe.h \
	src/cli/data/backup_prune.c \
	src/cli/data/backup_prune.h \
	src/cli/data/backup_rotate.c \
	src/cli/data/backup_state.c src/cli/data/backup_state.h \
	src/cli/data/backup_stream.c src/cli/data/backup_stream.h \
	src/cli/data/backup_verify.c src/cli/data/backup_verify.h \
	src/cli/data/block_digest.c src/cli/data/block_digest.h \
	src/cli/data/db.c \
	src/cli/data/db_check.c src/cli/data/db_check.h \
	src/cli/data/db_compact.c \
	src/cli/data/db_wipe.c \
	src/cli/data/set_aside.c src/cli/data/set_aside.h \
	src/cli/data/export.c \
	src/cli/data/history.c src/cli/data/history.h \
	src/cli/data/restore.c src/cli/data/restore.h \
	src/cli/docgen/completion.c \
	src/cli/docgen/manual.c src/cli/docgen/manual.h \
	src/cli/docgen/markdown.c src/cli/docgen/markdown.h \
	src/cli/docgen/reference.c src/cli/docgen/reference.h \
	src/cli/docgen/tables.c src/cli/docgen/tables.h \
	src/cli/evm/binding.c src/cli/evm/binding.h \
	src/cli/evm/chain_client.c src/cli/evm/chain_client.h \
	src/cli/evm/chain_config.c src/cli/evm/chain_config.h \
	src/cli/evm/chain_members.c src/cli/evm/chain_members.h \
	src/cli/evm/contract_code.c src/cli/evm/contract_code.h \
	src/cli/evm/control_check.c src/cli/evm/control_check.h \
	src/cli/evm/deposit_terms.c src/cli/evm/deposit_terms.h \
	src/cli/evm/deploy.c src/cli/evm/deploy.h \
	src/cli/evm/deploy_plan.c src/cli/evm/deploy_plan.h \
	src/cli/evm/endpoint_probe.c src/cli/evm/endpoint_probe.h \
	src/cli/evm/freeze_votes.c src/cli/evm/freeze_votes.h \
	src/cli/evm/gateway.c src/cli/evm/gateway.h \
	src/cli/evm/gateway_state.c src/cli/evm/gateway_state.h \
	src/cli/evm/group_check.c src/cli/evm/group_check.h \
	src/cli/evm/guards_requests.c src/cli/evm/guards_requests.h \
	src/cli/evm/known_code.c src/cli/evm/known_code.h \
	src/cli/evm/limits_spec.c src/cli/evm/limits_spec.h \
	src/cli/evm/anchor_search.c src/cli/evm/anchor_search.h \
	src/cli/evm/log_search.c src/cli/evm/log_search.h \
	src/cli/evm/deposit_rules.c src/cli/evm/deposit_rules.h \
	src/cli/evm/onboarding.c src/cli/evm/onboarding.h \
	src/cli/evm/policy_race.c src/cli/evm/policy_race.h \
	src/cli/evm/pool_check.c src/cli/evm/pool_check.h \
	src/cli/evm/safe_modules.c src/cli/evm/safe_modules.h \
	src/cli/evm/safety_check.c src/cli/evm/safety_check.h \
	src/cli/evm/sent_hashes.c src/cli/evm/sent_hashes.h \
	src/cli/evm/new_token.c src/cli/evm/new_token.h \
	src/cli/evm/succession.c src/cli/evm/succession.h \
	src/cli/evm/send_tx.c \
	src/cli/evm/terms_spec.c src/cli/evm/terms_spec.h \
	src/cli/evm/tx_journal.c src/cli/evm/tx_journal.h \
	src/cli/governance/alerts.c \
	src/cli/governance/council.c \
	src/cli/meetings/agenda.c \
	src/cli/meetings/forecast.c \
	src/cli/meetings/meetings.h \
	src/cli/meetings/postpone.c \
	src/cli/meetings/show.c \
	src/cli/meetings/steps.c \
	src/cli/meetings/voters.c \
	src/cli/offices/candidates.c \
	src/cli/offices/elect.c \
	src/cli/offices/offices.h \
	src/cli/offices/show.c \
	src/cli/signing/office_spec.c \
	src/cli/signing/office_spec.h \
	src/cli/offices/steps.c \
	src/cli/governance/delegate.c \
	src/cli/governance/delegates.c \
	src/cli/governance/params.c \
	src/cli/governance/proposal.c src/cli/governance/proposal.h \
	src/cli/governance/repeat.c src/cli/governance/repeat.h \
	src/cli/governance/representation.c src/cli/governance/representation.h \
	src/cli/governance/certified_rules.c src/cli/governance/certified_rules.h \
	src/cli/governance/signature_report.c src/cli/governance/signature_report.h \
	src/cli/governance/stats.c \
	src/cli/governance/record_download.c \
	src/cli/governance/record_download.h \
	src/cli/governance/record_source.c src/cli/governance/record_source.h \
	src/cli/governance/anonymous_ballots.c \
	src/cli/governance/hidden_record.c src/cli/governance/hidden_record.h \
	src/cli/governance/calls.c src/cli/governance/calls.h \
	src/cli/governance/review.c src/cli/governance/review.h \
	src/cli/governance/tally.c src/cli/governance/tally.h \
	src/cli/governance/treasury.c \
	src/cli/governance/vote.c \
	src/cli/governance/voter.c \
	src/cli/governance/voter_power.c src/cli/governance/voter_power.h \
	src/cli/load/bulk.c src/cli/load/bulk.h \
	src/cli/load/election.c src/cli/load/election.h \
	src/cli/load/http_app_files.c src/cli/load/http_app_files.h \
	src/cli/load/http_client.c src/cli/load/http_client.h \
	src/cli/load/http_connection.c src/cli/load/http_connection.h \
	src/cli/load/http_groups.c src/cli/load/http_groups.h \
	src/cli/load/http_users.c src/cli/load/http_users.h \
	src/cli/load/http_v1.c src/cli/load/http_v2.c \
	src/cli/load/http_visits.c src/cli/load/http_visits.h \
	src/cli/load/lab.c src/cli/load/lab.h \
	src/cli/load/latency.c src/cli/load/latency.h \
	src/cli/load/limit.c src/cli/load/limit.h \
	src/cli/load/load.c \
	src/cli/load/load_http.c src/cli/load/load_http.h \
	src/cli/load/replay.c src/cli/load/replay.h \
	src/cli/load/replay_history.c src/cli/load/replay_marks.c \
	src/cli/members/accept.c \
	src/cli/members/acts.c \
	src/cli/members/comparison.c src/cli/members/comparison.h \
	src/cli/members/corrections.c src/cli/members/corrections.h \
	src/cli/members/departures.c src/cli/members/departures.h \
	src/cli/members/explain.c src/cli/members/explain.h \
	src/cli/members/additions.c src/cli/members/additions.h \
	src/cli/members/invitations.c src/cli/members/invitations.h \
	src/cli/members/invite.c \
	src/cli/members/known_people.c src/cli/members/known_people.h \
	src/cli/members/link.c src/cli/members/link.h \
	src/cli/members/list.c \
	src/cli/members/listed.c src/cli/members/listed.h \
	src/cli/members/members.c \
	src/cli/members/pairing.c src/cli/members/pairing.h \
	src/cli/members/pass.c \
	src/cli/members/recover.c \
	src/cli/members/register.c src/cli/members/register.h \
	src/cli/members/replace_key.c \
	src/cli/members/show.c \
	src/cli/members/site_check.c src/cli/members/site_check.h \
	src/cli/operate/dashboard.c \
	src/cli/operate/clock.c \
	src/cli/operate/debug.c \
	src/cli/operate/event_names.c src/cli/operate/event_names.h \
	src/cli/operate/grafana.c src/cli/operate/grafana.h \
	src/cli/operate/health.c \
	src/cli/operate/log.c \
	src/cli/operate/monitor.c \
	src/cli/operate/monitor_metrics.c \
	src/cli/operate/monitor_test.c \
	src/cli/operate/peer.c \
	src/cli/operate/peers.c \
	src/cli/operate/ready.c \
	src/cli/operate/status.c \
	src/cli/operate/stop.c \
	src/cli/operate/top.c \
	src/cli/operate/version.c \
	src/cli/operate/wait.c \
	src/cli/operate/rollback.c src/cli/operate/rollback.h \
	src/cli/operate/rpc.c \
	src/cli/operate/rpc_help.c src/cli/operate/rpc_help.h \
	src/cli/operate/rpc_params.c src/cli/operate/rpc_params.h \
	src/cli/operate/watch.c \
	src/cli/proof/audit.c \
	src/cli/proof/block.c \
	src/cli/proof/checkpoint.c \
	src/cli/proof/receipt.c \
	src/cli/proof/receipt_live.c src/cli/proof/receipt_live.h \
	src/cli/proof/receipt_record.c \
	src/cli/proof/receipt_record.h \
	src/cli/proof/receipt_texts.c src/cli/proof/receipt_texts.h \
	src/cli/proof/tx.c src/cli/proof/tx.h \
	src/cli/setup/accounts.c src/cli/setup/accounts.h \
	src/cli/setup/bootstrap_list.c src/cli/setup/bootstrap_list.h \
	src/cli/setup/config.c \
	src/cli/setup/daemon.c src/cli/setup/daemon.h \
	src/cli/setup/data_dir.c src/cli/setup/data_dir.h \
	src/cli/setup/doctor.c src/cli/setup/doctor.h \
	src/cli/setup/founders.c src/cli/setup/founders.h \
	src/cli/setup/founding_defaults.c src/cli/setup/founding_defaults.h \
	src/cli/setup/genesis.c \
	src/cli/setup/genesis_review.c src/cli/setup/genesis_review.h \
	src/cli/setup/review_accounts.c src/cli/setup/review_accounts.h \
	src/cli/setup/genesis_council.c src/cli/setup/genesis_council.h \
	src/cli/setup/init.c \
	src/cli/setup/fingerprint.c src/cli/setup/fingerprint.h \
	src/cli/setup/join.c \
	src/cli/setup/join_reset.c src/cli/setup/join_reset.h \
	src/cli/setup/join_site.c src/cli/setup/join_site.h \
	src/cli/setup/peer_admit.c \
	src/cli/setup/join_trust.c src/cli/setup/join_trust.h \
	src/cli/setup/network_export.c src/cli/setup/network_export.h \
	src/cli/setup/network_file.c src/cli/setup/network_file.h \
	src/cli/setup/predecessor.c src/cli/setup/predecessor.h \
	src/cli/setup/grant_sites.c src/cli/setup/grant_sites.h \
	src/cli/setup/new_network.c src/cli/setup/new_network.h \
	src/cli/setup/rules_text.c src/cli/setup/rules_text.h \
	src/cli/setup/stake_rules.c src/cli/setup/stake_rules.h \
	src/cli/setup/setup.c src/cli/setup/setup.h \
	src/cli/signing/action_spec.c src/cli/signing/action_spec.h \
	src/cli/signing/address_spec.c src/cli/signing/address_spec.h \
	src/cli/signing/amount_spec.c src/cli/signing/amount_spec.h \
	src/cli/signing/assets.c src/cli/signing/assets.h \
	src/cli/signing/payment_text.c src/cli/signing/payment_text.h \
	src/cli/signing/agenda.c src/cli/signing/agenda.h \
	src/cli/signing/ballot_id.c src/cli/signing/ballot_id.h \
	src/cli/signing/earlier_ballots.c src/cli/signing/earlier_ballots.h \
	src/cli/signing/early_end_notes.c src/cli/signing/early_end_notes.h \
	src/cli/signing/call_defaults.c src/cli/signing/call_defaults.h \
	src/cli/signing/call_arguments.c src/cli/signing/call_arguments.h \
	src/cli/signing/safe_batch.c src/cli/signing/safe_batch.h \
	src/cli/signing/safe_import.c src/cli/signing/safe_import.h \
	src/cli/signing/choice_input.c \
	src/cli/signing/choice_input.h \
	src/cli/signing/declaration.c src/cli/signing/declaration.h \
	src/cli/signing/dry_check.c src/cli/signing/dry_check.h \
	src/cli/signing/member_link.c src/cli/signing/member_link.h \
	src/cli/signing/byte_budget.c src/cli/signing/byte_budget.h \
	src/cli/signing/mark_text.c src/cli/signing/mark_text.h \
	src/cli/signing/election_text.c src/cli/signing/election_text.h \
	src/cli/signing/verified_proposal.c src/cli/signing/verified_proposal.h \
	src/cli/signing/payload.c src/cli/signing/payload.h \
	src/cli/signing/proxies.c src/cli/signing/proxies.h \
	src/cli/signing/upgrades.c src/cli/signing/upgrades.h \
	src/cli/signing/requirements.c src/cli/signing/requirements.h \
	src/cli/signing/option_trial.c src/cli/signing/option_trial.h \
	src/cli/signing/payment_columns.c src/cli/signing/payment_columns.h \
	src/cli/signing/losses.c src/cli/signing/losses.h \
	src/cli/signing/stranded.c src/cli/signing/stranded.h \
	src/cli/signing/refusals.c src/cli/signing/refusals.h \
	src/cli/signing/repeats.c src/cli/signing/repeats.h \
	src/cli/signing/request_journal.c src/cli/signing/request_journal.h \
	src/cli/signing/resend.c src/cli/signing/resend.h \
	src/cli/signing/recipients.c src/cli/signing/recipients.h \
	src/cli/signing/resolve_node.c src/cli/signing/resolve_node.h \
	src/cli/signing/resolve_id.c src/cli/signing/resolve_id.h \
	src/cli/signing/newest_version.c \
	src/cli/signing/newest_version.h \
	src/cli/signing/nonce.c src/cli/signing/nonce.h \
	src/cli/signing/obstacle.c \
	src/cli/signing/obstacle.h \
	src/cli/signing/overlaps.c src/cli/signing/overlaps.h \
	src/cli/signing/last_registrar.c src/cli/signing/last_registrar.h \
	src/cli/signing/payment_list.c src/cli/signing/payment_list.h \
	src/cli/signing/pending_key.c src/cli/signing/pending_key.h \
	src/cli/signing/sealing.c src/cli/signing/sealing.h \
	src/cli/signing/privacy.c src/cli/signing/privacy.h \
	src/cli/governance/ballot_form.c src/cli/governance/ballot_form.h \
	src/cli/signing/sign.c src/cli/signing/sign.h \
	src/cli/signing/submission.c src/cli/signing/submission.h \
	src/cli/signing/validator_change.c src/cli/signing/validator_change.h \
	src/cli/testnet/chains.c src/cli/testnet/internal.h \
	src/cli/testnet/inventory.c \
	src/cli/testnet/manifest.c src/cli/testnet/processes.c \
	src/cli/testnet/network.c src/cli/testnet/network.h \
	src/cli/testnet/share.c src/cli/testnet/share.h \
	src/cli/testnet/testchain.c src/cli/testnet/testchain.h \
	src/cli/testnet/testnet.c \
	src/cli/validator/evidence.c \
	src/cli/validator/export_import.c src/cli/validator/export_import.h \
	src/cli/validator/key.c src/cli/validator/key.h \
	src/cli/validator/key_import.c \
	src/cli/validator/key_token.c src/cli/validator/key_token.h \
	src/cli/validator/key_token_node.c src/cli/validator/key_token_node.h \
	src/cli/validator/key_recall.c src/cli/validator/key_recall.h \
	src/cli/validator/key_rotate.c src/cli/validator/key_rotate.h \
	src/cli/validator/availability.c \
	src/cli/validator/availability.h \
	src/cli/validator/can_stop.c \
	src/cli/validator/resume.c \
	src/cli/validator/node_account.c src/cli/validator/node_account.h \
	src/cli/validator/seeds.c src/cli/validator/seeds.h \
	src/cli/validator/status.c src/cli/validator/status.h \
	src/cli/validator/validator.c \
	src/cli/validator/validators.c
libcli_a_CFLAGS = $(AM_CFLAGS) $(JANSSON_CFLAGS) $(LIBCYAML_CFLAGS)
CLI_LIBS = libcli.a $(SHARED_LIBS) \
	$(HTTP_LIBS) libadmin.a libcounting.a libmonitor.a $(CHAIN_LIBS) $(NET_LIBS) $(GENESIS_LIBS) $(STORAGE_LIBS) \
	$(PROTO_LIBS) $(JANSSON_LIBS) $(EV_LIBS) $(LIBCYAML_LIBS) $(M_LIBS) \
	$(PTHREAD_LIBS) $(CSV_LIBS)

bin_PROGRAMS += bcai-gov
bcai_gov_SOURCES = src/cli/main.c
bcai_gov_CFLAGS = $(AM_CFLAGS) $(JANSSON_CFLAGS)
# scripts/check sets CLI_TEST_LDFLAGS.
bcai_gov_LDFLAGS = $(AM_LDFLAGS) $(CLI_TEST_LDFLAGS)
bcai_gov_LDADD = $(CLI_LIBS)

# "make reference" writes the generated pages into the source tree.
noinst_PROGRAMS += gen-reference
gen_reference_SOURCES = src/cli/docgen/gen_reference.c
gen_reference_CFLAGS = $(AM_CFLAGS) $(JANSSON_CFLAGS)
gen_reference_LDADD = $(CLI_LIBS)
.PHONY: reference
reference: gen-reference$(EXEEXT)
	./gen-reference$(EXEEXT) $(srcdir)

dist_man_MANS += doc/man/bcai-gov.1 doc/man/bcai-govd.8
bashcompletiondir = $(datadir)/bash-completion/completions
dist_bashcompletion_DATA = contrib/bcai-gov
EXTRA_DIST += src/cli/README.md
