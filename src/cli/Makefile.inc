# Everything but main, so that tests can call commands and pages.
noinst_LIBRARIES += libcli.a
libcli_a_SOURCES = \
	src/cli/accounts.c src/cli/accounts.h \
	src/cli/action_spec.c src/cli/action_spec.h \
	src/cli/alerts.c \
	src/cli/anchor.c src/cli/anchor.h \
	src/cli/anchor_verify.c \
	src/cli/args.c \
	src/cli/audit.c \
	src/cli/backup_create.c \
	src/cli/backup_stream.c src/cli/backup_stream.h \
	src/cli/backup_verify.c src/cli/backup_verify.h \
	src/cli/ballot_id.c src/cli/ballot_id.h \
	src/cli/begun.c src/cli/begun.h \
	src/cli/block.c \
	src/cli/board.c src/cli/board.h \
	src/cli/bulk.c src/cli/bulk.h \
	src/cli/chain.c \
	src/cli/chain_client.c src/cli/chain_client.h \
	src/cli/chain_config.c src/cli/chain_config.h \
	src/cli/chain_doctor.c \
	src/cli/chain_members.c src/cli/chain_members.h \
	src/cli/chain_order.c \
	src/cli/chain_recover.c \
	src/cli/chain_stop.c \
	src/cli/chain_terms.c \
	src/cli/chain_upgrade.c \
	src/cli/checkpoint.c \
	src/cli/cli.h \
	src/cli/completion.c \
	src/cli/config.c \
	src/cli/contract_code.c src/cli/contract_code.h \
	src/cli/council.c \
	src/cli/csv.c src/cli/csv.h \
	src/cli/daemon.c src/cli/daemon.h \
	src/cli/dashboard.c \
	src/cli/data_dir.c src/cli/data_dir.h \
	src/cli/date.c src/cli/date.h \
	src/cli/db.c \
	src/cli/db_compact.c \
	src/cli/db_wipe.c \
	src/cli/db_check.c src/cli/db_check.h \
	src/cli/debug.c \
	src/cli/delegate.c \
	src/cli/deploy.c src/cli/deploy.h \
	src/cli/doctor.c src/cli/doctor.h \
	src/cli/election.c src/cli/election.h \
	src/cli/emit.c \
	src/cli/end_point_trial.c src/cli/end_point_trial.h \
	src/cli/epochs.c src/cli/epochs.h \
	src/cli/event_names.c src/cli/event_names.h \
	src/cli/evidence.c \
	src/cli/execution.c \
	src/cli/export.c \
	src/cli/founders.c src/cli/founders.h \
	src/cli/gateway.c src/cli/gateway.h \
	src/cli/genesis.c \
	src/cli/health.c \
	src/cli/history.c src/cli/history.h \
	src/cli/ids.c src/cli/ids.h \
	src/cli/init.c \
	src/cli/input.c src/cli/input.h \
	src/cli/invitations.c src/cli/invitations.h \
	src/cli/join.c \
	src/cli/join_witness.c src/cli/join_witness.h \
	src/cli/key.c src/cli/key.h \
	src/cli/key_import.c \
	src/cli/lab.c src/cli/lab.h \
	src/cli/limit.c src/cli/limit.h \
	src/cli/crowd.c src/cli/crowd.h \
	src/cli/latency.c src/cli/latency.h \
	src/cli/load_http.c src/cli/load_http.h \
	src/cli/web_link.c src/cli/web_link.h \
	src/cli/load.c \
	src/cli/log.c \
	src/cli/manual.c src/cli/manual.h \
	src/cli/names.c src/cli/names.h \
	src/cli/member_link.c src/cli/member_link.h \
	src/cli/members.c \
	src/cli/members_accept.c \
	src/cli/members_acts.c \
	src/cli/members_invite.c \
	src/cli/members_list.c \
	src/cli/members_recover.c \
	src/cli/members_show.c \
	src/cli/network.c src/cli/network.h \
	src/cli/node.c \
	src/cli/outlook.c src/cli/outlook.h \
	src/cli/params.c \
	src/cli/payload.c src/cli/payload.h \
	src/cli/peer.c \
	src/cli/peers.c \
	src/cli/process.c src/cli/process.h \
	src/cli/proposal.c src/cli/proposal.h \
	src/cli/proxies.c src/cli/proxies.h \
	src/cli/ready.c \
	src/cli/monitor_metrics.c \
	src/cli/monitor.c \
	src/cli/monitor_test.c \
	src/cli/moving.c src/cli/moving.h \
	src/cli/recall.c src/cli/recall.h \
	src/cli/receipt.c \
	src/cli/reference.c src/cli/reference.h \
	src/cli/register.c src/cli/register.h \
	src/cli/render.c src/cli/render.h \
	src/cli/replay.c src/cli/replay.h \
	src/cli/replay_history.c \
	src/cli/restore.c \
	src/cli/seats.c src/cli/seats.h \
	src/cli/setup.c src/cli/setup.h \
	src/cli/sign.c src/cli/sign.h \
	src/cli/stake.c \
	src/cli/stats.c \
	src/cli/status.c \
	src/cli/stop.c \
	src/cli/tally.c src/cli/tally.h \
	src/cli/terms_spec.c src/cli/terms_spec.h \
	src/cli/testchain.c src/cli/testchain.h \
	src/cli/testnet.c \
	src/cli/top.c \
	src/cli/tx.c src/cli/tx.h \
	src/cli/validator.c \
	src/cli/validator_status.c src/cli/validator_status.h \
	src/cli/validators.c \
	src/cli/version.c \
	src/cli/vote.c \
	src/cli/delegates.c \
	src/cli/standing.c src/cli/standing.h \
	src/cli/treasury.c \
	src/cli/voter.c \
	src/cli/wait.c \
	src/cli/watch.c
