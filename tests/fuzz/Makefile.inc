# Each fuzz_X.c is built as replay_X, which runs the target on files. With
# --enable-fuzz (CC=clang) it is also built as fuzz_X, for libFuzzer.
EXTRA_DIST += tests/fuzz/README.md tests/fuzz/replay.c
LIBFUZZER_LINK = $(AM_LDFLAGS) -fsanitize=fuzzer

check_PROGRAMS += tests/fuzz/replay_tx
tests_fuzz_replay_tx_SOURCES = tests/fuzz/fuzz_tx.c tests/fuzz/replay.c
tests_fuzz_replay_tx_LDADD = $(PROTO_LIBS)

check_PROGRAMS += tests/fuzz/replay_batch
tests_fuzz_replay_batch_SOURCES = tests/fuzz/fuzz_batch.c tests/fuzz/replay.c
tests_fuzz_replay_batch_LDADD = $(LEDGER_LIBS)

check_PROGRAMS += tests/fuzz/replay_text
tests_fuzz_replay_text_SOURCES = tests/fuzz/fuzz_text.c tests/fuzz/replay.c
tests_fuzz_replay_text_LDADD = $(SHEET_LIBS)

check_PROGRAMS += tests/fuzz/replay_sheet
tests_fuzz_replay_sheet_SOURCES = tests/fuzz/fuzz_sheet.c tests/fuzz/replay.c
tests_fuzz_replay_sheet_LDADD = $(SHEET_LIBS)

check_PROGRAMS += tests/fuzz/replay_genesis
tests_fuzz_replay_genesis_SOURCES = \
	tests/fuzz/fuzz_genesis.c tests/fuzz/replay.c
tests_fuzz_replay_genesis_LDADD = $(GENESIS_LIBS)

check_PROGRAMS += tests/fuzz/replay_receipt
tests_fuzz_replay_receipt_SOURCES = \
	tests/fuzz/fuzz_receipt.c tests/fuzz/replay.c
tests_fuzz_replay_receipt_LDADD = $(LEDGER_LIBS)

check_PROGRAMS += tests/fuzz/replay_snapshot
tests_fuzz_replay_snapshot_SOURCES = \
	tests/fuzz/fuzz_snapshot.c tests/fuzz/replay.c
tests_fuzz_replay_snapshot_LDADD = libstatesync.a $(LEDGER_LIBS)

check_PROGRAMS += tests/fuzz/replay_backup
tests_fuzz_replay_backup_SOURCES = \
	tests/fuzz/fuzz_backup.c tests/fuzz/replay.c
tests_fuzz_replay_backup_LDADD = $(bcai_govd_LDADD)

check_PROGRAMS += tests/fuzz/replay_delivery_state
tests_fuzz_replay_delivery_state_SOURCES = tests/fuzz/fuzz_delivery_state.c tests/fuzz/replay.c
tests_fuzz_replay_delivery_state_LDADD = $(bcai_govd_LDADD)

check_PROGRAMS += tests/fuzz/replay_scrub
tests_fuzz_replay_scrub_SOURCES = tests/fuzz/fuzz_scrub.c tests/fuzz/replay.c
tests_fuzz_replay_scrub_LDADD = $(CLI_LIBS)

check_PROGRAMS += tests/fuzz/replay_frame
tests_fuzz_replay_frame_SOURCES = tests/fuzz/fuzz_frame.c tests/fuzz/replay.c
tests_fuzz_replay_frame_LDADD = $(CLI_LIBS)

check_PROGRAMS += tests/fuzz/replay_signlog
tests_fuzz_replay_signlog_SOURCES = \
	tests/fuzz/fuzz_signlog.c tests/fuzz/replay.c
tests_fuzz_replay_signlog_LDADD = libnode.a $(STORAGE_LIBS)

check_PROGRAMS += tests/fuzz/replay_export
tests_fuzz_replay_export_SOURCES = \
	tests/fuzz/fuzz_export.c tests/fuzz/replay.c
