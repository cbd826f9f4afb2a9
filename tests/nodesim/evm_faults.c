#include "tests/nodesim/evm_faults.h"

#include "tests/nodesim/endpoints.h"
#include "tests/nodesim/sim.h"

static const struct evm_address OUTSIDER = {{0x07}};

static void call_as_guard(const char *function, const struct hash *argument)
{
	uint8_t data[ABI_SELECTOR_BYTES + EVM_WORD_BYTES];
	struct writer w = {data, sizeof(data)};

	abi_write_selector(&w, function);
	if (argument)
		word_write_hash(&w, argument);
	evm_transact(&GATEWAY_GUARD, (struct bytes){data, w.size});
}

void evm_faults_guard(const char *function)
{
	call_as_guard(function, NULL);
}

void evm_faults_stop_delayed(void)
{
	for (uint64_t n = 0; n < evm_latest()->next_nonce; n++) {
		const struct hash nonce = abi_number_word(n);

		if (evm_latest()->waits[n].held_until)
			call_as_guard("stop(uint64)", &nonce);
	}
}

static bool calls(const struct evm_transaction *t, const char *prefix)
{
	return t->is_relayed && strncmp(gateway_function(&t->message), prefix,
					strlen(prefix)) == 0;
}

const struct evm_transaction *evm_faults_pending_execution(void)
{
	const struct evm_transaction *newest = NULL;

	EACH_EVM_TRANSACTION (t) {
		if (t->is_pending && calls(t, "execute("))
			newest = t;
	}
	return newest;
}

bool evm_faults_replay(const struct evm_transaction *t)
{
	return evm_transact(&OUTSIDER, t->message.data);
}

static bool would_succeed(const struct evm_transaction *t)
{
	struct gateway state = *evm_latest();

	return gateway_call(&state, &t->message, evm.blocks[evm.head].time,
			    &(struct writer){0}, NULL);
}

void evm_faults_replay_all(void)
{
	EACH_EVM_TRANSACTION (t) {
		if (calls(t, "execute") && would_succeed(t))
			evm_faults_replay(t);
	}
}

static enum endpoint_condition any_outage(void)
{
	return (enum endpoint_condition)(1 +
					 sim_below(ENDPOINT_CONDITIONS - 1));
}

static void break_endpoint(void)
{
	const unsigned index = (unsigned)sim_below(ENDPOINTS);

	endpoint_set(index, any_outage());
}

static void break_all_endpoints(void)
{
	endpoints_set_all(any_outage());
}

static void halt(void)
{
	sim_log("the EVM chain halts");
	evm.is_halted = true;
}

static void congest(void)
{
	sim_log("the EVM chain is congested");
	evm.is_congested = true;
}

/* The pool refuses the offers for the upper half of this range. */
static void raise_fees(void)
{
	evm.base_fee = EVM_GWEI + sim_below(EVM_OFFER_MAX);
	sim_log("the base fee is %" PRIu64 " gwei", evm.base_fee / EVM_GWEI);
}

static void fill_pool(void)
{
	sim_log("the EVM chain refuses new transactions");
	evm.is_pool_full = true;
}

static void drain(void)
{
	evm_faults_guard("drain()");
}

static void stall_finality(void)
{
	sim_log("the EVM chain stops finalising");
	evm.is_finality_stalled = true;
}

static void drop_pool(void)
{
	sim_log("the EVM chain drops its pending transactions");
	EACH_EVM_TRANSACTION (t)
		t->is_pending = false;
}

static void reorganise(void)
{
	evm_reorganise(evm.finalised + sim_below(evm.head - evm.finalised));
	if (sim_one_in(2))
		drop_pool();
}

static void freeze(void)
{
	evm_faults_guard("freeze()");
}

static void stop_all(void)
{
	evm_faults_guard("stopAll()");
}

void evm_faults_inject(void)
{
	static void (*const FAULTS[])(void) = {
		break_endpoint,
		break_all_endpoints,
		halt,
		congest,
		raise_fees,
		fill_pool,
		drain,
		drain,
		stall_finality,
		drop_pool,
		reorganise,
		freeze,
		stop_all,
		evm_faults_stop_delayed,
		evm_faults_replay_all,
	};

	FAULTS[sim_below(COUNT(FAULTS))]();
}

void evm_faults_end(void)
{
	sim_log("end the faults of the EVM chain");
	endpoints_set_all(ENDPOINT_WORKS);
	evm.is_halted = evm.is_congested = evm.is_finality_stalled = false;
	evm.is_pool_full = false;
	evm.base_fee = EVM_GWEI;
	if (evm_latest()->is_short)
		evm_faults_guard("refill()");
	if (evm_latest()->is_module_disabled)
		evm_faults_guard("enableModule()");
	if (evm_latest()->frozen_since)
		evm_faults_guard("unfreeze()");
}
