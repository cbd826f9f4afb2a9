#include "node/state.h"

#include "node/mempool/admission.h"
#include "base/assert.h"
#include "base/network_time.h"
#include "governance/authority/exposure.h"
#include "governance/accounts/budget.h"
#include "node/commit/commit.h"
#include "node/driver/drive.h"
#include "node/mempool/forward.h"
#include "node/sync/sync.h"

static bool is_from_validator(void *context, const struct tx *tx)
{
	const struct node *n = context;

	/* A trustee need not be a validator, and is barred if it misses a
	 * deadline. The ledger admits only the messages that a vote awaits. */
	return tx->payload.kind == PAYLOAD_TRUSTEE ||
	       public_key_equal(tx_payer(tx), secret_key_public(n->key)) ||
	       electorate_find(&n->voters, tx_payer(tx)) >= 0;
}

static enum err admit(void *context, const struct tx *tx, struct err_text *text)
{
	struct node *n = context;
	enum err e;

	assert(n->phase != NODE_OPENING);
	if (n->stopping)
		return ERR_SHUTTING_DOWN;
	if (store_writer_error(n->writer, NULL) != ERR_OK)
		return store_writer_error(n->writer, text);
	if (drive_is_full(n) && !is_from_validator(n, tx))
		return err_set(text, ERR_BUSY,
			       "too many writes are waiting for the disk");
	e = ledger_admit(n->ledger, NULL, tx, network_time_ms(), text);
	if (e)
		exposure_advise(ledger_governance(n->ledger),
				ledger_last_block(n->ledger)->height,
				&tx->payload, text);
	/* No later state frees a nonce or restores an invitation's key. */
	if (e == ERR_REPLAY ||
	    (e == ERR_KEY_REPLACED && tx->payload.kind == PAYLOAD_ACCEPT))
		return e;
	/* The current state may accept what an old state refuses. */
	if (e == ERR_OK || sync_is_current(n))
		return e;
	if (sync_is_level(n))
		return err_set(text, ERR_NOT_READY,
			       "the node is not in sync: too few peers "
			       "have reported their height");
	return err_set(text, ERR_NOT_READY,
		       "the node is not in sync: at height %llu of %llu",
		       (unsigned long long)commit_durable_height(n),
		       (unsigned long long)n->sync.target);
}

static uint32_t account_of(const struct node *n, const struct public_key *key)
{
	uint32_t account = 0;
	bool found = governance_find_account(ledger_governance(n->ledger),
					     &account, key);

	assert(found); /* It was admitted, and accounts are never removed. */
	return account;
}

/* A large vote is exempt only until the account's first ballot is applied, so
 * of several pending votes all but one may be charged. The node's own account
 * has no limit, because validators regularly lose the race to report an
 * event. */
static enum txpool_limit limit_of(void *context, const struct tx *tx)
{
	const struct node *n = context;
	uint32_t account = 0;

	/* A pending key has no budget, and cannot spend its owner's. */
	if (!governance_find_account(ledger_governance(n->ledger), &account,
				     tx_payer(tx)))
		return TXPOOL_ALLOWANCE;
	if (public_key_equal(tx_payer(tx), secret_key_public(n->key)))
		return TXPOOL_UNLIMITED;
	/* The rows of a trustee's turn are large, and yet exempt. */
	if ((tx->raw.size > BUDGET_EXEMPT_BYTES &&
	     tx->payload.kind != PAYLOAD_TRUSTEE) ||
	    ledger_is_charged(n->ledger, account, tx))
		return TXPOOL_BUDGET;
	return TXPOOL_ALLOWANCE;
}

/* An observer spreads an account's transactions over the validators, so they
 * have no order to keep. */
static bool skips_nonce(void *context, uint64_t ticket, const struct tx *tx)
{
	const struct node *n = context;
	uint32_t account = 0;

	if (forward_is_ticket(ticket) || tx->nonce == 0 ||
	    !governance_find_account(ledger_governance(n->ledger), &account,
				     tx_payer(tx)))
		return false;

	const struct nonce_window used = ledger_nonces(n->ledger, account);

	return nonce_check(&used, tx->nonce - 1) == ERR_OK;
}

static uint64_t budget_left(void *context, const struct public_key *account)
{
	const struct node *n = context;
	const struct governance *g = ledger_governance(n->ledger);
	uint64_t limit, used;

	if (!budget_applies(g))
		return UINT64_MAX;
	limit = governance_param_global(governance_params(g),
					PARAM_BYTES_PER_EPOCH);
	used = ledger_bytes_used(n->ledger, account_of(n, account),
				 network_time_ms());
	return used < limit ? limit - used : 0;
}

/* An observer gets the result from the block, so its ticket need not wait. */
static uint64_t height_to_await(void *context, uint64_t ticket)
{
	const struct node *n = context;

	if (forward_is_ticket(ticket))
		return 0;
	return ledger_last_block(n->ledger)->height +
	       ledger_is_in_block(n->ledger);
}

static uint64_t durable_height(void *context)
{
	return commit_durable_height(context);
}

const struct txpool_rules ADMISSION_RULES = {
	.admit = admit,
	.is_from_validator = is_from_validator,
	.skips_nonce = skips_nonce,
	.limit_of = limit_of,
	.budget_left = budget_left,
	.height_to_await = height_to_await,
	.durable_height = durable_height,
};
