noinst_LIBRARIES += libadmin.a
libadmin_a_SOURCES = \
	src/admin/admin.h \
	src/admin/availability_report.h \
	src/admin/client.c src/admin/client.h \
	src/admin/json/action_json.c src/admin/json/action_json.h \
	src/admin/json/belenios.c src/admin/json/belenios.h \
	src/admin/json/definition_json.c src/admin/json/definition_json.h \
	src/admin/json/count_json.c src/admin/json/count_json.h \
	src/admin/json/marks_json.c src/admin/json/marks_json.h \
	src/admin/json/thresholds_json.c src/admin/json/thresholds_json.h \
	src/admin/json/early_end_json.c src/admin/json/early_end_json.h \
	src/admin/json/effects_json.c src/admin/json/effects_json.h \
	src/admin/json/meeting_json.c src/admin/json/meeting_json.h \
	src/admin/json/office_json.c src/admin/json/office_json.h \
	src/admin/json/election_json.c src/admin/json/election_json.h \
	src/admin/json/genesis_json.h \
	src/admin/json/call_json.c src/admin/json/call_json.h \
	src/admin/json/review_json.c src/admin/json/review_json.h \
	src/admin/json/abi_signature.c src/admin/json/abi_signature.h \
	src/admin/json/abi_text.c src/admin/json/abi_text.h \
	src/admin/json/abi_values.c src/admin/json/abi_values.h \
	src/admin/json/hidden_json.c src/admin/json/hidden_json.h \
	src/admin/json/json.c src/admin/json/json.h \
	src/admin/json/writer.c src/admin/json/writer.h \
	src/admin/json/json_file.c src/admin/json/json_file.h \
	src/admin/methods/account_methods.c \
	src/admin/methods/action_methods.c \
	src/admin/methods/alert_methods.c \
	src/admin/methods/anchor_methods.c \
	src/admin/methods/availability_methods.c \
	src/admin/methods/backup_methods.c \
	src/admin/methods/ballot_lookup.c src/admin/methods/ballot_lookup.h \
	src/admin/methods/chain_methods.c \
	src/admin/methods/check_methods.c \
	src/admin/methods/council_methods.c \
	src/admin/methods/forecast_methods.c \
	src/admin/methods/forecast_methods.h \
	src/admin/methods/meeting_outlook.c \
	src/admin/methods/meeting_methods.c \
	src/admin/methods/office_methods.c \
	src/admin/methods/delegate_methods.c \
	src/admin/methods/delegation_methods.c \
	src/admin/methods/election_methods.c src/admin/methods/election_methods.h \
	src/admin/methods/epoch_methods.c \
	src/admin/methods/find_methods.c \
	src/admin/methods/control_values.c src/admin/methods/control_values.h \
	src/admin/methods/exposure_methods.c src/admin/methods/exposure_methods.h \
	src/admin/methods/gap_values.c src/admin/methods/gap_values.h \
	src/admin/methods/governance_methods.c \
	src/admin/methods/hidden_texts.c src/admin/methods/hidden_texts.h \
	src/admin/methods/list_methods.c \
	src/admin/methods/lookup_methods.c \
	src/admin/methods/power_methods.c src/admin/methods/power_methods.h \
	src/admin/power_request.h \
	src/admin/methods/member_methods.c \
	src/admin/methods/later_names.c src/admin/methods/later_names.h \
	src/admin/methods/member_names.c \
	src/admin/methods/minutes_methods.c \
	src/admin/methods/role_values.c \
	src/admin/methods/metric_methods.c \
	src/admin/methods/node_methods.c \
	src/admin/methods/old_key_values.c src/admin/methods/old_key_values.h \
	src/admin/methods/overview_methods.c \
	src/admin/methods/overview_text.c src/admin/methods/overview_text.h \
	src/admin/methods/proof_methods.c \
	src/admin/methods/removed_names.c src/admin/methods/removed_names.h \
	src/admin/methods/register_methods.c \
	src/admin/methods/rule_methods.c \
	src/admin/methods/signature_methods.c \
	src/admin/methods/state_methods.c src/admin/methods/state_methods.h \
	src/admin/methods/repeated_payments.c \
	src/admin/methods/retired_lookup.c src/admin/methods/retired_lookup.h \
	src/admin/methods/titles.c \
	src/admin/methods/treasury_methods.c \
	src/admin/methods/recovery_methods.c \
	src/admin/methods/validator_methods.c \
	src/admin/methods/values.h \
	src/admin/methods/voter_methods.c \
	src/admin/schema/commands.c src/admin/schema/commands.h \
	src/admin/schema/election_fields.c src/admin/schema/election_fields.h \
	src/admin/schema/enums.c src/admin/schema/enums.h \
	src/admin/schema/event_fields.c \
	src/admin/schema/call_fields.h \
	src/admin/schema/hidden_fields.c src/admin/schema/hidden_fields.h \
	src/admin/schema/secret_votes.c src/admin/methods/secret_methods.c \
	src/admin/schema/result_objects.c \
	src/admin/schema/results.h src/admin/schema/descriptor.h \
	src/admin/schema/fields.c src/admin/schema/fields.h \
	src/admin/schema/accounts.c \
	src/admin/schema/chains.c \
	src/admin/schema/connection.c \
	src/admin/schema/power.c src/admin/schema/power.h \
	src/admin/schema/elections.c \
	src/admin/schema/governance.c \
	src/admin/schema/ledger.c \
	src/admin/schema/members.c \
	src/admin/schema/meetings.c src/admin/schema/meetings.h \
	src/admin/schema/offices.c \
	src/admin/schema/node.c \
	src/admin/schema/recovery.c src/admin/recovery_report.h \
	src/admin/schema/peers.c \
	src/admin/schema/proposals.c \
	src/admin/schema/storage.c \
	src/admin/schema/validators.c \
	src/admin/schema/unknown_name.c src/admin/schema/unknown_name.h \
	src/admin/server/conn.c \
	src/admin/server/deferred_reads.c src/admin/server/deferred_reads.h \
	src/admin/server/paused_calls.c src/admin/server/paused_calls.h \
	src/admin/server/event_pages.c \
	src/admin/server/events.c \
	src/admin/server/peercred.c src/admin/server/peercred.h \
	src/admin/server/public.c src/admin/server/public.h \
	src/admin/server/readers.c \
	src/admin/server/rows.c src/admin/server/rows.h \
	src/admin/server/rpc.c \
	src/admin/server/server.c src/admin/server/server.h \
	src/admin/server/submit.c
libadmin_a_CFLAGS = $(AM_CFLAGS) $(JANSSON_CFLAGS)
EXTRA_DIST += src/admin/README.md