libcli_a_CFLAGS = $(AM_CFLAGS) $(JANSSON_CFLAGS) $(LIBCYAML_CFLAGS)
CLI_LIBS = libcli.a $(SHARED_LIBS) \
	$(HTTP_LIBS) libadmin.a libmonitor.a $(CHAIN_LIBS) $(NET_LIBS) $(GENESIS_LIBS) $(STORAGE_LIBS) \
	$(PROTO_LIBS) $(JANSSON_LIBS) $(EV_LIBS) $(LIBCYAML_LIBS) $(M_LIBS) \
	$(PTHREAD_LIBS) $(CSV_LIBS)

bin_PROGRAMS += bcai-gov
bcai_gov_SOURCES = src/cli/main.c
bcai_gov_CFLAGS = $(AM_CFLAGS) $(JANSSON_CFLAGS)
bcai_gov_LDADD = $(CLI_LIBS)

# The pages made from the tables, written into the source tree.
noinst_PROGRAMS += gen-reference
gen_reference_SOURCES = src/cli/gen_reference.c
gen_reference_CFLAGS = $(AM_CFLAGS) $(JANSSON_CFLAGS)
gen_reference_LDADD = $(CLI_LIBS)
.PHONY: reference
reference: gen-reference$(EXEEXT)
	./gen-reference$(EXEEXT) $(srcdir)

dist_man_MANS += doc/man/bcai-gov.1 doc/man/bcai-govd.8
bashcompletiondir = $(datadir)/bash-completion/completions
dist_bashcompletion_DATA = contrib/bcai-gov
EXTRA_DIST += src/cli/README.md

if HAVE_CMOCKA
check_PROGRAMS += test_cli
TESTS += test_cli
test_cli_SOURCES = tests/unit/test_cli.c
test_cli_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS) $(JANSSON_CFLAGS) \
	-DSHARED_DATA='"$(abs_srcdir)/../shared/data"'
test_cli_LDADD = $(CLI_LIBS) libbase.a $(LIBCYAML_LIBS) \
	$(CMOCKA_LIBS)

check_PROGRAMS += test_action_spec
TESTS += test_action_spec
test_action_spec_SOURCES = tests/unit/test_action_spec.c
test_action_spec_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS) $(JANSSON_CFLAGS)
test_action_spec_LDADD = $(CLI_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_member_words
TESTS += test_member_words
test_member_words_SOURCES = tests/unit/test_member_words.c
test_member_words_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS) $(JANSSON_CFLAGS)
test_member_words_LDADD = $(CLI_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_chain_config
TESTS += test_chain_config
test_chain_config_SOURCES = tests/unit/test_chain_config.c
test_chain_config_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS) $(JANSSON_CFLAGS)
test_chain_config_LDADD = $(CLI_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_founders
TESTS += test_founders
test_founders_SOURCES = tests/unit/test_founders.c
test_founders_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS) $(JANSSON_CFLAGS)
test_founders_LDADD = $(CLI_LIBS) $(CMOCKA_LIBS)

check_PROGRAMS += test_history
TESTS += test_history
test_history_SOURCES = tests/unit/test_history.c $(EPOCHS_FIXTURE)
test_history_CFLAGS = $(AM_CFLAGS) $(CMOCKA_CFLAGS) $(JANSSON_CFLAGS)
test_history_LDADD = $(CLI_LIBS) $(CMOCKA_LIBS)
endif
