#include "tests/nodesim/evm.h"

#include "chain/evm_tx.h"
#include "chain/values.h"
#include "tests/nodesim/task.h"

#define BLOCK_TIME     (2 * SECOND)
#define FINALITY_DEPTH 3u

struct evm evm;

const struct gateway *evm_latest(void)
{
	return evm.blocks[evm.head].state;
}

const struct gateway *evm_finalised(void)
{
	return evm.blocks[evm.finalised].state;
}

static struct hash unique_hash(void)
{
	static uint64_t count;

	return abi_number_word(++count);
}

/* --- Transactions --- */

uint64_t evm_nonce(const struct evm_address *account, uint64_t block)
{
	uint64_t count = 0;

	EACH_EVM_TRANSACTION (t)
		count += t->block > 0 && t->block <= block &&
			 evm_address_equal(&t->message.from, account);
	return count;
}

struct evm_transaction *evm_find(const struct hash *hash)
{
	EACH_EVM_TRANSACTION (t) {
		if (hash_equal(&t->hash, hash))
			return t;
	}
	return NULL;
}

static struct evm_transaction *add(struct gateway_message m, struct hash hash)
{
	struct evm_transaction *t = &evm.transactions[evm.transaction_count++];

	REQUIRE(evm.transaction_count < EVM_TRANSACTIONS_MAX,
		"bridge: too many EVM transactions");
	if (m.data.size > 0)
		m.data.data = mem_copy(m.data.data, m.data.size);
	*t = (struct evm_transaction){m, hash};
	return t;
}

/* The chain recognises a raw transaction by its hash, so it needs no decoder.
 */
WRAP(evm_tx_sign);
void wrap_evm_tx_sign(struct writer *out, struct hash *hash,
		      const struct evm_tx *tx, const struct evm_key *key)
{
	const struct gateway_message m = {*evm_key_address(key), *tx->to,
					  tx->data};
	struct evm_transaction *t;

	real_evm_tx_sign(out, hash, tx, key);
	if (evm_find(hash))
		return;
	t = add(m, *hash);
	t->nonce = tx->nonce;
	t->fee_cap = tx->fee_cap_wei;
	t->is_relayed = true;
}

const char *evm_broadcast(struct evm_transaction *t)
{
	if (t->nonce < evm_nonce(&t->message.from, evm.head))
		return "nonce too low";
	if (t->is_pending)
		return "already known";
	if (t->fee_cap > EVM_OFFER_MAX)
		return "tx fee (1.64 ether) exceeds the configured cap (1.00 "
		       "ether)";
	if (evm.is_pool_full)
		return "txpool is full";
	EACH_EVM_TRANSACTION (rival) {
		if (!rival->is_pending || rival->nonce != t->nonce ||
		    !evm_address_equal(&rival->message.from, &t->message.from))
			continue;
		if (t->fee_cap < rival->fee_cap + rival->fee_cap / 10)
			return "replacement transaction underpriced";
		rival->is_pending = false;
	}
	t->is_pending = true;
	return NULL;
}

/* --- Blocks --- */

static void begin_block(void)
{
	const struct evm_block *parent = &evm.blocks[evm.head++];
	const uint64_t now = sim_wall_ms() / MS_SECOND;

	REQUIRE(evm.head < EVM_BLOCKS_MAX, "set-up: too many EVM blocks");
	evm.blocks[evm.head] = (struct evm_block){
		unique_hash(), now > parent->time ? now : parent->time + 1,
		parent->state};
}

static void add_logs(struct evm_block *b, const struct evm_transaction *t)
{
	if (!b->logs)
		b->logs = json_array();
	for (size_t i = 0; i < json_array_size(t->logs); i++) {
		json_t *log = json_array_get(t->logs, i);

		json_object_set_new(log, "blockNumber",
				    json_quantity(t->block));
		json_object_set_new(log, "logIndex",
				    json_quantity(json_array_size(b->logs)));
		json_object_set_new(log, "transactionHash",
				    json_data(t->hash.b, HASH_BYTES));
		json_array_append(b->logs, log);
	}
}

static void include(struct evm_transaction *t)
{
	const char *function = gateway_function(&t->message);
	struct evm_block *b = &evm.blocks[evm.head];
	struct gateway state = *b->state;
	uint8_t output[GATEWAY_OUTPUT_BYTES];

	t->is_pending = false;
	t->block = evm.head;
	t->logs = json_array();
	t->has_succeeded =
		gateway_call(&state, &t->message, b->time,
			     &(struct writer){output, sizeof(output)}, t->logs);
	if (t->has_succeeded)
		b->state = mem_copy(&state, sizeof(state));
	else
		json_array_clear(t->logs);
	add_logs(b, t);
	sim_log("EVM block %" PRIu64 ": %.*s() %s; next nonce %" PRIu64
		", %" PRIu64 " delayed, epoch %" PRIu64,
		evm.head, (int)strcspn(function, "("), function,
		t->has_succeeded ? "succeeds" : "reverts", b->state->next_nonce,
		b->state->held_count, b->state->epoch);
}

static void *mine(void *unused)
{
	for (;;) {
		task_sleep(BLOCK_TIME);
		if (evm.is_halted)
			continue;
		begin_block();
		EACH_EVM_TRANSACTION (t) {
			if (t->is_pending && !evm.is_congested &&
			    t->fee_cap >= evm.base_fee &&
			    t->nonce == evm_nonce(&t->message.from, evm.head))
				include(t);
		}
		if (!evm.is_finality_stalled && evm.head > FINALITY_DEPTH)
			evm.finalised = evm.head - FINALITY_DEPTH;
	}
	return NULL;
}

void evm_start(void)
{
	evm.blocks[0] = (struct evm_block){
		unique_hash(), sim_wall_ms() / MS_SECOND, &evm.genesis};
	evm.base_fee = EVM_GWEI;
	task_spawn(NULL, mine, NULL);
}

bool evm_transact(const struct evm_address *from, struct bytes data)
{
	struct evm_transaction *t =
		add((struct gateway_message){*from, GATEWAY_CONTRACTS.gateway,
					     data},
		    unique_hash());

	begin_block();
	include(t);
	return t->has_succeeded;
}

void evm_reorganise(uint64_t kept)
{
	sim_log("replace the EVM blocks after %" PRIu64, kept);
	for (uint64_t n = kept + 1; n <= evm.head; n++)
		evm.blocks[n] =
			(struct evm_block){unique_hash(), evm.blocks[n].time,
					   evm.blocks[kept].state};
	EACH_EVM_TRANSACTION (t) {
		if (t->block > kept) {
			t->block = 0;
			t->is_pending = t->is_relayed;
		}
	}
}