tests_fuzz_replay_export_LDADD = $(STORAGE_LIBS)

check_PROGRAMS += tests/fuzz/replay_jsonrpc
tests_fuzz_replay_jsonrpc_SOURCES = \
	tests/fuzz/fuzz_jsonrpc.c tests/fuzz/replay.c
tests_fuzz_replay_jsonrpc_LDADD = libadmin.a libmonitor.a $(PROTO_LIBS) \
	$(JANSSON_LIBS) $(EV_LIBS)

check_PROGRAMS += tests/fuzz/replay_actions
tests_fuzz_replay_actions_SOURCES = \
	tests/fuzz/fuzz_actions.c tests/fuzz/replay.c
tests_fuzz_replay_actions_LDADD = $(tests_fuzz_replay_jsonrpc_LDADD)

check_PROGRAMS += tests/fuzz/replay_link
tests_fuzz_replay_link_SOURCES = tests/fuzz/fuzz_link.c tests/fuzz/replay.c
tests_fuzz_replay_link_LDADD = $(CLI_LIBS)

check_PROGRAMS += tests/fuzz/replay_mail
tests_fuzz_replay_mail_SOURCES = tests/fuzz/fuzz_mail.c tests/fuzz/replay.c
tests_fuzz_replay_mail_LDADD = $(CLI_LIBS)

check_PROGRAMS += tests/fuzz/replay_people
tests_fuzz_replay_people_SOURCES = tests/fuzz/fuzz_people.c tests/fuzz/replay.c
tests_fuzz_replay_people_LDADD = $(CLI_LIBS)

check_PROGRAMS += tests/fuzz/replay_ballot_file
tests_fuzz_replay_ballot_file_SOURCES = tests/fuzz/fuzz_ballot_file.c tests/fuzz/replay.c
tests_fuzz_replay_ballot_file_LDADD = $(CLI_LIBS)

check_PROGRAMS += tests/fuzz/replay_proof
tests_fuzz_replay_proof_SOURCES = tests/fuzz/fuzz_proof.c tests/fuzz/replay.c
tests_fuzz_replay_proof_LDADD = $(CLI_LIBS)

check_PROGRAMS += tests/fuzz/replay_records
tests_fuzz_replay_records_SOURCES = \
	tests/fuzz/fuzz_records.c tests/fuzz/replay.c
tests_fuzz_replay_records_LDADD = $(GOVERNANCE_LIBS)

check_PROGRAMS += tests/fuzz/replay_param_value
tests_fuzz_replay_param_value_SOURCES = \
	tests/fuzz/fuzz_param_value.c tests/fuzz/replay.c
tests_fuzz_replay_param_value_LDADD = $(GOVERNANCE_LIBS)

check_PROGRAMS += tests/fuzz/replay_wire
tests_fuzz_replay_wire_SOURCES = tests/fuzz/fuzz_wire.c tests/fuzz/replay.c
tests_fuzz_replay_wire_LDADD = $(NET_LIBS)

check_PROGRAMS += tests/fuzz/replay_address
tests_fuzz_replay_address_SOURCES = \
	tests/fuzz/fuzz_address.c tests/fuzz/replay.c
tests_fuzz_replay_address_LDADD = $(NET_LIBS)

check_PROGRAMS += tests/fuzz/replay_answer
tests_fuzz_replay_answer_SOURCES = \
	tests/fuzz/fuzz_answer.c tests/fuzz/replay.c
tests_fuzz_replay_answer_LDADD = $(CHAIN_LIBS)

check_PROGRAMS += tests/fuzz/replay_chain
tests_fuzz_replay_chain_SOURCES = tests/fuzz/fuzz_chain.c tests/fuzz/replay.c
tests_fuzz_replay_chain_LDADD = $(CHAIN_LIBS)

