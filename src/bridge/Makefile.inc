noinst_LIBRARIES += libbridge.a
libbridge_a_SOURCES = \
	src/bridge/anchor_watch.c src/bridge/anchor_watch.h \
	src/bridge/balances.c src/bridge/balances.h \
	src/bridge/balance_trace.c src/bridge/balance_trace.h \
	src/bridge/batch_order.c src/bridge/batch_order.h \
	src/bridge/batch_retry.c src/bridge/batch_retry.h \
	src/bridge/batch_unsent.c src/bridge/batch_unsent.h \
	src/bridge/binding.c src/bridge/binding.h \
	src/bridge/bridge.h \
	src/bridge/cancellations.c src/bridge/cancellations.h \
	src/bridge/canceller.c src/bridge/canceller.h \
	src/bridge/chain_answers.c src/bridge/chain_answers.h \
	src/bridge/chain_keys.c src/bridge/chain_keys.h \
	src/bridge/chain_tasks.c src/bridge/chain_tasks.h \
	src/bridge/contract_calls.c src/bridge/contract_calls.h \
	src/bridge/contract_check.c src/bridge/contract_check.h \
	src/bridge/counters.c src/bridge/counters.h \
	src/bridge/delayed_batches.c src/bridge/delayed_batches.h \
	src/bridge/delayed_rotations.c src/bridge/delayed_rotations.h \
	src/bridge/deposit_check.c src/bridge/deposit_check.h \
	src/bridge/dry_run.c src/bridge/dry_run.h \
	src/bridge/effect_check.c src/bridge/effect_check.h \
	src/bridge/endpoint_check.c src/bridge/endpoint_check.h \
	src/bridge/effects.c src/bridge/effects.h \
	src/bridge/event_check.c src/bridge/event_check.h \
	src/bridge/forecast.c src/bridge/forecast.h \
	src/bridge/foreign.c src/bridge/foreign.h \
	src/bridge/freeze.c src/bridge/freeze.h \
	src/bridge/replacements.c src/bridge/replacements.h \
	src/bridge/gateway_head.c src/bridge/gateway_head.h \
	src/bridge/host.h \
	src/bridge/key_proof.c src/bridge/key_proof.h \
	src/bridge/log_range.c src/bridge/log_range.h \
	src/bridge/lookups.c src/bridge/lookups.h \
	src/bridge/lost_batch.c src/bridge/lost_batch.h \
	src/bridge/lost_deposits.c src/bridge/lost_deposits.h \
	src/bridge/mainchain.c src/bridge/mainchain.h \
	src/bridge/module_check.c src/bridge/module_check.h \
	src/bridge/notices.c \
	src/bridge/payment_sums.c src/bridge/payment_sums.h \
	src/bridge/observations.c src/bridge/observations.h \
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
	src/bridge/proxy_check.c src/bridge/proxy_check.h \
	src/bridge/relay.c src/bridge/relay.h \
	src/bridge/reports.c src/bridge/reports.h \
	src/bridge/rotations.c src/bridge/rotations.h \
	src/bridge/safe_watch.c src/bridge/safe_watch.h \
	src/bridge/shared_reads.c src/bridge/shared_reads.h \
	src/bridge/simulate.c src/bridge/simulate.h \
	src/bridge/size_check.c src/bridge/size_check.h \
	src/bridge/spending.c src/bridge/spending.h \
	src/bridge/backup_wait.c src/bridge/backup_wait.h \
	src/bridge/relay_gas.c src/bridge/relay_gas.h \
	src/bridge/release_lookup.c src/bridge/release_lookup.h \
	src/bridge/restored.c src/bridge/restored.h \
	src/bridge/theft.c src/bridge/theft.h \
	src/bridge/token_signer.c src/bridge/token_signer.h \
	src/bridge/token_units.c src/bridge/token_units.h \
	src/bridge/waiting.c src/bridge/waiting.h \
	src/bridge/turns.c src/bridge/turns.h \
	src/bridge/vault_check.c src/bridge/vault_check.h
EXTRA_DIST += src/bridge/README.md tests/unit/bridge/recording.json

# Without libnode.a, so that the tests do not link if the bridge uses the node.
BRIDGE_LIBS = libbridge.a libconfig.a libdb.a libadmin.a libmonitor.a $(NET_LIBS) \
	$(GENESIS_LIBS) $(STORAGE_LIBS) $(CHAIN_LIBS) $(LEDGER_LIBS) $(PROTO_LIBS) \
	$(CRYPTO_LIBS) $(LIBCYAML_LIBS) $(JANSSON_LIBS) $(EV_LIBS) $(M_LIBS) $(PTHREAD_LIBS)
