noinst_LIBRARIES += libbridge.a
libbridge_a_SOURCES = \
	src/bridge/bridge.h \
	src/bridge/chain_answers.c src/bridge/chain_answers.h \
	src/bridge/host.h \
	src/bridge/mainchain.c src/bridge/mainchain.h \
	src/bridge/checks/anchor_watch.c src/bridge/checks/anchor_watch.h \
	src/bridge/checks/binding.c src/bridge/checks/binding.h \
	src/bridge/checks/contract_check.c src/bridge/checks/contract_check.h \
	src/bridge/checks/foreign.c src/bridge/checks/foreign.h \
	src/bridge/checks/observations.c src/bridge/checks/observations.h \
	src/bridge/checks/safe_watch.c src/bridge/checks/safe_watch.h \
	src/bridge/checks/theft.c src/bridge/checks/theft.h \
	src/bridge/power/calls.c src/bridge/power/calls.h \
	src/bridge/power/confirm.c src/bridge/power/confirm.h \
	src/bridge/power/history.c src/bridge/power/history.h \
	src/bridge/power/readings.c src/bridge/power/readings.h \
	src/bridge/power/routes.c src/bridge/power/routes.h \
	src/bridge/power/screen.c src/bridge/power/screen.h \
	src/bridge/power/sites.c src/bridge/power/sites.h \
	src/bridge/power/sponsor.c src/bridge/power/sponsor.h \
	src/bridge/power/supply.c src/bridge/power/supply.h \
	src/bridge/power/wire.c src/bridge/power/wire.h \
	src/bridge/power/work.c src/bridge/power/work.h \
	src/bridge/preview/balance_trace.c src/bridge/preview/balance_trace.h \
	src/bridge/preview/dry_run.c src/bridge/preview/dry_run.h \
	src/bridge/preview/effect_check.c src/bridge/preview/effect_check.h \
	src/bridge/preview/effects.c src/bridge/preview/effects.h \
	src/bridge/preview/forecast.c src/bridge/preview/forecast.h \
	src/bridge/preview/payment_sums.c src/bridge/preview/payment_sums.h \
	src/bridge/preview/simulate.c src/bridge/preview/simulate.h \
	src/bridge/reading/balances.c src/bridge/reading/balances.h \
	src/bridge/reading/contract_calls.c src/bridge/reading/contract_calls.h \
	src/bridge/reading/counters.c src/bridge/reading/counters.h \
	src/bridge/reading/endpoint_check.c src/bridge/reading/endpoint_check.h \
	src/bridge/reading/event_check.c src/bridge/reading/event_check.h \
	src/bridge/reading/gateway_head.c src/bridge/reading/gateway_head.h \
	src/bridge/reading/log_range.c src/bridge/reading/log_range.h \
	src/bridge/reading/lookups.c src/bridge/reading/lookups.h \
	src/bridge/reading/reports.c src/bridge/reading/reports.h \
	src/bridge/reading/shared_reads.c src/bridge/reading/shared_reads.h \
	src/bridge/reading/token_units.c src/bridge/reading/token_units.h \
	src/bridge/relay/batch_order.c src/bridge/relay/batch_order.h \
	src/bridge/relay/batch_retry.c src/bridge/relay/batch_retry.h \
	src/bridge/relay/batch_unsent.c src/bridge/relay/batch_unsent.h \
	src/bridge/relay/delayed_batches.c src/bridge/relay/delayed_batches.h \
	src/bridge/relay/delayed_rotations.c src/bridge/relay/delayed_rotations.h \
	src/bridge/relay/lost_batch.c src/bridge/relay/lost_batch.h \
	src/bridge/relay/notices.c \
	src/bridge/relay/relay.c src/bridge/relay/relay.h \
	src/bridge/relay/relay_gas.c src/bridge/relay/relay_gas.h \
	src/bridge/relay/spending.c src/bridge/relay/spending.h \
	src/bridge/relay/turns.c src/bridge/relay/turns.h \
	src/bridge/relay/waiting.c src/bridge/relay/waiting.h \
	src/bridge/signing/backup_wait.c src/bridge/signing/backup_wait.h \
	src/bridge/signing/chain_keys.c src/bridge/signing/chain_keys.h \
	src/bridge/signing/chain_tasks.c src/bridge/signing/chain_tasks.h \
	src/bridge/signing/key_proof.c src/bridge/signing/key_proof.h \
	src/bridge/signing/restored.c src/bridge/signing/restored.h \
	src/bridge/signing/rotations.c src/bridge/signing/rotations.h \
	src/bridge/signing/token_signer.c src/bridge/signing/token_signer.h \
	src/bridge/stops/cancellations.c src/bridge/stops/cancellations.h \
	src/bridge/stops/canceller.c src/bridge/stops/canceller.h \
	src/bridge/stops/freeze.c src/bridge/stops/freeze.h \
	src/bridge/stops/module_check.c src/bridge/stops/module_check.h \
	src/bridge/stops/proxy_check.c src/bridge/stops/proxy_check.h \
	src/bridge/stops/replacements.c src/bridge/stops/replacements.h \
	src/bridge/stops/size_check.c src/bridge/stops/size_check.h \
	src/bridge/vault/deposit_check.c src/bridge/vault/deposit_check.h \
	src/bridge/vault/lost_deposits.c src/bridge/vault/lost_deposits.h \
	src/bridge/vault/release_lookup.c src/bridge/vault/release_lookup.h \
	src/bridge/vault/vault_check.c src/bridge/vault/vault_check.h
EXTRA_DIST += src/bridge/README.md tests/unit/bridge/recording.json

# Without libnode.a, so that the tests do not link if the bridge uses the node.
BRIDGE_LIBS = libbridge.a libconfig.a libdb.a libadmin.a libmonitor.a $(NET_LIBS) \
	$(GENESIS_LIBS) $(STORAGE_LIBS) $(CHAIN_LIBS) $(LEDGER_LIBS) $(PROTO_LIBS) \
	$(CRYPTO_LIBS) $(LIBCYAML_LIBS) $(JANSSON_LIBS) $(EV_LIBS) $(M_LIBS) $(PTHREAD_LIBS)