OFFLINE_NET = tests/fuzz/offline_net.c tests/fuzz/offline_net.h

check_PROGRAMS += tests/fuzz/replay_sentries
tests_fuzz_replay_sentries_SOURCES = \
	tests/fuzz/fuzz_sentries.c tests/fuzz/replay.c $(OFFLINE_NET)
tests_fuzz_replay_sentries_LDADD = $(NET_LIBS)

check_PROGRAMS += tests/fuzz/replay_tunnel
tests_fuzz_replay_tunnel_SOURCES = \
	tests/fuzz/fuzz_tunnel.c tests/fuzz/replay.c $(OFFLINE_NET)
tests_fuzz_replay_tunnel_LDADD = $(NET_LIBS)

check_PROGRAMS += tests/fuzz/replay_network_file
tests_fuzz_replay_network_file_SOURCES = \
	tests/fuzz/fuzz_network_file.c tests/fuzz/replay.c
tests_fuzz_replay_network_file_LDADD = $(CLI_LIBS)

check_PROGRAMS += tests/fuzz/replay_count_result
tests_fuzz_replay_count_result_SOURCES = \
	tests/fuzz/fuzz_count_result.c tests/fuzz/replay.c
tests_fuzz_replay_count_result_LDADD = $(CLI_LIBS)

check_PROGRAMS += tests/fuzz/replay_election_form
tests_fuzz_replay_election_form_SOURCES = \
	tests/fuzz/fuzz_election_form.c tests/fuzz/replay.c
tests_fuzz_replay_election_form_LDADD = $(CLI_LIBS)

check_PROGRAMS += tests/fuzz/replay_marking
tests_fuzz_replay_marking_SOURCES = \
	tests/fuzz/fuzz_marking.c tests/fuzz/replay.c
tests_fuzz_replay_marking_LDADD = $(CLI_LIBS)

check_PROGRAMS += tests/fuzz/replay_calls
tests_fuzz_replay_calls_SOURCES = \
	tests/fuzz/fuzz_calls.c tests/fuzz/replay.c
tests_fuzz_replay_calls_LDADD = $(CLI_LIBS)

check_PROGRAMS += tests/fuzz/replay_sealed_record
tests_fuzz_replay_sealed_record_SOURCES = \
	tests/fuzz/fuzz_sealed_record.c tests/fuzz/replay.c
tests_fuzz_replay_sealed_record_LDADD = $(tests_fuzz_replay_jsonrpc_LDADD)

check_PROGRAMS += tests/fuzz/replay_power_wire
tests_fuzz_replay_power_wire_SOURCES = \
	tests/fuzz/fuzz_power_wire.c tests/fuzz/replay.c
tests_fuzz_replay_power_wire_LDADD = $(BRIDGE_LIBS)

if LIBFUZZER
noinst_PROGRAMS += tests/fuzz/fuzz_power_wire
tests_fuzz_fuzz_power_wire_SOURCES = tests/fuzz/fuzz_power_wire.c
tests_fuzz_fuzz_power_wire_LDADD = $(BRIDGE_LIBS)
tests_fuzz_fuzz_power_wire_LDFLAGS = $(LIBFUZZER_LINK)
noinst_PROGRAMS += tests/fuzz/fuzz_sealed_record
tests_fuzz_fuzz_sealed_record_SOURCES = tests/fuzz/fuzz_sealed_record.c
tests_fuzz_fuzz_sealed_record_LDADD = $(tests_fuzz_replay_jsonrpc_LDADD)
tests_fuzz_fuzz_sealed_record_LDFLAGS = $(LIBFUZZER_LINK)
noinst_PROGRAMS += tests/fuzz/fuzz_count_result
tests_fuzz_fuzz_count_result_SOURCES = tests/fuzz/fuzz_count_result.c
tests_fuzz_fuzz_count_result_LDADD = $(CLI_LIBS)
tests_fuzz_fuzz_count_result_LDFLAGS = $(LIBFUZZER_LINK)
noinst_PROGRAMS += tests/fuzz/fuzz_election_form
tests_fuzz_fuzz_election_form_SOURCES = tests/fuzz/fuzz_election_form.c
tests_fuzz_fuzz_election_form_LDADD = $(CLI_LIBS)
tests_fuzz_fuzz_election_form_LDFLAGS = $(LIBFUZZER_LINK)
noinst_PROGRAMS += tests/fuzz/fuzz_param_value
tests_fuzz_fuzz_param_value_SOURCES = tests/fuzz/fuzz_param_value.c
tests_fuzz_fuzz_param_value_LDADD = $(GOVERNANCE_LIBS)
tests_fuzz_fuzz_param_value_LDFLAGS = $(LIBFUZZER_LINK)
noinst_PROGRAMS += tests/fuzz/fuzz_marking
tests_fuzz_fuzz_marking_SOURCES = tests/fuzz/fuzz_marking.c
tests_fuzz_fuzz_marking_LDADD = $(CLI_LIBS)
tests_fuzz_fuzz_marking_LDFLAGS = $(LIBFUZZER_LINK)
noinst_PROGRAMS += tests/fuzz/fuzz_calls
tests_fuzz_fuzz_calls_SOURCES = tests/fuzz/fuzz_calls.c
tests_fuzz_fuzz_calls_LDADD = $(CLI_LIBS)
tests_fuzz_fuzz_calls_LDFLAGS = $(LIBFUZZER_LINK)
noinst_PROGRAMS += tests/fuzz/fuzz_sentries
tests_fuzz_fuzz_sentries_SOURCES = tests/fuzz/fuzz_sentries.c $(OFFLINE_NET)
tests_fuzz_fuzz_sentries_LDADD = $(NET_LIBS)
tests_fuzz_fuzz_sentries_LDFLAGS = $(LIBFUZZER_LINK)
noinst_PROGRAMS += tests/fuzz/fuzz_tunnel
tests_fuzz_fuzz_tunnel_SOURCES = tests/fuzz/fuzz_tunnel.c $(OFFLINE_NET)
tests_fuzz_fuzz_tunnel_LDADD = $(NET_LIBS)
tests_fuzz_fuzz_tunnel_LDFLAGS = $(LIBFUZZER_LINK)
noinst_PROGRAMS += tests/fuzz/fuzz_network_file
tests_fuzz_fuzz_network_file_SOURCES = tests/fuzz/fuzz_network_file.c
tests_fuzz_fuzz_network_file_LDADD = $(CLI_LIBS)
tests_fuzz_fuzz_network_file_LDFLAGS = $(LIBFUZZER_LINK)
noinst_PROGRAMS += tests/fuzz/fuzz_answer tests/fuzz/fuzz_chain
tests_fuzz_fuzz_answer_SOURCES = tests/fuzz/fuzz_answer.c
tests_fuzz_fuzz_answer_LDADD = $(CHAIN_LIBS)
tests_fuzz_fuzz_answer_LDFLAGS = $(LIBFUZZER_LINK)
tests_fuzz_fuzz_chain_SOURCES = tests/fuzz/fuzz_chain.c
tests_fuzz_fuzz_chain_LDADD = $(CHAIN_LIBS)
tests_fuzz_fuzz_chain_LDFLAGS = $(LIBFUZZER_LINK)
noinst_PROGRAMS += tests/fuzz/fuzz_wire tests/fuzz/fuzz_address
tests_fuzz_fuzz_wire_SOURCES = tests/fuzz/fuzz_wire.c
tests_fuzz_fuzz_wire_LDADD = $(NET_LIBS)
tests_fuzz_fuzz_wire_LDFLAGS = $(LIBFUZZER_LINK)
tests_fuzz_fuzz_address_SOURCES = tests/fuzz/fuzz_address.c
tests_fuzz_fuzz_address_LDADD = $(NET_LIBS)
tests_fuzz_fuzz_address_LDFLAGS = $(LIBFUZZER_LINK)
noinst_PROGRAMS += tests/fuzz/fuzz_tx tests/fuzz/fuzz_batch \
	tests/fuzz/fuzz_genesis tests/fuzz/fuzz_receipt \
	tests/fuzz/fuzz_signlog tests/fuzz/fuzz_jsonrpc \
	tests/fuzz/fuzz_actions tests/fuzz/fuzz_records \
	tests/fuzz/fuzz_export tests/fuzz/fuzz_snapshot
tests_fuzz_fuzz_snapshot_SOURCES = tests/fuzz/fuzz_snapshot.c
tests_fuzz_fuzz_snapshot_LDADD = $(tests_fuzz_replay_snapshot_LDADD)
tests_fuzz_fuzz_snapshot_LDFLAGS = $(LIBFUZZER_LINK)
tests_fuzz_fuzz_export_SOURCES = tests/fuzz/fuzz_export.c
tests_fuzz_fuzz_export_LDADD = $(STORAGE_LIBS)
tests_fuzz_fuzz_export_LDFLAGS = $(LIBFUZZER_LINK)
noinst_PROGRAMS += tests/fuzz/fuzz_link
tests_fuzz_fuzz_link_SOURCES = tests/fuzz/fuzz_link.c
tests_fuzz_fuzz_link_LDADD = $(CLI_LIBS)
tests_fuzz_fuzz_link_LDFLAGS = $(LIBFUZZER_LINK)
noinst_PROGRAMS += tests/fuzz/fuzz_mail
tests_fuzz_fuzz_mail_SOURCES = tests/fuzz/fuzz_mail.c
tests_fuzz_fuzz_mail_LDADD = $(CLI_LIBS)
tests_fuzz_fuzz_mail_LDFLAGS = $(LIBFUZZER_LINK)
noinst_PROGRAMS += tests/fuzz/fuzz_people
tests_fuzz_fuzz_people_SOURCES = tests/fuzz/fuzz_people.c
tests_fuzz_fuzz_people_LDADD = $(CLI_LIBS)
tests_fuzz_fuzz_people_LDFLAGS = $(LIBFUZZER_LINK)
noinst_PROGRAMS += tests/fuzz/fuzz_ballot_file
tests_fuzz_fuzz_ballot_file_SOURCES = tests/fuzz/fuzz_ballot_file.c
tests_fuzz_fuzz_ballot_file_LDADD = $(CLI_LIBS)
tests_fuzz_fuzz_ballot_file_LDFLAGS = $(LIBFUZZER_LINK)
noinst_PROGRAMS += tests/fuzz/fuzz_backup
tests_fuzz_fuzz_backup_SOURCES = tests/fuzz/fuzz_backup.c
tests_fuzz_fuzz_backup_LDADD = $(bcai_govd_LDADD)
tests_fuzz_fuzz_backup_LDFLAGS = $(LIBFUZZER_LINK)
noinst_PROGRAMS += tests/fuzz/fuzz_delivery_state
tests_fuzz_fuzz_delivery_state_SOURCES = tests/fuzz/fuzz_delivery_state.c
tests_fuzz_fuzz_delivery_state_LDADD = $(tests_fuzz_replay_delivery_state_LDADD)
tests_fuzz_fuzz_delivery_state_LDFLAGS = $(LIBFUZZER_LINK)
noinst_PROGRAMS += tests/fuzz/fuzz_scrub
tests_fuzz_fuzz_scrub_SOURCES = tests/fuzz/fuzz_scrub.c
tests_fuzz_fuzz_scrub_LDADD = $(tests_fuzz_replay_scrub_LDADD)
tests_fuzz_fuzz_scrub_LDFLAGS = $(LIBFUZZER_LINK)
noinst_PROGRAMS += tests/fuzz/fuzz_frame
tests_fuzz_fuzz_frame_SOURCES = tests/fuzz/fuzz_frame.c
tests_fuzz_fuzz_frame_LDADD = $(CLI_LIBS)
tests_fuzz_fuzz_frame_LDFLAGS = $(LIBFUZZER_LINK)
noinst_PROGRAMS += tests/fuzz/fuzz_proof
tests_fuzz_fuzz_proof_SOURCES = tests/fuzz/fuzz_proof.c
tests_fuzz_fuzz_proof_LDADD = $(CLI_LIBS)
tests_fuzz_fuzz_proof_LDFLAGS = $(LIBFUZZER_LINK)
tests_fuzz_fuzz_records_SOURCES = tests/fuzz/fuzz_records.c
tests_fuzz_fuzz_records_LDADD = $(GOVERNANCE_LIBS)
tests_fuzz_fuzz_records_LDFLAGS = $(LIBFUZZER_LINK)
tests_fuzz_fuzz_actions_SOURCES = tests/fuzz/fuzz_actions.c
tests_fuzz_fuzz_actions_LDADD = $(tests_fuzz_replay_jsonrpc_LDADD)
tests_fuzz_fuzz_actions_LDFLAGS = $(LIBFUZZER_LINK)
tests_fuzz_fuzz_tx_SOURCES = tests/fuzz/fuzz_tx.c
tests_fuzz_fuzz_tx_LDADD = $(PROTO_LIBS)
tests_fuzz_fuzz_tx_LDFLAGS = $(LIBFUZZER_LINK)
tests_fuzz_fuzz_batch_SOURCES = tests/fuzz/fuzz_batch.c
tests_fuzz_fuzz_batch_LDADD = $(LEDGER_LIBS)
tests_fuzz_fuzz_batch_LDFLAGS = $(LIBFUZZER_LINK)
noinst_PROGRAMS += tests/fuzz/fuzz_text
tests_fuzz_fuzz_text_SOURCES = tests/fuzz/fuzz_text.c
tests_fuzz_fuzz_text_LDADD = $(SHEET_LIBS)
tests_fuzz_fuzz_text_LDFLAGS = $(LIBFUZZER_LINK)
noinst_PROGRAMS += tests/fuzz/fuzz_sheet
tests_fuzz_fuzz_sheet_SOURCES = tests/fuzz/fuzz_sheet.c
tests_fuzz_fuzz_sheet_LDADD = $(SHEET_LIBS)
tests_fuzz_fuzz_sheet_LDFLAGS = $(LIBFUZZER_LINK)
tests_fuzz_fuzz_genesis_SOURCES = tests/fuzz/fuzz_genesis.c
tests_fuzz_fuzz_genesis_LDADD = $(GENESIS_LIBS)
tests_fuzz_fuzz_genesis_LDFLAGS = $(LIBFUZZER_LINK)
tests_fuzz_fuzz_receipt_SOURCES = tests/fuzz/fuzz_receipt.c
tests_fuzz_fuzz_receipt_LDADD = $(LEDGER_LIBS)
tests_fuzz_fuzz_receipt_LDFLAGS = $(LIBFUZZER_LINK)
tests_fuzz_fuzz_signlog_SOURCES = tests/fuzz/fuzz_signlog.c
tests_fuzz_fuzz_signlog_LDADD = $(tests_fuzz_replay_signlog_LDADD)
tests_fuzz_fuzz_signlog_LDFLAGS = $(LIBFUZZER_LINK)
tests_fuzz_fuzz_jsonrpc_SOURCES = tests/fuzz/fuzz_jsonrpc.c
tests_fuzz_fuzz_jsonrpc_LDADD = $(tests_fuzz_replay_jsonrpc_LDADD)
tests_fuzz_fuzz_jsonrpc_LDFLAGS = $(LIBFUZZER_LINK)
endif

EXTRA_DIST += tests/fuzz/corpus
